/* cluster/values/log_entry.h -- An entry of a group's Raft log, as it is sent and stored. */
#ifndef CAIRN_CLUSTER_VALUES_LOG_ENTRY_H
#define CAIRN_CLUSTER_VALUES_LOG_ENTRY_H

#include <stdint.h>

/* The values are stored, and equal libraft's. */
enum entry_type {
    ENTRY_COMMAND = 1, /* a record of cluster/values/record.h */
    ENTRY_BARRIER = 2, /* a new leader's empty entry */
    ENTRY_CHANGE = 3,  /* a configuration: the group's replicas */
};

struct log_entry {
    uint64_t term;
    enum entry_type type;
    const uint8_t *data; /* borrowed; each interface states its lifetime */
    uint32_t bytes;      /* a multiple of 8 */
};

/* A replica's persistent Raft state besides its log (Raft, figure 3.1), and its identity. */
struct hard_state {
    uint64_t term;
    uint64_t vote;    /* replica number, 0: none */
    uint64_t replica; /* this replica's number */
};

#endif
