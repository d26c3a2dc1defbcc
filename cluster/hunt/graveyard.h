/* cluster/hunt/graveyard.h -- Deferred freeing of superseded hunt definitions that a snapshot in
 * progress still has to write. A closed (zeroed) graveyard frees immediately. Not thread-safe. */
#ifndef CAIRN_CLUSTER_HUNT_GRAVEYARD_H
#define CAIRN_CLUSTER_HUNT_GRAVEYARD_H

#include <stdint.h>

#include "cluster/hunt/definition.h"

struct graveyard {
    bool open;
    struct definition **list;
    uint32_t count, capacity;
};

void graveyard_open(struct graveyard *graveyard);
/* Frees the definitions deferred since graveyard_open. */
void graveyard_close(struct graveyard *graveyard);

/* Takes ownership of a definition that is no longer needed; accepts NULL. Aborts if out of memory,
 * because a replica that cannot apply its log must stop. */
void graveyard_add(struct graveyard *graveyard, struct definition *definition);

#endif
