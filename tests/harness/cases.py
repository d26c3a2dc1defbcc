"""The runner of every Python test.

    tests/python SCRIPT [--list] [--only TEXT] [ARGUMENT...]

The cases are the script's functions named test_*, in order, or its unittest cases. --only, or $CAIRN_ONLY, selects
those whose names contain TEXT, and the cases that they need.

Each parameter of a case or a fixture names a fixture, or is `stack`: an ExitStack that closes when the case ends or the
fixture is no longer needed. Functions stop at the first failure, because they share nodes. Exit code 77 means that
nothing failed, but something was skipped."""

import argparse
import inspect
import os
import sys
import tempfile
import time
import unittest
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from typing import Any, NoReturn

Function = Callable[..., Any]

SKIPPED = 77

_parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter,
                                  allow_abbrev=False)
_parser.add_argument("--list", action="store_true")
_parser.add_argument("--only", metavar="TEXT", default=os.environ.get("CAIRN_ONLY", ""))
_given, ARGUMENTS = _parser.parse_known_args()

_fixtures: dict[str, Function] = {}
_unshared: set[Function] = set()
_needs: dict[Function, Sequence[Function]] = {}


def fixture(function: Function) -> Function:
    """Its value is made for the first case that uses it, and shared until the last has ended."""
    _fixtures[function.__name__] = function
    return function


def unshared_fixture(function: Function) -> Function:
    """Its value is made anew for each use."""
    _unshared.add(function)
    return fixture(function)


def needs(*earlier: Function) -> Callable[[Function], Function]:
    """Declares that a case builds on what earlier cases leave behind."""
    def declare(case: Function) -> Function:
        _needs[case] = earlier
        return case
    return declare


def only_if(condition: object) -> Callable[[Function], Function | None]:
    """Leaves a case out of a variant of the test that it does not belong to."""
    return lambda case: case if condition else None


def skip(why: str) -> NoReturn:
    """Only for a missing tool or privilege: a skip is a failure in CI."""
    raise unittest.SkipTest(why)


@unshared_fixture
def folder(stack: ExitStack) -> str:
    return stack.enter_context(tempfile.TemporaryDirectory(prefix="cairn-test-"))


def _parameters(function: Function) -> list[str]:
    return list(inspect.signature(function).parameters)


def _fixtures_of(functions: Iterable[Function]) -> set[str]:
    names = {name for function in functions for name in _parameters(function)} - {"stack"}
    return names and names | _fixtures_of(_fixtures[name] for name in names)


class _Run:
    def __init__(self) -> None:
        self.shared: dict[str, tuple[Any, ExitStack]] = {}
        self.skipped = False

    def call(self, function: Function, stack: ExitStack) -> Any:
        return function(*(stack if name == "stack" else self.value(name, stack) for name in _parameters(function)))

    def value(self, name: str, stack: ExitStack) -> Any:
        if _fixtures[name] in _unshared:
            return self.call(_fixtures[name], stack)
        if name not in self.shared:
            with ExitStack() as own:
                self.shared[name] = self.call(_fixtures[name], own), own.pop_all()
        return self.shared[name][0]

    def keep_only(self, names: set[str]) -> None:
        """Closes the other fixtures, newest first. They see a failure that is under way."""
        unused = ExitStack()
        for name in [name for name in self.shared if name not in names]:
            unused.push(self.shared.pop(name)[1])
        unused.__exit__(*sys.exc_info())

    def case(self, case: Function) -> None:
        began, result = time.monotonic(), "FAILED"
        try:
            with ExitStack() as stack:
                self.call(case, stack)
            result = "ok"
        except unittest.SkipTest as why:
            result, self.skipped = f"skipped ({why})", True
        finally:
            print(f"{result} {case.__name__} ({time.monotonic() - began:.1f} s)", flush=True)


def _run_parallel(run: _Run, cases: Sequence[Function]) -> None:
    """Reports every failure, not only the first."""
    with ThreadPoolExecutor(len(cases)) as pool:
        errors = [error for done in [pool.submit(run.case, case) for case in cases] if (error := done.exception())]
    if errors:
        raise BaseExceptionGroup("cases failed", errors)


def _run_functions(cases: Sequence[Function], parallel: bool) -> int:
    run = _Run()
    try:
        if parallel:
            _run_parallel(run, cases)
        else:
            for number, case in enumerate(cases):
                run.keep_only(_fixtures_of(cases[number:]))
                run.case(case)
    finally:
        run.keep_only(set())
    return SKIPPED if run.skipped else 0


def _run_unittests(cases: Sequence[Any]) -> int:
    result = unittest.TextTestRunner(verbosity=2).run(unittest.TestSuite(cases))
    return 1 if not result.wasSuccessful() else SKIPPED if result.skipped else 0


def main(cases: Sequence[Function] = (), parallel: bool = False) -> NoReturn:
    """`cases` replaces the script's own. Cases that run in `parallel` cannot share fixtures."""
    script = sys.modules["__main__"]
    cases = cases or [value for name, value in vars(script).items() if name.startswith("test_") and callable(value)]
    classes: Any = unittest.defaultTestLoader.loadTestsFromModule(script)
    unittests = {case.id().removeprefix("__main__."): case for suite in classes for case in suite}
    assert not (cases and unittests), "a script has either functions or unittest cases"
    named = unittests or {case.__name__: case for case in cases}
    selected = [name for name in named if _given.only in name]
    if not selected:
        sys.exit(f"no case has {_given.only!r} in its name; the cases are:\n" + "\n".join(named))
    if _given.list:
        print(*selected, sep="\n")
        sys.exit(0)
    if unittests:
        sys.exit(_run_unittests([unittests[name] for name in selected]))
    wanted = {named[name] for name in selected}
    for case in reversed(cases):
        wanted.update(_needs.get(case, ()) if case in wanted else ())
    sys.exit(_run_functions([case for case in cases if case in wanted], parallel))
