/* proto/result_fields.h -- Which members of a result are told, whatever it is written in: what does
 * not apply is absent. Player, seq, outcome, points and replayed always are. */
#ifndef CAIRN_PROTO_RESULT_FIELDS_H
#define CAIRN_PROTO_RESULT_FIELDS_H

#include <stdbool.h>

#include "cluster/values/result.h"

struct result_fields {
    bool final; /* the value of `state` or `final`, which is always told */
    bool treasure;
    bool score;
    bool origin; /* epoch, hlc and range */
    bool log_index;
    bool final_epoch;
    bool definition_version;
    bool last_seq;
    bool first;          /* outcome, points and state of the stored result */
    bool first_treasure; /* and that */
};

struct result_fields result_fields(const struct result *result);

#endif
