/* tests/unit/cluster/replay/test_what_if.c -- The what-if analysis on small logs: its report, and
 * the inputs that it rejects. Whole simulated clusters are in
 * tests/sim/cluster/replay/test_what_if.c. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/epochs/settle.h"
#include "cluster/ranges/range_pauses.h"
#include "cluster/ranges/version_record.h"
#include "cluster/replay/what_if.h"
#include "cluster/values/levels.h"
#include "tests/lib/sample_photos.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"

#define START_US UINT64_C(1790000000000000)
#define EPOCH_MS 1000
#define HUNT     2

static const struct settings settings = {
    .cluster_id = 7,
    .first_epoch = START_US / 1000 / EPOCH_MS,
    .ranges = 1,
    .founding_replicas = 1,
    .epoch_ms = EPOCH_MS,
    .replace_after_ms = 1000,
    .players_max = 100,
};

struct played_log {
    struct memory_log log;
    uint32_t level;
    uint32_t first_version; /* of the hunt */
};

static void write_record(struct played_log *played, struct record record, uint64_t after_ms)
{
    record.level = played->level;
    record.stamp = hlc_from_us(START_US + 1000 * after_ms);
    memory_log_add(&played->log, &record);
}

/* An unlimited gate, and a cup for the first player. */
static struct definition *make_hunt(uint32_t radius)
{
    struct definition *definition = definition_new(2);
    assert_non_null(definition);
    assert_int_equal(name_set(&definition->hunt, "fair", 4), STATUS_OK);
    const char *const names[] = {"gate", "cup"};
    definition->treasure_count = 2;
    for (uint16_t i = 0; i < 2; i++) {
        struct treasure *treasure = &definition->treasures[i];
        assert_int_equal(name_set(&treasure->id, names[i], strlen(names[i])), STATUS_OK);
        treasure->number = i;
        treasure->x = 1000 * i;
        treasure->radius = radius;
        treasure->points = 10;
        treasure->supply = i;
    }
    return definition;
}

static void write_version(struct played_log *played, uint32_t version,
                          const struct definition *text, uint64_t after_ms)
{
    const uint64_t epoch = settings.first_epoch + after_ms / EPOCH_MS;
    write_record(played, sample_learn(HUNT, version, text), after_ms);
    write_record(played,
                 (struct record){
                     .kind = RECORD_RESOLVE, .hunt = HUNT, .version = version, .epoch = epoch + 1},
                 after_ms + 1);
}

static void write_claim(struct played_log *played, uint8_t player, uint32_t seq, int32_t x,
                        uint64_t after_ms)
{
    const struct action action = {
        .kind = ACTION_CLAIM, .hunt = HUNT, .seq = seq, .player = {{player}}, .x = x};
    write_record(played, sample_actions(&action, 1), after_ms);
}

/* The winners are omitted: this hunt's logged settlement is ignored. */
static void write_awards(struct played_log *played, uint64_t from_ms, uint64_t through_ms,
                         struct engine_awarded *awarded, uint64_t after_ms)
{
    const struct settle_part part = {
        .from = settings.first_epoch + from_ms / EPOCH_MS,
        .through = settings.first_epoch + through_ms / EPOCH_MS,
        .part = 1,
        .parts = 1,
        .returns = awarded != NULL && awarded->returned > 0,
        .awarded_count = awarded != NULL,
        .awarded = awarded,
    };
    uint8_t body[128];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    settle_put_part(&part, &writer);
    write_record(played,
                 (struct record){.kind = RECORD_SETTLE, .body = body, .body_bytes = writer.used},
                 after_ms);
}

static void write_settle(struct played_log *played, uint64_t from_ms, uint64_t through_ms,
                         uint64_t after_ms)
{
    write_awards(played, from_ms, through_ms, NULL, after_ms);
}

/* Applies the first entries directly; the analysis starts with the rest. */
static struct what_if_range begin_range(const struct settings *of, uint32_t range,
                                        struct played_log *played, uint32_t first)
{
    const struct what_if_range begin = {
        .played = range_state_new(of, range, 1),
        .changed = range_state_new(of, range, 1),
        .entries = memory_log_reader(&played->log),
    };
    struct memory_log *log = &played->log;
    for (log->at = 0; log->at < first; log->at++) {
        (void)range_accepts(begin.played, log->at + 1, &log->entries[log->at]);
        (void)range_accepts(begin.changed, log->at + 1, &log->entries[log->at]);
    }
    return begin;
}

