/* cluster/hunt/treasure_codes.h -- The codes that match a treasure: its `code`, or one for each of
 * its answers. */
#ifndef CAIRN_CLUSTER_HUNT_TREASURE_CODES_H
#define CAIRN_CLUSTER_HUNT_TREASURE_CODES_H

#include "cluster/hunt/definition.h"

static inline uint16_t treasure_code_count(const struct treasure *treasure)
{
    return treasure->answer_count > 0 ? treasure->answer_count
                                      : (uint16_t)code_given(&treasure->code);
}

/* `index` must be below the count. */
static inline const struct code *treasure_code(const struct treasure *treasure, uint16_t index)
{
    return treasure->answer_count > 0 ? &treasure->answers[index].code : &treasure->code;
}

#endif
