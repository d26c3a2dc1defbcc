/* tests/unit/cluster/epochs/test_supply_tables.c -- Complete ledgers, and settlement by the supply
 * tables that they announce. */
#include "cluster/epochs/settle.h"
#include "tests/unit/cluster/epochs/made_ledger.h"

#define HUNT   3
#define PRIZE  7
#define CLAIMS 4

/* One range's ledger for one epoch. It has CLAIMS claims on PRIZE, unless it is `idle`. */
struct sketch {
    uint64_t epoch;
    uint32_t range;
    bool idle;
    uint32_t cut_at;          /* the supply of a ledger that is not complete */
    uint32_t version, supply; /* the announced table; supply 0: it lacks the prize */
};

struct built {
    struct ledger ledger;
    struct ledger_hunt hunt;
    struct ledger_treasure treasure;
    struct ledger_claim claims[CLAIMS];
    uint64_t stamps[CLAIMS];
    struct supply_row row;
};

/* A lower range's claims are all earlier. */
static void build(struct built *built, const struct sketch *sketch)
{
    *built = (struct built){.row = {PRIZE, sketch->supply}};
    for (uint32_t i = 0; i < CLAIMS; i++) {
        built->stamps[i] = 1000 * sketch->epoch + 10 * sketch->range + i + 1;
        built->claims[i] = (struct ledger_claim){.seq = 1, .hlc = built->stamps[i]};
    }
    built->treasure =
        sketch->cut_at == 0
            ? (struct ledger_treasure){PRIZE, 0, CLAIMS, NULL, built->stamps}
            : (struct ledger_treasure){PRIZE, sketch->cut_at, sketch->cut_at, built->claims, NULL};
    built->hunt = (struct ledger_hunt){
        .hunt = HUNT,
        .treasure_count = !sketch->idle,
        .treasures = &built->treasure,
        .announced = {HUNT, sketch->version, sketch->supply != 0, &built->row}};
    built->ledger =
        (struct ledger){.complete = sketch->cut_at == 0, .hunt_count = 1, .hunts = &built->hunt};
}

/* Settles epochs 1 to 9. The table before them has version 5, and a supply of 2. */
static struct settlement *settle(const struct sketch *sketches, uint32_t count)
{
    struct built built[4];
    struct settle_ledger ledgers[4];
    assert_in_range(count, 1, 4);
    for (uint32_t i = 0; i < count; i++) {
        build(&built[i], &sketches[i]);
        ledgers[i] =
            (struct settle_ledger){sketches[i].epoch, sketches[i].range, 0, &built[i].ledger};
    }
    const struct supply_row row = {PRIZE, 2};
    const struct settle_table before = {1, {HUNT, 5, 1, &row}};
    const struct settle_input input = {.from = 1,
                                       .through = 9,
                                       .ranges = 2,
                                       .ledgers = ledgers,
                                       .ledger_count = count,
                                       .tables = &before,
                                       .table_count = 1};
    struct settlement *settlement;
    assert_int_equal(STATUS_OK, settle_compute(&input, &settlement));
    return settlement;
}

#define ASSERT_SETTLES(winners, table_version, ...)                                                \
    do {                                                                                           \
        const struct sketch list[] = {__VA_ARGS__};                                                \
        struct settlement *result = settle(list, sizeof list / sizeof list[0]);                    \
        assert_int_equal(winners, result->winner_count);                                           \
        assert_int_equal(table_version, result->table_count > 0 ? result->tables[0].version : 0);  \
        settlement_free(result);                                                                   \
    } while (0)

TEST(the_table_governs_until_a_newer_one_is_announced)
{
    ASSERT_SETTLES(2, 0, {.epoch = 1});
    ASSERT_SETTLES(2, 0, {.epoch = 1, .version = 4, .supply = 4});
    ASSERT_SETTLES(2, 0, {.epoch = 1, .version = 5, .supply = 2});
    ASSERT_SETTLES(2, 6, {.epoch = 1}, {.epoch = 2, .idle = true, .version = 6, .supply = 1});
}

TEST(one_ranges_announcement_governs_the_claims_of_all_from_its_epoch_on)
{
    ASSERT_SETTLES(1, 6, {.epoch = 1}, {1, 1, true, .version = 6, .supply = 1});
    ASSERT_SETTLES(4, 6, {1, 1, true, .version = 6, .supply = 9}, {.epoch = 2});
    ASSERT_SETTLES(0, 6, {.epoch = 1}, {1, 1, true, .version = 6});
}

TEST(the_highest_version_counts_whenever_it_was_announced)
{
    ASSERT_SETTLES(3, 7, {.epoch = 1, .version = 7, .supply = 3},
                   {1, 1, .version = 6, .supply = 1});
    ASSERT_SETTLES(1, 7, {1, 0, true, .version = 7, .supply = 1},
                   {2, 1, .version = 6, .supply = 4});
}

TEST(a_cut_ledger_lowers_the_supply_of_its_own_epoch_only)
{
    ASSERT_SETTLES(1, 0, {.epoch = 1, .cut_at = 1}, {.epoch = 1, .range = 1});
    ASSERT_SETTLES(2, 0, {.epoch = 1, .cut_at = 1}, {.epoch = 2, .range = 1});
    ASSERT_SETTLES(2, 0, {.epoch = 1, .cut_at = 4});
    ASSERT_SETTLES(3, 6, {.epoch = 1, .version = 6}, {.epoch = 1, .range = 1, .cut_at = 3});
}

