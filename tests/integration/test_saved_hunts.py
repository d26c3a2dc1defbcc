"""Saved hunts on real nodes: round trips, repacked archives, and every limit."""

import io
import json
import signal
import struct
import time
import warnings
import zipfile

from harness import Node, head_of, insist, metric, receive, request, send, stopped, wait_until
from harness.cases import fixture, main, needs
from integration.saved_hunts import definition, open_saved, picture, publish, save, sha, unpack

ADMIN = "an-admin-token-of-sufficient-length"
ARCHIVE_BYTES_MAX = 10 << 20
PLAYER = "00000000-0000-4000-8000-000000000001"
LOGO, MAP, STATUE, UNUSED = picture(1), picture(2, extension="jpg"), picture(3, extension="webp"), picture(4)
PICTURES = dict([LOGO, MAP, STATUE, UNUSED])
FULL = dict(picture(number, 512 << 10) for number in range(16))


def small(name="park"):
    return {"hunt": name, "plane": "flat", "join": {"code": "OAKTREE7", "max": 10},
            "treasures": [{"id": "gate", "at": {"x": 0, "y": 0}, "radius": 1, "points": 1}]}


def station(name, **keys):
    return {"id": name, "at": {"lat": 52.1234567, "lon": -0.7654321}, "radius": 30, "points": 10, **keys}


RALLY = {
    "hunt": "rally", "title": "Größe 🦉 \"quoted\"", "plane": "geo", "language": "de", "listed": False,
    "join": {"code": "OAKTREE7", "max": 10}, "keep_answers": True,
    "look": {"logo": sha(LOGO[1]), "teams": True},
    "map": {"picture": sha(MAP[1]), "bounds": [{"lat": 52, "lon": -1}, {"lat": 53, "lon": 0}]},
    "timer": {"start": "go", "finish": "home", "limit_ms": 3600000, "penalty": 10, "cutoff_ms": 5400000},
    "divisions": [{"id": "young", "title": "Under 12"}, {"id": "old", "title": "Adults"}],
    "route": {"order": "rotate", "stations": ["elm", "ash"]},
    "treasures": [
        station("go", points=0), station("home", code="HOMEAGAIN", points=0),
        station("oak", decay={"per_ms": 60000, "points": 1, "delay_ms": 5000}, supply=1, voucher=True),
        station("statue", picture=sha(STATUE[1]), question="How tall?", answers=["2.5"], match="auto", tolerance=0.25,
                window={"from": "2099-01-01T10:00:00Z"}, tips=[{"text": "Look up", "cost": 2, "delay_ms": 60000}]),
        station("elm"), station("ash")]}
HUNT = ("hunt.json", json.dumps(small()).encode())


def pack(*entries, method=zipfile.ZIP_DEFLATED):
    archive = io.BytesIO()
    with warnings.catch_warnings(action="ignore"), zipfile.ZipFile(archive, "w", method, compresslevel=1) as packed:
        for name, content in entries:
            packed.writestr(name, content)
    return archive.getvalue()


def patched(archive, field, value):
    """Changes a field of the last entry, both in its header and in the directory."""
    offset, layout = {"flags": (6, "<H"), "method": (8, "<H"), "crc": (14, "<I"), "packed": (18, "<I"),
                      "size": (22, "<I")}[field]
    changed = bytearray(archive)
    struct.pack_into(layout, changed, archive.rindex(b"PK\3\4") + offset, value)
    struct.pack_into(layout, changed, archive.rindex(b"PK\1\2") + offset + 2, value)
    return bytes(changed)


def organiser_of(node, name):
    return insist(node, "PUT", f"/v1/hunts/{name}/organiser", {"players_max": 10}, ADMIN, status=200).value["token"]


@fixture
def holder(stack):
    return stack.enter_context(Node(token=ADMIN, replicas=1))


@fixture
def other(stack, holder):
    """It has no replica of the system group, and so no pictures."""
    return stack.enter_context(Node("n2", token=ADMIN, join=holder.peer))


@fixture
def elsewhere(stack):
    """Another cluster, with HTTP worker threads."""
    return stack.enter_context(Node(token=ADMIN, replicas=1, threads=2, config={"limits.request_ms": 1000}))


# --- Round trips -----------------------------------------------------------------------------------------------------

def test_a_node_without_the_pictures_saves_the_largest_hunt_for_its_organiser(other):
    publish(other, small("album"), FULL.values(), ADMIN)
    token = organiser_of(other, "album")
    answer = request(other, "GET", "/v1/hunts/album/zip", token=token)
    assert answer.status == 200, answer.body
    assert [answer.header(name) for name in ("Content-Type", "Content-Disposition", "Cache-Control")] == [
        "application/zip", 'attachment; filename="album.zip"', "no-store"], answer.headers
    assert metric(other, "cairn_file_fetches_total") == len(FULL)
    hunt, entries = unpack(answer.body)
    assert hunt == definition(other, "album", token) and entries == FULL, (hunt, list(entries))
    opened, contents = open_saved(other, answer.body, token, "album")
    assert opened == hunt and set(contents) == set(FULL.values()), opened


