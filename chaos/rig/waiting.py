"""Waiting for what must come."""

import time
from typing import Callable, TypeVar

from failure import Failure

WAIT_S = 90.0
LOOK_S = 0.05
T = TypeVar("T")


def wait_for(what: str, condition: Callable[[], T], seconds: float = WAIT_S) -> T:
    until = time.monotonic() + seconds
    while not (value := condition()):
        if time.monotonic() > until:
            raise Failure(f"timed out waiting for {what} after {seconds:.0f} s")
        time.sleep(LOOK_S)
    return value
