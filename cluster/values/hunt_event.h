/* cluster/values/hunt_event.h -- An item of a hunt's event feed (docs/events.md).
 *
 * (range, stamp) identifies an event permanently and on every node, across failovers, restarts and
 * moves. Events are immutable, except for the player's name, and the player's id after an erasure.
 * Summing each player's points over all events up to an epoch gives that epoch's board. */
#ifndef CAIRN_CLUSTER_VALUES_HUNT_EVENT_H
#define CAIRN_CLUSTER_VALUES_HUNT_EVENT_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/values/action.h"
#include "cluster/values/correction.h"

/* The values are sent between nodes and are never reused. */
enum hunt_event_type {
    HUNT_EVENT_FOUND = 1,
    HUNT_EVENT_PENDING = 2, /* WON or LOST follows */
    HUNT_EVENT_WON = 3,
    HUNT_EVENT_LOST = 4,
    HUNT_EVENT_VOIDED = 5,
    HUNT_EVENT_ADJUSTED = 6,
    HUNT_EVENT_BANNED = 7,
    HUNT_EVENT_UNBANNED = 8,
    HUNT_EVENT_ERASED = 9, /* from LEVEL_ERASURE_EVENTS */
    HUNT_EVENT_TYPES,
};

/* A set of types is a bit mask. */
#define HUNT_EVENTS_ALL ((UINT32_C(1) << HUNT_EVENT_TYPES) - 2)

/* Options of a query, in the same mask. */
#define HUNT_EVENTS_SKIP_BANNED (UINT32_C(1) << 30) /* omit players who are banned now */
#define HUNT_EVENTS_MARK_BANNED (UINT32_C(1) << 31) /* fill in `banned` */

/* Returns the type's public name, such as "found". */
const char *hunt_event_name(enum hunt_event_type type);
/* Looks up a type by name. Returns false if there is none. */
bool hunt_event_find(const char *name, size_t length, enum hunt_event_type *ret_type);

/* The texts of a correction. */
struct hunt_event_texts {
    struct name key; /* ADJUSTED; ERASED: the hash of the old id (engine_erase_player); else "" */
    struct reason reason;
};

struct hunt_event {
    enum hunt_event_type type;
    uint32_t range;
    uint64_t hlc;
    uint64_t log_index;
    uint64_t epoch; /* the first epoch whose board includes it */
    struct player_id player;
    struct player_name name; /* the current name; "": none */
    bool banned;             /* the player is banned now; only with HUNT_EVENTS_MARK_BANNED */
    int32_t points;          /* the change in score */
    /* FOUND, PENDING, WON, LOST, VOIDED: the claim. */
    uint32_t seq;
    uint16_t treasure;
    uint32_t version;   /* FOUND, PENDING: of the definition */
    enum how how;       /* FOUND */
    uint32_t elapsed_s; /* FOUND: the time of a timer's finish; 0: none */
    /* WON. */
    uint32_t rank; /* from 1 */
    uint32_t uncertainty_us;
    uint64_t claim_hlc; /* of VOIDED too */
    /* VOIDED, ADJUSTED, BANNED, UNBANNED, ERASED; else NULL. */
    const struct hunt_event_texts *texts;
};

/* The limit on the total size of an event list's names and texts. A single event always fits. */
#define HUNT_EVENT_TEXTS_MAX (UINT32_C(128) << 10)
uint32_t hunt_event_text_bytes(const struct hunt_event *event);

#endif
