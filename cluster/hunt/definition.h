/* cluster/hunt/definition.h -- A hunt definition: one version of a hunt's rules and treasures.
 *
 * node/ parses the hunt file into this struct. It is validated here, and replicated in the
 * canonical encoding of definition_encode, so equal definitions have equal bytes everywhere. Times
 * are milliseconds since 1970 UTC. A definition owns its texts and treasures, and is immutable once
 * it is in the log. */
#ifndef CAIRN_CLUSTER_HUNT_DEFINITION_H
#define CAIRN_CLUSTER_HUNT_DEFINITION_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/base/utf8.h"
#include "cluster/values/action.h"
#include "cluster/values/code.h"
#include "cluster/hunt/fault.h"

/* Implementation limits; the others are in bounds.h. They are far above what hunts need, and low
 * enough that a token bucket's claims x per_ms x 1000 units fit into 64 bits. */
#define CLAIM_TTL_MS_MAX       86400000 /* a day */
#define CLOCK_TOLERANCE_MS_MAX 86400000 /* a day */
#define SPEED_MAX              1000000  /* units or metres a second */
#define RATE_CLAIMS_MAX        1000000  /* in per_ms */
#define RATE_PER_MS_MAX        3600000  /* an hour */
#define UNLOCK_REACTIONS_MAX   1000000
#define DECAY_PER_MS_MAX       604800000 /* a week */
#define LATITUDE_MAX           900000000 /* 1e-7 degrees, either side */
#define LONGITUDE_MAX          1800000000
#define MOMENT_MS_MAX          INT64_C(253402300799999) /* 9999-12-31T23:59:59.999Z; from 0 on */

/* In millionths, like the numbers that answer_match.h compares, which have 12 whole digits. */
#define TOLERANCE_MAX INT64_C(999999999999999999)

enum plane {
    PLANE_FLAT = 0, /* integer units */
    PLANE_GEO = 1,  /* 1e-7 degrees; distances in metres */
};

enum ties {
    TIES_FIRST = 0,  /* of equal scores, the one reached first ranks higher */
    TIES_SHARED = 1, /* equal scores share a rank */
};

/* How a typed answer is compared (answer_match.h). The values are stored. */
enum answer_match {
    MATCH_TEXT = 0, /* by its code */
    MATCH_AUTO = 1,
    MATCH_TYPOS = 2,
    MATCH_EXACT = 3,
};

/* The edition of the rules for typed answers (answer_match.md). A hunt keeps its own. */
enum matcher_edition {
    MATCHER_FIRST = 0,
    MATCHER_SECOND = 1,
    MATCHER_THIRD = 2,
};

/* A hint that a player can ask for. */
struct treasure_tip {
    const char *text;
    uint32_t cost;     /* lowers the treasure's value to that player */
    uint32_t delay_ms; /* from the start of the treasure's window, until it can be asked for */
};

/* An accepted answer to a treasure's question. */
struct treasure_answer {
    const char *text; /* as the organiser wrote it */
    struct code code; /* derived from the text and the treasure's id (proto/answer_code.h) */
};

struct treasure {
    struct name id;
    uint16_t number;  /* short form of `id`, stable across versions; see definition_number */
    int32_t x, y;     /* geo: longitude, latitude in 1e-7 degrees */
    uint32_t radius;  /* units or metres */
    struct code code; /* if set, only claims with this code match the treasure */
    bool placeless;   /* a code, an answer or a photo suffices: x, y and radius are 0 */
    uint32_t points;
    uint32_t supply;  /* 0: unlimited, once per player */
    bool shown;       /* players to whom it is open see its position */
    const char *hint; /* NULL: none; owned by the definition */
    uint16_t requires_count;
    bool has_window;
    uint32_t requires_any; /* how many of `requires` suffice; 0: all */
    uint16_t *requires;    /* indexes into the definition's treasures; owned by the definition */
    int64_t window_from_ms, window_to_ms; /* open while from <= t < to; a `to` of 0: no end */
    uint32_t taps_count;                  /* 0: a single claim suffices */
    uint32_t taps_within_ms;
    uint32_t unlock_reactions; /* 0: none */
    uint32_t decay_per_ms;     /* 0: no decay */
    uint32_t decay_points;
    uint32_t decay_floor;
    int64_t decay_delay_ms; /* postpones the start of the decay */

    /* The definition owns what these point to. NULL: none. */
    const char *title;
    const char *display; /* JSON for the pages (`question`, `picture`, `area`); opaque here */
    const char *one_of;  /* the name of a group, of which each player is assigned one treasure */
    struct treasure_answer *answers; /* instead of `code`; two may have the same code */
    uint16_t answer_count;

