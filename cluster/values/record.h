/* cluster/values/record.h -- The canonical layout of what stands in the logs.
 *
 * A record is the payload of one Raft command entry, in a range's log or in the system group's:
 *
 *    0  u8   version: by which rules it is judged, at least (below)
 *    1  u8   kind
 *    2  u16  zero
 *    4  u32  count: actions in the record (ACTIONS), else 0
 *    8  u64  stamp: the leader's HLC when it made the record
 *   16  u32  uncertainty of the leader's clock, in microseconds
 *   20  u32  bytes of the body, without padding
 *   24       body, by kind; zeros up to a multiple of 8
 *
 * A record that does not decode is void: every replica skips it in the same way.
 *
 * How a record is judged stands in the log, and is no matter of who applies it: a state keeps the
 * highest version that its log has had, its `rules`, and judges this record and all later ones by
 * them, those of a lower version too. So the same log gives the same state, whatever a program
 * knows besides. Versions above RULES_FIRST are written only once no program can run any more that
 * does not know them (cluster/step/nodes/level.c): it would pass over them in silence. */
#ifndef CAIRN_CLUSTER_VALUES_RECORD_H
#define CAIRN_CLUSTER_VALUES_RECORD_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/values/levels.h"

#define RECORD_HEADER_BYTES 24
#define RECORD_NO_EPOCH     UINT64_MAX

enum record_kind {
    /* In a range's log. */
    RECORD_ACTIONS = 1, /* `count` encoded actions */
    RECORD_CLOSE = 2,   /* epochs up to and with `epoch` are over */
    RECORD_LEARN = 3,   /* version `version` of hunt `hunt` is to come; body: its canonical text */
    RECORD_RESOLVE = 4, /* it is active from `epoch`, or never (RECORD_NO_EPOCH) */
    RECORD_BARRIER = 5, /* nothing; who waits for it reads what was committed before */
    RECORD_SETTLE = 6,  /* body: a part of a settlement (epochs/settle.h) */
    /* What is done by hand, from version 3 on: to `player` in `hunt`. */
    RECORD_NAME = 7,  /* body: his name, as it is shown; none: he has none any more */
    RECORD_ERASE = 8, /* body: the 16 bytes that take the place of his id; from version 4 on perhaps
                       * 16 more, his tag (hunt/engine.h) */
    /* The same; bodies: values/correction.h. */
    RECORD_BAN = 9,     /* the hunt is over for him, or is not any more */
    RECORD_ADJUST = 10, /* he is given or taken points under a key, or is not any more */
    RECORD_VOID = 11,   /* a claim of his does not count */
    /* From version 4 on; what they do with his token: hunt/engine.h. */
    RECORD_ENTER = 12, /* he lets himself in; body: values/player_command.h */
    RECORD_RENEW = 13, /* he has another token; body: values/player_command.h */
    /* From version 3 on: pause `version` of hunt `hunt` begins here; body: u64 its stamp. A version
     * that resumes ends it. */
    RECORD_PAUSED = 15,
    /* In the system group's log. */
    RECORD_FOUND = 16,    /* body: the settings and first members (ranges/system.h) */
    RECORD_DEFINE = 17,   /* body: a definition */
    RECORD_ACTIVATE = 18, /* hunt, version, epoch */
    RECORD_CANCEL = 19,   /* hunt, version */
    RECORD_MEMBER = 20,   /* body: a member as it is now */
    RECORD_JOIN = 21,     /* body: a new member */
    RECORD_PLACE = 22,    /* body: where one more replica shall be */
    RECORD_LEVEL = 23,    /* from version 2: its version is the cluster's level from now on; body:
                           * the members that do not count any more */
    RECORD_LEAVE = 24,    /* from version 3; body: a replica that its group shall do without */
    RECORD_GONE = 25, /* from version 3; body: a replica that its group does without, for ever */
    RECORD_LEAD = 26, /* from version 3; body: a replica that is to lead its group */
    RECORD_MEMBER_STATE = 27, /* from version 3; body: what a member is there for */
    /* What is done with a whole hunt, from version 3 on. */
    RECORD_PAUSE = 28,   /* hunt; body: why, and who says so, each with its u8 length */
    RECORD_RESUME = 29,  /* hunt; body: u8 whether its times move by the pause. Enters a version */
    RECORD_MESSAGE = 30, /* hunt; body: what its players are told; none: nothing */
    RECORD_DELETE = 31,  /* hunt. Enters its last version */
    RECORD_FREE = 32,    /* hunt: nothing is left of it, and another one may have its number */
    RECORD_BACKUP = 33,  /* from version 3; a whole backup was taken of all until `epoch` ended */
    RECORD_SECRET = 34,  /* from version 4; body: SECRET_BYTES, the cluster's for good */
    RECORD_JOIN_QUOTA =
        35, /* from version 4: hunt; body: u32 range, u32 how many may enter it there */
};

struct record {
    enum record_kind kind;
    uint32_t rules; /* its version; 0, where it is written: RULES_FIRST */
    uint64_t stamp;
    uint32_t uncertainty_us;
    uint32_t count;   /* ACTIONS */
    uint64_t epoch;   /* CLOSE, RESOLVE, ACTIVATE, BACKUP */
    uint16_t hunt;    /* what is of one */
    uint32_t version; /* LEARN, RESOLVE, DEFINE, ACTIVATE, CANCEL; PAUSED: the pause's number */
    struct player_id player; /* of what is done to one by hand */
    const uint8_t *body;     /* ACTIONS: the actions; the others: what is left */
    size_t body_bytes;
};

/* Bytes that record_encode writes for this record, padding included. */
size_t record_bytes(const struct record *record);

/* Writes the record. STATUS_FULL: `capacity` is too small, nothing is promised of `data`. */
MUST_USE enum status record_encode(const struct record *record, void *data, size_t capacity);

/* Reads a record; `body` points into `data`. STATUS_INVALID: not a record of a version that is
 * known. The actions themselves are not looked at. */
MUST_USE enum status record_decode(struct record *record, const void *data, size_t size);

#endif
