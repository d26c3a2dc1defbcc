"""The verdict in one sentence, which claims no more than the checks show."""

from collections import Counter

from judge.checks import CHECKS, NOT_CHECKED, NOT_EXERCISED, PASSED
from judge.evidence import Json
from judge.exercise import counted, faults_text, listed, some


def of_failure(promises: list[Json]) -> str:
    first, *others = [check.violation for check, one in zip(CHECKS, promises) if one["broken"]]
    more = f", and {len(others)} other checks failed" if len(others) > 1 else "".join(f", and {one}" for one in others)
    return f"{first[0].upper()}{first[1:]}{more}."


def tally(promises: list[Json]) -> str:
    counts = Counter(one["status"] for one in promises)
    others = [f"{counts[status]} {'was' if counts[status] == 1 else 'were'} {status}"
              for status in (NOT_EXERCISED, NOT_CHECKED) if counts[status]]
    return listed(f"{counted(counts[PASSED], 'check')} passed", *others)


def shortfall(verdict: Json) -> str:
    """What the scenario names, but the run lacks."""
    named, injected = [one for one in verdict["skipped"] if not one["drawn"]], verdict["injected"]
    kinds = listed(*(f"{count} of {faults_text(count + injected[kind], kind)}" if kind in injected else kind
                     for kind, count in Counter(one["kind"] for one in named if "line" not in one).items()))
    lines = listed(*dict.fromkeys(one["line"] for one in named if "line" in one))
    return "; ".join(filter(None, (kinds and f"{kinds} could not be injected",
                                   lines and f"the run was too short for {lines}")))


def hunt_warnings(verdict: Json) -> str:
    count = len(verdict.get("hunt_file", {}).get("warnings", ()))
    return f"Your hunt file has {counted(count, 'warning')}." if count else ""


def of_pass(verdict: Json) -> str:
    figures, skipped = verdict["figures"], verdict["skipped"]
    passed = {one["id"] for one in verdict["promises"] if one["status"] == PASSED}
    checks = "All checks passed" if len(passed) == len(CHECKS) and not skipped else tally(verdict["promises"])
    failures = listed(some(figures["faults"], "fault"), some(figures["observed"], "observed failure"))
    intact = ", nothing lost or duplicated" if passed >= {"kept", "once"} else ""
    text = f"{checks}: {counted(figures['actions'], 'action')}, {failures or 'no failure'}{intact}."
    text = f"{hunt_warnings(verdict)} {text}".lstrip()
    if lacking := shortfall(verdict):
        return f"Incomplete: {lacking}. {text}"
    return f"{text} Skipped: {counted(len(skipped), 'random fault')}." if skipped else text


def headline(verdict: Json) -> str:
    if verdict["verdict"] == "broken":
        return of_failure(verdict["promises"])
    if verdict["proves_little"]:
        return f"No check failed, but the run is inconclusive: {verdict['proves_little'][0]}."
    return of_pass(verdict)
