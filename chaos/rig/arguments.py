"""What cairn-chaos takes on its command line."""

import argparse
import re
import sys
from collections.abc import Collection
from pathlib import Path

import installation
import live.option
import output
import target.arguments
from scenario import SETTINGS

CHANGEABLE = {"players": "simulated players", "rate": "actions per second", "seconds": "duration of play",
              "aged": "whether the cluster first gets a history", "threads": "HTTP worker threads of each node"}
BUGS = ("forget", "pardon", "overlook", "hurry")  # that the judge must find
OUT = "chaos-runs, or build/chaos for the rig of a checkout"
ENDS = ("Exit code: 0 if every check passed, 1 if one failed or the run was inconclusive, 2 on a usage error, "
        "3 if the run could not be carried out, 77 if it was inconclusive because this machine was "
        "overloaded or its clock was stepped (run it again), 130 if it was interrupted.")


def add_workload(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--hunt-file", type=Path, metavar="FILE",
                        help="play a copy of this hunt (YAML or JSON) instead of the built-in one")
    for name, meaning in CHANGEABLE.items():
        low, high = SETTINGS[name]
        parser.add_argument(f"--{name}", metavar="N", help=f"{meaning}, {low} to {high} (default: the scenario's)")


def add_run(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("scenario", type=Path, nargs="?",
                        help="name of a scenario (see `cairn-chaos list`), or a file; optional with --target")
    target.arguments.add(parser)
    parser.add_argument("--json", action="store_true", help="print only the verdict, as JSON")
    parser.add_argument("--seeds", type=int, default=1, metavar="N",
                        help="number of runs, with consecutive seeds from --seed; prints a row for each")
    parser.add_argument("--redis", action="store_true",
                        help="test a Redis Cluster, with a script that judges claims, instead of Cairn")
    parser.add_argument("--archive", action="store_true",
                        help="keep the nodes' archives and a final backup, for cairn-replay")
    parser.add_argument("--pardon", type=int, metavar="N",
                        help="plant a bug that the judge must find: one ban, unban or adjustment in N "
                             "is acknowledged but not applied")
    parser.add_argument("--forget", type=int, metavar="N",
                        help="plant a bug that the judge must find: one leader change in N loses "
                             "acknowledged claims (needs a checkout)")
    parser.add_argument("--overlook", type=int, metavar="N",
                        help="plant a bug that the judge must find: the collector of photos skips one range in N")
    parser.add_argument("--hurry", type=int, metavar="N",
                        help="plant a bug that the judge must find: the collector of photos does not wait for the "
                             "claim of one upload in N")


def add_common(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--seed", type=int,
                        help="seed for the fault schedule and the workload (default: the current time)")
    parser.add_argument("--parallel", type=int, default=1, metavar="N",
                        help="concurrent runs; the reported lag shows whether the machine keeps up (default: 1)")
    parser.add_argument("--bin", type=Path, default=installation.programs_folder(),
                        help="directory of cairnd and cairn-load (default: that of this program)")
    parser.add_argument("--out", type=Path, default=output.default_parent(),
                        help=f"parent of the output directory SCENARIO-SEED (default: {OUT})")
    parser.add_argument("--earlier", type=Path,
                        help="cairnd of the release to upgrade from (default: the one that a checkout builds)")


def make_parser() -> tuple[argparse.ArgumentParser, dict[str, argparse.ArgumentParser]]:
    """Returns the parsers of the commands too."""
    parser = argparse.ArgumentParser(
        prog="cairn-chaos", epilog=ENDS,
        description="Start a cluster, inject faults while simulated players play, and check the recorded history. "
                    "Begin with `cairn-chaos run rehearsal`.")
    parser.add_argument("--version", action="version", version=f"%(prog)s {installation.version()}")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("list", help="list the scenarios that come with the rig")
    run = commands.add_parser("run", help="run a scenario and check its history")
    every = commands.add_parser("all", help="run many scenarios and print a table")
    every.add_argument("folder", type=Path, nargs="?",
                       help="directory of scenarios (default: those of the list that this machine can run)")
    every.set_defaults(target=None, redis=False, archive=False, **dict.fromkeys(BUGS))
    for one in (run, every):
        add_workload(one)
    live.option.add(run, every)
    add_run(run)
    for one in (run, every):
        add_common(one)
    again = commands.add_parser("judge", help="check a recorded run again")
    again.add_argument("folder", type=Path, help="output directory of the run")
    again.add_argument("--json", action="store_true", help="print only the verdict, as JSON")
    seen = commands.add_parser("faults", help="list the kinds of fault and their observed effects")
    seen.add_argument("folder", type=Path, nargs="?", default=output.default_parent(),
                      help=f"directory of recorded runs (default: {OUT})")
    return parser, dict(commands.choices)


def manual() -> str:
    """The help of all commands, in the form that help2man reads."""
    parser, commands = make_parser()
    parts = [f"Usage: cairn-chaos COMMAND [ARGUMENT] [OPTION...]\n{parser.description}\n", "Commands:",
             *re.findall(r"(?m)^  (  \w+  .*)", parser.format_help())]
    for name, command in commands.items():
        if rows := re.findall(r"(?m)^  (?!-h,).*", command.format_help().partition("\n\n")[2]):
            parts += [f"\nArguments of {name}:", *rows]
    return "\n".join([*parts, f"\n{ENDS}"])


def words(given: argparse.Namespace, without: Collection[str] = ()) -> list[str]:
    """The options that were given and that concern a single run, in a form that holds in any directory."""
    defaults = vars(make_parser()[1]["run"].parse_args(["any"]))
    found = []
    for name, default in defaults.items():
        value = getattr(given, name, default)
        if value != default and name not in ("scenario", "seed", "seeds", "parallel", "json", "watch", *without):
            found.append(f"--{name.replace('_', '-')}")
            if value is not True:
                found.append(str(value.absolute() if isinstance(value, Path) else value))
    return found


def parse() -> argparse.Namespace:
    if sys.argv[1:] == ["--manual"]:
        print(manual())
        sys.exit()
    parser, commands = make_parser()
    given = parser.parse_args(target.arguments.join_addresses(sys.argv[1:]))
    live.option.check(commands[given.command], given)
    if given.command == "run":
        target.arguments.complete(commands["run"], given)
    return given
