/* node/hunts/preview.h -- A throwaway game of a draft hunt, judged by an engine of its own.
 *
 * It differs from a real hunt in four ways. The caller sets the clock. `rate` and `max_speed` are
 * off, because an organiser at a desk is faster than any player. An epoch lasts a millisecond and
 * is settled at once, so a prize is won before the next action. Every photo counts as just
 * uploaded. It touches no other state, and may run on any thread. Nothing is stored, so each
 * request replays the whole game. */
#ifndef CAIRN_NODE_HUNTS_PREVIEW_H
#define CAIRN_NODE_HUNTS_PREVIEW_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/query.h"
#include "cluster/system/system_state.h"

/* 2100-01-01T00:00:00Z, which leaves room below the end of the stamps (hlc.h). */
#define PREVIEW_MS_MAX INT64_C(4102444800000)

/* From 0 to PREVIEW_MS_MAX. */
struct preview_clock {
    int64_t start_ms; /* the hunt counts as published then */
    int64_t now_ms;   /* not before `start_ms` */
};

/* Returns `real_ms` if the hunt is open then, and otherwise a time at which it is. */
int64_t preview_start_ms(const struct definition *definition, int64_t real_ms);

/* Returns the first time after `now_ms` at which the hunt or a treasure's window opens or closes,
 * a tip opens or the boards freeze; 0 if there is none up to PREVIEW_MS_MAX. */
int64_t preview_next_ms(const struct definition *definition, int64_t now_ms);

struct preview;

/* Numbers the treasures of a valid definition, which must outlive the preview, and removes its
 * `lobby`. The player joins at `start_ms`. Returns NULL if out of memory. */
struct preview *preview_new(struct definition *definition, const struct player_id *player,
                            const struct preview_clock *clock);
/* Accepts NULL. */
void preview_free(struct preview *preview);

/* Judges at most ACTIONS_PER_REQUEST_MAX actions in hunt number 0, claims first in the list. Claims
 * and reactions each keep their order, and are merged by `time_ms`. An action is judged at that
 * time, but not before its predecessor or after `now_ms`. `results` is parallel to `actions`, and
 * valid until preview_free(). Call it once. */
void preview_judge(struct preview *preview, const struct action *actions, uint32_t count,
                   struct result *results);

/* Returns the hunt as the system group would hold it. */
const struct hunt *preview_hunt(const struct preview *preview);

/* Returns the player's state at `now_ms`, without a rank. It is valid until preview_free(). */
const struct query_reply *preview_player(struct preview *preview);

#endif