    /* From LEVEL_QUESTIONS (question.h). Unlike `display`, the texts are not for everybody. */
    uint16_t choice_count, tip_count;
    bool skip;    /* the player may give it up, for no points */
    bool voucher; /* its winners get a code to show at the desk */
    enum answer_match match;
    uint32_t tries;      /* 0: as question_tries() says */
    uint32_t wrong_cost; /* of each different wrong answer */
    int64_t tolerance;   /* the largest accepted difference, in millionths */
    const char **choices;
    struct treasure_tip *tips;
    const char *after; /* shown once the player holds it */

    bool photo; /* it is found by sending a photo; `tries` limits their number */
};

/* Returns true if only a claim with a code, printed or derived from an answer, matches. */
static inline bool treasure_needs_code(const struct treasure *treasure)
{
    return code_given(&treasure->code) || treasure->answer_count > 0;
}

/* Returns true if a position alone finds it. */
static inline bool treasure_found_by_place(const struct treasure *treasure)
{
    return !treasure_needs_code(treasure) && !treasure->photo;
}

/* Returns the time at which the treasure's window ends, or INT64_MAX if it has none that does. */
static inline int64_t treasure_closes_ms(const struct treasure *treasure)
{
    return treasure->has_window && treasure->window_to_ms != 0 ? treasure->window_to_ms : INT64_MAX;
}

/* Returns the time from which the tip at this index can be asked for, or 0 if it has no delay. */
static inline int64_t treasure_tip_from_ms(const struct treasure *treasure, uint32_t tip)
{
    const uint32_t delay_ms = treasure->tips[tip].delay_ms;
    return delay_ms != 0 ? treasure->window_from_ms + delay_ms : 0;
}

bool treasure_delays_tips(const struct treasure *treasure);

/* Returns how many of its `requires` a player must hold. */
static inline uint32_t treasure_requires_needed(const struct treasure *treasure)
{
    return treasure->requires_any != 0 ? treasure->requires_any : treasure->requires_count;
}

/* Returns how many more photos a player may send who has sent `sent`. */
static inline uint32_t treasure_photos_left(const struct treasure *treasure, uint32_t sent)
{
    const uint32_t tries = treasure->tries > 0 ? treasure->tries : PHOTO_TRIES_DEFAULT;
    return sent < tries ? tries - sent : 0;
}

/* A treasure of an earlier version, which pages still name among the finds. */
struct retired_treasure {
    struct name id;
    const char *title;
};

enum route_order {
    ROUTE_ORDER_NONE = 0, /* the hunt has no route */
    ROUTE_ORDER_ROTATE = 1,
    ROUTE_ORDER_SHUFFLE = 2,
};

struct route_start {
    struct player_id player;
    struct name station;
};

/* The settings for personal routes (`route`); all zeros if there are none. A station is named by a
 * treasure's id or by a `one_of` group. itinerary.h has the rules. */
struct hunt_route {
    enum route_order order;
    uint32_t ahead; /* how many of a player's next stations are open */
    uint16_t station_count;
    struct name *stations;
    struct name last; /* empty: none */
    uint16_t start_count;
    struct route_start *starts; /* in ascending order of player_id_compare */
    bool hashed;                /* some of `starts` have hashed ids (route_starts.h) */
};

/* The settings for self-registration (`join`). */
struct join_settings {
    struct code code; /* none: players cannot join, and claims come from a trusted back end */
    uint32_t max;     /* maximum number of players; 0: unlimited */
    bool reuse;       /* banned and erased players do not count towards `max` */
    bool closed;      /* no new player may join */
    bool open;        /* the code is public */
    bool fixed_names; /* `rename: false`: players cannot rename themselves */
};

/* The settings for a clock per player (`timer`); all zeros if there are none. timer.h has the
 * rules. */
struct hunt_timer {
    struct name finish;
    struct name start;  /* empty: the earliest accepted claim starts the clock */
    uint32_t limit_ms;  /* 0: none */
    uint32_t penalty;   /* for each started minute beyond the limit */
    uint32_t cutoff_ms; /* 0: none */
};

/* The newest pauses that ended while the hunt had a timer, oldest first. They do not overlap. */
struct past_pauses {
    uint16_t count;
    struct past_pause {
        int64_t from_ms, to_ms;
    } list[TIMER_PAUSES_MAX];
};

/* The most that the parts of judging one claim can cost (work.h). */
struct definition_work {
    uint32_t position; /* a claim without a code or a name */
    uint32_t lookup;   /* any other */
    uint32_t keys;     /* in addition, for an answer: the keys of one question */
    bool ampersand;    /* a key contains `&`, which multiplies the comparisons */
    bool keeps_wrong;  /* a typed answer may be compared with the player's earlier ones */
};

