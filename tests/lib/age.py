#!/usr/bin/env tests/python
"""The chaos rig's ageing of a cluster, for tests in C (process_aged.h).

    age.py first|later|check FACTS HOST:PORT

FACTS is a file that `first` writes, `later` extends and `check` compares with the node."""

import json
import sys
from dataclasses import asdict
from pathlib import Path

from play.ageing import Ageing, Facts, differences
from stage.server import Server


def main(step: str, file: Path, address: str) -> int:
    server = Server(address, address, None)
    facts = Facts({}, {}) if step == "first" else Facts(**json.loads(file.read_text(encoding="utf-8")))
    if step == "check":
        wrong = differences(server, facts)
        print("".join(f"{sentence}\n" for sentence in wrong), end="", file=sys.stderr)
        return 1 if wrong else 0
    ageing = Ageing(server, facts)
    {"first": ageing.first_hunts, "later": ageing.later_hunts}[step]()
    file.write_text(json.dumps(asdict(facts)), encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], Path(sys.argv[2]), sys.argv[3]))
