/* proto/result_fields.h -- The fields that a result includes, in any encoding. Those that do not
 * apply are omitted. Player, seq, outcome, points and replayed are always present. */
#ifndef CAIRN_PROTO_RESULT_FIELDS_H
#define CAIRN_PROTO_RESULT_FIELDS_H

#include "cluster/values/result.h"

struct result_fields {
    bool final; /* the value of `state` or `final`, which is always present */
    bool treasure;
    bool score;
    bool origin; /* epoch, hlc and range */
    bool log_index;
    bool final_epoch;
    bool definition_version;
    bool last_seq;
    bool first;          /* outcome, points and state of the stored result */
    bool first_treasure; /* its treasure */
};

struct result_fields result_fields(const struct result *result);

#endif
