"""The offset between the rig's clock and a target's."""

import time
from typing import Any

from clock import now_us
from target.service import Service

PRECISION_MS = 50  # a smaller offset is ignored
SAMPLES = 6  # if the round trip is too long for that precision


def measure_clock_offset_ms(service: Service) -> int:
    """Returns how far the cluster's clock is ahead of the rig's. Each view bounds the offset."""
    low, high = -1 << 62, 1 << 62

    def sample() -> tuple[int, dict[str, Any], int] | None:
        asked_ms, view = now_us() // 1000, service.page("/v1/cluster")
        return (asked_ms, view, now_us() // 1000) if view else None

    for _ in range(SAMPLES):
        asked_ms, view, returned_ms = service.wait("the cluster's time", sample)
        low, high = max(low, view["time_ms"] - returned_ms), min(high, view["time_ms"] - asked_ms)
        if high - low <= PRECISION_MS:
            break
        time.sleep(PRECISION_MS / 2000)
    return 0 if min(low, high) - PRECISION_MS <= 0 <= max(low, high) + PRECISION_MS else (low + high) // 2
