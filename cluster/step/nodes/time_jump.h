/* cluster/step/nodes/time_jump.h -- The start-up check of a clock that is more than TIME_JUMP_DAYS
 * ahead of the log.
 *
 * Either the node was off for that long, or its clock is wrong. Stamps never decrease, so a leader
 * with a wrong clock would end hunts and expire archives for good. The node therefore starts no
 * replica until it has one of these pieces of evidence:
 *
 * - a running voter has the same time;
 * - a majority of the members have the same time. Peers on this node's host share its clock, and do
 *   not count. A node without a system replica does not know the members, and waits for a voter;
 * - the kernel reports the clock as synchronised, and no running voter has another time.
 *
 * A peer's time is the stamp on its response to a start-up probe (inquiry.h). Clocks that are wrong
 * together, and a wrong time server, are not detected. */
#ifndef CAIRN_CLUSTER_STEP_NODES_TIME_JUMP_H
#define CAIRN_CLUSTER_STEP_NODES_TIME_JUMP_H

#include <stdint.h>

#include "cluster/step/nodes/start.h"

struct cluster;
struct cluster_event;

#define TIME_JUMP_DAYS 30

/* Clocks this close have the same time. Free-running clocks drift by minutes in a year; once the
 * node runs, clocks.h applies the precise bound. */
#define TIME_JUMP_AGREE_US INT64_C(3600000000)

/* A peer's time is forgotten this long after its last response. */
#define TIME_JUMP_FRESH_MS 5000

struct time_jump {
    bool pending; /* the clock was far ahead at the start, and the check has not passed yet */
    char reason[256];
    struct peer_clock {
        uint64_t node; /* 0: no response */
        uint64_t heard_ms;
        int64_t offset_us;    /* from our monotonic clock, which setting the time does not affect */
        bool runs;            /* it is a voter, and has passed its own start-up checks */
    } peers[START_PEERS_MAX]; /* parallel to those of struct inquiry */
};

/* Call when everything is restored. */
void time_jump_begin(struct cluster *cluster);

/* Call for each response to a probe, before it is handled. */
void time_jump_heard(struct cluster *cluster, const struct cluster_event *event);

/* Call when nothing else keeps the node from starting. Returns NULL if it may start, and otherwise
 * what it waits for. */
const char *time_jump_check(struct cluster *cluster);

#endif
