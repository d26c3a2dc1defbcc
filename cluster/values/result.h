/* cluster/values/result.h -- The result of an action, also readable later as its receipt. */
#ifndef CAIRN_CLUSTER_VALUES_RESULT_H
#define CAIRN_CLUSTER_VALUES_RESULT_H

#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/values/action.h"

#define TREASURE_NONE UINT16_MAX

/* The reason behind an outcome. The values match the public schema. */
enum why {
    WHY_NONE = 0,
    WHY_PAUSED = 1, /* not_open */
    WHY_BANNED = 2, /* ended */
    WHY_TOKEN = 3, /* invalid: the token is not the player's current one. The client's whole request
                    * is rejected */
    WHY_NOT_A_NUMBER = 4,     /* nothing: it cost no try. Unlike the others, it consumes the seq */
    WHY_UPLOAD = 5,           /* expired: the photo must be uploaded again (photo_claimable()) */
    WHY_FINISHED = 6,         /* ended: the player's timer had stopped */
    WHY_CUTOFF = 7,           /* ended: the player's time had run out */
    WHY_NOT_MILLISECONDS = 8, /* expired, clock_skew: `time_ms` seems to be in another unit. Only
                               * the node that has the request sets it */
    WHY_COUNT,
};

/* Returns "paused", ...; NULL for WHY_NONE. */
const char *why_name(enum why why);

/* Returns true if the action was rejected before the hunt's rules judged it. */
static inline bool why_rejects(enum why why)
{
    return why != WHY_NONE && why != WHY_NOT_A_NUMBER;
}

/* The result of the earlier action that used the same seq. */
struct stored {
    enum outcome outcome; /* OUTCOME_NONE: unknown */
    uint16_t treasure;
    bool final;
    uint32_t points;
};

/* Recovery information for a client whose seq was rejected. It is only returned to the client, and
 * is not part of what replicas compare. */
struct remark {
    bool known;          /* set for stale and conflict, if the leader provided it */
    uint32_t last_seq;   /* the player's next seq in this hunt must be higher */
    struct stored first; /* for conflict */
};

struct result {
    struct player_id player;
    uint32_t seq;
    enum outcome outcome;
    enum why why;
    uint16_t treasure;  /* the treasure's number in its hunt, or TREASURE_NONE */
    bool final;         /* false while pending, and for reacted until delivered */
    bool replayed;      /* a retry, answered from the stored result */
    bool voided;        /* found, won: voided by the organiser, and worth no points */
    bool stranger;      /* ended: the player is unknown, and stays so (LEVEL_CLOSED_ROSTER) */
    uint8_t how;        /* found: enum how */
    uint32_t points;    /* pending: the points if it wins */
    int64_t score;      /* the player's score after this action; if replayed, the current score */
    uint64_t epoch;     /* of the hlc */
    uint64_t hlc;       /* 0: absent (full, unavailable) */
    uint32_t range;     /* with hlc */
    uint64_t log_index; /* 0: absent */
    uint32_t definition_version; /* 0: absent */
    uint64_t final_epoch;        /* won, lost: the epoch that settled it; else 0 */
    struct remark remark;
    /* The name of the treasure, or of the remark's treasure; NULL if none. Owned by the hunt's
     * registry, and valid until the end of the turn. */
    const char *treasure_id;
};

/* Returns the result of an action that was rejected before any range judged it. */
struct result result_refused(const struct player_id *player, uint32_t seq, enum outcome outcome);

/* Returns true if the range stores the result, so that it cannot judge a retry anew. */
bool result_consumes_seq(const struct result *result);

#endif
