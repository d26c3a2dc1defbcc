/* tests/unit/cluster/hunt/test_engine_fair_play.c -- Misses, bans by time of joining and recorded
 * erasures, at and beyond their limits. */
#include "cluster/hunt/engine_delete_hunt.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/values/levels.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/hunt/stage.h"

#define NOWHERE 500

static struct stage stage;

static void begin(uint32_t players_max, uint32_t level)
{
    stage_init_for(&stage, 3, players_max);
    stage_set_level(&stage, level);
    stage.hlc = hlc_from_us(stage_us(&stage));
    stage_activate(&stage);
}

static struct moment next_moment(uint32_t stamps)
{
    const uint64_t hlc = stage.hlc + 1;
    stage.hlc += stamps;
    return (struct moment){.hlc = hlc,
                           .epoch = epoch_of(hlc, STAGE_EPOCH_MS),
                           .log_index = ++stage.log_index,
                           .level = stage.level};
}

static struct player_id numbered(uint32_t number)
{
    struct player_id player = {{0xcd}};
    memcpy(player.bytes + 1, &number, sizeof number);
    return player;
}

static enum status enter(uint32_t number)
{
    const struct player_id player = numbered(number);
    const struct engine_entry entry = {.slots = UINT32_MAX, .hlc = next_moment(1).hlc};
    return engine_enter_player(stage.engine, STAGE_HUNT, &player, &entry);
}

static enum status correct(enum correction_kind kind, uint32_t number)
{
    const struct correction correction = {
        .kind = kind, .hunt = STAGE_HUNT, .player = numbered(number)};
    const struct moment moment = next_moment(1);
    struct engine_corrected corrected;
    engine_correct(stage.engine, &correction, &moment, &corrected);
    return corrected.status;
}

static enum status erase(uint32_t number, uint32_t replacement)
{
    const struct player_id player = numbered(number), other = numbered(replacement);
    const struct moment moment = next_moment(1);
    return engine_erase_player(stage.engine, STAGE_HUNT, &player, &other, &moment);
}

TEST(a_miss_counts_for_the_speed_limit_only_with_max_speed_misses)
{
    for (int enabled = 0; enabled < 2; enabled++) {
        begin(20, LEVEL_NEWEST);
        stage.definition.max_speed = 3;
        stage.definition.max_speed_misses = enabled;
        stage_activate(&stage);
        assert_int_equal(stage_click(&stage, 1, 1, 14000).outcome, OUTCOME_NOTHING);
        assert_int_equal(stage_click(&stage, 1, 2, 0).outcome,
                         enabled ? OUTCOME_TOO_FAST : OUTCOME_FOUND);
        stage.us += INT64_C(5000) * 1000000;
        assert_int_equal(stage_click(&stage, 1, 3, 1000).outcome, OUTCOME_FOUND);
        stage_fini(&stage);
    }
}

TEST(the_scan_keeps_the_players_with_the_most_misses)
{
    static struct engine_holder holder;
    begin(200, LEVEL_NEWEST);
    for (uint32_t player = 0; player < 150; player++) {
        (void)stage_click(&stage, (uint8_t)player, 1, 0);
        for (uint32_t miss = 0; miss < player * 7 % 150; miss++)
            (void)stage_click(&stage, (uint8_t)player, 2 + miss, NOWHERE);
    }
    (void)stage_click(&stage, 107, 150, NOWHERE); /* a retry of the last of 149 */
    struct engine_scan_entry entries[10];
    struct engine_scan scan = {
        .before = UINT64_MAX, .looks = 1, .capacity = 10, .entries = entries};
    engine_scan_misses(stage.engine, STAGE_HUNT, false, &scan);
    assert_int_equal(scan.count, 10);
    for (uint32_t i = 0; i < scan.count; i++) {
        engine_read_holder(stage.engine, entries[i].at, UINT64_MAX, &holder);
        assert_int_equal(holder.misses, 149 - i);
    }
    engine_scan_misses(stage.engine, STAGE_HUNT, true, &scan);
    assert_int_equal(scan.count, 0);
    stage_fini(&stage);
}

/* Returns the total, and counts the batches. */
static uint32_t ban_all(struct ban_joined ban, uint32_t *ret_batches)
{
    uint32_t total = 0;
    for (*ret_batches = 0; ban.from != 0; ++*ret_batches) {
        const struct moment moment = next_moment(BAN_JOINED_BATCH);
        const struct engine_banned banned =
            engine_ban_joined(stage.engine, STAGE_HUNT, &ban, &moment);
        assert_int_equal(banned.status, STATUS_OK);
        total += banned.count;
        ban.from = banned.next;
    }
    return total;
}

