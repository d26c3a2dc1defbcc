"""Reading the printed cards of cairnctl and the pages."""

import ctypes
import html.parser
import re

from harness.cases import skip

MODULE = 4  # pixels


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


def pixels_of(box: str, outlines: str) -> tuple[int, bytes]:
    size = int(box.split()[2])
    rows = [bytearray(b"\xff" * size) for _ in range(size)]
    for left, top, length in re.findall(r"M(\d+) (\d+)h(\d+)v1h-\d+z", outlines):
        rows[int(top)][int(left):int(left) + int(length)] = bytes(int(length))
    wide = [bytes(pixel for pixel in row for _ in range(MODULE)) for row in rows]
    return size * MODULE, b"".join(row for row in wide for _ in range(MODULE))


def read_symbols(size: int, pixels: bytes) -> list[str]:
    """Reads the QR codes in a square image, as a phone does."""
    try:
        zbar = ctypes.CDLL("libzbar.so.0")
    except OSError:
        skip("libzbar is missing; ./dev install brings it")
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