static struct what_if *judge(struct played_log *played, uint32_t first,
                             const struct definition *text, enum what_if_end expected)
{
    const struct what_if_range begin = begin_range(&settings, 0, played, first);
    const struct what_if_config config = {
        .settings = &settings, .hunt = HUNT, .first_version = played->first_version, .text = text};
    struct what_if *what_if = what_if_new(&config, &begin);
    assert_non_null(what_if);
    uint32_t range;
    assert_int_equal(what_if_run(what_if, &range), expected);
    return what_if;
}

/* Two players claim the cup, the first from its edge, and then the gate. */
static void write_hunt(struct played_log *played)
{
    *played = (struct played_log){.level = 3};
    struct definition *text = make_hunt(30);
    write_version(played, 1, text, 0);
    definition_free(text);
    write_record(played, (struct record){.kind = RECORD_CLOSE, .epoch = settings.first_epoch},
                 1000);
    write_claim(played, 1, 1, 1025, 1100);
    write_claim(played, 2, 1, 1000, 1200);
    write_claim(played, 1, 2, 0, 1300);
    write_claim(played, 2, 2, 0, 2100);
    write_settle(played, 0, 1000, 2200);
    write_claim(played, 2, 3, 5000, 2300);
}

TEST(a_replay_reports_the_new_winners_and_the_later_claims)
{
    struct played_log played;
    write_hunt(&played);
    struct definition *text = make_hunt(20);
    struct what_if *what_if = judge(&played, 0, text, WHAT_IF_DONE);
    struct what_if_winner *winners;
    uint32_t count;
    assert_int_equal(what_if_winners(what_if, true, &winners, &count), STATUS_OK);
    assert_int_equal(count, 1);
    assert_string_equal(winners[0].treasure, "cup");
    assert_int_equal(winners[0].player.bytes[0], 2);
    free(winners);
    /* The first player found nothing, and claimed again later. The second lost in the log, but wins
     * at the settlement. */
    const struct what_if_counts *counts = what_if_counts(what_if);
    assert_int_equal(counts->claims, 5);
    assert_int_equal(counts->changed, 2);
    assert_int_equal(counts->players, 2);
    assert_int_equal(counts->later, 2);
    struct what_if_player *players;
    assert_int_equal(what_if_players(what_if, &players, &count), STATUS_OK);
    assert_int_equal(count, 2); /* with an unchanged score, the first player drops to second */
    assert_int_equal(players[0].changed.score, players[0].played.score);
    assert_int_equal(players[0].changed.rank, 2);
    assert_int_equal(players[1].changed.score, players[1].played.score + 10);
    assert_int_equal(players[1].changed.rank, 1);
    free(players);
    what_if_free(what_if);
    definition_free(text);
    memory_log_fini(&played.log);
}

TEST(a_replay_can_start_before_the_first_claim_unless_a_version_is_pending)
{
    struct played_log played;
    write_hunt(&played);
    struct definition *text = make_hunt(20);
    /* A version that is not active yet would override the new definition. */
    const enum what_if_end ends[] = {WHAT_IF_DONE, WHAT_IF_BEGUN, WHAT_IF_BEGUN, WHAT_IF_DONE,
                                     WHAT_IF_BEGUN};
    for (uint32_t first = 0; first < 5; first++) {
        struct what_if *what_if = judge(&played, first, text, ends[first]);
        if (ends[first] == WHAT_IF_DONE)
            assert_int_equal(what_if_counts(what_if)->changed, 2);
        what_if_free(what_if);
    }
    definition_free(text);
    memory_log_fini(&played.log);
}

