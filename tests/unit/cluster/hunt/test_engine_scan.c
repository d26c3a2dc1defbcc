/* tests/unit/cluster/hunt/test_engine_scan.c -- Scans in log order, in a range where thousands play
 * another hunt. */
#include "cluster/hunt/engine_scan.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/hunt/stage.h"

#define OTHER_HUNT (STAGE_HUNT + 1)
#define OTHERS     5000
#define EACH       1000 /* players of the other hunt for each of ours */
#define OURS       (OTHERS / EACH)

static struct stage stage;
static uint64_t stamps[OURS];

static struct player_id player(uint32_t number)
{
    return (struct player_id){.bytes = {0xcd, (uint8_t)(number >> 8), (uint8_t)number}};
}

static struct result find(uint16_t hunt, uint32_t number, uint16_t treasure)
{
    struct action action = stage_claim(&stage, 0, 1U + treasure, 1000 * treasure, 0);
    action.hunt = hunt;
    action.player = player(number);
    stage.us += 10;
    return stage_judge(&stage, &action);
}

static int play(void **state)
{
    (void)state;
    stage_init_for(&stage, 2, OTHERS + OURS);
    stage_activate(&stage);
    const uint64_t epoch = epoch_of(hlc_from_us(stage_us(&stage)), STAGE_EPOCH_MS);
    assert_int_equal(engine_activate(stage.engine, OTHER_HUNT, 1, &stage.definition, epoch),
                     STATUS_OK);
    for (uint32_t i = 0; i < OTHERS; i++) {
        assert_int_equal(find(OTHER_HUNT, i, 0).outcome, OUTCOME_FOUND);
        if (i % EACH == EACH - 1)
            stamps[i / EACH] = find(STAGE_HUNT, i, 0).hlc;
    }
    return 0;
}

static int end(void **state)
{
    (void)state;
    stage_fini(&stage);
    return 0;
}

TEST_GROUP_FIXTURE(play, end);

typedef void scan_fn(struct engine_scan *scan);

static void scan_players(struct engine_scan *scan)
{
    engine_scan_players(stage.engine, STAGE_HUNT, scan);
}

static void scan_claims(struct engine_scan *scan)
{
    engine_scan_claims(stage.engine, STAGE_HUNT, 0, scan);
}

static scan_fn *const rolls[] = {scan_players, scan_claims};

/* Even with a small budget, repeated scans finish and list each player once. */
TEST(small_scans_together_list_every_player)
{
    for (uint32_t kind = 0; kind < 2; kind++) {
        for (uint32_t looks = 1; looks < 200; looks += 66) {
            struct engine_scan_entry entries[2];
            struct engine_scan scan = {.before = UINT64_MAX, .capacity = 2, .entries = entries};
            uint32_t seen = 0;
            while (scan.through != UINT64_MAX) {
                scan.looks = looks;
                scan.from = scan.through + 1;
                rolls[kind](&scan);
                assert_true(scan.through >= scan.from);
                for (uint32_t i = 0; i < scan.count; i++)
                    assert_true(entries[i].hlc == stamps[seen++]);
            }
            assert_int_equal(seen, OURS);
        }
    }
}

/* One visit skips 64 players or 512 claims of the other hunt. */
TEST(blocks_of_another_hunt_are_skipped)
{
    const uint32_t enough[] = {OTHERS / 64 + 2 + OURS * 64, OTHERS / 512 + 2 + OURS * 512};
    for (uint32_t kind = 0; kind < 2; kind++) {
        struct engine_scan_entry entries[OURS + 1];
        struct engine_scan scan = {
            .before = UINT64_MAX, .looks = enough[kind], .capacity = OURS + 1, .entries = entries};
        rolls[kind](&scan);
        assert_int_equal(scan.count, OURS);
        assert_true(scan.through == UINT64_MAX);
        scan.looks = 2;
        scan.from = stamps[OURS - 1];
        rolls[kind](&scan);
        assert_int_equal(scan.count, 1);
    }
}

TEST(a_scan_stops_at_its_bound)
{
    for (uint32_t kind = 0; kind < 2; kind++) {
        struct engine_scan_entry entries[OURS];
        struct engine_scan scan = {
            .before = stamps[3], .looks = 10000, .capacity = OURS, .entries = entries};
        rolls[kind](&scan);
        assert_int_equal(scan.count, 3);
        assert_true(scan.through == UINT64_MAX);
    }
}

/* As the boards counted the player: later finds are excluded. */
TEST(a_player_is_read_as_of_an_epoch)
{
    static struct engine_holder holder;
    struct engine_scan_entry entry;
    struct engine_scan scan = {
        .before = UINT64_MAX, .looks = 10000, .capacity = 1, .entries = &entry};
    scan_players(&scan);
    const uint64_t later = find(STAGE_HUNT, EACH - 1, 1).hlc;
    engine_read_holder(stage.engine, entry.at, later, &holder);
    const struct player_id expected = player(EACH - 1);
    assert_true(player_id_equal(&holder.player, &expected));
    assert_int_equal(holder.found, 1);
    assert_true(holder.score == 100);
    engine_read_holder(stage.engine, entry.at, later + 1, &holder);
    assert_int_equal(holder.found, 2);
    assert_int_equal(holder.treasures[1], 1);
    assert_int_equal(holder.won, 0);
    assert_true(holder.score == 201);
}
