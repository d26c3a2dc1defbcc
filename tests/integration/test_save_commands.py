"""`cairnctl hunts save` and `hunts load`, and the warnings that it is time to use them."""

import hashlib
import http.server
import json
import os
import threading
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from harness import Node, cairnctl, run, send, wait_until
from harness.cases import fixture, main
from integration.access import ADMIN, Hunt, ask, enter
from integration.races import JOIN_CODE, TREASURES, Runner, expect, new_race

SITE = "https://play.example"
PICTURES = {hashlib.sha256(one).hexdigest(): one
            for one in (b"\x89PNG\r\n\x1a\n" + bytes(size) for size in (1, 2, 3, (512 << 10) - 8))}


def ctl(node: Node, *words: str, code: int = 0, **options: Any) -> str:
    done = cairnctl(node, *words, code=code, token=ADMIN, **options)
    return done.stderr if code else done.stdout


def content(node: Node, hunt: str) -> tuple[Any, dict[str, bytes]]:
    """The definition and the pictures."""
    path = "/v1/hunts/" + hunt
    stored = ask(node, ADMIN, "GET", path).value
    files = [one["file"] for one in ask(node, ADMIN, "GET", path + "/files").value["files"]]
    return ({key: value for key, value in stored.items() if key not in ("version", "active_from_epoch")},
            {one: ask(node, ADMIN, "GET", f"{path}/files/{one}").body for one in files})


@fixture
def node(stack: ExitStack) -> Node:
    return stack.enter_context(Node(token=ADMIN, ranges=1))


@fixture
def other(stack: ExitStack) -> Node:
    return stack.enter_context(Node(token=ADMIN, ranges=1))


@fixture
def race(node: Node) -> Hunt:
    """It has a timer and divisions."""
    well = {"id": "well", "at": {"lat": 52.516275123, "lon": 0.1}, "radius": 30, "points": 1, "title": "Ærø 🗝"}
    hunt = new_race([node], "race", plane="geo", treasures=[*TREASURES, well])
    for name, picture in PICTURES.items():
        hunt.admin("PUT", "/files/" + name, picture)
    return hunt


@fixture
def saved(node: Node, race: Hunt, folder: str) -> str:
    assert ctl(node, "hunts", "save", "race", folder + "/race.zip") == ""
    return folder + "/race.zip"


def test_on_another_server_the_posters_and_station_cards_work_but_no_team_card(node: Node, other: Node, race: Hunt,
                                                                               saved: str) -> None:
    team = race.add("Owls")
    expect(ctl(other, "hunts", "load", saved), "race: published with 4 pictures and the join code CDFGHJKM3467\n")
    expect(content(other, "race"), (content(node, "race")[0], PICTURES))
    expect(ctl(other, "codes", "race", "--url", SITE), ctl(node, "codes", "race", "--url", SITE))
    loaded = Hunt([other], "race")
    loaded.await_board(loaded.admin("GET", "")["active_from_epoch"])
    expect((enter(other, JOIN_CODE), enter(other, team.code, 403)["code"]), ({"hunts": ["race"]}, "wrong_code"))
    runner = Runner(loaded, "Foxes", division="depot")
    expect(runner.scan("GO", "HILL", "HOME"), ["found"] * 3)
    assert (page := runner.page())["division"] == "depot" and "finish_ms" in page["timer"], page


