"""Typed answers (docs/hunts.md): the folding of a text, and the code that stands for it in the log.

This follows the Unicode version of Python, where Cairn is frozen at 14.0. The two agree on every
character that the rig types."""

import base64
import hashlib
import unicodedata

DROPPED = {0x02BC, 0x0640, *range(0xFE00, 0xFE10)}
REPLACED = {"ı": "i", "ø": "o", "ł": "l", "đ": "d", "æ": "ae", "œ": "oe", "\u06cc": "\u064a", "\u06a9": "\u0643"}


def fold_part(part: str) -> str:
    """Folds one character of a decomposition."""
    point, category = ord(part), unicodedata.category(part)
    if point in DROPPED or category[0] in "PZ" or category in ("Cc", "Cf", "Sk") or (
            category == "Mn" and point < 0x0700):
        return ""
    if category == "Nd":
        return str(unicodedata.decimal(part))
    return chr(point - 0x60) if 0x30A1 <= point <= 0x30F6 else REPLACED.get(part, part)


def fold_character(character: str) -> str:
    if ord(character) > 0xFFFF:
        return character
    return "".join(map(fold_part, unicodedata.normalize("NFKD", unicodedata.normalize("NFKD", character).casefold())))


def fold(text: str) -> str:
    return "".join(map(fold_character, text))


def answer_code(treasure: str, answer: str) -> str:
    return base64.b32encode(hashlib.sha256(f"{treasure}\n{fold(answer)}".encode()).digest()[:15]).decode()