/* No player of this range has played: the cup was won in another range. */
TEST(a_replay_cannot_start_after_a_prize_was_won_in_another_range)
{
    struct played_log played = {.level = 3};
    struct definition *text = make_hunt(30);
    write_version(&played, 1, text, 0);
    write_record(&played, (struct record){.kind = RECORD_CLOSE, .epoch = settings.first_epoch + 1},
                 2000);
    struct engine_awarded awarded = {.hunt = HUNT, .treasure = 1, .awarded = 1};
    write_awards(&played, 0, 1000, &awarded, 2100);
    write_claim(&played, 1, 1, 1000, 2200);
    what_if_free(judge(&played, 3, text, WHAT_IF_DONE));
    what_if_free(judge(&played, 4, text, WHAT_IF_BEGUN));
    definition_free(text);
    memory_log_fini(&played.log);
}

/* The epochs before the start of the second range's log had no winner, but have one in the first
 * range under the new definition. */
TEST(a_replay_cannot_start_after_a_prize_is_won_under_the_new_definition)
{
    struct settings two = settings;
    two.ranges = 2;
    struct played_log papers[2];
    struct definition *text = make_hunt(20);
    for (int i = 0; i < 2; i++) {
        papers[i] = (struct played_log){.level = 3};
        write_version(&papers[i], 1, text, 0);
        if (i == 0)
            write_claim(&papers[i], 1, 1, 1025, 1100);
        write_record(&papers[i],
                     (struct record){.kind = RECORD_CLOSE, .epoch = settings.first_epoch + 1},
                     2300);
        write_settle(&papers[i], 0, 1000, 2400);
    }
    write_claim(&papers[1], 2, 1, 1000, 2500);
    definition_free(text);
    text = make_hunt(30);
    const struct what_if_config config = {.settings = &two, .hunt = HUNT, .text = text};
    for (uint32_t first = 0; first <= 4; first += 4) {
        const struct what_if_range begin[2] = {begin_range(&two, 0, &papers[0], 0),
                                               begin_range(&two, 1, &papers[1], first)};
        struct what_if *what_if = what_if_new(&config, begin);
        assert_non_null(what_if);
        uint32_t range;
        assert_int_equal(what_if_run(what_if, &range), first == 0 ? WHAT_IF_DONE : WHAT_IF_BEGUN);
        assert_int_equal(range, 1);
        what_if_free(what_if);
    }
    definition_free(text);
    memory_log_fini(&papers[0].log);
    memory_log_fini(&papers[1].log);
}

/* The first record of the third epoch decides the first player's claim, which finds nothing under
 * the new definition. The changed state then has nothing that opens the epoch before the second
 * player's claim is settled. */
TEST(an_immediate_settlement_also_happens_under_the_new_definition)
{
    struct played_log played = {.level = 3};
    struct definition *text = make_hunt(30);
    write_version(&played, 1, text, 0);
    definition_free(text);
    write_claim(&played, 1, 1, 1025, 1100);
    write_claim(&played, 2, 1, 1000, 2100);
    write_settle(&played, 0, 1000, 3100);
    write_settle(&played, 2000, 2000, 3200);
    text = make_hunt(20);
    struct what_if *what_if = judge(&played, 0, text, WHAT_IF_DONE);
    struct what_if_winner *winners;
    uint32_t count;
    assert_int_equal(what_if_winners(what_if, true, &winners, &count), STATUS_OK);
    assert_int_equal(count, 1);
    assert_int_equal(winners[0].player.bytes[0], 2);
    free(winners);
    what_if_free(what_if);
    definition_free(text);
    memory_log_fini(&played.log);
}

/* It has the same name too, as a rehearsal would. */
TEST(an_earlier_hunt_that_had_the_number_is_not_judged)
{
    struct played_log played = {.level = 3, .first_version = 3};
    struct definition *text = make_hunt(30);
    write_version(&played, 1, text, 0);
    write_claim(&played, 1, 1, 1025, 1100);
    text->ends = true;
    write_version(&played, 2, text, 1200);
    text->ends = false;
    write_record(&played, (struct record){.kind = RECORD_CLOSE, .epoch = settings.first_epoch + 2},
                 3000);
    write_settle(&played, 0, 2000, 3100);
    write_version(&played, 3, text, 3200);
    write_claim(&played, 1, 1, 1025, 4100);
    write_claim(&played, 2, 1, 1000, 4200);
    write_claim(&played, 2, 2, 5000, 5100);
    write_settle(&played, 3000, 4000, 5200);
    definition_free(text);
    text = make_hunt(20);
    /* The result does not depend on where the log starts. */
    for (uint32_t first = 0; first < 8; first++) {
        struct what_if *what_if = judge(&played, first, text, WHAT_IF_DONE);
        struct what_if_winner *winners;
        uint32_t count;
        assert_int_equal(what_if_winners(what_if, true, &winners, &count), STATUS_OK);
        assert_int_equal(count, 1);
        assert_int_equal(winners[0].player.bytes[0], 2);
        free(winners);
        assert_int_equal(what_if_counts(what_if)->claims, 3);
        assert_int_equal(what_if_counts(what_if)->changed, 2);
        what_if_free(what_if);
    }
    definition_free(text);
    memory_log_fini(&played.log);
}

