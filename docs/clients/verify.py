"""Checks a hunt's list of winners, and whether it still begins with what an older list had.

    python3 verify.py KEY park.proof [OLDER...]

A second opinion beside `cairnctl verify`, short enough to be read: it needs cryptography
(https://cryptography.io) and nothing of Cairn. Receipts are left to cairnctl.
"""

from __future__ import annotations

import base64
import hashlib
import sys
from itertools import takewhile
from typing import List, Tuple

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def root(lines: List[bytes]) -> bytes:
    """The hash of RFC 6962: a tree whose left side has as many lines as a power of two can."""
    if not lines:
        return sha256(b"")
    if len(lines) == 1:
        return sha256(b"\0" + lines[0])
    left = 1 << (len(lines) - 1).bit_length() - 1
    return sha256(b"\1" + root(lines[:left]) + root(lines[left:]))


def read(path: str) -> Tuple[List[bytes], bytes, bytes]:
    """The lines, the checkpoint that is signed, and the signature behind its key's id."""
    with open(path, "rb") as file:
        above, checkpoint, signature = (b"\n" + file.read()).rsplit(b"\n\n", 2)
    lines = above.split(b"\n")[1:]
    return lines, checkpoint + b"\n", base64.b64decode(signature.split()[-1])[4:]


def check(key: str, path: str) -> Tuple[str, List[bytes]]:
    """Returns the name and lines of a list that is as it was signed, and ends the program for any other."""
    lines, checkpoint, signature = read(path)
    public = Ed25519PublicKey.from_public_bytes(base64.b64decode(key.split("+", 2)[2])[1:])
    try:
        public.verify(signature, checkpoint)
    except InvalidSignature:
        sys.exit(path + ": the checkpoint was not signed with this key")
    name, count, hashed = checkpoint.split()
    if name.split(b"/")[2:] != key.split("+")[0].encode().split(b"/")[2:]:
        sys.exit(path + ": this is from another hunt")
    if int(count) != len(lines) or base64.b64decode(hashed) != root(lines):
        sys.exit(path + ": the lines do not match the signature")
    return name.decode(), lines


def main(key: str, path: str, *older: str) -> None:
    name, lines = check(key, path)
    if name != key.split("+")[0]:
        sys.exit(path + ": this is from another cluster, which has its own key")
    for old in older:
        old_name, before = check(key, old)
        same = len(list(takewhile(lambda pair: pair[0] == pair[1], zip(lines, before))))
        if same < len(before):
            sys.exit("%s: only its first %d lines match the list: %s" % (
                old, same, "rewritten" if old_name == name else "restored from an earlier backup, or rewritten"))
    print("%d lines, unchanged since they were signed" % len(lines))


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
