"""`cairnctl backup --with-photos`, and a restore from its folder."""

import json
import re
import shutil
import subprocess
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from clients.proxy import Exchange, Proxy, Response, html_response
from harness import BIN, Endpoint, Node, cairnctl, insist
from harness.cases import main, skip, unshared_fixture
from harness.photos import Phone, body_of, join, jpeg, photo_id
from harness.s3 import start_s3
from stored.make import put

CODE = "SAFA-R7QX-M2PL"
TRIES = 3  # of node/ctl/backup_mirror.c


def take_photos(node: Node, count: int) -> tuple[Phone, dict[str, bytes]]:
    """Returns a new player, and their pictures by id. The first has the largest size."""
    phone, pictures = join(node, "park", CODE), {}
    for number in range(count):
        thumbnail = jpeg(300)
        picture = jpeg(0 if number else (512 << 10) - 2 - len(thumbnail))
        ticket = phone.upload(node, f"t{number}", body_of(picture, thumbnail))
        assert (result := phone.claim(node, f"t{number}", ticket, number + 1))["outcome"] == "found", result
        pictures[photo_id(ticket)] = picture
    return phone, pictures


@unshared_fixture
def node(stack: ExitStack) -> Node:
    made = stack.enter_context(Node())
    put(made, "park", json.dumps({"hunt": "park", "plane": "flat", "join": {"code": CODE}, "treasures": [
        {"id": f"t{number}", "photo": True, "points": 1} for number in range(3)]}))
    return made


def back_up(node: Endpoint, folder: str) -> Any:
    return json.loads(cairnctl(node, "--json", "backup", "--now", "--keep", "2", "--with-photos", folder).stdout)


def stored(folder: str) -> set[str]:
    return {path.stem for path in Path(folder).rglob("*.jpg")}


def restore(node: Node, report: Any, folder: str) -> str:
    node.kill()
    node.config["node.data"] += "-restored"
    source = f"{folder}/photos/{report['cluster_id']}"
    output = node.run_once("--restore", report["file"], f"--set=photos.copy_from={source}")
    node.restart()
    return output


def assert_readable(node: Node, pictures: dict[str, bytes]) -> None:
    for name, picture in pictures.items():
        assert insist(node, "GET", "/v1/hunts/park/photos/" + name, status=200).body == picture


def test_erasure_reaches_the_folder_but_a_loss_in_the_store_does_not(node: Node, folder: str) -> None:
    (_, kept), (erased, gone) = take_photos(node, 3), take_photos(node, 2)
    assert (got := back_up(node, folder)["photos"]) == {"copied": 5, "deleted": 0, "missing": 0}, got
    assert stored(folder) == {*kept, *gone}
    assert not (exposed := [path for path in Path(folder).rglob("*") if path.stat().st_mode & 0o077]), exposed

    cairnctl(node, "erase", "park", erased.player, "--yes")
    take_photos(node, 1)
    for path in list(Path(node.data).rglob("*.jpg")):
        path.unlink()
    assert (got := back_up(node, folder)["photos"]) == {"copied": 0, "deleted": 2, "missing": 1}, got
    assert stored(folder) == set(kept)


def test_a_photo_store_is_refused_however_it_is_reached(node: Node, folder: str) -> None:
    _, pictures = take_photos(node, 1)
    store, = Path(node.data, "photos").iterdir()
    Path(folder, "linked").mkdir()
    Path(folder, "linked/photos").symlink_to(store.parent)
    Path(folder, "deeper/photos").mkdir(parents=True)
    Path(folder, "deeper/photos", store.name).symlink_to(store)
    shutil.copytree(store.parent, folder + "/mounted/photos")  # nothing relates the two paths, as on another machine
    for target in (node.data, str(store.parent), *(f"{folder}/{name}" for name in ("linked", "deeper", "mounted"))):
        said = cairnctl(node, "backup", "--now", "--keep", "2", "--with-photos", target, code=1).stderr
        assert "it is a photo store" in said and not list(Path(target).glob("*.cairn")), (target, said)
    assert_readable(node, pictures)
    shutil.rmtree(f"{folder}/mounted/photos/{store.name}/nodes")  # as the message advises for a store that is not used
    assert (got := back_up(node, folder + "/mounted")["photos"]) == {"copied": 0, "deleted": 0, "missing": 0}, got


