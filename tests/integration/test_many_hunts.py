"""One server that lives through more hunts and pictures than it can hold at a time.

    test_many_hunts.py [--long]    90 hunts, or 300, each opened from the previous one's file, saved and deleted
"""

import itertools
import subprocess
from concurrent.futures import ThreadPoolExecutor

from harness import Node, insist, metric, request, wait_until
from harness.cases import ARGUMENTS, main, only_if, unshared_fixture
from integration.saved_hunts import definition, open_saved, picture, publish, save, sha, unpack

# Memory grows until each of the 64 hunt numbers has been used once.
STAGES = (0, 75, 150, 225, 300) if "--long" in ARGUMENTS else (0, 66, 90)
ORGANISERS = 4
# Even the smaller pictures of 90 hunts exceed the cluster's room, and those of the last 24 the margin for memory.
STATIONS, PICTURE_BYTES = 12 if "--long" in ARGUMENTS else 6, 150_000
HUNTS_MAX, MIB = 64, 1 << 20
FIRST = {"plane": "flat", "join": {"code": "OAKTREE7", "max": 10}, "treasures": [
    {"id": f"s{n}", "at": {"x": 100 * n, "y": 0}, "radius": 1, "points": 1} for n in range(STATIONS)]}


@unshared_fixture
def node(stack):
    return stack.enter_context(Node(replicas=1, ranges=2))


def limits(node):
    """Returns (used, max) by resource, on which the route and the metrics must agree."""
    found = {name: (one["used"], one["max"]) for name, one in node.get("/v1/usage")[1]["limits"].items()}
    gauges = {name: tuple(metric(node, f'cairn_cluster_{kind}{{resource="{name}"}}') for kind in ("used", "capacity"))
              for name in found}
    assert gauges == found, (gauges, found)
    return found


def put_once_there_is_room(node, hunt):
    insist(node, "PUT", "/v1/hunts/" + hunt["hunt"], hunt, status=200,
           retry=lambda answer: answer.status == 503 or b"too_many_hunts" in answer.body)


def run_hunt(node, hunt, number):
    """Gives the hunt a new id and pictures, joins, saves and deletes it. Returns what its file holds."""
    name = f"hunt-{number}"
    pictures = dict(picture(number * STATIONS + n, PICTURE_BYTES) for n in range(STATIONS))
    hunt = hunt | {"hunt": name, "treasures": [treasure | {"picture": sha(content)}
                                               for treasure, content in zip(hunt["treasures"], pictures.values())]}
    put_once_there_is_room(node, hunt)
    publish(node, hunt, pictures.values())
    insist(node, "POST", f"/v1/hunts/{name}/join", {"code": "OAKTREE7", "key": f"{number:032x}"}, status=200,
           retry=lambda answer: answer.status in (409, 503))
    archive, published = save(node, name), definition(node, name)
    insist(node, "DELETE", "/v1/hunts/" + name, status=200, retry=lambda answer: answer.status in (409, 503))
    opened, contents = open_saved(node, archive)
    assert opened == published and set(contents) == set(pictures.values()), opened
    return opened


def run_hunts(node, numbers):
    def organise(first):
        hunt = FIRST
        for number in numbers[first::ORGANISERS]:
            hunt = run_hunt(node, hunt, number)

    with ThreadPoolExecutor(ORGANISERS) as pool:
        list(pool.map(organise, range(ORGANISERS)))


def footprint(node):
    """Returns the MiB of memory and of disk, once the deleted hunts are purged."""
    wait_until("the purge", lambda: metric(node, "cairn_purge_pending") == 0)
    du = subprocess.run(["du", "-sk", node.data], capture_output=True, check=False)  # files come and go
    return metric(node, "cairn_resident_bytes") / MIB, int(du.stdout.split()[0]) / 1024


def test_saving_and_deleting_keeps_memory_and_disk_level(node):
    residents = []
    for begun, ended in itertools.pairwise(STAGES):
        run_hunts(node, range(begun, ended))
        resident, disk = footprint(node)
        print(f"after {ended} hunts: {resident:.0f} MiB resident, {disk:.0f} MiB on disk", flush=True)
        residents.append(resident)
        assert resident < residents[0] + 12 and disk < 48, (residents, disk)
    assert [used for used, _ in limits(node).values()] == [0, 0, 0], limits(node)


@only_if(not ARGUMENTS)
def test_a_full_cluster_says_so_and_saving_and_deleting_makes_room_for_a_rerun(node):
    def rerun():
        tag = request(node, "GET", "/v1/hunts/hunt-0").header("ETag")
        return request(node, "POST", "/v1/hunts/hunt-0/runs", b"", headers=[("If-Match", tag)])

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda n: publish(node, FIRST | {"hunt": f"hunt-{n}"}, [picture(n, 1000)[1]]), range(HUNTS_MAX)))
    insist(node, "PUT", "/v1/hunts/hunt-1/organiser", {"players_max": 10}, status=200)
    assert limits(node) == {"hunts": (HUNTS_MAX, HUNTS_MAX), "picture_bytes": (HUNTS_MAX * 1000, 64 * MIB),
                            "organiser_picture_bytes": (1000, 48 * MIB)}, limits(node)
    assert request(node, "GET", "/readyz").status == 200
    refused = rerun()
    assert (refused.status, refused.value["code"]) == (409, "full"), refused.body
    assert "save and delete a hunt" in refused.value["detail"], refused.body
    assert unpack(save(node, "hunt-1"))[1] == dict([picture(1, 1000)])
    insist(node, "DELETE", "/v1/hunts/hunt-1", status=200)
    assert [used for used, _ in limits(node).values()] == [63, 63_000, 0], limits(node)
    wait_until("a place for the next run", lambda: rerun().status == 200)


if __name__ == "__main__":
    main()
