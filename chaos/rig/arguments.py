"""What cairn-chaos takes on its command line."""

import argparse
import re
import sys
from pathlib import Path

CHANGEABLE = ("seconds", "rate", "players", "aged")  # of a scenario
BUGS = ("forget", "pardon")  # that the judge must find
ENDS = ("Exit code: 0 every promise held, 1 one was broken or the run proves little, 2 wrong usage, "
        "3 the run could not take place, 77 it proves little since this machine was busy with other "
        "things, or its clock was set meanwhile: run it again.")


def version() -> str:
    project = Path(__file__).resolve().parents[2] / "CMakeLists.txt"
    found = re.search(r"project\(cairn VERSION (\S+)", project.read_text(encoding="utf-8"))
    return found[1] if found else "of an unknown version"


def add_run(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("scenario", type=Path, help="a file, as in chaos/scenarios")
    parser.add_argument("--target", metavar="URL[,URL...]",
                        help="play on this cluster, which is somebody's, and break nothing")
    parser.add_argument("--ca", type=Path,
                        help="for a target that is https://: whom its certificate must come from (PEM)")
    parser.add_argument("--hunt", default="chaos",
                        help="what the hunt is called there; it must be a new one, and stays (chaos)")
    parser.add_argument("--token-file", type=Path, help="the administrator's token there")
    parser.add_argument("--json", action="store_true", help="print the verdict only, as JSON")
    parser.add_argument("--seeds", type=int, default=1, metavar="N",
                        help="so many runs, with the seeds that follow --seed; a row for each")
    parser.add_argument("--redis", action="store_true",
                        help="break a Redis Cluster, with a script that judges claims, instead of Cairn")
    parser.add_argument("--archive", action="store_true",
                        help="nodes keep archives, and the run leaves a backup: cairn-replay takes both")
    parser.add_argument("--pardon", type=int, metavar="N",
                        help="another one: of N things that an organiser does to players one is acknowledged, "
                             "and not done")
    parser.add_argument("--forget", type=int, metavar="N",
                        help="a bug that must be found: at one change of a range's leader in N, claims "
                             "are acknowledged and forgotten (a cairnd of the preset `planted`)")


def add_common(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--seed", type=int,
                        help="which faults come when, and who plays what (the time)")
    parser.add_argument("--parallel", type=int, default=1, metavar="N",
                        help="so many runs at a time; their own lateness says how many fit (1)")
    for name in CHANGEABLE:
        parser.add_argument(f"--{name}", metavar="N", help=f"instead of the file's `{name}`")
    parser.add_argument("--bin", type=Path, default=Path(sys.argv[0]).parent,
                        help="where cairnd and cairn-load are (beside this program)")
    parser.add_argument("--out", type=Path, default=Path("build/chaos"),
                        help="where the folder SCENARIO-SEED is made (build/chaos)")
    parser.add_argument("--earlier", type=Path,
                        help="cairnd of the first release, to be upgraded (where tests build it)")


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="cairn-chaos", epilog=ENDS,
        description="Breaks a cluster of its own while simulated players play, and judges what is left.")
    parser.add_argument("--version", action="version", version=f"%(prog)s {version()}")
    commands = parser.add_subparsers(dest="command", required=True)
    run = commands.add_parser("run", help="run a scenario, and judge it")
    add_run(run)
    every = commands.add_parser("all", help="run all scenarios of a folder, and print a table")
    every.add_argument("folder", type=Path)
    for one in (run, every):
        add_common(one)
    again = commands.add_parser("judge", help="judge a folder again")
    again.add_argument("folder", type=Path)
    again.add_argument("--json", action="store_true")
    seen = commands.add_parser("faults", help="which kinds of faults had an effect that was seen")
    seen.add_argument("folder", type=Path, nargs="?", default=Path("build/chaos"),
                      help="where runs have left their folders (build/chaos)")
    return parser.parse_args()
