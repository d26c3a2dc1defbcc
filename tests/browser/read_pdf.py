"""Prints, as JSON, the texts of the QR codes on each page of the PDF on standard input."""

import ctypes
import json
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "integration"))
from test_codes import read_symbols  # noqa: E402


def read_page(zbar: ctypes.CDLL, path: Path) -> list[str]:
    _, size, _, pixels = path.read_bytes().split(b"\n", 3)
    width, height = map(int, size.split())
    rows = (pixels[top:top + width].ljust(height, b"\xff") for top in range(0, len(pixels), width))
    return read_symbols(zbar, height, b"".join(rows))


def main() -> None:
    zbar = ctypes.CDLL("libzbar.so.0")
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["pdftoppm", "-gray", "-r", "150", "-", f"{folder}/page"], check=True)
        print(json.dumps([read_page(zbar, path) for path in sorted(Path(folder).iterdir())]))


main()
