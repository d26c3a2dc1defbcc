/* tests/sim/members_report.h -- cairn-sim --members: a benchmark of the membership protocol
 * alone. */
#ifndef CAIRN_TESTS_SIM_MEMBERS_REPORT_H
#define CAIRN_TESTS_SIM_MEMBERS_REPORT_H

#include <stdbool.h>
#include <stdint.h>

struct members_report_options {
    uint64_t seed, seeds;
    uint32_t nodes;   /* from 2 to MEMBERS_REPORT_NODES_MAX */
    uint32_t seconds; /* of idle time */
    bool json;
};

/* Leaves space for one joining node. */
#define MEMBERS_REPORT_NODES_MAX 1000

/* Starts all nodes at once, lets them idle, kills nodes (with refused connections, and silently),
 * adds nodes and partitions the cluster. Prints the traffic and the convergence times. */
void members_report(const struct members_report_options *options);

#endif
