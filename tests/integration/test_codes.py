#!/usr/bin/python3
"""`cairnctl codes`: what it draws, lists and prints, and that a phone reads the cards. The node that
it asks is played here, on loopback."""

import contextlib
import ctypes
import html.parser
import http.server
import json
import os
import re
import subprocess
import sys
import threading
from typing import Any, Iterator

BIN = os.environ.get("CAIRN_BIN", "build/dev/bin")
SKIPPED = 77
MODULE = 4  # pixels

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
        for name, more in (("a", {}), ("b", {}), ("c", {}), ("d", {"requires": ["a"]}), ("e", {"one_of": "g"}))]}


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


def new_codes_are_drawn_for_those_without(node: str) -> None:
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


def a_named_treasure_gets_a_code_or_is_reported(node: str) -> None:
    out, err = run(node, "park", "frog,card-1", "--new")
    assert ["code" in one for one in json.loads(out)["treasures"]][:3] == [False, True, True]
    assert err.startswith("card-1 gets no new code, because it has one already.\n1 new code."), err
    assert "because it has answers" in run(node, "trail", "quiz", "--new")[1]
    for names, unknown in (("frog,gat", "`gat`"), ("frogs,gate", "`frogs`"), ("é" * 200, "`éé")):
        out, err = run(node, "park", names, "--new", code=1)
        assert out == "" and "has no treasure " + unknown in err, err


def codes_are_listed(node: str) -> None:
    lines = run(node, "park")[0].splitlines()
    assert lines[1].split() == ["card-0", "K7QXM2PLR0"] and len(lines) == 8, lines
    listed = json.loads(run(node, "park", "--json", "--url", "https://play.example/")[0])
    assert listed["codes"][0] == {"treasure": "card-0", "code": "K7QXM2PLR0",
                                  "link": "https://play.example/play/park#c=K7QXM2PLR0"}
    assert "no such hunt" in run(node, "none", code=1)[1]
    assert "--url must be" in run(node, "park", "--url", "play.example", code=1)[1]


class Sheet(html.parser.HTMLParser):
    """What stands on each card, the outlines of its QR code last; and how many pages there are."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.cards: list[list[str]] = []
        self.pages = 0
        self.feed(text)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        assert not {"src", "href"} & {name for name, _ in attrs}, attrs
        self.pages += tag == "main"
        if tag == "section":
            self.cards.append([])
        if tag == "svg":
            self.cards[-1].append(dict(attrs)["viewbox"] or "")
        if tag == "path":
            self.cards[-1].append(dict(attrs)["d"] or "")

    def handle_data(self, data: str) -> None:
        if self.cards and data.strip():
            self.cards[-1].append(data)


def cards_have_only_titles_that_all_players_see(node: str) -> None:
    assert run(node, "trail")[0].splitlines()[2].split() == ["b", "K7QXM2PLRB", "<Café", "b>"]
    cards = Sheet(run(node, "trail", "--url", "https://play.example")[0]).cards
    assert [text for card in cards for text in card if "Café" in text] == ["<Café a>"], cards
    assert [card[1] for card in cards] == list("abcde")
    assert "code" not in json.loads(run(node, "trail", "--new")[0])["treasures"][0]


def pixels_of(box: str, outlines: str) -> tuple[int, bytes]:
    size = int(box.split()[2])
    rows = [bytearray(b"\xff" * size) for _ in range(size)]
    for left, top, length in re.findall(r"M(\d+) (\d+)h(\d+)v1h-\d+z", outlines):
        rows[int(top)][int(left):int(left) + int(length)] = bytes(int(length))
    wide = [bytes(pixel for pixel in row for _ in range(MODULE)) for row in rows]
    return size * MODULE, b"".join(row for row in wide for _ in range(MODULE))


def read_symbols(zbar: ctypes.CDLL, size: int, pixels: bytes) -> list[str]:
    """As a phone does."""
    for name in ("zbar_image_scanner_create", "zbar_image_create", "zbar_image_first_symbol",
                 "zbar_symbol_next"):
        getattr(zbar, name).restype = ctypes.c_void_p
    zbar.zbar_symbol_get_data.restype = ctypes.c_char_p
    scanner = ctypes.c_void_p(zbar.zbar_image_scanner_create())
    image = ctypes.c_void_p(zbar.zbar_image_create())
    zbar.zbar_image_set_format(image, ctypes.c_ulong(int.from_bytes(b"Y800", "little")))
    zbar.zbar_image_set_size(image, size, size)
    zbar.zbar_image_set_data(image, pixels, ctypes.c_ulong(len(pixels)), None)
    zbar.zbar_scan_image(scanner, image)
    found = []
    symbol = zbar.zbar_image_first_symbol(image)
    while symbol:
        found.append(zbar.zbar_symbol_get_data(ctypes.c_void_p(symbol)).decode())
        symbol = zbar.zbar_symbol_next(ctypes.c_void_p(symbol))
    zbar.zbar_image_destroy(image)
    zbar.zbar_image_scanner_destroy(scanner)
    return found


def cards_are_read_by_phones(node: str, zbar: ctypes.CDLL | None) -> None:
    text = run(node, "park", "--url", "https://play.example")[0]
    assert "Räuber &amp; &lt;Gendarm&gt;" in text
    sheet = Sheet(text)
    assert (len(sheet.cards), sheet.pages) == (7, 2)
    for number, card in enumerate(sheet.cards):
        title, treasure, box, outlines, code, address = card
        assert (title, treasure) == (PARK["title"], f"card-{number}")
        assert code == f"K7QX M2PL R{number}" and address == "https://play.example/play/park"
        if zbar is not None:
            found = read_symbols(zbar, *pixels_of(box, outlines))
            assert found == [f"https://play.example/play/park#c=K7QXM2PLR{number}"], found


def main() -> int:
    try:
        zbar: ctypes.CDLL | None = ctypes.CDLL("libzbar.so.0")
    except OSError:
        zbar = None
    with a_node() as node:
        new_codes_are_drawn_for_those_without(node)
        a_named_treasure_gets_a_code_or_is_reported(node)
        codes_are_listed(node)
        cards_have_only_titles_that_all_players_see(node)
        cards_are_read_by_phones(node, zbar)
    if zbar is None:
        print("skipped: no libzbar reads the QR codes (./dev install brings it)")
        return SKIPPED
    return 0


if __name__ == "__main__":
    sys.exit(main())
