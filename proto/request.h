/* proto/request.h -- Validation of action requests, shared by all encodings.
 *
 * One bad member rejects the whole request before any action is judged, and the first fault is
 * reported with its field. A wrong form is 400; an impossible value is 422.
 *
 * The checks return false on rejection, and then leave their outputs unchanged. */
#ifndef CAIRN_PROTO_REQUEST_H
#define CAIRN_PROTO_REQUEST_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"

/* A validation error, for the response. Strings are UTF-8. */
struct request_fault {
    int status;       /* 400, 413 or 422 */
    const char *code; /* a stable error code */
    char field[96];   /* "claims[3].x"; "": the request as a whole */
    char detail[192]; /* a sentence for people */
};

/* Decoded actions, claims first. The caller frees the list. */
struct request_actions {
    struct action *list;
    uint32_t count;
};

/* The members by which a claim names a treasure, and asks something of it. */
struct request_named {
    const char *treasure, *answer, *photo; /* UTF-8; NULL: absent */
    bool has_tip, skip;
    int64_t tip;
    const char *position; /* a member of the claim's position; NULL: it has none */
};

/* The current position in the request, for the fault's field. */
struct request_reading {
    const char *list; /* "claims", "reactions"; NULL: the request itself */
    size_t at;
    enum plane plane;
    uint16_t hunt;
    bool any_ticket; /* a preview's: any text is a ticket, and the claim's `photo` stays zero */
    struct request_fault *fault;
};

/* Each records a fault and returns false, for use in a return statement. `member` may be "". */
PRINTF_LIKE(5, 6)
bool request_refuse(const struct request_reading *reading, int status, const char *code,
                    const char *member, const char *detail, ...);
bool request_refuse_type(const struct request_reading *reading, const char *member,
                         const char *expected);
bool request_refuse_range(const struct request_reading *reading, const char *member,
                          const char *range);
bool request_refuse_missing(const struct request_reading *reading, const char *member);
/* `limit` is in 1e-7 degrees. */
bool request_refuse_degrees(const struct request_reading *reading, const char *member,
                            int32_t limit);

bool request_check_hunt(const struct request_reading *reading, const char *text, size_t bytes,
                        struct name *ret_hunt);
bool request_check_seq(const struct request_reading *reading, uint64_t seq, uint32_t *ret_seq);
/* On flat hunts. */
bool request_check_coordinate(const struct request_reading *reading, const char *member,
                              int64_t value, int32_t *ret_value);
/* Accepts a code as people type it (typed_code.h). */
bool request_check_code(const struct request_reading *reading, const char *text, size_t bytes,
                        struct code *ret_code);
/* Sets the request of a claim whose own code has been read. An answer also gets its code
 * (answer_code.h). The caller must verify a photo's ticket (photo_ticket.h). If `named` has no
 * member, the claim stays as it is. */
bool request_check_named(const struct request_reading *reading, const struct request_named *named,
                         struct action *claim);
/* The text must already be valid UTF-8. */
bool request_check_emoji(const struct request_reading *reading, const char *text, size_t bytes,
                         struct emoji *ret_emoji);

/* Checks the total number of actions, up to and including the list `member`. */
bool request_check_count(const struct request_reading *reading, size_t count, const char *member);
/* Checks that there is at least one action. */
bool request_check_any(const struct request_reading *reading, size_t count);
/* Checks the limit per player. The first `claims` actions are claims. */
bool request_check_players(const struct request_reading *reading,
                           const struct request_actions *actions, size_t claims);

#endif
