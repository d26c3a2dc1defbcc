"""The judge detects violations of routes, groups, answers and `late_ms`. A recorded run that passed is judged against
a hunt with one other rule, which makes it the history of a cluster that broke that rule."""

import copy
import json
import lzma
import re
import unittest
from pathlib import Path
from typing import Any, Callable

from harness.cases import main
from judge.evidence import Evidence
from judge.verdict import judge

HERE = Path(__file__).resolve().parent


Json = dict[str, Any]
STORED = json.loads(lzma.decompress((HERE / "routes.json.xz").read_bytes()))


def verdict_with(change: Callable[[Json], object]) -> Json:
    """Applies the change to every version of the hunt."""
    run = copy.deepcopy(STORED["run"])
    pages = [copy.deepcopy(page) if page["page"] == "version" else page for page in STORED["pages"]]
    for hunt in (run["hunt"], *(page["body"] for page in pages if page["page"] == "version")):
        change(hunt)
    return judge(Evidence(run, STORED["history"], pages))


def treasure(hunt: Json, name: str) -> Json:
    return next(one for one in hunt["treasures"] if one["id"] == name)


class Violations(unittest.TestCase):
    def detects(self, change: Callable[[Json], object], got: str, expected: str) -> None:
        sentences = [one["sentence"] for one in verdict_with(change)["findings"]]
        self.assertTrue(any(re.search(f"got {got},.*; expected {expected}", one) for one in sentences), sentences)

    def test_the_recorded_run_passes(self) -> None:
        verdict = verdict_with(lambda hunt: None)
        self.assertEqual(verdict["verdict"], "held", verdict["sentence"])

    def test_a_station_found_out_of_order(self) -> None:
        self.detects(lambda hunt: hunt["route"].update(ahead=1, stations=hunt["route"]["stations"][::-1]),
                     "found (riddle|street|oak|elm|yew)", "nothing")

    def test_last_found_too_early(self) -> None:
        self.detects(lambda hunt: hunt["route"].update(last="gate"), "found gate", "nothing")

    def test_the_member_of_another_player_found(self) -> None:
        self.detects(lambda hunt: treasure(hunt, "melting").update(one_of="poles"),
                     "found (melting|north|south)", "nothing")

    def test_a_wrong_answer_accepted(self) -> None:
        self.detects(lambda hunt: treasure(hunt, "riddle")["answers"].pop(), "(found|already) riddle", "nothing")

    def test_a_right_answer_rejected(self) -> None:
        self.detects(lambda hunt: treasure(hunt, "riddle")["answers"].append("No idea. Sorry!"),
                     "nothing", "(found|already) riddle")

    def test_a_find_after_the_grace_period(self) -> None:
        self.detects(lambda hunt: hunt.update(late_ms=1), r"\w+( [\w-]+)?", "ended")

    def test_a_late_claim_that_is_ended_too_soon(self) -> None:
        """Much more time would also make the recording's last pause count, whose findings would hide these."""
        self.detects(lambda hunt: hunt.update(late_ms=hunt["late_ms"] + 120), "ended", "")

    def test_a_run_without_late_claims_on_prizes_is_inconclusive(self) -> None:
        history = [line for line in STORED["history"] if line.get("result", {}).get("outcome") != "closed"]
        self.assertIn("late_prize", " ".join(judge(Evidence(STORED["run"], history, STORED["pages"]))["proves_little"]))

    def test_a_late_claim_that_competes_for_a_prize(self) -> None:
        history = json.loads(json.dumps(STORED["history"]))
        last = max((line["result"] for line in history if line.get("result", {}).get("treasure") == "encore"),
                   key=lambda result: int(result["hlc"]))
        for line in history:
            if line.get("result", {}).get("hlc") == last["hlc"]:
                line["result"].update(outcome="pending", points=50)
        sentences = [one["sentence"] for one in judge(Evidence(STORED["run"], history, STORED["pages"]))["findings"]]
        self.assertTrue(any("got pending encore" in one and "expected closed" in one for one in sentences), sentences)


if __name__ == "__main__":
    main()
