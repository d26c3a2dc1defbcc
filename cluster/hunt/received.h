/* cluster/hunt/received.h -- Per-emoji counts of the reactions that a range's players received.
 *
 * A growing array (list.h) in which each player's counts form a linked list, in order of first
 * arrival. A reference is an index plus 1; 0 means none. */
#ifndef CAIRN_CLUSTER_HUNT_RECEIVED_H
#define CAIRN_CLUSTER_HUNT_RECEIVED_H

#include <stdint.h>

#include "cluster/base/cut.h"

struct received_emoji {
    uint32_t count; /* saturates */
    uint32_t next;  /* reference; 0: none */
    uint16_t emoji; /* its number in the hunt */
};

struct received {
    struct received_emoji *list;
    uint32_t count;
    uint32_t capacity, allocated;
    struct cut cut; /* while a snapshot is being taken */
};

void received_init(struct received *received, uint32_t capacity);
void received_fini(struct received *received);

/* Returns NULL for reference 0. Follow ->next to walk a chain. */
const struct received_emoji *received_at(const struct received *received, uint32_t reference);

/* Adds a copy as it is, without linking it. The array must not be full. */
void received_append(struct received *received, const struct received_emoji *emoji);

/* Adds to a player's count of an emoji. An emoji that is new for the player is appended if
 * `may_append`, for which the array must not be full, and is otherwise ignored. */
void received_add(struct received *received, uint32_t *head, uint16_t emoji, uint32_t count,
                  bool may_append);

#endif
