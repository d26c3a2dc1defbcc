"""Searching the files of real nodes, byte by byte, and in the content of every LZ4 frame."""

import contextlib
import ctypes
import os
import re

from harness import metric, wait_until

# The manual's bound, for epochs of 200 ms. A recent backup can defer a replica's purge by a minute.
PURGE_S = 17 * 0.2 + 120

LZ4 = ctypes.CDLL("liblz4.so.1")
LZ4.LZ4F_decompress.restype = ctypes.c_size_t
LZ4_MAGIC = b"\x04\x22\x4d\x18"
LZ4_VERSION = 100


def expand(frame):
    """The content of the LZ4 frame that these bytes begin with, as far as it is intact."""
    context, out = ctypes.c_void_p(), ctypes.create_string_buffer(4 << 20)
    made, taken = ctypes.c_size_t(len(out)), ctypes.c_size_t(len(frame))
    assert LZ4.LZ4F_createDecompressionContext(ctypes.byref(context), LZ4_VERSION) == 0
    LZ4.LZ4F_decompress(context, out, ctypes.byref(made), frame, ctypes.byref(taken), None)
    LZ4.LZ4F_freeDecompressionContext(context)
    return out[:made.value]


def contents(path):
    """The file's bytes, and the content of its frames."""
    with open(path, "rb") as file:
        data = file.read()
    return data, b"".join(expand(data[found.start():]) for found in re.finditer(re.escape(LZ4_MAGIC), data))


def found_in(path, needles):
    """The needles that the file contains."""
    data, expanded = contents(path)
    return {needle for needle in needles if needle in data or needle in expanded}


def search(folder, needles):
    """For each file below the folder that has any, the needles that it contains. Starts again if a file is replaced."""
    while True:
        paths = [os.path.join(parent, name) for parent, _, names in os.walk(folder) for name in names]
        assert paths, folder
        with contextlib.suppress(FileNotFoundError):
            hits = {path: found_in(path, needles) for path in paths}
            return {path: found for path, found in hits.items() if found}


def in_files_ending(node, ending, needles):
    return set().union(*(found for path, found in search(node.data, needles).items() if path.endswith(ending)))


def await_purge(node, needles):
    """Once the node reports that it has finished, the needles must be gone."""
    wait_until("the purge", lambda: metric(node, "cairn_purges_total") > 0
               and metric(node, "cairn_purge_pending") == 0, PURGE_S)
    assert not search(node.data, needles), search(node.data, needles)
