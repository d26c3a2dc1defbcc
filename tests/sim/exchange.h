/* tests/sim/exchange.h -- cairn-sim --exchange: estimates the cost of delivering one epoch's
 * summaries to every node, all-to-all and over a grid.
 *
 * Sizes are those of summary_build, in LZ4 frames. The network is modelled: each node has an uplink
 * and a downlink of the same rate, and each message also incurs a fixed latency.
 *
 *   all-to-all   Each node sends its ranges' summaries to every other node.
 *   grid         Nodes form sqrt(N) rows. Each sends its summaries along its row, merges the
 *                row's summaries and sends the result down its column. A merged row has one
 *                board, and each range's input to settlement (here: an empty ledger). */
#ifndef CAIRN_TESTS_SIM_EXCHANGE_H
#define CAIRN_TESTS_SIM_EXCHANGE_H

#include <stdbool.h>
#include <stdint.h>

#define EXCHANGE_NODES_MAX 1024

struct exchange_options {
    uint64_t seed;
    uint32_t nodes;      /* from 2 to EXCHANGE_NODES_MAX */
    uint32_t ranges;     /* from 1 to RANGES_MAX; spread over the nodes */
    uint32_t players;    /* spread over the ranges; each has found up to 20 treasures of 1 to 500
                          * points */
    uint32_t latency_us; /* one way */
    uint32_t megabits;   /* per second and link */
    bool json;
};

void exchange_report(const struct exchange_options *options);

#endif
