/* node/relay/erasure_group.h -- A group of `erased` events that one SQL statement can apply.
 *
 * The erasures of a group are independent: no id is erased twice, and no replacement id is erased.
 * Applying consecutive groups therefore equals applying their events one by one. No I/O. */
#ifndef CAIRN_NODE_RELAY_ERASURE_GROUP_H
#define CAIRN_NODE_RELAY_ERASURE_GROUP_H

#include "node/relay/event.h"

#define ERASURE_GROUP_MAX        1000
#define ERASURE_GROUP_TEXT_BYTES 128 /* for one erasure, in either encoding */

struct erasure_group {
    uint32_t count;

    /* Private. */
    struct erasure_group_entry {
        char was_hash[EVENT_HASH_BYTES], player_hash[EVENT_HASH_BYTES];
        char player[PLAYER_TEXT_LENGTH + 1];
        uint64_t hlc;
    } entries[ERASURE_GROUP_MAX];
    char hashes[ERASURE_GROUP_MAX * ERASURE_GROUP_TEXT_BYTES];
    char json[ERASURE_GROUP_MAX * ERASURE_GROUP_TEXT_BYTES];
};

void erasure_group_clear(struct erasure_group *group);

/* Returns false if the group is full, or if the erasure depends on one of its members. */
bool erasure_group_accepts(const struct erasure_group *group, const struct relay_event *event);

/* The group must accept the event. */
void erasure_group_add(struct erasure_group *group, const struct relay_event *event);

/* Returns the hashes of the old ids as a PostgreSQL bytea[] literal, which the group owns. */
const char *erasure_group_hashes(struct erasure_group *group);

/* Returns {"WAS_HASH":{"player":"UUID","hlc":"STAMP"},...}, which the group owns. */
const char *erasure_group_json(struct erasure_group *group);

#endif