TEST(the_lowest_cut_of_an_epoch_counts_in_whichever_range_it_is)
{
    ASSERT_SETTLES(1, 0, {.epoch = 1, .cut_at = 1}, {.epoch = 1, .range = 1, .cut_at = 2});
    ASSERT_SETTLES(1, 0, {.epoch = 1, .cut_at = 2}, {.epoch = 1, .range = 1, .cut_at = 1});
}

static enum status check_bytes(const struct ledger *ledger, size_t back, uint8_t value)
{
    size_t size;
    struct ledger_outline outline;
    uint8_t *bytes = made_bytes(ledger, &size);
    if (back > 0)
        bytes[size - back] = value;
    const enum status status = ledger_check(&outline, bytes, size);
    free(bytes);
    return status;
}

TEST(a_complete_ledger_is_decoded_as_it_was_encoded)
{
    struct built built;
    struct ledger *decoded;
    size_t size;
    build(&built, &(struct sketch){.epoch = 1, .version = 6, .supply = SUPPLY_MAX});
    built.stamps[CLAIMS - 1] = UINT64_MAX;
    uint8_t *bytes = made_bytes(&built.ledger, &size);
    assert_int_equal(STATUS_OK, ledger_decode(&decoded, bytes, size));
    assert_memory_equal(built.stamps, decoded->hunts[0].treasures[0].stamps, sizeof built.stamps);
    assert_int_equal(SUPPLY_MAX, supply_table_find(&decoded->hunts[0].announced, PRIZE));
    assert_int_equal(made_digest(&built.ledger), made_digest(decoded));
    free(decoded);
    free(bytes);
}

TEST(repeated_stamps_and_impossible_supplies_are_rejected)
{
    struct built built;
    build(&built, &(struct sketch){.epoch = 1, .version = 6, .supply = 1});
    assert_int_equal(STATUS_OK, check_bytes(&built.ledger, 0, 0));
    assert_int_equal(STATUS_INVALID, check_bytes(&built.ledger, 4, 0));    /* supply 0 */
    assert_int_equal(STATUS_INVALID, check_bytes(&built.ledger, 1, 1));    /* above SUPPLY_MAX */
    assert_int_equal(STATUS_INVALID, check_bytes(&built.ledger, 5, 0x10)); /* the treasure number */
    assert_int_equal(STATUS_INVALID, check_bytes(&built.ledger, 12, 0)); /* rows, but no version */
    built.stamps[1] = built.stamps[0];
    assert_int_equal(STATUS_INVALID, check_bytes(&built.ledger, 0, 0));
    built.stamps[1] = built.stamps[0] - 1;
    assert_int_equal(STATUS_INVALID, check_bytes(&built.ledger, 0, 0));
}

static struct supply_row rows[TREASURES_MAX + 1];

static struct supply_table largest_table(uint16_t hunt)
{
    for (uint32_t i = 0; i <= TREASURES_MAX; i++)
        rows[i] = (struct supply_row){i, i + 1};
    return (struct supply_table){hunt, 1, TREASURES_MAX, rows};
}

TEST(a_ledger_has_claims_on_the_treasures_of_several_versions_but_the_table_of_one)
{
    static struct ledger_treasure treasures[TREASURE_NUMBERS_MAX];
    const uint64_t stamp = 1;
    for (uint16_t i = 0; i < TREASURE_NUMBERS_MAX; i++)
        treasures[i] = (struct ledger_treasure){.number = i, .claim_count = 1, .stamps = &stamp};
    struct ledger_hunt hunt = {.treasure_count = TREASURE_NUMBERS_MAX,
                               .treasures = treasures,
                               .announced = largest_table(0)};
    const struct ledger ledger = {.complete = true, .hunt_count = 1, .hunts = &hunt};
    assert_int_equal(STATUS_OK, check_bytes(&ledger, 0, 0));
    hunt.announced.count++;
    assert_int_equal(STATUS_INVALID, check_bytes(&ledger, 0, 0));
}

TEST(the_largest_tables_of_all_hunts_reach_a_range_in_two_parts)
{
    static uint8_t bytes[SETTLE_PART_BYTES_MAX];
    struct supply_table tables[HUNTS_MAX];
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        tables[hunt] = largest_table(hunt);
    struct settlement *shares = settlement_split(
        &(struct settlement){.ranges = 2, .table_count = HUNTS_MAX, .tables = tables});
    const struct settle_share share = {.settlement = &shares[1], .range = 1};
    assert_int_equal(2, settle_parts(&share));
    uint32_t hunt = 0;
    for (uint32_t number = 1; number <= 2; number++) {
        struct writer writer;
        struct settle_part *part;
        writer_init(&writer, bytes, sizeof bytes);
        settle_encode_part(&share, number, &writer);
        assert_int_equal(STATUS_OK, settle_decode_part(&part, bytes, writer.used));
        for (uint32_t i = 0; i < part->table_count; i++) {
            assert_int_equal(hunt++, part->tables[i].hunt);
            assert_memory_equal(rows, part->tables[i].rows, TREASURES_MAX * sizeof *rows);
        }
        free(part);
    }
    assert_int_equal(HUNTS_MAX, hunt);
    settlement_free(shares);
}
