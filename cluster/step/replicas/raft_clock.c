#include "cluster/step/replicas/raft_clock.h"

uint64_t raft_clock_read(const struct raft_clock *clock, uint64_t now_ms)
{
    uint64_t stall_ms = 0;
    if (clock->stops_ms != 0 && now_ms > clock->stops_ms)
        stall_ms = now_ms - clock->stops_ms;
    if (stall_ms > RAFT_CLOCK_STALL_MS_MAX)
        stall_ms = RAFT_CLOCK_STALL_MS_MAX;
    return now_ms - clock->stalled_ms - stall_ms;
}

void raft_clock_expect_tick(struct raft_clock *clock, uint64_t now_ms, uint64_t due_ms)
{
    clock->stalled_ms = now_ms - raft_clock_read(clock, now_ms);
    clock->stops_ms = (due_ms > now_ms ? due_ms : now_ms) + RAFT_CLOCK_LATE_MS;
}
