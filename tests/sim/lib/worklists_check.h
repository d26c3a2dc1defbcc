/* tests/sim/lib/worklists_check.h -- Detection of missed wake-ups: compares a node's work lists
 * (cluster/step/replicas/worklists.h) with the state of all its ranges. */
#ifndef CAIRN_TESTS_SIM_LIB_WORKLISTS_CHECK_H
#define CAIRN_TESTS_SIM_LIB_WORKLISTS_CHECK_H

struct cluster;

/* Call it after a step. Returns NULL, or what is wrong. */
const char *worklists_check(const struct cluster *cluster);

#endif
