/* cluster/values/correction.h -- Manual corrections: the organiser bans a player, adjusts their
 * score, voids one of their claims, grants them a treasure or repairs their timer. Each is a record
 * in the player's range.
 *
 * The body of the record (little-endian):
 *
 *   u8 undo flag (GRANT: skip), 0 or 1; from LEVEL_ROLES, plus twice the author's role;
 *      from LEVEL_SHOW_REASON, plus 8 if the reason is shown (ADJUST, VOID, GRANT and TIME only);
 *      from LEVEL_GIFTS, plus 16 for `award` (GRANT only, without skip and as_of)
 *   ADJUST: u8 length, key; then i32 points, unless the undo flag is set
 *   VOID: u32 seq
 *   GRANT: u8 length, the treasure's id
 *   TIME: i64 start_ms, i64 finish_ms, not both 0
 *   u8 length, reason, u8 length, by
 *   UNBAN, from LEVEL_JOIN_CONTROL and only in a hunt with `join.reuse`: u32 slots
 *   GRANT, from LEVEL_AS_OF, optional and not with skip: u64 as_of, which is not 0 */
#ifndef CAIRN_CLUSTER_VALUES_CORRECTION_H
#define CAIRN_CLUSTER_VALUES_CORRECTION_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"

struct reader;
struct record;

/* The values are stored in snapshots and are never reused. */
enum correction_kind {
    CORRECTION_BAN = 1,
    CORRECTION_UNBAN = 2,
    CORRECTION_ADJUST = 3,
    CORRECTION_WITHDRAW = 4, /* undoes an ADJUST */
    CORRECTION_VOID = 5,
    CORRECTION_GRANT = 6,
    CORRECTION_TIME = 7, /* repairs the player's timer */
    CORRECTION_KINDS,
};

/* Returns the kind's `type` in the API: that of its event, unless that is `found`. */
const char *correction_type_name(enum correction_kind kind);

/* Whose token authorised a change. The values are stored and are never reused. */
enum author_role {
    AUTHOR_UNKNOWN = 0, /* recorded below LEVEL_ROLES */
    AUTHOR_ADMIN = 1,
    AUTHOR_ORGANISER = 2,
    AUTHOR_ROLES,
};

/* Returns the role's name in the API and the log; "" if it is unknown. */
const char *author_role_name(enum author_role role);

/* The reason for a change and its author. The texts come from the caller, unverified:
 * zero-terminated UTF-8; "" if not given. */
struct reason {
    uint8_t role; /* enum author_role */
    bool shown;   /* the player sees `text`; from LEVEL_SHOW_REASON */
    uint8_t text_bytes, by_bytes;
    char text[REASON_BYTES_MAX + 1];
    char by[REASON_BY_BYTES_MAX + 1];
};

/* Reads both texts with take_string. Returns false if the reader has failed. */
bool reason_decode(struct reason *reason, struct reader *reader);

/* Copies both texts, and clears the rest. Returns STATUS_INVALID if one is too long. */
MUST_USE enum status reason_set(struct reason *reason, const char *text, const char *by);

struct correction {
    enum correction_kind kind;
    uint16_t hunt;
    struct player_id player;
    uint32_t seq;    /* VOID: of the claim */
    int32_t points;  /* ADJUST: -ADJUSTMENT_MAX to ADJUSTMENT_MAX */
    struct name key; /* ADJUST, WITHDRAW; GRANT: the treasure's id */
    bool skip;       /* GRANT: as skipped, for no points */
    bool award;      /* GRANT: a gift of a prize, which needs no earlier claim */
    uint64_t as_of;  /* GRANT: the stamp of the player's lost or sold-out claim or stored answer */
    int64_t start_ms, finish_ms; /* TIME; 0: it stays */
    struct reason reason;
    bool limited;   /* UNBAN: the player needs a join slot; set by the range's leader */
    uint32_t slots; /* with `limited`: the range's join quota */
};

/* Returns true if the kind has no event of its own, but that of the find which it may add. */
static inline bool correction_may_add_find(unsigned kind)
{
    return kind == CORRECTION_GRANT || kind == CORRECTION_TIME;
}

/* Returns true if players are notified of this kind of correction, so its reason can be shown. */
static inline bool correction_reaches_player(unsigned kind)
{
    return kind == CORRECTION_ADJUST || kind == CORRECTION_VOID || correction_may_add_find(kind);
}

/* Returns the number of stamps that it uses. A grant with `as_of` uses two: the first is for the
 * void of a find that it replaces, and the second is its own. A repair may replace two finds. */
#define REPAIR_STAMPS 3
uint32_t correction_stamps(const struct correction *correction);

/* A ban of all players who joined a hunt at a stamp in [from, before). Each range applies it in
 * batches, as player commands (player_command.h). */
struct ban_joined {
    uint64_t from, before;
    bool dry_run; /* only counts them */
    struct reason reason;
};

/* The most bans of one batch. Each uses a stamp. */
#define BAN_JOINED_BATCH 256

/* Little-endian: u64 from, u64 before, u8 dry run (0 or 1) plus twice the author's role, u8 length,
 * reason, u8 length, by. A known role needs LEVEL_ROLES, which the caller checks. Writing returns
 * the size; reading returns false if the body is malformed. */
#define BAN_JOINED_BYTES_MAX (8 + 8 + 1 + 1 + REASON_BYTES_MAX + 1 + REASON_BY_BYTES_MAX)
uint32_t ban_joined_write(const struct ban_joined *ban, uint8_t body[BAN_JOINED_BYTES_MAX]);
MUST_USE bool ban_joined_read(struct ban_joined *ret_ban, const uint8_t *body, size_t bytes);

/* correction_write builds the record, whose body points into `body`. */
#define CORRECTION_BODY_BYTES_MAX                                                                  \
    (1 + 1 + NAME_LENGTH_MAX + 8 + 1 + REASON_BYTES_MAX + 1 + REASON_BY_BYTES_MAX)
void correction_write(const struct correction *correction, uint8_t body[CORRECTION_BODY_BYTES_MAX],
                      struct record *ret_record);

/* Returns false if the record is not a well-formed correction. */
MUST_USE bool correction_read(struct correction *ret_correction, const struct record *record);

#endif
