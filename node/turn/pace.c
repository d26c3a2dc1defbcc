#include "node/turn/pace.h"

/* The average gap covers about this many requests. */
#define GAPS_AVERAGED 64

static uint64_t earlier(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t silent_us(const struct pace *pace)
{
    return pace->request_us + PACE_SILENT_GAPS * pace->gap_us;
}

void pace_request(struct pace *pace, uint32_t actions, uint32_t waiting, uint64_t now_us)
{
    const uint64_t gap_us = earlier(now_us - pace->request_us, PACE_INTERVAL_US);
    pace->gap_us =
        (pace->gap_us * (GAPS_AVERAGED - 1) + gap_us + GAPS_AVERAGED / 2) / GAPS_AVERAGED;
    pace->request_us = now_us;
    pace->unforwarded += pace->unforwarded < PACE_FORWARD_ACTIONS ? actions : 0;
    if (waiting >= PACE_CROWD)
        pace->crowded_until_us = now_us + PACE_CROWDED_US;
}

void pace_appended(struct pace *pace, uint64_t now_us)
{
    pace->appended |= now_us - pace->proposed_us >= PACE_INTERVAL_US / 2;
}

void pace_forwarded(struct pace *pace, uint64_t now_us)
{
    pace->forwarded_us = now_us;
    pace->unforwarded = 0;
}

void pace_proposed(struct pace *pace, uint32_t actions, uint64_t now_us)
{
    if (now_us < silent_us(pace))
        pace->silences = 0;
    else if (pace->silences < PACE_SILENCES)
        pace->silences++;
    pace->proposed_us = now_us;
    pace->proposed = actions;
    pace->appended = false;
}

static struct pace_plan plan_alone(const struct pace *pace, bool disk_idle)
{
    const uint64_t apart_us = pace->proposed > 1 ? PACE_ALONE_US : 0;
    return (struct pace_plan){.propose_us = disk_idle ? pace->proposed_us + apart_us : PACE_DISK};
}

static uint64_t plan_forward(const struct pace *pace, uint64_t end_us)
{
    const uint64_t ahead_us = pace->proposed_us + PACE_INTERVAL_US - PACE_FORWARD_US;
    if (pace->unforwarded >= PACE_FORWARD_ACTIONS)
        return 0;
    return pace->forwarded_us < ahead_us ? earlier(ahead_us, end_us) : end_us;
}

struct pace_plan pace_plan(const struct pace *pace, const struct pace_load *load, uint64_t now_us)
{
    if (load->alone)
        return plan_alone(pace, load->disk_idle);
    if (load->in_flight >= PACE_IN_FLIGHT)
        return (struct pace_plan){.propose_us = pace->proposed_us + PACE_LOADED_US};
    if (now_us >= pace->crowded_until_us || pace->gap_us > PACE_GAP_US)
        return (struct pace_plan){0};
    uint64_t end_us = pace->appended ? 0 : pace->proposed_us + PACE_INTERVAL_US;
    if (pace->silences == PACE_SILENCES)
        end_us = earlier(end_us, silent_us(pace));
    return (struct pace_plan){
        .forward_us = plan_forward(pace, end_us),
        .propose_us = end_us,
        .share_us = PACE_SHARE_US,
    };
}
