"""The rig's judge finds what it is there for: a real history that held is broken on purpose, one
promise at a time, and the judge must name that promise. Another run's folder may be given.

    test_judge.py [FOLDER]"""

import unittest
from pathlib import Path
from typing import Any, Callable

from chaos.recordings import recording
from harness.cases import ARGUMENTS, main
from judge.evidence import Evidence, read
from judge.verdict import judge

Json = dict[str, Any]
FOLDER = Path(ARGUMENTS[0]) if ARGUMENTS else None


def good() -> Evidence:
    return recording() if FOLDER is None else read(FOLDER)


GOOD = good()


class Copy:
    """The history, to be broken."""

    def __init__(self) -> None:
        self.evidence = good()

    def answered(self, *outcomes: str, phase: str = "play", at: int = 0) -> Json:
        """A line with such an answer."""
        return [line for line in self.evidence.history if line.get("phase", "play") == phase and
                line.get("result", {}).get("outcome") in outcomes][at]

    def one_range(self) -> list[Json]:
        """What was played in one range, by rising stamp."""
        played = [line for line in self.evidence.history if "phase" not in line and
                  "result" in line]
        number = played[0]["result"]["range"]
        return sorted((line for line in played if line["result"]["range"] == number),
                      key=lambda line: int(line["result"]["hlc"]))

    def bodies(self, page: str) -> list[Json]:
        return [one["body"] for one in self.evidence.shown(page)]

    def page_of(self, player: str) -> Json:
        return next(body for body in self.bodies("player") if body["player"] == player)

    def board(self) -> Json:
        """The last complete one, at one node."""
        return [body for body in self.bodies("board") if body["state"] == "complete"][-1]

    def boards(self) -> list[Json]:
        """The same at all nodes."""
        epoch = self.board()["epoch"]
        return [body for body in self.bodies("board") if body["epoch"] == epoch]

    def awards(self) -> list[Json]:
        """The last page of each node."""
        return list({one["node"]: one["body"] for one in self.evidence.shown("awards")}.values())


# --- Each breaks one thing, and names the promise --------------------------------------------------

BREAKS: list[tuple[str, Callable[[Copy], object]]] = []


def breaks(promise: str) -> Callable[[Callable[[Copy], object]], Callable[[Copy], object]]:
    def add(function: Callable[[Copy], object]) -> Callable[[Copy], object]:
        BREAKS.append((promise, function))
        return function

    return add


@breaks("kept")
def an_accepted_claim_is_gone_from_the_players_page(made: Copy) -> None:
    result = made.answered("found")["result"]
    page = made.page_of(result["player"])
    page["found"].remove(result["treasure"])
    page["score"] = str(int(page["score"]) - result["points"])


@breaks("kept")
def an_acknowledged_claim_is_judged_anew(made: Copy) -> None:
    result = made.answered("found", phase="again")["result"]
    result.update(replayed=False, hlc=str(int(result["hlc"]) + (9 << 30)))


@breaks("kept")
def a_consistent_read_is_stale(made: Copy) -> None:
    page = made.bodies("read")[-1]
    page["last_seq"] = "1"


@breaks("exact")
def a_claim_counts_twice(made: Copy) -> None:
    result = made.answered("found")["result"]
    page = made.page_of(result["player"])
    page["score"] = str(int(page["score"]) + result["points"])


@breaks("exact")
def a_treasure_is_found_twice(made: Copy) -> None:
    """As if the first claim had been lost with a leader."""
    line = next(line for line in made.evidence.history if "phase" not in line and
                line["result"]["outcome"] == "already" and line["result"]["treasure"] == "gate")
    line["result"].update(outcome="found", points=10, log_index="1", definition_version=1)


@breaks("exact")
def an_answer_lacks_a_claim_in_its_score(made: Copy) -> None:
    """A leader that has forgotten something."""
    found = made.answered("found", at=3)["result"]
    later = [line["result"] for line in made.evidence.history if line["player"] == found["player"] and
             "phase" not in line and int(line["result"]["hlc"]) > int(found["hlc"])]
    later[0]["score"] = str(int(later[0]["score"]) - found["points"])


