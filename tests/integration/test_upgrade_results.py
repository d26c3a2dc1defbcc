"""Prizes and final results during a rolling upgrade from the release whose cairnd is the argument.

Four nodes hold three replicas of each range, so each also depends on the others' ledgers, summaries and lists. The hunt
`dusk` has ended before the upgrade, `raffle` gets new supplies throughout, and `fete` is published only once.
"""

import datetime
import json
from pathlib import Path

from harness import Cluster, insist, wait_until
from harness.cases import ARGUMENTS, fixture, main, needs
from integration.backups import back_up, replay
from integration.prizes import BATCH, Prize
from integration.upgrades import has_risen, is_placed, upgrade
from stored import park
from stored.answers import compare
from stored.directory import everything, stored_node, wait_for_boards
from stored.make import put

EPOCH_MS = 400
BADGES = 200
SPARES = 3
PLACES = {"cup": 0, "medal": 100, "badge": 200, "spare": 300}
RESULTS = [f"/v1/hunts/{hunt}/{page}?limit=1000" for hunt in ("dusk", "raffle", "fete")
           for page in ("leaderboard", "awards", "players")]


def hunt_file(name, supplies, **more):
    return {"hunt": name, "plane": "flat", **more, "treasures": [
        {"id": one, "at": {"x": PLACES[one], "y": 0}, "radius": 10, "points": 10, "supply": supply}
        for one, supply in supplies.items()]}


def raffle(cups, medals=50):
    return hunt_file("raffle", {"cup": cups, "medal": medals})


def fete(badges=BADGES):
    return hunt_file("fete", {"badge": badges, "spare": SPARES})


def prize(hunt, treasure):
    return Prize(hunt, treasure, PLACES[treasure])


def end_of(epoch):
    return datetime.datetime.fromtimestamp((epoch + 1) * EPOCH_MS / 1000, datetime.timezone.utc).isoformat(
        timespec="milliseconds").replace("+00:00", "Z")


def present_epoch(node):
    return int(node.get("/v1/cluster")[1]["epoch"])


def result_of_dusk(node):
    """None unless the board and the list of players are both final."""
    board, players = (insist(node, "GET", f"/v1/hunts/dusk/{page}?limit=100", status=200).value
                      for page in ("leaderboard", "players"))
    if not (board.get("final") and players["final"]):
        return None
    return board["digest"], board["entries"], players["players"]


def assert_dusk_is_final(nodes, result):
    for node in nodes:
        found = wait_until(f"the final result at {node.name}", lambda node=node: result_of_dusk(node))
        assert found == result, (node.name, found, result)


@fixture
def archive(folder):
    return folder


@fixture
def nodes(stack, archive):
    config = {"archive.directory": archive, "disk.snapshot_bytes": 4096}
    nodes = stack.enter_context(Cluster(4, {"epoch_ms": EPOCH_MS, "players_max": 5000}, program=ARGUMENTS[0],
                                        config=config)).nodes
    wait_until("the replicas", lambda: is_placed(nodes[0]))
    for hunt in (raffle(1), fete()):
        park.succeed(nodes[0], "PUT", "/v1/hunts/" + hunt["hunt"], **hunt)
    return nodes


@fixture
def dusk(nodes):
    """Its result, as the release gave it."""
    put(nodes[0], "dusk", json.dumps(hunt_file("dusk", {"cup": 3})))
    prize("dusk", "cup").award(nodes, 3)
    put(nodes[0], "dusk", json.dumps(hunt_file("dusk", {"cup": 3}, closes_at=end_of(present_epoch(nodes[0])))))
    return wait_until("the final result", lambda: result_of_dusk(nodes[0]))


@fixture
def cup():
    return prize("raffle", "cup")


@fixture
def badge():
    return prize("fete", "badge")


def test_results_hold_in_every_mix_of_releases(nodes, dusk, cup):
    for node in reversed(nodes):
        upgrade(node)
        supply = len(cup.winners) + 3
        put(node, "raffle", json.dumps(raffle(supply)))
        cup.award(nodes, supply)
        assert_dusk_is_final(nodes, dusk)
    assert not any(map(has_risen, nodes))


