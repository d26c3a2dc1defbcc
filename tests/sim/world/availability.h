/* tests/sim/world/availability.h -- The availability table, read from chaos/availability.tsv: what
 * each operation may observe under each lasting fault. */
#ifndef CAIRN_TESTS_SIM_WORLD_AVAILABILITY_H
#define CAIRN_TESTS_SIM_WORLD_AVAILABILITY_H

#include <stdint.h>

/* The table's columns. */
enum column { COLUMN_R, COLUMN_S, COLUMN_RS, COLUMN_M, COLUMN_L, COLUMNS };

enum service {
    SERVICE_NOT_POSSIBLE, /* the table makes an exception for this node or this outage */
    SERVICE_WORKS,
    SERVICE_SLOW, /* works, but only after a wait that no failover explains */
    SERVICE_FULL,
    SERVICE_CONFLICT,
    SERVICE_UNAVAILABLE,
    SERVICE_FAILS_FAST,
    SERVICE_STALE,
    SERVICE_COMPLETE,
    SERVICE_PARTIAL,
    SERVICE_OLD_BOARD,
    SERVICE_PENDING,
    SERVICE_SETTLES,
    SERVICE_MISSING_RANGES,
    SERVICE_REFUSED,
    SERVICE_NO_LEADER,
    SERVICE_UNREADY,
    SERVICE_UNREADY_REPLICA, /* not ready, with a replica of a lost group */
    SERVICE_READY_NO_REPLICA,
    SERVICE_WRONG, /* an answer that the table allows nowhere */
    SERVICES,
};

#define AVAILABILITY_OPERATIONS_MAX 32

struct availability_row {
    char operation[32];
    const char *expected[COLUMNS]; /* as the table names it */
    uint32_t allowed[COLUMNS];     /* one bit per service; 0: the case does not arise */
};

struct availability {
    uint32_t count;
    struct availability_row rows[AVAILABILITY_OPERATIONS_MAX];
};

/* Aborts if the file is missing or malformed. */
void availability_read(struct availability *ret_table);

const char *column_name(enum column column);
const char *service_name(enum service service);

#endif
