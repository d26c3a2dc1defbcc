/* cluster/step/entering.h -- Players who let themselves into a hunt that has room for so many: the
 * leader of a range lets in as many as it has places for, and asks the system group's leader for
 * more (system/hunt_places.c). */
#ifndef CAIRN_CLUSTER_STEP_ENTERING_H
#define CAIRN_CLUSTER_STEP_ENTERING_H

#include <stdint.h>

#include "cluster/values/player_command.h"
#include "cluster/values/message.h"

struct cluster;
struct range_replica;

enum entering {
    ENTERING_GOES,  /* it may be logged; its body says as how many */
    ENTERING_WAITS, /* for places, which were asked for */
    ENTERING_FULL,
};

/* `deed` is an ENTER of the slot's range, which this node leads. */
enum entering entering_look(struct cluster *cluster, struct range_replica *local,
                            struct player_command *command);

/* At the system group's leader. */
void entering_crowded(struct cluster *cluster, const struct crowded_message *message);

#endif