def test_photos_that_are_newer_than_the_backup_stay(node: Node, folder: str) -> None:
    """Each arrives when the backup is complete, and is about to update the folder's photos."""
    phone = join(node, "park", CODE)
    ticket = phone.upload(node, "t0", body_of(jpeg(), jpeg()))

    def claim_and_back_up() -> None:
        assert phone.claim(node, "t0", ticket, 1)["outcome"] == "found"
        back_up(node, folder)

    def take_and_copy() -> None:
        name, = take_photos(node, 1)[1]
        path = next(Path(node.data).rglob(name + ".jpg"))
        shutil.copy(path, Path(folder, path.relative_to(node.data)))

    for count, arrive in enumerate((claim_and_back_up, take_and_copy), 1):
        def delay_the_report(exchange: Exchange) -> Response:
            if exchange.method == "POST":
                arrive()
            return proxy.forward(exchange)

        with Proxy(node) as proxy:
            proxy.handler = delay_the_report
            photos = back_up(proxy, folder)["photos"]
        assert photos["deleted"] == 0 and len(stored(folder)) == count, (arrive.__name__, photos)


def test_a_restore_has_its_photos_at_once_and_its_backups_leave_the_old_folder(node: Node, folder: str) -> None:
    _, pictures = take_photos(node, 3)
    report = back_up(node, folder)
    output = restore(node, report, folder)
    assert "Copied 3 of 3 photos" in output and "must copy" not in output, output
    assert_readable(node, pictures)
    cairnctl(node, "hunts", "delete", "park", "--yes")
    assert back_up(node, folder)["cluster_id"] != report["cluster_id"] and stored(folder) == set(pictures)


def test_a_folder_that_lacks_a_photo_restores_the_others(node: Node, folder: str) -> None:
    _, pictures = take_photos(node, 3)
    report = back_up(node, folder)
    next(Path(folder).rglob(pictures.popitem()[0] + ".jpg")).write_bytes(b"damaged")
    output = restore(node, report, folder)
    assert "Copied 2 of 3 photos" in output and "must copy 1 photo" in output, output
    assert_readable(node, pictures)


def test_photos_move_between_buckets_with_different_keys(stack: ExitStack, node: Node, folder: str) -> None:
    """As in "Move to another store" of docs/photos.md."""
    old, new = start_s3(stack), start_s3(stack)
    node.config |= {"photos.store": old.url, "photos.key_file": str(old.key_file)}
    node.restart()
    _, pictures = take_photos(node, 3)
    report = back_up(node, folder)
    old.kill()
    node.config |= {"photos.store": new.url, "photos.key_file": str(new.key_file),
                    "photos.copy_from": f"{folder}/photos/{report['cluster_id']}"}
    node.restart()
    node.wait("the copy", lambda: set(pictures) <= {Path(key).stem for key in new.keys()}, 0.2)
    assert_readable(node, pictures)


def test_a_store_that_is_down_fails_the_command_but_leaves_the_backup(node: Node, folder: str) -> None:
    store = Path(folder, "store")
    store.mkdir()
    node.config["photos.store"] = str(store)
    node.restart()
    take_photos(node, 1)
    shutil.rmtree(store)
    said = cairnctl(node, "backup", "--keep", "1", "--with-photos", folder, code=1).stderr
    assert "its photos are not" in said and "its directory does not exist" in said, said
    cairnctl(node, "backup", "--verify", str(*Path(folder).glob("*.cairn")))
    assert "requires --keep" in cairnctl(node, "backup", "--with-photos", folder + "/file", code=2).stderr


def test_a_photo_is_tried_three_times_and_then_left_to_the_next_backup(node: Node, folder: str) -> None:
    _, pictures = take_photos(node, 1)
    target, = ("/v1/hunts/park/photos/" + name for name in pictures)
    failures = [html_response(503) for _ in range(2 * TRIES - 1)]  # the next backup's last try succeeds

    def fail_the_photo(exchange: Exchange) -> Response:
        return failures.pop() if exchange.target == target and failures else proxy.forward(exchange)

    with Proxy(node) as proxy:
        proxy.handler = fail_the_photo
        said = cairnctl(proxy, "backup", "--now", "--keep", "2", "--with-photos", folder, code=1).stderr
        assert "its photos are not" in said and not stored(folder), said
        assert (tries := sum(one.target == target for one in proxy.exchanges)) == TRIES, tries
        assert (got := back_up(proxy, folder)["photos"]) == {"copied": 1, "deleted": 0, "missing": 0}, got
    assert stored(folder) == set(pictures) and not failures


def test_photos_do_not_fill_the_disk(node: Node, folder: str) -> None:
    take_photos(node, 2)  # the first creates the folder, whose free space is known from then on
    done = subprocess.run(["unshare", "--map-root-user", "--mount", "sh", "-c",
                           'mount -t tmpfs -o size=2047m small "$0" && exec "$@" "$0"', folder, BIN + "/cairnctl",
                           "--node", node.url, "backup", "--keep", "1", "--with-photos"],
                          capture_output=True, text=True, check=False)
    if re.match("unshare|mount", done.stderr):
        skip("cannot mount a small file system")
    assert done.returncode == 1 and "nearly full" in done.stderr, done


if __name__ == "__main__":
    main()