def test_another_cluster_gets_the_same_definition_and_pictures(other, elsewhere):
    publish(other, RALLY, PICTURES.values(), ADMIN)
    archive = save(other, "rally", ADMIN)
    assert unpack(archive)[1] == PICTURES, list(unpack(archive)[1])
    files = request(elsewhere, "POST", "/v1/hunts/any/zip", archive, ADMIN).value["files"]
    assert {file["file"]: file["type"] for file in files} == {
        sha(LOGO[1]): "image/png", sha(MAP[1]): "image/jpeg", sha(STATUE[1]): "image/webp", sha(UNUSED[1]): "image/png"}
    assert request(elsewhere, "GET", "/v1/hunts/rally", token=ADMIN).status == 404, "opening stores nothing"
    publish(elsewhere, *open_saved(elsewhere, archive, ADMIN), ADMIN)
    copy = definition(elsewhere, "rally", ADMIN)
    assert copy == definition(other, "rally", ADMIN) and copy["timer"] == RALLY["timer"], copy
    for content in PICTURES.values():
        assert send(elsewhere, "GET", "/v1/hunts/rally/files/" + sha(content)).body == content


@needs(test_another_cluster_gets_the_same_definition_and_pictures)
def test_a_saved_hunt_is_what_its_next_run_starts_from(elsewhere):
    def admin(method, path):
        return insist(elsewhere, method, "/v1/hunts/rally" + path, None, ADMIN, status=200,
                      retry=lambda answer: answer.status in (409, 503))

    publish(elsewhere, RALLY | {"route": RALLY["route"] | {"starts": {PLAYER: "elm"}},
                                "retired": [{"id": "well", "title": "The well"}]}, token=ADMIN)
    admin("PUT", "/pause")
    admin("DELETE", "/pause?extend=true")
    played = definition(elsewhere, "rally", ADMIN)
    assert played["treasures"][2]["decay"]["delay_ms"] > 5000, played
    publish(elsewhere, played | {"solutions": "0123456789abcdef"}, token=ADMIN)
    saved = unpack(save(elsewhere, "rally", ADMIN))[0]
    assert saved["treasures"][2]["decay"]["delay_ms"] == 5000, saved
    assert not {"retired", "solutions"} & set(saved) and "starts" not in saved["route"], saved
    wait_until("the next run", lambda: request(elsewhere, "POST", "/v1/hunts/rally/runs", b"", ADMIN,
                                               [("If-Match", admin("GET", "").header("ETag"))]).status == 200)
    assert saved | {"solutions": "0123456789abcdef"} == definition(elsewhere, "rally", ADMIN), saved


def test_a_hunt_that_indenting_would_make_too_large_opens_again(elsewhere):
    hunt = small("long") | {"treasures": [
        {"id": f"t{n}", "points": 1, "question": "q" * 450, "answers": [str(k) for k in range(8)], "hint": "h" * 400}
        for n in range(1000)]}
    publish(elsewhere, hunt, token=ADMIN)
    published = definition(elsewhere, "long", ADMIN)
    assert len(json.dumps(published, indent=2)) > 1 << 20
    assert open_saved(elsewhere, save(elsewhere, "long", ADMIN), ADMIN)[0] == published


def test_a_picture_that_cannot_be_fetched_gives_no_partial_file(holder, other):
    publish(other, small("stuck"), [picture(100)[1]], ADMIN)
    with stopped(holder):
        answer = request(other, "GET", "/v1/hunts/stuck/zip", token=ADMIN)
    assert answer.status == 503, answer.body
    assert unpack(save(other, "stuck", ADMIN))[1] == dict([picture(100)])


def test_fetching_ends_after_ten_seconds_and_a_retry_continues(stack, holder, other):
    pictures = dict(map(picture, range(200, 204)))
    publish(other, small("slow"), pictures.values(), ADMIN)
    before = metric(other, "cairn_file_fetches_total")
    connection = stack.enter_context(other.connect())
    with stopped(holder):
        connection.sendall(head_of("GET", "/v1/hunts/slow/zip", [("Authorization", "Bearer " + ADMIN)]))
        wait_until("the first fetch", lambda: metric(other, "cairn_file_fetches_total") > before)
        other.signal(signal.SIGSTOP)
    time.sleep(10)
    other.signal(signal.SIGCONT)
    answer = receive(connection, "GET")
    # The node may first notice that it has been out of touch.
    assert answer.status == 503 and json.loads(answer.body)["code"] in ("unavailable", "no_leader"), answer.body[:200]
    assert (got := metric(other, "cairn_file_fetches_total") - before) < len(pictures), got
    assert unpack(save(other, "slow", ADMIN))[1] == pictures


