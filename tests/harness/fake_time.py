"""Nodes whose clocks all jump ahead together, as when their machine is suspended (libfaketime)."""

import glob
import os
import tempfile
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from harness.cases import skip
from harness.node import Node


class FakeTime:
    """It moves the monotonic clocks too, so that timers expire. `offset_s` is the distance from the real time."""

    def __init__(self, stack: ExitStack, offset_s: int = 0) -> None:
        self.library = (glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
                        or skip("libfaketime is missing; ./dev install brings it"))[0]
        self.file = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="cairn-time-")), "offset")
        self.offset_s = offset_s
        self.advance(0)

    def advance(self, seconds: int) -> None:
        self.offset_s += seconds
        written = self.file.with_name("next")
        written.write_text(f"{self.offset_s:+}\n", encoding="ascii")
        written.rename(self.file)

    def new_node(self, name: str = "n1", **options: Any) -> Node:
        node = Node(name, **options)
        # AddressSanitizer's allocator reads the clock to time its releases of memory. That starts libfaketime, which
        # allocates, and the node deadlocks before main().
        asan_options = os.environ.get("ASAN_OPTIONS", "") + ":allocator_release_to_os_interval_ms=-1"
        node.environment = {"LD_PRELOAD": self.library, "FAKETIME_TIMESTAMP_FILE": str(self.file),
                            "FAKETIME_NO_CACHE": "1", "ASAN_OPTIONS": asan_options}
        return node