TEST(a_ban_by_time_of_joining_continues_from_batch_to_batch)
{
    enum { PLAYERS = 20000, BANNED = PLAYERS - 2 };
    begin(PLAYERS, LEVEL_NEWEST);
    const uint64_t first = stage.hlc + 1;
    for (uint32_t number = 0; number < PLAYERS; number++)
        assert_int_equal(enter(number), STATUS_OK);
    struct ban_joined ban = {.from = first + 1, .before = stage.hlc, .dry_run = true};
    uint32_t batches;
    assert_int_equal(ban_all(ban, &batches), BANNED);
    assert_int_equal(batches, 2);
    assert_int_equal(engine_join_counts(stage.engine, STAGE_HUNT).released, 0);
    ban.dry_run = false;
    assert_int_equal(ban_all(ban, &batches), BANNED);
    assert_int_equal(batches, BANNED / BAN_JOINED_BATCH + 1);
    assert_int_equal(ban_all(ban, &batches), 0);
    struct board_entry entry;
    for (uint32_t number = 0; number < PLAYERS; number++) {
        const struct player_id player = numbered(number);
        assert_int_equal(engine_board_entry(stage.engine, STAGE_HUNT, &player, &entry),
                         number == 0 || number == PLAYERS - 1);
    }
    stage_fini(&stage);
}

/* Returns how many bans and unbans fitted. */
static uint32_t fill_corrections(uint32_t number)
{
    uint32_t count = 0;
    while (correct(count % 2 == 0 ? CORRECTION_BAN : CORRECTION_UNBAN, number) == STATUS_OK)
        count++;
    return count;
}

TEST(a_full_range_accepts_only_one_erasure_per_player_below_level_12)
{
    enum { PLAYERS = 20, CORRECTIONS = 2 * PLAYERS + 1024 };
    begin(PLAYERS, LEVEL_HUNT_SHARES - 1);
    for (uint32_t number = 0; number < PLAYERS; number++)
        assert_int_equal(enter(number), STATUS_OK);
    assert_int_equal(erase(1, 101), STATUS_OK);
    assert_int_equal(fill_corrections(0), CORRECTIONS);
    const struct moment moment = next_moment(BAN_JOINED_BATCH);
    const struct ban_joined ban = {.before = UINT64_MAX};
    assert_int_equal(engine_ban_joined(stage.engine, STAGE_HUNT, &ban, &moment).status,
                     STATUS_FULL);
    assert_int_equal(erase(0, 100), STATUS_OK);
    for (uint32_t number = 2; number < PLAYERS; number++)
        assert_int_equal(erase(number, 100 + number), STATUS_OK);
    assert_int_equal(erase(100, 200), STATUS_FULL);
    stage_fini(&stage);
}

TEST(an_erased_id_cannot_join_again_from_level_7)
{
    for (uint32_t level = LEVEL_ERASURE_EVENTS - 1; level <= LEVEL_ERASURE_EVENTS; level++) {
        begin(20, level);
        assert_int_equal(enter(1), STATUS_OK);
        assert_int_equal(erase(1, 101), STATUS_OK);
        assert_int_equal(enter(1), level < LEVEL_ERASURE_EVENTS ? STATUS_OK : STATUS_CONFLICT);
        assert_int_equal(enter(2), STATUS_OK);
        stage_fini(&stage);
    }
}

TEST(deleting_another_hunt_keeps_erasures_and_misses)
{
    static struct engine_holder holder;
    begin(20, LEVEL_NEWEST);
    assert_int_equal(engine_activate(stage.engine, 0, 1, &stage.definition, 1), STATUS_OK);
    const struct player_id same = numbered(1);
    assert_int_equal(
        engine_name_player(stage.engine, 0, &same, &(struct player_name){"A"}, next_moment(1).hlc),
        STATUS_OK);
    (void)stage_click(&stage, 7, 1, NOWHERE);
    assert_int_equal(enter(1), STATUS_OK);
    assert_int_equal(erase(1, 101), STATUS_OK);
    const struct engine_entry entry = {.slots = 1};
    assert_int_equal(engine_enter_player(stage.engine, 0, &same, &entry), STATUS_OK);
    struct engine *left = engine_delete_hunt(stage.engine, 1);
    assert_non_null(left);
    engine_free(stage.engine);
    stage.engine = left;
    assert_int_equal(enter(1), STATUS_CONFLICT);
    engine_read_holder(left, 0, UINT64_MAX, &holder);
    assert_int_equal(holder.misses, 1);
    stage_fini(&stage);
}
