#include "cluster/hunt/window.h"

#include <stddef.h>

#include "cluster/base/check.h"
#include "cluster/values/levels.h"

static_assert((WINDOW_SEQS & (WINDOW_SEQS - 1)) == 0, "the ring's size is a power of two");
static_assert(sizeof(struct window_entry) == 20, "the entry is packed");

uint32_t window_content(const struct action *action)
{
    return (uint32_t)(action_content(action) >> 32);
}

uint64_t window_hlc(const struct window_entry *entry)
{
    return (uint64_t)entry->hlc_high << 32 | entry->hlc_low;
}

static uint32_t ring_index(const struct window *window, uint32_t n)
{
    return (window->newest - n) & (WINDOW_SEQS - 1);
}

const struct window_entry *window_at(const struct window *window, uint32_t n)
{
    CHECK(n < window->count);
    return &window->entries[ring_index(window, n)];
}

const struct window_entry *window_coming(const struct window *window)
{
    return &window->entries[(window->newest + 1U) & (WINDOW_SEQS - 1)];
}

/* Returns the number of seqs in the window that are higher than `seq`. */
static uint32_t count_above(const struct window *window, uint32_t seq)
{
    uint32_t n = 0;
    while (n < window->count && window->entries[ring_index(window, n)].seq > seq)
        n++;
    return n;
}

const struct window_entry *window_find(const struct window *window, uint32_t seq)
{
    if (seq > window->highest)
        return NULL;
    const uint32_t n = count_above(window, seq);
    if (n == window->count || window_at(window, n)->seq != seq)
        return NULL;
    return window_at(window, n);
}

bool window_guards(const struct window *window, uint32_t seq)
{
    return seq > SEQ_FREE_MAX && seq > window->highest && seq - window->highest > SEQ_STEP_MAX;
}

bool window_evicted(const struct window *window, uint32_t seq)
{
    if (window->again && (seq <= SEQ_FREE_MAX || window_guards(window, seq)))
        return true;
    return window->count == WINDOW_SEQS && seq < window_at(window, WINDOW_SEQS - 1)->seq;
}

static bool is_spent(const struct window *window, uint32_t level)
{
    return level >= LEVEL_SEQ_RECOVERY && SEQ_MAX - window->highest < SEQ_STEP_MAX;
}

uint32_t window_last(const struct window *window, uint32_t level)
{
    return is_spent(window, level) ? SEQ_FREE_MAX : window->highest;
}

bool window_wraps(const struct window *window, uint32_t level, uint32_t seq)
{
    return is_spent(window, level) && seq > SEQ_FREE_MAX && seq - SEQ_FREE_MAX <= SEQ_STEP_MAX;
}

void window_wrap(struct window *window)
{
    *window = (struct window){.highest = SEQ_FREE_MAX, .again = true};
}

void window_enter(struct window *window, const struct window_judged *judged)
{
    CHECK(judged->seq >= SEQ_MIN);
    CHECK(window->count <= WINDOW_SEQS);
    const bool full = window->count == WINDOW_SEQS;
    uint32_t n = 0;
    if (judged->seq > window->highest) {
        window->highest = judged->seq;
        window->newest = (uint8_t)((window->newest + 1U) & (WINDOW_SEQS - 1));
    } else {
        n = count_above(window, judged->seq);
        CHECK(n < WINDOW_SEQS);
        /* Shift the lower entries by one; a full window evicts the lowest. */
        for (uint32_t m = full ? WINDOW_SEQS - 1 : window->count; m > n; m--)
            window->entries[ring_index(window, m)] = window->entries[ring_index(window, m - 1)];
    }
    if (!full)
        window->count++;
    window->entries[ring_index(window, n)] = (struct window_entry){
        .seq = judged->seq,
        .content = judged->content,
        .hlc_high = (uint32_t)(judged->hlc >> 32),
        .hlc_low = (uint32_t)judged->hlc,
        .treasure = judged->treasure,
        .outcome = (uint8_t)judged->outcome,
    };
}
