"""The options of `cairn-chaos run` for a target."""

import argparse
import re
from pathlib import Path

SCENARIO = "rehearsal"  # whose workload is the default
LOCAL_OPTIONS = ("redis", "archive", "forget", "pardon")
TARGET_OPTIONS = ("hunt", "keep", "token_file", "backend_token_file", "ca")


def hunt_id(text: str) -> str:
    if not re.fullmatch(r"[a-z0-9-]{1,63}", text):
        raise argparse.ArgumentTypeError(f"{text!r} is not a hunt id, which has 1 to 63 characters of a-z, 0-9 and -; "
                                         "to play a hunt file, use --hunt-file")
    return text


def add(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--target", metavar="URL[,URL...]",
                        help="play on this existing cluster, and judge it while you break it; the URL of a load "
                             "balancer, or those of the nodes. The scenario's faults are not injected")
    parser.add_argument("--token-file", type=Path, metavar="FILE", help="file with the target's admin token")
    parser.add_argument("--backend-token-file", type=Path, metavar="FILE",
                        help="file with the target's back-end token, to play with (default: the admin token)")
    parser.add_argument("--ca", type=Path, metavar="FILE",
                        help="CA or server certificates (PEM) for an https:// target (default: the system's)")
    parser.add_argument("--hunt", type=hunt_id, metavar="ID",
                        help="id of the hunt to create on the target; it must not exist (default: a random one)")
    parser.add_argument("--keep", action="store_true", help="do not delete that hunt from the target afterwards")


def join_addresses(words: list[str]) -> list[str]:
    """Rejoins a list that the shell has split, as in `--target a, b`."""
    joined: list[str] = []
    for word in words:
        in_list = joined[-2:-1] == ["--target"] or "".join(joined[-1:]).startswith("--target=")
        continues = in_list and (joined[-1].endswith(",") or word.startswith(","))
        if continues and re.search(r"^,|^\w[^/]*[:.]|^\[", word):  # unlike an option, or a scenario's name or path
            joined[-1] += word
        else:
            joined.append(word)
    return joined


def complete(parser: argparse.ArgumentParser, given: argparse.Namespace) -> None:
    """Rejects options that do not apply, and supplies the default scenario."""
    if given.target is None and given.scenario is None:
        parser.error("name a scenario (see `cairn-chaos list`), or a cluster with --target")
    if given.target is not None and not given.target.strip():
        parser.error("--target is empty")
    if given.target and given.seeds > 1:
        parser.error("--seeds cannot be combined with --target, where you cause the failures; for a longer run, raise "
                     "--seconds")
    for name in LOCAL_OPTIONS if given.target else TARGET_OPTIONS:
        if getattr(given, name):
            parser.error(f"--{name.replace('_', '-')} cannot be used {'with' if given.target else 'without'} --target")
    given.scenario = given.scenario or Path(SCENARIO)