struct definition {
    struct name hunt;
    const char *title; /* NULL: none */
    enum plane plane;
    enum ties ties;
    bool has_opens_at, has_closes_at;
    int64_t opens_at_ms, closes_at_ms;
    bool has_frozen_at;
    int64_t frozen_at_ms;        /* from then on only organisers see newer boards */
    uint32_t claim_ttl_ms;       /* 0: off */
    uint32_t clock_tolerance_ms; /* 0: off */
    uint32_t max_speed;          /* units or metres a second; 0: off */
    bool max_speed_misses;       /* speed is measured from claims that found nothing too */
    bool player_timing;   /* speed and rate use the player's own time, at most claim_ttl_ms old;
                           * requires LEVEL_PLAYER_TIMING */
    uint32_t rate_claims; /* 0: off */
    uint32_t rate_per_ms;
    struct join_settings join;
    bool public_finds; /* `public: [finds]`: anyone may see who found what */
    bool unlisted;     /* `listed: false`: only trusted callers see the hunt in lists */
    bool keep_answers; /* wrong answers are stored for the organiser */
    bool lobby;        /* it is not open until a version without this starts it */
    uint16_t emoji_count;
    struct emoji emoji[EMOJI_MAX];
    uint16_t treasure_count;
    struct treasure *treasures;
    uint16_t retired_count;
    struct retired_treasure *retired;
    const char *display; /* JSON for the pages (`language`, `look`, `map`); NULL: none */
    struct hunt_route route;
    uint32_t late_ms;    /* how long after `closes_at` earlier claims still count; 0: not at all */
    uint32_t photo_days; /* 0: see definition_photo_days() */
    struct hunt_timer timer;

    /* Identifies this creation of the hunt; 0: it was created below LEVEL_HUNT_INSTANCE. The system
     * group sets it, never a file. It is part of every version, so that the ranges have it too and
     * it survives a recovery without the system group. */
    uint64_t instance;
    bool binds_tokens; /* set likewise, from LEVEL_TOKEN_INSTANCE on: tokens cover `instance` */
    enum matcher_edition matcher; /* set likewise, to the newest of the level */
    struct past_pauses pauses;    /* resumes add to them, and the system group carries them over */

    /* Set only in versions that a hunt command creates, never by a file. */
    uint32_t resumes;     /* the number of the pause that this version ends; 0: none */
    int64_t paused_at_ms; /* with `resumes`: the start of the pause, if definition_end_pause() must
                           * still be applied; otherwise 0 */
    bool keeps_times;     /* with `paused_at_ms` and a timer: the pause only joins `pauses` */
    bool keeps_freeze;    /* with `paused_at_ms`: a `frozen_at` that had passed by then stays */
    bool ends;            /* this version deletes the hunt */

    struct definition_work work;    /* set by definition_decode(); not encoded */
    struct definition_texts *texts; /* storage of texts, answers and the route */
    const void *interned;           /* its encoding, if it is shared (definition_share.h) */
};

static inline bool definition_has_timer(const struct definition *definition)
{
    return definition->timer.finish.text[0] != '\0';
}

/* Returns the lowest level (values/levels.h) that supports the whole definition. */
uint32_t definition_level(const struct definition *definition);

/* The key of the hunt file that requires the highest level, with its name for error messages. */
struct definition_feature {
    uint32_t level;
    const char *field;
    char what[48];
};
struct definition_feature definition_feature(const struct definition *definition);

/* Returns true if the hunt has `frozen_at`, and sets *ret_last to the last public board's epoch. */
bool definition_frozen(const struct definition *definition, uint32_t epoch_ms, uint64_t *ret_last);

bool definition_has_photos(const struct definition *definition);

/* Returns for how many days the photos that this version accepts are kept. */
static inline uint32_t definition_photo_days(const struct definition *definition)
{
    return definition->photo_days > 0 ? definition->photo_days : PHOTO_DAYS_DEFAULT;
}

/* Returns a deep copy of a valid definition, or NULL if out of memory. */
struct definition *definition_copy(const struct definition *definition);

/* Returns true if the treasure decays, and neither a window nor the hunt's opening starts that. */
bool definition_decays_from_activation(const struct definition *definition,
                                       const struct treasure *treasure);

/* Gives back the time of a pause from `paused_at_ms` to `resumed_ms`, by the phase in which it
 * began (phase.h). Scheduled or open: all times shift equally, and none beyond MOMENT_MS_MAX. Late:
 * only `late_ms` grows, up to LATE_MS_MAX. Ended: nothing changes. Below LEVEL_EXTEND_PHASE the
 * times always shift. From LEVEL_FROZEN_FIXED on, a `frozen_at` that had passed stays. */
