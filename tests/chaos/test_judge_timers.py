"""The judge detects violations of timers, divisions and timed stations. A recorded run that passed gets one wrong
response, or is judged against a hunt with one other rule, which makes it the history of a cluster that broke that."""

import re

from recordings import recording

from harness.cases import main
from judge.ranks import allowed_ranks
from judge.verdict import judge


def detects(tamper, expected):
    evidence = recording("timers")
    tamper(evidence)
    sentences = [one["sentence"] for one in judge(evidence)["findings"]]
    assert any(re.search(expected, one) for one in sentences), (expected, sentences)


def hunts(evidence):
    return [evidence.run["hunt"], *(page["body"] for page in evidence.shown("version"))]


def with_timer(**keys):
    return lambda evidence: [hunt["timer"].update(keys) for hunt in hunts(evidence)]


def with_treasure(name, change):
    return lambda evidence: [change(one) for hunt in hunts(evidence) for one in hunt["treasures"] if one["id"] == name]


def entries(evidence):
    return evidence.shown("board")[-1]["body"]["entries"]


def neighbours(evidence, are_tied):
    """Two successive entries with equal scores, and with equal or different times."""
    board = entries(evidence)
    return next((one, other) for one, other in zip(board, board[1:]) if one["score"] == other["score"]
                and "elapsed_ms" in other and (one["elapsed_ms"] == other["elapsed_ms"]) == are_tied)


def timers(evidence, key):
    return [page["body"]["timer"] for page in evidence.shown("player") if key in page["body"].get("timer", {})]


def repairs(evidence):
    return [one for page in evidence.shown("corrections") for one in page["body"]["corrections"]
            if one["type"] == "timed"]


def test_the_recorded_run_passes():
    verdict = judge(recording("timers"))
    assert verdict["verdict"] == "held", verdict["sentence"]


def test_a_wrong_time():
    def speed_up(evidence):
        next(one for one in entries(evidence) if "elapsed_ms" in one)["elapsed_ms"] -= 1000

    detects(speed_up, "disagrees with the results")
    detects(lambda evidence: timers(evidence, "elapsed_ms")[0].update(start_ms=1), "has a wrong timer")
    detects(lambda evidence: timers(evidence, "elapsed_ms")[0].update(cut_off=True), "has a wrong timer")


def test_a_time_that_is_also_shown_as_a_stamp():
    detects(lambda evidence: neighbours(evidence, True)[0].update(hlc="6"), "has a time with a stamp")


def test_a_time_that_counts_part_of_a_pause():
    def pause_earlier(evidence):
        for page in evidence.shown("hand"):
            if page["body"]["what"] == "pause":
                page["body"]["answer"]["since_ms"] -= 1000

    detects(pause_earlier, "disagrees with the results")


def test_a_wrong_penalty():
    detects(with_timer(penalty=31), r"got found home, 9\d0 points.*; expected 9\d\d points")
    detects(with_timer(limit_ms=5000), r"got found home, 1000 points.*; expected 970 points")


def test_a_find_after_the_finish():
    def accept(evidence):
        line = next(one for one in evidence.history if one.get("result", {}).get("why") == "finished" and "code" in one)
        del line["result"]["why"]
        line["result"].update(outcome="found", treasure="pond", points=50)

    detects(accept, "got found pond.*; expected ended finished")


def test_a_wrong_cutoff():
    detects(with_timer(cutoff_ms=8000), "got found home.*; expected ended cutoff")
    detects(with_timer(cutoff_ms=300000), "got ended cutoff; expected the claim to be judged")


def test_a_wrong_order_of_equal_scores():
    def swap(evidence):
        one, other = neighbours(evidence, False)
        faster, slower = dict(one), dict(other)
        for entry, moved, place in ((one, slower, faster), (other, faster, slower)):
            entry.clear()
            entry.update(moved, rank=place["rank"])

    detects(swap, "has a wrong order or rank")


def test_equal_times_that_do_not_share_a_rank():
    def separate(evidence):
        neighbours(evidence, True)[1]["rank"] += 1

    detects(separate, "has a wrong order or rank")


def test_a_page_whose_rank_is_not_that_of_the_board():
    def promote(evidence):
        for page in evidence.shown("player"):
            page["body"]["rank"] = 1

    detects(promote, "has a rank that disagrees with the board")


def test_an_unlisted_player_shares_a_listed_rank_only_with_shared_ties():
    def best_rank(ranks, ties_first):
        listed = [{"player": str(at), "rank": rank} for at, rank in enumerate(ranks)]
        return allowed_ranks({"entries": listed, "players": 1010}, "slowest", ties_first).start

    assert best_rank(range(1, 1001), ties_first=True) == 1001
    assert best_rank([1] * 1000, ties_first=True) == 1001
    assert best_rank([1] * 1000, ties_first=False) == 1


def test_a_wrong_division_rank():
    def lower(ranked):
        next(one for one in ranked if "division_rank" in one)["division_rank"] += 1

    detects(lambda evidence: lower(entries(evidence)), "has a wrong rank in a division")


def test_an_erasure_that_clears_the_division():
    def clear(evidence):
        aliases = {page["body"]["alias"] for page in evidence.shown("erasure")}
        del next(one for one in entries(evidence) if one["player"] in aliases and "division" in one)["division"]

    detects(clear, "is in the division none")


def test_a_repair_with_the_old_penalty():
    detects(lambda evidence: repairs(evidence)[0].update(points=1), "the repair of player .* has points 1, not")


def test_a_retried_repair_that_counts_twice():
    def repeat(evidence):
        listed = next(page["body"]["corrections"] for page in evidence.shown("corrections")
                      if any(one["type"] == "timed" for one in page["body"]["corrections"]))
        repair = next(one for one in listed if one["type"] == "timed")
        listed.append({**repair, "hlc": str(int(repair["hlc"]) + 10)})

    detects(repeat, "was timed twice")


def test_an_early_tip():
    detects(with_treasure("door", lambda door: door["tips"][0].update(delay_ms=86400000)),
            "got revealed door.*; expected closed door")


def test_a_find_with_too_few_prerequisites():
    detects(with_treasure("finale", lambda finale: finale.update(requires_any=3)),
            "got found finale.*; expected nothing")


def test_a_run_without_penalties_or_divisions_is_inconclusive():
    missed = " ".join(judge(recording("good", timers=1))["proves_little"])
    assert all(re.search(f"[:,] {path}\\b", missed) for path in ("finish", "penalty", "division_rank")), missed


if __name__ == "__main__":
    main()
