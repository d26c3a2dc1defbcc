/* cluster/values/join_report.h -- A range's use of a hunt's `join.max`, as it reports it to the
 * system group (system/hunt_quota.h). */
#ifndef CAIRN_CLUSTER_VALUES_JOIN_REPORT_H
#define CAIRN_CLUSTER_VALUES_JOIN_REPORT_H

#include <stdint.h>

struct join_report {
    uint32_t used;     /* join slots that players have acquired, plus `returned` */
    uint32_t released; /* by bans and erasures; 0 without `join.reuse` */
    uint32_t returned; /* unused */
};

#endif