@breaks("once")
def a_retry_has_another_answer(made: Copy) -> None:
    result = made.answered("found", phase="again")["result"]
    result.update(outcome="nothing", points=0, state="pending")
    first = next(line["result"] for line in made.evidence.history
                 if (line["player"], line["seq"]) == (result["player"], int(result["seq"])))
    first["state"] = "pending"


@breaks("final")
def a_node_names_another_frozen_epoch(made: Copy) -> None:
    made.board()["frozen_epoch"] = "1"


@breaks("earliest")
def a_later_claim_wins(made: Copy) -> None:
    loser = made.answered("lost", phase="again")["result"]
    for page in made.awards():
        treasure = next(one for one in page["awards"] if one["treasure"] == loser["treasure"])
        treasure["winners"][-1].update({key: loser[key] for key in ("player", "hlc", "range")})


@breaks("supply")
def there_are_more_winners_than_treasures(made: Copy) -> None:
    for page in made.awards():
        treasure = next(one for one in page["awards"] if one["winners"])
        while len(treasure["winners"]) <= treasure["supply"]:
            treasure["winners"].append({**treasure["winners"][-1],
                                        "place": len(treasure["winners"]) + 1})


@breaks("exact")
def a_loser_is_told_that_he_has_won(made: Copy) -> None:
    result = made.answered("lost", phase="again")["result"]
    page = made.page_of(result["player"])
    page["lost"].remove(result["treasure"])
    page["won"].append(result["treasure"])


@breaks("final")
def a_final_answer_changes(made: Copy) -> None:
    made.answered("found", phase="again")["result"].update(points=1)


@breaks("final")
def a_complete_board_changes(made: Copy) -> None:
    made.board()["entries"].pop()


@breaks("final")
def a_winner_changes(made: Copy) -> None:
    next(one for one in made.awards()[0]["awards"] if one["winners"])["winners"][0]["hlc"] = "7"


@breaks("same")
def a_node_has_another_digest(made: Copy) -> None:
    next(body for body in reversed(made.bodies("epoch")) if body["state"] == "complete")[
        "summaries"][3]["digest"] = "0123456789abcdef"


def prove(made: Copy, node: str, lines: list[str]) -> None:
    made.evidence.pages.append({"at_us": 2, "asked_us": 1, "node": node, "page": "proof",
                                "body": {"name": "cairn/1/quay/7", "lines": lines}})


@breaks("same")
def a_node_proves_other_winners(made: Copy) -> None:
    prove(made, "n1", ["won frog 1", "won bell 1"])
    prove(made, "n2", ["won frog 1", "won gate 1", "won bell 1"])


@breaks("exact")
def a_find_is_called_nothing(made: Copy) -> None:
    result = made.answered("found")["result"]
    result.update(outcome="nothing", points=0)
    del result["treasure"]


@breaks("exact")
def a_treasure_is_sold_out_too_early(made: Copy) -> None:
    made.answered("pending")["result"].update(outcome="sold_out", points=0, state="final")


@breaks("exact")
def points_are_off_by_one(made: Copy) -> None:
    result = made.answered("found")["result"]
    result["points"] += 1


@breaks("exact")
def all_boards_lack_a_player(made: Copy) -> None:
    for board in made.boards():
        board["entries"].pop()


@breaks("exact")
def all_boards_have_a_wrong_rank(made: Copy) -> None:
    for board in made.boards():
        board["entries"][2]["rank"] = 2


@breaks("exact")
def all_boards_count_one_player_too_many(made: Copy) -> None:
    for board in made.boards():
        board["players"] += 1


@breaks("exact")
def a_reaction_arrives_twice(made: Copy) -> None:
    page = next(body for body in made.bodies("player") if body["reactions"])
    page["reactions"] = {emoji: count + 9 for emoji, count in page["reactions"].items()}