static void write_correction_of(struct played_log *played, uint8_t player,
                                struct correction correction, uint64_t after_ms)
{
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    correction.hunt = HUNT;
    correction.player = (struct player_id){{player}};
    correction_write(&correction, body, &record);
    write_record(played, record, after_ms);
}

static void write_correction(struct played_log *played, struct correction correction,
                             uint64_t after_ms)
{
    write_correction_of(played, 1, correction, after_ms);
}

static struct definition *make_rally(uint32_t radius)
{
    struct definition *definition = make_hunt(radius);
    definition->treasures[1].supply = 0;
    assert_int_equal(code_set(&definition->join.code, "WELCOME", 7), STATUS_OK);
    return definition;
}

/* The player claims the gate from 25 units away, is granted it, and sends seq 2 for the cup. */
static void write_rescue(struct played_log *played, uint32_t radius)
{
    *played = (struct played_log){.level = LEVEL_GRANTS};
    struct definition *text = make_rally(radius);
    write_version(played, 1, text, 0);
    definition_free(text);
    write_claim(played, 1, 1, 25, 1100);
    write_correction(played, (struct correction){.kind = CORRECTION_GRANT, .key = {"gate"}}, 1200);
    write_claim(played, 1, 2, 1000, 1300);
}

/* Expects that only the first claim has another result, and returns the counts. */
static struct what_if_counts judge_rescue(struct played_log *played, uint32_t radius, int64_t score)
{
    struct definition *text = make_rally(radius);
    struct what_if *what_if = judge(played, 0, text, WHAT_IF_DONE);
    const struct what_if_counts counts = *what_if_counts(what_if);
    struct board_entry entry;
    assert_true(engine_board_entry(range_state_engine(what_if_state(what_if, 0, true)), HUNT,
                                   &(struct player_id){{1}}, &entry));
    assert_int_equal(entry.score, score);
    assert_int_equal(counts.changed, 1);
    what_if_free(what_if);
    definition_free(text);
    memory_log_fini(&played->log);
    return counts;
}

/* Otherwise the phone's first copy would find the cup, and the void would take it away. */
TEST(a_grant_that_is_no_longer_needed_still_uses_its_seq)
{
    struct played_log played;
    write_rescue(&played, 20);
    write_claim(&played, 1, 3, 1000, 1400);
    write_correction(&played, (struct correction){.kind = CORRECTION_VOID, .seq = 2}, 1500);
    const struct what_if_counts counts = judge_rescue(&played, 30, 20);
    assert_int_equal(counts.finds[HOW_GRANTED].played, 1);
    assert_int_equal(counts.finds[HOW_GRANTED].changed, 0);
}

/* Otherwise the claim on the cup would be a conflict, which its phone never had to renumber. */
TEST(a_grant_that_changed_nothing_uses_no_seq)
{
    struct played_log played;
    write_rescue(&played, 30);
    const struct what_if_counts counts = judge_rescue(&played, 20, 10);
    assert_int_equal(counts.finds[HOW_CLAIMED].changed, 1);
    assert_int_equal(counts.finds[HOW_GRANTED].changed, 0);
}

