#include "tests/sim/world/availability.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"

#define BIT(service) (UINT32_C(1) << SERVICE_##service)
#define REJECTED     (BIT(UNAVAILABLE) | BIT(FAILS_FAST))

static const struct expectation {
    const char *name;
    uint32_t allowed;
} expectations[] = {
    {"none", 0},
    {"works", BIT(WORKS) | BIT(READY_NO_REPLICA)},
    {"works_or_full", BIT(WORKS) | BIT(FULL)},
    {"works_or_conflict", BIT(WORKS) | BIT(CONFLICT)},
    {"works_or_unavailable", BIT(WORKS) | BIT(FULL) | REJECTED},
    {"unavailable", REJECTED},
    {"fails_fast", BIT(FAILS_FAST)},
    {"fails", REJECTED},
    {"stale", BIT(STALE) | REJECTED},
    {"complete", BIT(COMPLETE)},
    {"partial", BIT(PARTIAL)},
    {"complete_or_partial", BIT(COMPLETE) | BIT(PARTIAL)},
    {"last", BIT(OLD_BOARD)},
    {"pending", BIT(PENDING)},
    {"settles", BIT(SETTLES)},
    {"missing_ranges", BIT(MISSING_RANGES)},
    {"refused", BIT(REFUSED)},
    {"no_leader", BIT(NO_LEADER)},
    {"unready", BIT(UNREADY)},
    {"unready_if_replica", BIT(UNREADY_REPLICA) | BIT(READY_NO_REPLICA)},
};

const char *column_name(enum column column)
{
    static const char *const names[COLUMNS] = {"R", "S", "RS", "M", "L"};
    return names[column];
}

const char *service_name(enum service service)
{
    static const char *const names[SERVICES] = {
        [SERVICE_NOT_POSSIBLE] = "nothing",
        [SERVICE_WORKS] = "success",
        [SERVICE_SLOW] = "success after a long wait",
        [SERVICE_FULL] = "`full`",
        [SERVICE_CONFLICT] = "a conflict",
        [SERVICE_UNAVAILABLE] = "503 after a wait",
        [SERVICE_FAILS_FAST] = "503 at once",
        [SERVICE_STALE] = "a stale answer",
        [SERVICE_COMPLETE] = "a complete board",
        [SERVICE_PARTIAL] = "a partial board",
        [SERVICE_OLD_BOARD] = "an old board",
        [SERVICE_PENDING] = "a pending claim",
        [SERVICE_SETTLES] = "a settled claim",
        [SERVICE_MISSING_RANGES] = "success with missing ranges",
        [SERVICE_REFUSED] = "`ranges_unavailable`",
        [SERVICE_NO_LEADER] = "`no_leader`",
        [SERVICE_UNREADY] = "not ready",
        [SERVICE_UNREADY_REPLICA] = "not ready, with a replica of a lost group",
        [SERVICE_READY_NO_REPLICA] = "ready, without a replica of a lost group",
        [SERVICE_WRONG] = "a wrong answer",
    };
    return names[service];
}

static void set_cell(struct availability_row *row, const char *fault, const char *expected)
{
    enum column column = COLUMN_R;
    while (column < COLUMNS && strcmp(column_name(column), fault) != 0)
        column++;
    CHECK(column < COLUMNS);
    for (size_t i = 0; i < sizeof expectations / sizeof expectations[0]; i++) {
        if (strcmp(expectations[i].name, expected) != 0)
            continue;
        row->expected[column] = expectations[i].name;
        row->allowed[column] = expectations[i].allowed;
    }
}

void availability_read(struct availability *ret_table)
{
    *ret_table = (struct availability){0};
    FILE *file = fopen(AVAILABILITY_PATH, "r");
    CHECK(file != NULL);
    char line[512], operation[32], fault[8], expected[32];
    while (fgets(line, sizeof line, file) != NULL) {
        if (line[0] == '#' || line[0] == '\n')
            continue;
        CHECK(sscanf(line, "%31s %7s %31s", operation, fault, expected) == 3);
        if (strcmp(fault, "title") == 0) {
            CHECK(ret_table->count < AVAILABILITY_OPERATIONS_MAX);
            memcpy(ret_table->rows[ret_table->count++].operation, operation, strlen(operation) + 1);
            continue;
        }
        CHECK(ret_table->count > 0);
        set_cell(&ret_table->rows[ret_table->count - 1], fault, expected);
    }
    CHECK(fclose(file) == 0);
    for (uint32_t i = 0; i < ret_table->count * COLUMNS; i++)
        CHECK(ret_table->rows[i / COLUMNS].expected[i % COLUMNS] != NULL);
}