@breaks("order")
def a_stamp_is_given_twice(made: Copy) -> None:
    first, second = made.one_range()[:2]
    second["result"]["hlc"] = first["result"]["hlc"]


@breaks("order")
def who_was_answered_first_stands_behind(made: Copy) -> None:
    """The log's order is another one than that of the clients."""
    lines = made.one_range()
    lines[0]["invoked_us"] = lines[5]["returned_us"] + 5
    lines[0]["returned_us"] = lines[5]["returned_us"] + 9


@breaks("clock")
def a_stamp_is_of_another_time(made: Copy) -> None:
    result = made.answered("nothing")["result"]
    result["hlc"] = str(int(result["hlc"]) + (300000 << 12))


@breaks("leader")
def a_range_has_two_leaders_in_a_term(made: Copy) -> None:
    one = made.bodies("cluster")[9]["ranges"][3]
    one["leader"] = "n1" if one["leader"] != "n1" else "n2"


@breaks("leader")
def a_node_has_founded_another_cluster(made: Copy) -> None:
    made.bodies("cluster")[-1]["cluster_id"] = "0123456789abcdef"


@breaks("back")
def an_action_stays_without_an_answer(made: Copy) -> None:
    line = made.answered("found", "already", "too_fast", phase="last")
    del line["result"], line["returned_us"]


@breaks("same")
def archives_come_to_another_state(made: Copy) -> None:
    made.evidence.run["replayed"] = {"different": [{"group": "3", "why": "with entry 7 its state is another"}]}


@breaks("back")
def a_node_does_not_come_back(made: Copy) -> None:
    made.evidence.run["stuck"] = ["n1 is not ready after 60 s"]


@breaks("alive")
def a_node_has_aborted(made: Copy) -> None:
    made.evidence.run["fallen"] = [{"node": "n2", "code": -6, "says": "a check failed"}]


@breaks("alive")
def a_node_ends_with_an_error(made: Copy) -> None:
    made.evidence.run["exits"]["n3"] = 1


