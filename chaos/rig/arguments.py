"""What cairn-chaos takes on its command line."""

import argparse
import re
import sys
from pathlib import Path

CHANGEABLE = ("seconds", "rate", "players", "aged", "threads")  # of a scenario
BUGS = ("forget", "pardon")  # that the judge must find
ENDS = ("Exit code: 0 if every check passed, 1 if one failed or the run was inconclusive, 2 on a usage error, "
        "3 if the run could not be carried out, 77 if it was inconclusive because this machine was "
        "overloaded or its clock was stepped (run it again).")


def version() -> str:
    project = Path(__file__).resolve().parents[2] / "CMakeLists.txt"
    found = re.search(r"set\(CAIRN_VERSION (\S+)", project.read_text(encoding="utf-8"))
    return found[1] if found else "(unknown version)"


def add_run(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("scenario", type=Path, help="scenario file, such as those in chaos/scenarios")
    parser.add_argument("--target", metavar="URL[,URL...]",
                        help="play against this existing cluster, without injecting faults")
    parser.add_argument("--ca", type=Path,
                        help="CA certificates (PEM) for an https:// target")
    parser.add_argument("--hunt", default="chaos",
                        help="id of the hunt to create on the target; it is not deleted afterwards (default: chaos)")
    parser.add_argument("--token-file", type=Path, help="file with the target's administrator token")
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
                             "acknowledged claims (needs a cairnd built with the preset `planted`)")


def add_common(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--seed", type=int,
                        help="seed for the fault schedule and the workload (default: the current time)")
    parser.add_argument("--parallel", type=int, default=1, metavar="N",
                        help="concurrent runs; the reported lag shows whether the machine keeps up (default: 1)")
    for name in CHANGEABLE:
        parser.add_argument(f"--{name}", metavar="N", help=f"override the scenario's `{name}`")
    parser.add_argument("--bin", type=Path, default=Path(sys.argv[0]).parent,
                        help="directory of cairnd and cairn-load (default: that of this program)")
    parser.add_argument("--out", type=Path, default=Path("build/chaos"),
                        help="parent of the output directory SCENARIO-SEED (default: build/chaos)")
    parser.add_argument("--earlier", type=Path,
                        help="cairnd of the release to upgrade from (default: the one that the tests build)")


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="cairn-chaos", epilog=ENDS,
        description="Start a cluster, inject faults while simulated players play, and check the recorded history.")
    parser.add_argument("--version", action="version", version=f"%(prog)s {version()}")
    commands = parser.add_subparsers(dest="command", required=True)
    run = commands.add_parser("run", help="run a scenario and check its history")
    add_run(run)
    every = commands.add_parser("all", help="run every scenario in a directory and print a table")
    every.add_argument("folder", type=Path)
    for one in (run, every):
        add_common(one)
    again = commands.add_parser("judge", help="check a recorded run again")
    again.add_argument("folder", type=Path)
    again.add_argument("--json", action="store_true")
    seen = commands.add_parser("faults", help="list the kinds of fault and their observed effects")
    seen.add_argument("folder", type=Path, nargs="?", default=Path("build/chaos"),
                      help="directory of recorded runs (default: build/chaos)")
    return parser.parse_args()
