"""A public hunt on three real nodes: places are released, misses listed, names locked and a period banned.

Every request goes to a node that leads no range, so all of it passes through the peer codecs. The result must then
survive a restore and a recovery, and the archived log must replay to it. tests/stored/park.py has the hunt.
"""

from harness import metric, wait_until
from harness.cases import main
from integration.backups import back_up, check_restore, recover_last, replay, start_archiving_cluster
from stored import park
from stored.answers import compare, play_on
from stored.directory import everything
from stored.make import put


def the_log_replays(folder, backup, archive):
    report = replay(backup, archive)
    assert report["equal"] and report["whole"] and report["boards_compared"] == 4, report
    # A gate that reaches as far as the three misses makes them `already`.
    for radius, changed in ((10, 0), (15, 3)):
        with open(folder + "/park.yaml", "w", encoding="utf-8") as file:
            file.write(park.PARK.replace("radius: 10", "radius: %d" % radius))
        report = replay(backup, archive, "--hunt", folder + "/park.yaml")
        assert report["claims"] > changed == report["changed"] and not report["players"], report


def test_the_hunt_survives_replay_recovery_and_restore(stack, folder):
    archive, backup = folder + "/archive", folder + "/backup.cairn"
    nodes = start_archiving_cluster(stack, archive)
    answers = everything(nodes[2], park.play_park(nodes[2], put))
    compare(nodes[0], answers, "at another node,")
    back_up(nodes[2], backup)
    # The backup waits for one replica to purge the erasure, but only the founder is sure to have the first entries.
    wait_until("the founder's archive", lambda: metric(nodes[0], "cairn_archive_files_total") > 0)
    the_log_replays(folder, backup, archive)
    recover_last(nodes)
    compare(nodes[2], answers, "recovered,", restored=True)
    play_on(nodes[2], answers)
    check_restore(backup, answers)


if __name__ == "__main__":
    main()
