"""Prints, as JSON, the texts of the QR codes on each page of the PDF on standard input."""

import ctypes.util
import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from integration.cards import read_symbols


def read_page(path: Path) -> list[str]:
    """Reads overlapping squares, because zbar may miss one of many codes in an image."""
    _, size, _, pixels = path.read_bytes().split(b"\n", 3)
    width, height = map(int, size.split())
    side = width * 6 // 10
    found = set()
    for top in [*range(0, height - side, side // 4), height - side]:
        for left in (0, (width - side) // 2, width - side):
            starts = range(top * width + left, (top + side) * width, width)
            found.update(read_symbols(side, b"".join(pixels[at:at + side] for at in starts)))
    return sorted(found)


def main() -> int:
    if ctypes.util.find_library("zbar") is None or shutil.which("pdftoppm") is None:
        sys.exit("cannot read the QR codes: libzbar or pdftoppm is missing (./dev install brings them)")
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["pdftoppm", "-gray", "-r", "150", "-", f"{folder}/page"], check=True)
        print(json.dumps([read_page(path) for path in sorted(Path(folder).iterdir())]))
    return 0


sys.exit(main())