def test_a_repeat_finishes_an_interrupted_load_with_its_join_code(node: Node, saved: str, stack: ExitStack) -> None:
    class Proxy(http.server.BaseHTTPRequestHandler):
        """Hangs up on the third picture."""

        def relay(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            if "/files/" in self.path and len(content(node, "copy")[1]) == 2:
                return
            headers = [one for one in self.headers.items() if one[0] != "Host"]
            answer = send(node, self.command, self.path, headers, body)
            self.send_response_only(answer.status)
            self.send_header("Content-Length", str(len(answer.body)))
            self.end_headers()
            self.wfile.write(answer.body)

        do_GET = do_PUT = do_POST = relay

    proxy = stack.enter_context(http.server.HTTPServer(("127.0.0.1", 0), Proxy))
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
    stack.callback(proxy.shutdown)
    done = run("cairnctl", "--node", f"http://127.0.0.1:{proxy.server_port}", "hunts", "load", saved, "--as", "copy",
               code=1, environment={"CAIRN_TOKEN": ADMIN})
    assert "only 2 of 4 pictures, so repeat the command" in done.stderr, done
    original, begun = content(node, "race")[0], content(node, "copy")[0]
    assert (code := begun["join"]["code"]) != original["join"]["code"], begun
    expect(json.loads(ctl(node, "hunts", "load", "-", "--as", "copy", "--json", stdin=Path(saved).read_bytes())),
           {"hunt": "copy", "files": 4, "join_code": code})
    expect(content(node, "copy"), (original | {"hunt": "copy", "join": original["join"] | {"code": code}}, PICTURES))
    expect(ask(node, ADMIN, "GET", "/v1/hunts/copy").value["version"], 1)


def test_neither_command_overwrites_anything(node: Node, saved: str) -> None:
    Hunt([node], "taken").publish()
    before = content(node, "taken"), Path(saved).read_bytes()
    assert "differs from the file" in (got := ctl(node, "hunts", "load", saved, "--as", "taken", code=1)), got
    assert "File exists" in (got := ctl(node, "hunts", "save", "taken", saved, code=1)), got
    expect((content(node, "taken"), Path(saved).read_bytes()), before)
    expect(os.stat(saved).st_mode & 0o777, 0o600)


def test_a_wrong_file_or_id_is_named_and_leaves_nothing(node: Node, saved: str, folder: str) -> None:
    whole, before = Path(saved).read_bytes(), ctl(node, "hunts", "list")
    for data, message in ((whole[:-30], "422"), (b"hunt: race", "422"), (b"", "422"),
                          (whole + bytes(10 << 20), "at most 10 MiB")):
        assert message in (got := ctl(node, "hunts", "load", "-", "--as", "new", stdin=data, code=1)), got
    assert "No such file" in (got := ctl(node, "hunts", "load", folder + "/none.zip", code=1)), got
    assert "400" in (got := ctl(node, "hunts", "load", saved, "--as", "New Year", code=1)), got
    assert "no such hunt" in (got := ctl(node, "hunts", "save", "none", folder + "/none.zip", code=1)), got
    expect((os.listdir(folder), ctl(node, "hunts", "list")), ([], before))


def test_the_status_warns_from_80_percent_of_the_hunts_or_the_pictures(stack: ExitStack) -> None:
    def warnings() -> list[str]:
        return [line for line in ctl(node, "status").splitlines() if "hunts save" in line]

    def publish(number: int) -> None:
        hunt = Hunt([node], f"h{number}")
        hunt.admin("PUT", "", hunt.file)

    node = stack.enter_context(Node(token=ADMIN, ranges=1))
    for number in range(51):
        publish(number)
    expect(warnings(), [])
    publish(51)
    expect(wait_until("the warning", warnings),
           ["warning  52 of 64 hunts are in use; make room with `cairnctl hunts save` and `hunts delete`"])
    expect(json.loads(ctl(node, "status", "--json"))["limits"]["hunts"], {"used": 52, "max": 64})
    assert "52 of 64 hunts" in (done := cairnctl(node, "hunts", "list", token=ADMIN)).stderr, done
    assert "52 of 64" not in (done := cairnctl(node, "status")).stdout, done

    for number in range(104):
        picture = (b"\x89PNG\r\n\x1a\n%d" % number).ljust(512 << 10)
        Hunt([node], f"h{number // 16}").admin("PUT", "/files/" + hashlib.sha256(picture).hexdigest(), picture)
    expect([line.split(" are ")[0] for line in warnings()],
           ["warning  52 of 64 hunts", "warning  52 of 64 MiB for pictures"])


if __name__ == "__main__":
    main()