/* The real hunt had ended, so the player did not exist, and neither correction found them. */
TEST(a_grant_that_changed_nothing_lifts_no_ban)
{
    struct played_log played = {.level = LEVEL_CLOSED_ROSTER};
    struct definition *text = make_rally(30);
    text->has_closes_at = true;
    text->closes_at_ms = (int64_t)(START_US / 1000);
    write_version(&played, 1, text, 0);
    write_claim(&played, 1, 1, 25, 1100);
    write_correction(&played, (struct correction){.kind = CORRECTION_BAN}, 1200);
    write_correction(&played, (struct correction){.kind = CORRECTION_GRANT, .key = {"cup"}}, 1300);
    text->closes_at_ms += 60000;
    struct what_if *what_if = judge(&played, 0, text, WHAT_IF_DONE);
    const struct engine *changed = range_state_engine(what_if_state(what_if, 0, true));
    struct board_entry entry;
    assert_int_equal(engine_players(changed), 1);
    assert_false(engine_board_entry(changed, HUNT, &(struct player_id){{1}}, &entry));
    what_if_free(what_if);
    definition_free(text);
    memory_log_fini(&played.log);
}

static struct definition *make_contest(uint32_t radius)
{
    struct definition *definition = make_rally(radius);
    definition->treasures[1].supply = 1;
    return definition;
}

static void close_and_settle(struct played_log *played, uint64_t from_ms, uint64_t through_ms)
{
    const uint64_t epoch = settings.first_epoch + through_ms / EPOCH_MS;
    write_record(played, (struct record){.kind = RECORD_CLOSE, .epoch = epoch}, through_ms + 1100);
    write_settle(played, from_ms, through_ms, through_ms + 1200);
}

/* Player 1 loses the cup to player 2, whose award is voided, and is granted it. The logged
 * settlements award nothing. The first one takes stamps only if the claims on the gate from 25
 * units away are accepted, and so decides the stamps of the claims that directly follow it. */
static void write_passing_on(struct played_log *played, int32_t rival_x)
{
    *played = (struct played_log){.level = LEVEL_AS_OF};
    struct definition *text = make_contest(30);
    text->treasures[0].supply = 1;
    write_version(played, 1, text, 0);
    definition_free(text);
    write_claim(played, 3, 1, 25, 1100);
    write_claim(played, 4, 1, 25, 1200);
    close_and_settle(played, 0, 1000);
    write_claim(played, 2, 1, rival_x, 2200);
    write_claim(played, 1, 1, 1000, 2200);
    close_and_settle(played, 2000, 2000);
    write_correction_of(played, 2, (struct correction){.kind = CORRECTION_VOID, .seq = 1}, 3300);
    close_and_settle(played, 3000, 3000);
    const uint64_t lost = hlc_from_us(START_US + 2200000) + 3;
    write_correction(
        played, (struct correction){.kind = CORRECTION_GRANT, .key = {"cup"}, .as_of = lost}, 4300);
    close_and_settle(played, 4000, 4000);
}

/* Returns the outcome of the grant's seq under a radius of 20. */
static enum outcome judge_passing_on(int32_t rival_x)
{
    struct played_log played;
    write_passing_on(&played, rival_x);
    struct definition *text = make_contest(20);
    struct what_if *what_if = judge(&played, 0, text, WHAT_IF_DONE);
    const struct engine *engine = range_state_engine(what_if_state(what_if, 0, true));
    struct result receipt;
    assert_int_equal(engine_receipt(engine, HUNT, &(struct player_id){{1}}, 2, &receipt),
                     STATUS_OK);
    what_if_free(what_if);
    definition_free(text);
    memory_log_fini(&played.log);
    return receipt.outcome;
}

TEST(a_prize_is_passed_on_only_if_the_named_claim_is_lost_there_too_whatever_its_stamp)
{
    assert_int_equal(judge_passing_on(1000), OUTCOME_WON);
    assert_int_equal(judge_passing_on(1025), OUTCOME_INVALID);
}

static void write_cups(struct played_log *played, uint64_t through_ms, uint32_t awarded,
                       uint32_t returned)
{
    const uint64_t epoch = settings.first_epoch + through_ms / EPOCH_MS;
    write_record(played, (struct record){.kind = RECORD_CLOSE, .epoch = epoch}, through_ms + 1100);
    write_awards(played, through_ms > 1000 ? through_ms : 0, through_ms,
                 &(struct engine_awarded){HUNT, 1, awarded, returned}, through_ms + 1200);
}

/* Player 2 wins the only cup. An epoch later, players 3 and 1 find it sold out. Then the claims of
 * players 2 and 3 are voided, and player 1 is given the cup. Returns the receipt of the grant's seq
 * under another supply. The gate is then no prize, so the claims after its settlement have other
 * stamps. */