void definition_extend(struct definition *definition, int64_t paused_at_ms, uint64_t resumed_ms,
                       uint32_t level);

/* Applies a resume from LEVEL_VERSIONS on: extends the times unless `keeps_times`, and with a timer
 * remembers the pause. */
void definition_end_pause(struct definition *definition, int64_t paused_at_ms, uint64_t resumed_ms,
                          bool keeps_times);

/* Returns a copy for activation at `start_ms`, extended as its `paused_at_ms` and `keeps_freeze`
 * say, or NULL if out of memory. Groups may apply this at different levels, so it never goes by
 * phase. */
struct definition *definition_resumed(const struct definition *definition, uint64_t start_ms);

/* Returns a zeroed definition with `treasures` zeroed treasures, or NULL if out of memory. */
struct definition *definition_new(uint16_t treasures);
void definition_free(struct definition *definition);

/* Copies a text into the definition and zero-terminates it. The pointer is valid until
 * definition_free; NULL if out of memory. The caller must reject texts with an embedded zero. */
const char *definition_text(struct definition *definition, const char *text, size_t length);

/* Returns a zeroed array for a list, such as answers or stations. It is valid until
 * definition_free; NULL if out of memory. */
void *definition_array(struct definition *definition, uint16_t count, size_t item_bytes);

struct definition_faults {
    struct hunt_fault *list; /* owned by the caller */
    uint32_t capacity;
    uint32_t count; /* faults found; may exceed the capacity */
    /* Also check that a question with `tolerance` has a number among its answers. That normalises
     * them all, which takes too long for the core thread, and the rules do not depend on it. */
    bool reads_answers;
};

/* Adds a fault. Beyond the capacity, it is only counted. */
void definition_fault(struct definition_faults *faults, const char *field, struct hunt_fault fault);

/* Reports every fault within the definition: limits, characters, the order of times, duplicate ids,
 * and `requires` entries that are unknown, self-referential, repeated or cyclic. A definition
 * without faults may be proposed. Only the first TREASURES_MAX treasures are examined. */
void definition_check(const struct definition *definition, struct definition_faults *faults);
/* The part of that which concerns the hunt's own keys, and so all that an amendment can break. */
void definition_check_head(const struct definition *definition, struct definition_faults *faults);

/* Every treasure id that a hunt's versions have used; names[i] has number i. An id from a version
 * that never became active keeps its number and may be used again. An id that was active and then
 * removed is retired. All zeros for a new hunt. */
struct definition_names {
    uint16_t count;
    struct name names[TREASURE_NUMBERS_MAX];
    bool limited[TREASURE_NUMBERS_MAX]; /* in the last version that was numbered */
    bool retired[TREASURE_NUMBERS_MAX];
};

/* Reports forbidden changes from the active version `before` (NULL if there is none): a different
 * hunt or plane, a change between limited and unlimited, or too many treasure numbers. Both must
 * have passed definition_check. A retired id returns as the same treasure, so players who found it
 * still have it; below LEVEL_TREASURES_KEPT, reusing it is a fault. */
void definition_check_change(const struct definition *before, const struct definition *after,
                             const struct definition_names *names, uint32_t level,
                             struct definition_faults *faults);

/* Assigns each treasure the number of its id in `names`, or else registers the next free number.
 * Returns STATUS_FULL, changing nothing, if TREASURE_NUMBERS_MAX would be exceeded. */
MUST_USE enum status definition_number(struct definition *definition,
                                       struct definition_names *names);

/* Records that `after` has replaced `before`: retires the ids that only `before` has, and
 * reinstates the retired ids that `after` has. */
void definition_retire(const struct definition *before, const struct definition *after,
                       struct definition_names *names);

/* The canonical encoding, including the treasure numbers: equal definitions have equal bytes. The
 * definition must have passed definition_check. */
size_t definition_bytes(const struct definition *definition);
void definition_encode(const struct definition *definition, struct writer *writer);
/* Returns the encoding in a block that the caller must free, or NULL if out of memory. */
uint8_t *definition_encoded(const struct definition *definition, size_t *ret_bytes);

/* Decodes into a new definition that passes definition_check and encodes to the same bytes again.
 * Returns STATUS_INVALID for any other input, or STATUS_NO_MEMORY. */
MUST_USE enum status definition_decode(struct definition **ret_definition, const void *data,
                                       size_t size);
/* The same for bytes that are known to be valid. It skips the check, which is most of the cost. */
MUST_USE enum status definition_decode_valid(struct definition **ret_definition, const void *data,
                                             size_t size);

#endif
