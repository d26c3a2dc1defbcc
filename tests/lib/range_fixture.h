/* tests/lib/range_fixture.h -- A test fixture: one replica of a range, to which the test applies
 * records. Aborts if a record cannot be applied; an ignored one is reported in the result. */
#ifndef CAIRN_TESTS_LIB_RANGE_FIXTURE_H
#define CAIRN_TESTS_LIB_RANGE_FIXTURE_H

#include "cluster/ranges/range_state.h"
#include "tests/lib/sample_records.h"

/* The timeline of range_fixture_settings. */
#define EPOCH_MS    10000
#define EPOCH_US    (UINT64_C(1000) * EPOCH_MS)
#define FIRST_EPOCH UINT64_C(179000000)
#define START_US    (FIRST_EPOCH * EPOCH_US)

struct range_fixture {
    struct range_state *state;
    uint64_t index;               /* of the last record */
    uint64_t term;                /* of the next records */
    struct range_applied applied; /* the result of the last record */
    struct arena arena;
};

struct settings range_fixture_settings(uint32_t ranges, uint32_t players_max);

/* Each fixture has its own index secret, like real replicas. */
void range_fixture_init(struct range_fixture *fixture, uint32_t range, uint32_t ranges,
                        uint32_t players_max);
void range_fixture_fini(struct range_fixture *fixture);

/* The result is valid until the next record. */
const struct range_applied *range_fixture_apply(struct range_fixture *fixture,
                                                const struct record *record);
const struct range_applied *range_fixture_apply_bytes(struct range_fixture *fixture,
                                                      const uint8_t *data, size_t bytes);

/* Returns a new state, restored from a snapshot. The numbers are those of range_fixture_init(). */
struct range_state *range_fixture_restored(struct range_fixture *fixture, uint32_t range,
                                           uint32_t ranges, uint32_t players_max);

#endif