def test_a_token_that_only_the_leader_knows_yet_works_at_once(holder, other):
    publish(other, small("fresh"), FULL.values(), ADMIN)
    answer = request(other, "GET", "/v1/hunts/fresh/zip", token=organiser_of(holder, "fresh"))
    assert answer.status == 200, answer.body
    answer = request(other, "POST", "/v1/hunts/fresh/zip", answer.body, organiser_of(holder, "fresh"))
    assert answer.status == 200 and len(answer.value["files"]) == len(FULL), answer.body[:200]
    assert request(other, "GET", "/v1/hunts/none/zip", token=ADMIN).value["code"] == "unknown_hunt"


# --- Repacked archives -----------------------------------------------------------------------------------------------

def test_archives_open_as_windows_and_macos_pack_them(elsewhere):
    text = json.dumps(small() | {"title": "Größe"}, indent=2, ensure_ascii=False).replace("\n", "\r\n")
    name, content = LOGO
    archives = {
        "Finder": [("Park/", b""), ("__MACOSX/Park/._hunt.json", b"\0\5\26\7"), ("Park/.DS_Store", b"\0"),
                   ("Park/hunt.json", text), ("Park/" + name, content),
                   ("__MACOSX/Park/" + name.replace("/", "/._"), b"\0\5\26\7")],
        "PowerShell": [("Größe (1)\\Hunt.JSON", text.encode("utf-16")),
                       ("Größe (1)\\" + name.upper().replace("/", "\\"), content)],
        "Notepad": [(name, content), (name + ":Zone.Identifier", b"[ZoneTransfer]"), ("files/Thumbs.db", b"\0"),
                    ("hunt.json", text.encode("utf-8-sig")), ("hunt.json.bak", b"{"), ("film.mp4", bytes(20 << 20))]}
    for origin, entries in archives.items():
        hunt, contents = open_saved(elsewhere, pack(*entries), ADMIN)
        assert hunt["title"] == "Größe" and contents == [content], (origin, hunt)


def test_the_editor_gets_its_draft_instead_of_an_unfinished_hunt(elsewhere):
    def post(query, *entries):
        return request(elsewhere, "POST", "/v1/hunts/any/zip" + query, pack(*entries), ADMIN).value

    text = '{"title": "Größe"}'
    entries = [("Park/hunt.json", b"{}"), LOGO, ("Park/Draft.json", text.encode("utf-8-sig"))]
    opened = post("?draft=true", *entries)
    assert set(opened) == {"draft", "files"} and (opened["draft"], len(opened["files"])) == (text, 1), opened
    assert post("", *entries)["why"] == "invalid_hunt"
    assert post("?draft=true", HUNT)["hunt"]["hunt"] == "park"
    for why, content in [("damaged", text.encode("cp1252")), ("too_large", text.ljust(1 << 20))]:
        assert post("?draft=true", HUNT, ("draft.json", content))["why"] == why
    assert post("?draft=true", *entries, ("draft.json", text))["why"] == "duplicate"


def rejected_archives():
    """Yields what is wrong, the archive, `why`, and a part of the message."""
    bomb = pack(("hunt.json", b" " * (64 << 20)))
    both = pack(HUNT, LOGO)
    yield "empty", b"", "not_zip", "zip archive"
    yield "the hunt file itself", HUNT[1], "not_zip", "zip archive"
    yield "truncated", both[:-30], "damaged", "incomplete"
    yield "a wrong checksum", patched(both, "crc", 1), "damaged", LOGO[0]
    yield "a size that is too small", patched(both, "size", 1), "damaged", LOGO[0]
    yield "a size that is too large", patched(both, "size", 1 << 31), "damaged", LOGO[0]
    yield "overlapping entries", patched(both, "packed", len(both) - 10), "damaged", LOGO[0]
    yield "a password", patched(both, "flags", 1), "unsupported", "password"
    yield "Deflate64", patched(both, "method", 9), "unsupported", "compression"
    yield "a workbook", pack(("xl/workbook.xml", b"")), "no_hunt", "no hunt.json"
    yield "nested", pack(("park.zip", both)), "no_hunt", "another zip"
    yield "one name twice", pack(HUNT, HUNT), "duplicate", "more than one hunt"
    yield "a hunt in a subfolder", pack(HUNT, ("ält/hunt.json", HUNT[1])), "duplicate", "??lt/hunt.json"
    yield "a picture twice", pack(HUNT, LOGO, ("old/" + LOGO[0], LOGO[1])), "duplicate", "old/files"
    yield "a bomb", bomb, "too_large", "1 MiB"
    yield "a bomb that lies", patched(bomb, "size", 100), "too_large", "1 MiB"
    yield "a bomb as a picture", pack(HUNT, (LOGO[0], bytes(64 << 20))), "too_large", "512 KiB"
    yield "a long hunt", pack(("hunt.json", HUNT[1].ljust((1 << 20) + 1))), "too_large", "1 MiB"
    yield "a large picture", pack(HUNT, picture(1, (512 << 10) + 1)), "too_large", "512 KiB"
    yield "too many bytes", pack(HUNT, *FULL.items(), LOGO, method=zipfile.ZIP_STORED), "too_large", "8 MiB"
    yield "too many pictures", pack(HUNT, *map(picture, range(257))), "too_large", "256 pictures"
    yield "too many entries", pack(HUNT, *((str(n), b"") for n in range(20000)),
                                   method=zipfile.ZIP_STORED), "too_large", "too many files"
    yield "an edited picture", pack(HUNT, (LOGO[0], UNUSED[1])), "wrong_picture", "has been changed"
    yield "not a picture", pack(HUNT, (f"files/{sha(b'<svg>')}.png", b"<svg>")), "wrong_picture", "JPEG, PNG or WebP"
    yield "a Windows code page", pack(("hunt.json", b'{"title": "Gr\xf6\xdfe"}')), "invalid_hunt", "hunt.json"


