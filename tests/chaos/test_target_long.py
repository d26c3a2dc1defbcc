"""`cairn-chaos run --target` through longer outages, and with default settings. The argument is the previous cairnd."""

import shutil
from signal import SIGINT, SIGSTOP

from chaos.target_cluster import Balancer, UserCluster
from harness import wait_until
from harness.cases import ARGUMENTS, main, skip
from stage.tools import FAKETIME


def kinds(rig):
    return {one["kind"] for one in rig.read("run.json")["observed"]}


def clock_off_by(seconds):
    library = FAKETIME.find() or skip("libfaketime is missing; ./dev install brings it")
    return {"LD_PRELOAD": str(library), "FAKETIME": f"{seconds:+d}s", "FAKETIME_DONT_FAKE_MONOTONIC": "1"}


def test_it_passes_a_rolling_restart_of_the_previous_release_with_default_epochs_and_another_clock(stack, folder):
    cluster = stack.enter_context(UserCluster(folder, environment=clock_off_by(-3333), program=ARGUMENTS[0],
                                              epoch_ms=10000))
    with cluster.rig("--target", ",".join(cluster.urls), *cluster.tokens, "--seconds", "15") as rig:
        for node in cluster.nodes:
            node.stop()
            node.restart()
            rig.wait_logged(f"{node.name} has restarted")
        assert rig.wait_exit() == 0, rig.whole_log()
    assert abs(rig.read("run.json")["clock_offset_ms"] + 3333000) < 250
    wait_until("the hunt to be gone", lambda: not cluster.hunts())


def test_it_outlasts_a_quorum_that_is_lost_during_set_up_and_when_play_ends(stack, folder):
    cluster = stack.enter_context(UserCluster(folder, environment=clock_off_by(3333)))
    first, second, third = cluster.nodes
    first.kill()
    second.kill()
    rig = cluster.rig("--target", ",".join(cluster.urls), *cluster.tokens, "--seconds", "12")
    stack.callback(rig.close)
    rig.start()
    rig.wait_logged("waiting up to")
    assert f"warning: http://{cluster.urls[0]} does not respond" in rig.whole_log()
    for node in first, second:
        node.start()
    rig.wait_ready()
    rig.wait("some seconds of play", lambda: (rig.folder / "play.record").read_bytes().count(b"\n") > 700)
    first.signal(SIGSTOP)  # like a machine that has vanished, it refuses no connection
    third.kill()
    rig.wait_logged("no quorum in")
    rig.wait_logged("play has ended")
    rig.wait("the rig to wait", lambda: "waiting up to" in rig.whole_log().partition("play has ended")[2])
    third.start()
    assert rig.wait_exit() == 0, rig.whole_log()
    assert {"no quorum", "unreachable", "failed"} <= kinds(rig) and rig.read("run.json")["deleted"]


def test_a_hunt_whose_creation_an_outage_delays_is_created_again(stack, folder):
    cluster = stack.enter_context(UserCluster(folder, size=1, epoch_ms=1000))
    balancer = Balancer(stack, cluster)
    balancer.forbids = lambda method: 503 if method == "PUT" else 0
    rig = cluster.rig("--target", balancer.url, *cluster.tokens, "--seconds", "12")
    stack.callback(rig.close)
    rig.start()
    rig.wait_logged("for the hunt to be published")
    balancer.forbids = lambda method: 0
    assert rig.wait_exit() == 0 and "creating it again" in rig.whole_log(), rig.whole_log()
    assert not cluster.hunts()


def test_an_organiser_passes_behind_a_load_balancer_while_a_node_comes_back_empty(stack, folder):
    cluster = stack.enter_context(UserCluster(folder))
    scenario = cluster.folder / "desk"
    scenario.write_text("organiser 1\nplayers 60\nrate 90\n")
    with cluster.rig(str(scenario), "--target", Balancer(stack, cluster).url, *cluster.tokens,
                     "--seconds", "25") as rig:
        node = cluster.nodes[2]
        rig.wait_for_finds()
        node.kill()
        rig.wait_logged("cairn-2 has failed")
        shutil.rmtree(node.data)
        node.start()
        rig.wait_logged("cairn-2 has joined again")
        assert rig.wait_exit() == 0, rig.whole_log()
    assert "replaced" in kinds(rig)


def test_further_interrupts_end_the_waits_for_a_cluster_that_stays_down(stack, folder):
    cluster = stack.enter_context(UserCluster(folder, size=1))
    with cluster.rig("--target", cluster.urls[0], *cluster.tokens) as rig:
        rig.wait_for_finds()
        cluster.nodes[0].kill()
        for message in ("does not respond", "for every range to have a leader", "for the hunt to be deleted"):
            rig.wait_logged(message)
            rig.signal(SIGINT)
        assert rig.wait_exit() == 130
    assert "could not delete the hunt" in rig.whole_log() and "Traceback" not in rig.whole_log(), rig.whole_log()


if __name__ == "__main__":
    main()
