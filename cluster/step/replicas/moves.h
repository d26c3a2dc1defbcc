/* cluster/step/replicas/moves.h -- Replicas that go: who says that a group does without one for
 * ever, and when a node deletes what its replica held. From level 3 on. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_MOVES_H
#define CAIRN_CLUSTER_STEP_REPLICAS_MOVES_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/step/replicas/replicas.h"
#include "cluster/values/message.h"
#include "cluster/values/record.h"

struct cluster;

/* Reports that are logged before the first of them shows, and replicas that one turn drops. */
#define MOVES_AT_ONCE 64

struct moves {
    uint64_t tell_ms; /* when what is out is told next */
    /* The system group's leader: what it has logged as gone, up to this entry of the log. */
    uint64_t gone_index;
    uint32_t gone_count;
    uint64_t gone[MOVES_AT_ONCE];

    uint64_t led_ms;        /* when our replica of the system group knew its leader last */
    uint64_t dropped_index; /* cluster_directory */
    uint64_t dropped_ticket;
    /* Dropped in this turn, whose effects may point into them. */
    uint32_t buried_count;
    struct range_replica *buried[MOVES_AT_ONCE];
    struct local_replica *buried_system;
};

void moves_begin(struct cluster *cluster);
void moves_tick(struct cluster *cluster);
void moves_received(struct cluster *cluster, const struct left_message *message);

/* Logs PLACE, LEAVE or GONE. False: not now. */
bool moves_log(struct cluster *cluster, enum record_kind kind, uint32_t group, uint64_t what,
               uint64_t *ret_index);

/* Drops this node's replicas that are gone. True: what is known here of the placement is as new as
 * when one was dropped last, so replicas may be made by it. */
bool moves_drop(struct cluster *cluster);
void moves_turn_end(struct cluster *cluster);

/* The local replica of the system group has had no leader for long, or has not brought the
 * settings. Nobody tells a replica that it is gone, so other nodes are asked for the state. */
bool moves_lost(const struct cluster *cluster);
/* Whom to ask then; 0: nobody is there. */
uint64_t moves_whom_to_ask(const struct cluster *cluster);

#endif
