/* node/routes/request/body.h -- Validation of a call's body. Each function replies with the error
 * and returns false (or NULL) if the body is invalid. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_BODY_H
#define CAIRN_NODE_ROUTES_REQUEST_BODY_H

#include <jansson.h>

#include "node/routes/codec/json_correction.h"
#include "node/routes/request/call.h"

/* 400 if the request has a body. */
bool routes_body_is_empty(const struct call *call);
/* 415 if the body has a Content-Encoding. */
bool routes_body_is_plain(const struct call *call);
/* 415 unless the body is JSON without a Content-Encoding. */
bool routes_body_is_json(const struct call *call);
/* Parses a correction's body, as json_correction_read() does. */
struct joined_period;
bool routes_take_correction(const struct call *call, struct correction *correction,
                            struct joined_period *ret_period);
/* Validates a player's name as typed (422). "" means no name. */
bool routes_take_name(const struct call *call, const char *text, struct player_name *ret_name);
/* Validates the id of one of the hunt's divisions (422). "" means none. */
bool routes_take_division(const struct call *call, const struct hunt *hunt, const char *text,
                          struct name *ret_division);

/* --- JSON objects ----------------------------------------------------------------------------- */

struct body_member;
/* Checks a member's value, which is NULL if the member is absent. */
typedef bool body_check_fn(const struct call *call, const struct body_member *member,
                           const json_t *value);
/* A string of `min` to `max` bytes, or of any length if `max` is 0. */
body_check_fn body_check_text;
/* An integer from `min` to `max`. */
body_check_fn body_check_integer;

struct body_member {
    const char *name;
    body_check_fn *check;
    bool required;
    uint32_t min, max;
};

#define BODY_MEMBERS_MAX 7

/* Only the first error is reported, so clients can observe the order of the checks. By default it
 * is: unknown members, then each member of the table. */
struct body_schema {
    const char *expected; /* completes "unknown field; expected " */
    struct body_member members[BODY_MEMBERS_MAX];
    bool body_order;  /* check the body's members in its own order instead; none can be required */
    bool omits_field; /* the error does not name an unknown member */
};

/* Parses the body as a JSON object of this schema, which the caller releases. Optional members
 * that are null are removed. */
json_t *routes_take_object(const struct call *call, const struct body_schema *schema);
/* Returns a string member of that object, or "" if it is absent. */
const char *routes_member_text(const json_t *body, const char *name);
/* Returns an integer member whose range has been checked, or 0 if it is absent. */
uint32_t routes_member_integer(const json_t *body, const char *name);

#endif