static struct result judge_giving(bool award, uint32_t supply)
{
    struct played_log played = {.level = LEVEL_GIFTS};
    struct definition *text = make_contest(30);
    text->treasures[0].supply = 1;
    write_version(&played, 1, text, 0);
    write_claim(&played, 2, 1, 1000, 1100);
    write_claim(&played, 4, 1, 0, 1200);
    write_cups(&played, 1000, 1, 0);
    write_claim(&played, 3, 1, 1000, 2200);
    write_claim(&played, 1, 1, award ? 5000 : 1000, 2200);
    write_cups(&played, 2000, 1, 0);
    write_correction_of(&played, 2, (struct correction){.kind = CORRECTION_VOID, .seq = 1}, 3300);
    write_correction_of(&played, 3, (struct correction){.kind = CORRECTION_VOID, .seq = 1}, 3300);
    write_cups(&played, 3000, 1, 1);
    write_correction(&played,
                     (struct correction){.kind = CORRECTION_GRANT,
                                         .key = {"cup"},
                                         .award = award,
                                         .as_of = award ? 0 : hlc_from_us(START_US + 2200000) + 3},
                     4300);
    write_cups(&played, 4000, 1, 1);
    definition_free(text);
    text = make_contest(30);
    text->treasures[1].supply = supply;
    struct what_if *what_if = judge(&played, 0, text, WHAT_IF_DONE);
    struct result receipt;
    for (int changed = 0; changed <= 1; changed++) {
        const struct engine *engine = range_state_engine(what_if_state(what_if, 0, changed));
        assert_int_equal(engine_receipt(engine, HUNT, &(struct player_id){{1}}, 2, &receipt),
                         STATUS_OK);
        assert_true(changed || outcome_accepted(receipt.outcome));
    }
    what_if_free(what_if);
    definition_free(text);
    memory_log_fini(&played.log);
    return receipt;
}

TEST(a_prize_is_passed_on_as_of_a_sold_out_claim_if_that_is_sold_out_or_lost_there)
{
    assert_int_equal(judge_giving(false, 1).outcome, OUTCOME_WON);
    assert_int_equal(judge_giving(false, 2).outcome, OUTCOME_WON);     /* it lost to player 3 */
    assert_int_equal(judge_giving(false, 3).outcome, OUTCOME_INVALID); /* it won */
}

TEST(a_gift_is_repeated_if_a_unit_is_free_or_the_treasure_is_unlimited)
{
    assert_int_equal(judge_giving(true, 1).outcome, OUTCOME_WON);
    assert_int_equal(judge_giving(true, 0).how, HOW_GRANTED);
}

TEST(an_incompatible_definition_or_an_unusable_log_is_rejected)
{
    struct played_log played;
    write_hunt(&played);
    struct definition *text = make_hunt(20);
    text->plane = PLANE_GEO;
    what_if_free(judge(&played, 0, text, WHAT_IF_PLANE));
    text->plane = PLANE_FLAT;
    assert_int_equal(code_set(&text->treasures[0].code, "ABCDEF", 6), STATUS_OK);
    what_if_free(judge(&played, 0, text, WHAT_IF_TOO_NEW));
    text->treasures[0].code = (struct code){0};
    played.log.error = STATUS_IO;
    what_if_free(judge(&played, 0, text, WHAT_IF_UNREADABLE));
    played.log.error = STATUS_OK;
    const size_t all = played.log.count;
    played.log.count = 0;
    what_if_free(judge(&played, 0, text, WHAT_IF_NOT_FOUND));
    played.log.count = all;
    definition_free(text);
    memory_log_fini(&played.log);
}

/* Three claims on the cup are pending under only one of the radii, so the settlement takes two
 * stamps more in that state. The claim after it is at the end of the upload's last millisecond in
 * the other. Returns the number of its finds, which must be the same in both states. */
