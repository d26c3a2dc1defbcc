"""`cairnctl codes`: what it draws, lists and prints, and that a phone reads the cards. The node that
it asks is played here, on loopback."""

import contextlib
import http.server
import json
import re
import subprocess
import threading
from contextlib import ExitStack
from typing import Any, Iterator

from harness import BIN
from harness.cases import fixture, main
from integration.cards import Sheet, pixels_of, read_symbols

PARK: dict[str, Any] = {
    "hunt": "park", "title": "Räuber & <Gendarm>", "plane": "flat", "version": 3,
    "treasures": [{"id": "gate", "at": {"x": 0, "y": 0}, "radius": 5, "points": 1},
                  {"id": "frog", "at": {"x": 9, "y": 0}, "radius": 5, "points": 1}] +
                 [{"id": f"card-{number}", "code": f"K7QXM2PLR{number}", "points": 1}
                  for number in range(7)]}
TRAIL: dict[str, Any] = {
    "hunt": "trail", "plane": "flat", "route": {"order": "rotate", "stations": ["b", "quiz"], "last": "c"},
    "treasures": [{"id": "quiz", "answers": ["7"]}] + [
        {"id": name, "title": f"<Café {name}>", "code": f"K7QXM2PLR{name.upper()}", **more}
        for name, more in (("a", {}), ("b", {}), ("c", {}), ("d", {"requires": ["a"]}), ("e", {"one_of": "g"}))
    ] + [{"id": "selfie", "photo": True}]}


@contextlib.contextmanager
def a_node() -> Iterator[str]:
    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:  # pylint: disable=invalid-name
            known = {"/v1/hunts/park": PARK, "/v1/hunts/trail": TRAIL}.get(self.path)
            body = json.dumps(known or {"detail": "there is no such hunt"}).encode()
            self.send_response(200 if known else 404)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_: object) -> None:  # pylint: disable=signature-differs
            pass

    server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
    thread = threading.Thread(target=server.serve_forever)
    thread.start()
    try:
        yield f"http://127.0.0.1:{server.server_port}"
    finally:
        server.shutdown()
        thread.join()
        server.server_close()


def run(node: str, *words: str, code: int = 0) -> tuple[str, str]:
    done = subprocess.run([BIN + "/cairnctl", "--node", node, "codes", *words], capture_output=True,
                          check=False)
    assert done.returncode == code, (done.returncode, done.stderr.decode())
    return done.stdout.decode(), done.stderr.decode()


def test_new_codes_are_drawn_for_those_without(node: str) -> None:
    drawn = set()
    for _ in range(2):
        out, err = run(node, "park", "--new")
        hunt = json.loads(out)
        assert err.startswith("2 new codes."), err
        assert "version" not in hunt
        codes = [one["code"] for one in hunt["treasures"]]
        assert codes[2:] == [one["code"] for one in PARK["treasures"][2:]]
        drawn |= set(codes[:2])
    assert len(drawn) == 4 and all(re.fullmatch("[CDFGHJKMNPRTWXY34679]{10}", one) for one in drawn)


def test_a_named_treasure_gets_a_code_or_is_reported(node: str) -> None:
    out, err = run(node, "park", "frog,card-1", "--new")
    assert ["code" in one for one in json.loads(out)["treasures"]][:3] == [False, True, True]
    assert err.startswith("card-1 gets no new code, because it has one already.\n1 new code."), err
    assert "because it has answers" in run(node, "trail", "quiz", "--new")[1]
    assert "because it asks for a photo" in run(node, "trail", "selfie", "--new")[1]
    for names, unknown in (("frog,gat", "`gat`"), ("frogs,gate", "`frogs`"), ("é" * 200, "`éé")):
        out, err = run(node, "park", names, "--new", code=1)
        assert out == "" and "has no treasure " + unknown in err, err


def test_codes_are_listed(node: str) -> None:
    lines = run(node, "park")[0].splitlines()
    assert lines[1].split() == ["card-0", "K7QXM2PLR0"] and len(lines) == 8, lines
    listed = json.loads(run(node, "park", "--json", "--url", "https://play.example/")[0])
    assert listed["codes"][0] == {"treasure": "card-0", "code": "K7QXM2PLR0",
                                  "link": "https://play.example/play/park#c=K7QXM2PLR0"}
    assert "no such hunt" in run(node, "none", code=1)[1]
    assert "--url must be" in run(node, "park", "--url", "play.example", code=1)[1]


def test_cards_have_only_titles_that_all_players_see(node: str) -> None:
    assert run(node, "trail")[0].splitlines()[2].split() == ["b", "K7QXM2PLRB", "<Café", "b>"]
    cards = Sheet(run(node, "trail", "--url", "https://play.example")[0]).cards
    assert [text for card in cards for text in card if "Café" in text] == ["<Café a>"], cards
    assert [card[1] for card in cards] == list("abcde")
    assert "code" not in json.loads(run(node, "trail", "--new")[0])["treasures"][0]


def test_cards_are_read_by_phones(node: str) -> None:
    text = run(node, "park", "--url", "https://play.example")[0]
    assert "Räuber &amp; &lt;Gendarm&gt;" in text
    sheet = Sheet(text)
    assert (len(sheet.cards), sheet.pages) == (7, 2)
    for number, card in enumerate(sheet.cards):
        title, treasure, box, outlines, code, address = card
        assert (title, treasure) == (PARK["title"], f"card-{number}")
        assert code == f"K7QX M2PL R{number}" and address == "https://play.example/play/park"
        found = read_symbols(*pixels_of(box, outlines))
        assert found == [f"https://play.example/play/park#c=K7QXM2PLR{number}"], found


@fixture
def node(stack: ExitStack) -> str:
    return stack.enter_context(a_node())


if __name__ == "__main__":
    main()
