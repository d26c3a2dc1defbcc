/* cluster/step/starting.h -- What a start may do: the others are asked (start.h). */
#ifndef CAIRN_CLUSTER_STEP_STARTING_H
#define CAIRN_CLUSTER_STEP_STARTING_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/step/start.h"
#include "cluster/values/message.h"

struct cluster;
struct event;

/* A start that asks the others, and what they said. */
struct starting {
    bool began;
    bool asks;          /* the directory was used before: no replica takes part unasked */
    bool irreplaceable; /* these are as start_view has them */
    bool founds, joins, hidden;
    uint64_t overheard;   /* the cluster; 0: none */
    bool decided;         /* nobody needs to be asked any more */
    bool checked;         /* the others know of nothing later */
    bool out;             /* the directory is old, or its cluster is over */
    uint64_t out_ms;      /* since when */
    uint64_t replaced_by; /* the cluster that was recovered from ours; 0: none */
    uint64_t former_ms;   /* when a node of the cluster that ours was recovered from was told so */
    uint64_t lost;        /* the highest write that was heard of and is not here */
    uint64_t began_ms, ask_ms, told_ms;
    uint32_t count;
    struct start_peer peers[START_PEERS_MAX];
    struct start_asked {
        uint64_t to;     /* a node, or what stands for an address; 0: the slot is free */
        bool contact;    /* `to` is an address, whose link closes once the settings are known */
        bool can_answer; /* it has sent a MESSAGE_WITNESS, so its program knows the question */
        char address[ADDRESS_LENGTH_MAX + 1];
        uint64_t linked_ms, answered_ms; /* 0: it is not; it did not */
        uint64_t spoke_ms; /* to this start of ours or an earlier one; 0: it did not */
    } asked[START_PEERS_MAX];
    char reason[256]; /* why this node is not ready; "": the start is over */
};

/* This node has founded the cluster: it acts. */
void starts_founded(struct cluster *cluster);
/* All is restored: starts the groups that may, or begins to ask. */
MUST_USE enum status starts_restored(struct cluster *cluster);
/* The same of a node without groups, or without the system's, which has these addresses to ask. */
MUST_USE enum status starts_empty(struct cluster *cluster, const struct event *event);
MUST_USE enum status starts_tick(struct cluster *cluster);
MUST_USE enum status starts_answered(struct cluster *cluster, const struct witness_message *answer);
/* This node votes in a group. */
bool starts_votes(const struct cluster *cluster);
/* A node of the cluster that ours was recovered from speaks: it is told. */
void starts_former(struct cluster *cluster, const struct event *event);
void starts_link(struct cluster *cluster, const struct event *event);
MUST_USE enum status starts_overheard(struct cluster *cluster, const struct event *event);

#endif