class Judge(unittest.TestCase):
    def test_a_good_history_holds(self) -> None:
        verdict = judge(GOOD)
        self.assertEqual((verdict["verdict"], verdict["findings"]), ("held", []))

    def test_each_broken_promise_is_found(self) -> None:
        names = [one["promise"] for one in judge(GOOD)["promises"]]
        for promise, function in BREAKS:
            with self.subTest(function.__name__):
                made = Copy()
                function(made)
                verdict = judge(made.evidence)
                found = {one["promise"] for one in verdict["findings"]}
                self.assertEqual(verdict["verdict"], "broken")
                self.assertIn(promise, found, f"of {names}: {verdict['findings'][:2]}")
                self.assertEqual([one for one in verdict["findings"] if not one["operations"]], [])

    def test_a_score_that_lacks_a_claim_is_shown_with_that_claim(self) -> None:
        made = Copy()
        an_answer_lacks_a_claim_in_its_score(made)
        lost, _ = judge(made.evidence)["findings"][0]["operations"]
        self.assertEqual(lost["invoked_us"], made.answered("found", at=3)["invoked_us"])

    def test_a_node_that_is_behind_proves_less(self) -> None:
        made = Copy()
        for node, lines in (("n1", ["won frog 1"]), ("n2", ["won frog 1", "won bell 1"]), ("n3", [])):
            prove(made, node, lines)
        self.assertEqual(judge(made.evidence)["verdict"], "held")

    def test_a_player_who_was_never_created_has_an_empty_state(self) -> None:
        empty = {"player": "stranger", "score": "0", "last_seq": "0", "found": [], "won": []}
        for change, verdict in (({}, "held"), ({"last_seq": "1"}, "broken"), ({"found": ["gate"]}, "broken")):
            made = Copy()
            made.evidence.pages.append({"at_us": 2, "asked_us": 1, "node": "n1", "page": "player",
                                        "body": empty | change})
            self.assertEqual(judge(made.evidence)["verdict"], verdict)

    def test_hunts_that_a_restarted_node_cannot_name_yet_are_not_one_hunt(self) -> None:
        made = Copy()
        epoch = next(body for body in made.bodies("epoch") if body["state"] == "complete")
        epoch["hunts"] += [{"players": 0, "digest": digit * 16} for digit in "12"]
        self.assertEqual(judge(made.evidence)["verdict"], "held")

    def test_a_node_that_lags_may_give_an_id_to_the_deleted_hunt(self) -> None:
        for other_digest, verdict in (("new", "held"), ("third", "broken")):
            made = Copy()
            last = [body for body in made.bodies("epoch") if body["state"] == "complete"][-1]
            for node, hunts in (("n1", [{"hunt": "again", "digest": "old"}, {"digest": "new"}]),
                                ("n2", [{"digest": "old"}, {"hunt": "again", "digest": other_digest}])):
                made.evidence.pages.append({"at_us": 2, "asked_us": 1, "node": node, "page": "epoch",
                                            "body": {**last, "hunts": hunts}})
            self.assertEqual(judge(made.evidence)["verdict"], verdict)

    def test_a_new_cluster_of_what_was_left_is_no_second_one(self) -> None:
        made = Copy()
        made.evidence.run["faults"][0]["recovers"] = True
        made.bodies("cluster")[-1]["cluster_id"] = "0123456789abcdef"
        self.assertEqual(judge(made.evidence)["verdict"], "held")

    def test_what_was_acknowledged_and_forgotten_is_counted(self) -> None:
        self.assertEqual(judge(GOOD)["figures"]["lost"], 0)
        made = Copy()
        an_acknowledged_claim_is_judged_anew(made)
        self.assertEqual(judge(made.evidence)["figures"]["lost"], 1)

    def test_a_busy_machine_spoils_a_run_that_proves_little(self) -> None:
        made = Copy()
        made.evidence.run["late"] = [[made.evidence.run["begun_us"], 900.0]]
        self.assertFalse(judge(made.evidence)["spoiled"])
        made.evidence.run["faults"][0]["effect"] = ""
        verdict = judge(made.evidence)
        self.assertTrue(verdict["spoiled"])
        self.assertIn("the rig itself lagged by 900 ms", verdict["proves_little"][-1])

    def test_a_fault_without_effect_proves_little(self) -> None:
        made = Copy()
        made.evidence.run["faults"][0]["effect"] = ""
        self.assertEqual(judge(made.evidence)["verdict"], "proves little")

    def test_a_machine_whose_clock_was_set_spoils_a_run(self) -> None:
        """Its stamps cannot be held to the time, and nodes may not come back; all else counts."""
        made = Copy()
        made.evidence.run.update(clock_moved_ms=-8000, stuck=["n1 is not ready after 60 s"])
        for line in made.evidence.history:
            line.update({key: line[key] + 8000000 for key in ("invoked_us", "returned_us")})
        verdict = judge(made.evidence)
        self.assertTrue(verdict["spoiled"])
        self.assertIn("clock was stepped by 8.0 s", verdict["sentence"])
        an_acknowledged_claim_is_judged_anew(made)
        self.assertEqual(judge(made.evidence)["verdict"], "broken")

    def test_a_run_in_which_nobody_was_answered_proves_little(self) -> None:
        """All answers came after the faults."""
        made = Copy()
        played = [line for line in made.evidence.history if "phase" not in line]
        made.evidence.history += [{**line, "phase": "unanswered"} for line in played[::2]]
        for line in played[::2]:
            del line["result"], line["returned_us"]
        made.evidence.history += [{**line, "phase": "unanswered"} for line in played[1:20:2]]
        for line in played[1:20:2]:
            del line["result"], line["returned_us"]
        self.assertEqual(judge(made.evidence)["verdict"], "proves little")


if __name__ == "__main__":
    main()