static uint64_t count_photos_at_the_limit(uint32_t played_radius, uint32_t changed_radius)
{
    struct played_log played = {.level = LEVEL_PHOTOS};
    struct definition *texts[] = {make_hunt(played_radius), make_hunt(changed_radius)};
    sample_photo_treasure(texts[0], 0);
    sample_photo_treasure(texts[1], 0);
    write_version(&played, 1, texts[0], 0);
    for (uint8_t player = 1; player <= 3; player++)
        write_claim(&played, player, 1, 1025, 1100);
    write_claim(&played, 4, 1, 5000, 2100);
    const struct record barrier = {.kind = RECORD_BARRIER,
                                   .level = LEVEL_PHOTOS,
                                   .stamp = hlc_from_us(START_US + 2201000) - 3};
    memory_log_add(&played.log, &barrier);
    write_settle(&played, 0, 1000, 2200);
    const struct action claim = sample_photo_claim(
        (struct action){.kind = ACTION_CLAIM, .hunt = HUNT, .seq = 2, .player = {{4}}},
        &texts[0]->treasures[0].id, sample_photo(1, START_US / 1000 + 2200 - PHOTO_CLAIM_MS));
    write_record(&played, sample_actions(&claim, 1), 2200);
    struct what_if *what_if = judge(&played, 0, texts[1], WHAT_IF_DONE);
    assert_int_not_equal(hlc_us(range_state_last_hlc(what_if_state(what_if, 0, false))) / 1000,
                         hlc_us(range_state_last_hlc(what_if_state(what_if, 0, true))) / 1000);
    const uint64_t finds = what_if_counts(what_if)->finds[HOW_CLAIMED].played;
    assert_int_equal(what_if_counts(what_if)->finds[HOW_CLAIMED].changed, finds);
    what_if_free(what_if);
    definition_free(texts[0]);
    definition_free(texts[1]);
    memory_log_fini(&played.log);
    return finds;
}

TEST(a_shifted_stamp_does_not_decide_whether_a_photo_is_in_time)
{
    assert_int_equal(count_photos_at_the_limit(20, 30), 1);
    assert_int_equal(count_photos_at_the_limit(30, 20), 0);
}

/* A range that has missed the resume gets a whole version, which names the newest pause. */
static void write_whole(struct played_log *played, uint32_t version, uint32_t resumed,
                        const struct definition *text, uint64_t after_ms)
{
    static const uint64_t first_epochs[TREASURE_NUMBERS_MAX];
    struct record record = {.kind = RECORD_VERSION,
                            .hunt = HUNT,
                            .version = version,
                            .epoch = settings.first_epoch + after_ms / EPOCH_MS + 1};
    uint8_t *body = version_body_encode_whole(&record, resumed, text, first_epochs);
    assert_non_null(body);
    write_record(played, record, after_ms);
    free(body);
}

/* The player takes 60 seconds from the gate to the cup. The range is paused from 10 to 31 seconds,
 * but the hunt only until 20, which a version with a timer says. Returns the player's time. */
static uint32_t time_across_missed_resume(bool has_timer)
{
    struct played_log played = {.level = LEVEL_TIMERS};
    struct definition *real = make_rally(30), *text = make_rally(30);
    text->timer.finish = text->treasures[1].id;
    real->timer = has_timer ? text->timer : real->timer;
    write_whole(&played, 1, 0, real, 0);
    write_claim(&played, 1, 1, 0, 2000);
    uint8_t body[sizeof(uint64_t)];
    write_record(&played, range_pause_record(HUNT, 1, START_US + 10000000, body), 10000);
    definition_end_pause(real, START_US / 1000 + 10000, START_US / 1000 + 20000, true);
    write_whole(&played, 3, 1, real, 30000);
    write_whole(&played, 4, 1, real, 40000);
    write_claim(&played, 1, 2, 1000, 62000);
    struct what_if *what_if = judge(&played, 0, text, WHAT_IF_DONE);
    struct board_entry entry;
    assert_true(engine_board_entry(range_state_engine(what_if_state(what_if, 0, true)), HUNT,
                                   &(struct player_id){{1}}, &entry));
    what_if_free(what_if);
    definition_free(real);
    definition_free(text);
    memory_log_fini(&played.log);
    return board_stamp_seconds(entry.hlc);
}

TEST(a_range_that_missed_the_resume_excludes_the_pause_once)
{
    assert_int_equal(time_across_missed_resume(true), 50);
    assert_int_equal(time_across_missed_resume(false), 39);
}