def test_an_archive_beyond_a_limit_is_rejected_cheaply_with_its_cause(elsewhere):
    for what, archive, why, words in rejected_archives():
        cpu_s = metric(elsewhere, "cairn_cpu_seconds_total")
        answer = request(elsewhere, "POST", "/v1/hunts/any/zip", archive, ADMIN)
        assert answer.status == 422 and answer.value["code"] == "invalid_import", (what, answer.body[:200])
        assert answer.value["why"] == why and words in answer.value["detail"], (what, answer.value)
        cpu_s = metric(elsewhere, "cairn_cpu_seconds_total") - cpu_s
        assert cpu_s < 2, (what, cpu_s)


def test_an_archive_at_the_limits_opens(elsewhere):
    entries = [("hunt.json", HUNT[1].ljust(1 << 20)), *(picture(n, 32 << 10) for n in range(256))]
    room = ARCHIVE_BYTES_MAX - len(pack(*entries, ("padding", b""), method=zipfile.ZIP_STORED))
    archive = pack(*entries, ("padding", bytes(room)), method=zipfile.ZIP_STORED)
    assert len(archive) == ARCHIVE_BYTES_MAX and len(open_saved(elsewhere, archive, ADMIN)[1]) == 256


def test_the_errors_of_an_edited_hunt_have_their_lines(elsewhere):
    text = json.dumps(small(), indent=2).replace('"plane"', '"plain"')
    problem = request(elsewhere, "POST", "/v1/hunts/any/zip", pack(("Park/hunt.json", text)), ADMIN).value
    assert (problem["why"], problem["entry"]) == ("invalid_hunt", "Park/hunt.json"), problem
    assert (3, "unknown_key") in [(error["line"], error["code"]) for error in problem["errors"]], problem


# --- Uploading -------------------------------------------------------------------------------------------------------

def announce(connection, size, token, path="any/zip"):
    connection.sendall(head_of("POST", "/v1/hunts/" + path, [("Authorization", "Bearer " + token),
                                                             ("Content-Length", size)]))


def test_a_large_body_is_refused_before_it_is_sent(other):
    publish(other, small("mine"), token=ADMIN)
    token = organiser_of(other, "mine")
    for size, bearer, path, status in [(ARCHIVE_BYTES_MAX + 1, ADMIN, "any/zip", 413),
                                       (2 << 20, ADMIN, "any/import", 413),
                                       (2 << 20, "wrong", "mine/zip", 401),
                                       (2 << 20, token, "any/zip", 401),
                                       (2 << 20, token[:-8] + "A" * 8, "mine/zip", 401),
                                       (64 << 10, token[:-8] + "A" * 8, "mine/zip", 401)]:
        with other.connect() as connection:
            announce(connection, size, bearer, path)
            answer = receive(connection, "POST")
        assert answer.status == status, (size, bearer, path, answer.body)


def test_a_slow_upload_outlasts_the_request_timeout(elsewhere):
    archive = pack(HUNT, *list(FULL.items())[:4], method=zipfile.ZIP_STORED)
    with elsewhere.connect() as connection:
        announce(connection, len(archive), ADMIN)
        connection.sendall(archive[:-50])
        for byte in archive[-50:]:
            time.sleep(0.05)
            connection.sendall(bytes([byte]))
        answer = receive(connection, "POST")
    assert answer.status == 200, answer.body


if __name__ == "__main__":
    main()
