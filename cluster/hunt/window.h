/* cluster/hunt/window.h -- A player's deduplication window: the WINDOW_SEQS highest judged seqs,
 * with their results.
 *
 * A ring sorted by seq, with the highest at `newest`. Seqs normally increase, so a new action
 * almost always goes to the front with one write; an out-of-order action shifts entries. All zeros
 * means empty.
 *
 * No seq is above SEQ_MAX. From LEVEL_SEQ_RECOVERY, a window with less than SEQ_STEP_MAX left
 * therefore wraps: it restarts, empty, above SEQ_FREE_MAX. It cannot restart at 1, because an
 * evicted seq looks like an unused one, and its retry would count twice. All seqs up to
 * SEQ_FREE_MAX therefore stay used. An unknown seq above it counts as new, since hardly any client
 * has been there before. */
#ifndef CAIRN_CLUSTER_HUNT_WINDOW_H
#define CAIRN_CLUSTER_HUNT_WINDOW_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/action.h"

/* One judged action. An accepted claim also has a receipt, which holds its current result. */
struct window_entry {
    uint32_t seq;
    uint32_t content;           /* window_content of the action */
    uint32_t hlc_high, hlc_low; /* split, so that an entry takes 20 bytes */
    uint16_t treasure;
    uint8_t outcome;
    uint8_t zero;
};

struct window {
    uint32_t highest; /* seq; 0: empty */
    uint8_t count;
    uint8_t newest; /* index of the highest seq */
    bool again;     /* it has wrapped: receipts may have higher seqs */
    uint8_t zero;
    struct window_entry entries[WINDOW_SEQS];
};

/* Returns the stored 32 bits of action_content, the hash that tells a retry from a conflict. */
uint32_t window_content(const struct action *action);

uint64_t window_hlc(const struct window_entry *entry);

/* Returns the entry of the n-th highest seq; `n` must be below `count`. */
const struct window_entry *window_at(const struct window *window, uint32_t n);

/* Returns the entry that a new highest seq will overwrite. */
const struct window_entry *window_coming(const struct window *window);

/* Returns NULL if the seq is not in the window. */
const struct window_entry *window_find(const struct window *window, uint32_t seq);

/* Returns true if the seq may have been judged and evicted: it is below a full window, or out of
 * reach of a wrapped one. */
bool window_evicted(const struct window *window, uint32_t seq);

/* Returns the seq that the player's next action must exceed. */
uint32_t window_last(const struct window *window, uint32_t level);

/* Returns true if this unknown seq makes the window wrap. */
bool window_wraps(const struct window *window, uint32_t level, uint32_t seq);
void window_wrap(struct window *window);

/* Returns true if a seq is too high to be used yet. Seqs only increase, so a client that started at
 * the maximum would lock its player out permanently. The last SEQS_GUARDED can be reached only in
 * steps of at most SEQ_STEP_MAX, so a player always has that many left after a large jump. */
bool window_guards(const struct window *window, uint32_t seq);

/* window_enter records a judged action that is neither in the window nor evicted (window_evicted).
 * A full window evicts its lowest seq. */
struct window_judged {
    uint32_t seq;
    uint32_t content;
    uint64_t hlc;
    uint16_t treasure;
    enum outcome outcome;
};
void window_enter(struct window *window, const struct window_judged *judged);

#endif