@fixture
def before_the_rise(nodes):
    """An epoch, and the results at its end."""
    wait_for_boards(nodes[0])
    epoch = present_epoch(nodes[0])
    results = everything(nodes[0], RESULTS)
    wait_until("the next epoch", lambda: present_epoch(nodes[0]) > epoch)
    return epoch, results


@needs(test_results_hold_in_every_mix_of_releases)
def test_results_hold_while_the_level_rises(nodes, dusk, cup, badge, before_the_rise):
    """The level rises while a version with one higher and one lower supply waits, and claims are pending."""
    supply = len(cup.winners) + 3
    published = park.succeed(nodes[0], "PUT", "/v1/hunts/raffle", **raffle(supply, medals=2))
    badge.claim(nodes)
    park.succeed(nodes[0], "POST", "/v1/cluster/level/raise")

    def has_changed():
        if len(badge.accepted) + 2 * BATCH * len(nodes) < BADGES:
            badge.claim(nodes[:1])
        return all(map(has_risen, nodes)) and present_epoch(nodes[0]) >= int(published["active_from_epoch"])

    wait_until("the level and the version", has_changed, pause_s=0.1)
    medal = prize("raffle", "medal")
    for one in (cup, medal):
        one.claim(nodes)
    wait_until("more claims than badges", lambda: badge.claim(nodes) or len(badge.accepted) > BADGES)
    cup.check(nodes, supply)
    medal.check(nodes, 2)
    badge.check(nodes, BADGES)
    assert_dusk_is_final(nodes, dusk)
    for node in nodes:
        assert "diverged" not in node.whole_log(), node.whole_log()


@fixture
def backup(nodes, folder):
    """A file from after the rise, and its results. The nodes are then stopped."""
    wait_for_boards(nodes[0])
    results = everything(nodes[0], RESULTS)
    back_up(nodes[0], folder + "/risen.cairn")
    for node in nodes:
        node.kill()
    return folder + "/risen.cairn", results


@needs(test_results_hold_while_the_level_rises)
def test_the_archive_replays_across_the_rise(backup, archive):
    report = replay(backup[0], archive)
    assert report["equal"] and report["whole"] and report["boards_compared"] == report["ranges"], report
    assert report["snapshots_identical"] == report["snapshots_compared"] > 0, report


@needs(test_results_hold_while_the_level_rises)
def test_a_what_if_spans_the_rise(backup, archive, badge, folder):
    def winners_with(badges):
        Path(folder, "fete.json").write_text(json.dumps(fete(badges)), encoding="utf-8")
        report = replay(backup[0], archive, "--hunt", folder + "/fete.json")
        assert report["claims"] > BADGES and (report["changed"] == 0) == (badges == BADGES), report
        return [[winner["player"] for winner in one["would_be"]] for one in report["winners"]]

    assert winners_with(BADGES) == []
    for fewer in (5, BADGES - 5):
        winners = winners_with(fewer)
        assert winners == [badge.winners[:fewer]], (fewer, winners)


def assert_restores(file, results, folder):
    """The restored cluster has the results, and awards a prize that nobody had claimed."""
    node = stored_node(folder)
    node.run_once("--restore", file)
    with node:
        compare(node, results, "restored,", restored=True)
        prize("fete", "spare").award([node], SPARES)


@needs(test_results_hold_while_the_level_rises)
def test_a_backup_from_after_the_rise_is_restored(backup, folder):
    assert_restores(*backup, folder)


@needs(test_results_hold_while_the_level_rises)
def test_a_moment_before_the_rise_is_restored(backup, archive, before_the_rise, folder):
    epoch, results = before_the_rise
    replay(backup[0], archive, "--until", end_of(epoch), "--out", folder + "/earlier.cairn")
    assert_restores(folder + "/earlier.cairn", results, folder)


if __name__ == "__main__":
    main()
