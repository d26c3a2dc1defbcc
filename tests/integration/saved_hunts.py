"""Saving and opening hunts through the routes, as a client does."""

import base64
import hashlib
import io
import json
import random
import zipfile

from harness import insist

MAGIC = {"png": b"\x89PNG\r\n\x1a\n", "jpg": b"\xff\xd8\xff\xe0", "webp": b"RIFF\0\0\0\0WEBPVP8 "}
STATE = ("version", "active_from_epoch", "play", "paused_since_ms", "message")


def picture(number, size=200, extension="png"):
    """Returns its name in an archive and its content, which is incompressible, like a real one."""
    content = MAGIC[extension] + random.Random(number).randbytes(size - len(MAGIC[extension]))
    return f"files/{sha(content)}.{extension}", content


def sha(content):
    return hashlib.sha256(content).hexdigest()


def publish(node, hunt, contents=(), token=None):
    target = "/v1/hunts/" + hunt["hunt"]
    insist(node, "PUT", target, hunt, token, status=200)
    for content in contents:
        insist(node, "PUT", f"{target}/files/{sha(content)}", content, token, status=200)


def definition(node, name, token=None):
    hunt = insist(node, "GET", "/v1/hunts/" + name, None, token, status=200).value
    return {key: value for key, value in hunt.items() if key not in STATE}


def save(node, name, token=None):
    return insist(node, "GET", f"/v1/hunts/{name}/zip", None, token, status=200).body


def unpack(archive):
    """Returns the hunt, and the other entries by name."""
    with zipfile.ZipFile(io.BytesIO(archive)) as packed:
        assert {entry.external_attr >> 16 for entry in packed.infolist()} == {0o100644}, packed.infolist()
        entries = {name: packed.read(name) for name in packed.namelist()}
    return json.loads(entries.pop("hunt.json")), entries


def open_saved(node, archive, token=None, name="any"):
    """Returns the hunt and the pictures' contents."""
    opened = insist(node, "POST", f"/v1/hunts/{name}/zip", archive, token, status=200).value
    contents = [base64.b64decode(file["content"], validate=True) for file in opened["files"]]
    assert [file["file"] for file in opened["files"]] == [sha(content) for content in contents]
    return opened["hunt"], contents
