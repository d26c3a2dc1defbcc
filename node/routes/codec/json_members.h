/* node/routes/codec/json_members.h -- Validation of the members of one JSON claim or reaction,
 * shared by both parsers (json_actions.h). Any thread. */
#ifndef CAIRN_NODE_ROUTES_CODEC_JSON_MEMBERS_H
#define CAIRN_NODE_ROUTES_CODEC_JSON_MEMBERS_H

#include <stddef.h>

#include "cluster/values/action.h"
#include "node/base/json_scan.h"
#include "proto/request.h"

#define JSON_MEMBERS_MAX 13

/* An object's members, in the order of its schema's `names`. NULL: absent. */
struct json_members {
    const struct json_value *values[JSON_MEMBERS_MAX];
};

/* The members that one kind of action may have. */
struct json_schema {
    const char *list; /* the request's member that holds such actions */
    const char *names[JSON_MEMBERS_MAX];
    size_t count;
    /* Fills in a zeroed action, or records the first fault and returns false. */
    bool (*read)(const struct request_reading *reading, const struct json_members *members,
                 struct action *action);
};

extern const struct json_schema json_claim_schema;
extern const struct json_schema json_reaction_schema;

/* Returns true for NULL, null and "". */
bool json_value_is_empty(const struct json_value *value);

/* Removes what serialisers write for the unused members of a claim: null, an empty `code`,
 * `treasure`, `answer` or `photo`, `tip: 0`, `skip: false`, and the zero coordinates of a tip or a
 * skip. For other claims, zero is a real place. Call it before the claim is read. */
void json_members_drop_empty(struct json_members *claim);

/* Returns true if the claim has no coordinate of the other plane, or only zeros beside a whole
 * position of this one. A claim that fits both planes is the same action on both. */
bool json_members_fit_plane(const struct json_members *claim, enum plane plane);

/* Records the fault of a claim that has both coordinates of the other plane, and returns false. */
bool json_members_refuse_plane(const struct request_reading *reading);

#endif
