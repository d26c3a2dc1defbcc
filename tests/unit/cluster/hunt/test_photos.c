/* tests/unit/cluster/hunt/test_photos.c -- Photo treasures: their keys, the judging of photo
 * claims, and the rows that those leave. */
#include <stdlib.h>

#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_delete_hunt.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/engine_photos.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/hunt/engine_snapshot.h"
#include "tests/lib/sample_photos.h"
#include "tests/unit/cluster/hunt/quiz.h"

#define DAY_MS   UINT64_C(86400000)
#define INSTANCE 77

/* Each is worth 10. */
enum {
    ANYWHERE, /* a photo */
    POND,     /* a photo at (1000, 0) */
    GATE,     /* the place (2000, 0) */
    QUESTION,
};

static struct quiz quiz;
static struct stage *const stage = &quiz.stage;
static struct treasure *const treasures = quiz.stage.treasures;

/* The hunt is not active yet. */
static int set_up(void **state)
{
    (void)state;
    (void)quiz_init(&quiz);
    stage->definition.hunt = (struct name){"safari"};
    stage->definition.instance = INSTANCE;
    for (int i = ANYWHERE; i <= GATE; i++) {
        treasures[i].answers = NULL;
        treasures[i].answer_count = 0;
        treasures[i].photo = i != GATE;
        treasures[i].placeless = i == ANYWHERE;
        treasures[i].x = 1000 * i;
        treasures[i].radius = i == ANYWHERE ? 0 : 10;
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    stage_fini(stage);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static uint64_t now_ms(void)
{
    return stage_us(stage) / 1000;
}

/* A claim at the treasure's place, if it has one, whose photo was just uploaded. */
static struct action claim_of(uint8_t player, uint16_t index, uint8_t picture)
{
    struct action claim = stage_claim(stage, player, ++quiz.seqs[player], treasures[index].x, 0);
    claim.placeless = treasures[index].placeless;
    return sample_photo_claim(claim, &treasures[index].id, sample_photo(picture, now_ms()));
}

static struct result send(uint8_t player, uint16_t index, uint8_t picture)
{
    const struct action claim = claim_of(player, index, picture);
    return stage_judge(stage, &claim);
}

static struct engine_offer offer_of(uint8_t player, uint16_t index)
{
    const struct player_id id = stage_player(player);
    return engine_offer(stage->engine, STAGE_HUNT, &id, index, stage->hlc);
}

static void erase(uint8_t player, uint8_t other)
{
    const struct player_id id = stage_player(player), other_id = stage_player(other);
    const struct moment moment = stage_next(stage);
    assert_int_equal(engine_erase_player(stage->engine, STAGE_HUNT, &id, &other_id, &moment),
                     STATUS_OK);
}

/* Returns the numbers of the listed pictures, which must have one digit. */
static const char *listed_in(const struct engine *engine, uint16_t hunt)
{
    static char text[10];
    struct engine_scan_entry entries[sizeof text - 1];
    struct engine_scan scan = {
        .before = UINT64_MAX, .looks = UINT32_MAX, .capacity = sizeof text - 1, .entries = entries};
    engine_scan_photos(engine, hunt, NULL, &scan);
    for (uint32_t i = 0; i < scan.count; i++) {
        struct engine_photo row;
        engine_read_photo(engine, entries[i].at, &row);
        text[i] = (char)('0' + photo_hash(&row.photo.id)[PHOTO_HASH_BYTES - 1]);
        assert_int_equal(row.instance, INSTANCE);
    }
    text[scan.count] = '\0';
    return text;
}

static const char *listed(void)
{
    return listed_in(stage->engine, STAGE_HUNT);
}

static void assert_usage(const struct engine *engine, struct photo_usage expected)
{
    const struct photo_usage usage = engine_photo_usage(engine, STAGE_HUNT);
    assert_int_equal(usage.count, expected.count);
    assert_int_equal(usage.bytes, expected.bytes);
    assert_int_equal(usage.removed, expected.removed);
}

/* --- Keys ------------------------------------------------------------------------------------- */

/* Returns the field of the definition's first fault, or "". */
static const char *faulty_field(void)
{
    static struct hunt_fault fault;
    struct definition_faults faults = {.list = &fault, .capacity = 1};
    definition_check(&stage->definition, &faults);
    return faults.count > 0 ? fault.field : "";
}

TEST(a_photo_treasure_needs_join_and_excludes_other_ways_to_find_it)
{
    const struct treasure valid = treasures[POND];
    struct treasure others[] = {valid, valid, valid, valid};
    others[0].code = (struct code){"CODE"};
    others[1].answers = treasures[QUESTION].answers;
    others[1].answer_count = 1;
    others[2].supply = 1;
    others[3].taps_count = 2;
    others[3].taps_within_ms = 1000;
    treasures[QUESTION] = treasures[GATE];
    treasures[QUESTION].id = (struct name){"other"};
    treasures[QUESTION].number = QUESTION;
    assert_string_equal(faulty_field(), "");
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        treasures[POND] = others[i];
        assert_string_equal(faulty_field(), "treasures[1].photo");
    }
    treasures[POND] = valid;
    stage->definition.join = (struct join_settings){0};
    assert_string_equal(faulty_field(), "treasures[0].photo");
}

TEST(tries_and_days_are_bounded)
{
    treasures[POND].tries = TRIES_MAX;
    stage->definition.photo_days = 365;
    assert_string_equal(faulty_field(), "");
    treasures[POND].tries++;
    assert_string_equal(faulty_field(), "treasures[1].tries");
    treasures[POND].tries = 0;
    stage->definition.photo_days++;
    assert_string_equal(faulty_field(), "photo_days");
}

TEST(the_keys_are_encoded_and_each_needs_level_13)
{
    for (uint32_t keys = 0; keys < 4; keys++) {
        stage->definition.photo_days = keys / 2 * 365;
        treasures[ANYWHERE] = treasures[GATE];
        treasures[ANYWHERE].id = (struct name){"other"};
        treasures[ANYWHERE].number = ANYWHERE;
        treasures[POND].photo = keys % 2 == 1;
        size_t bytes;
        struct definition *read;
        uint8_t *encoded = definition_encoded(&stage->definition, &bytes);
        assert_int_equal(bytes, definition_bytes(&stage->definition));
        assert_int_equal(definition_decode(&read, encoded, bytes), STATUS_OK);
        assert_int_equal(definition_photo_days(read), keys >= 2 ? 365 : 30);
        assert_int_equal(read->treasures[POND].photo, keys % 2 == 1);
        assert_int_equal(definition_has_photos(read), keys % 2 == 1);
        assert_int_equal(definition_level(read) >= LEVEL_PHOTOS, keys > 0);
        definition_free(read);
        free(encoded);
    }
}

/* --- Judging ---------------------------------------------------------------------------------- */

TEST(only_a_photo_finds_a_photo_treasure_and_it_finds_no_other)
{
    stage_activate(stage);
    assert_int_equal(stage_click(stage, 1, ++quiz.seqs[1], 1000).outcome, OUTCOME_NOTHING);
    assert_int_equal(quiz_answer(&quiz, 1, ANYWHERE, "50").outcome, OUTCOME_NOTHING);
    assert_int_equal(send(1, GATE, 1).outcome, OUTCOME_NOTHING);
    assert_int_equal(send(1, QUESTION, 2).outcome, OUTCOME_NOTHING);
    assert_find(send(1, ANYWHERE, 3), HOW_CLAIMED, 10);
    assert_find(send(1, POND, 4), HOW_CLAIMED, 10);
    assert_int_equal(send(1, POND, 5).outcome, OUTCOME_ALREADY);
    assert_string_equal(listed(), "34");
    assert_usage(stage->engine, (struct photo_usage){.count = 2, .bytes = 2007});
}

TEST(a_photo_claim_is_subject_to_the_place_requirements_and_window)
{
    treasures[ANYWHERE].requires[treasures[ANYWHERE].requires_count++] = POND;
    treasures[ANYWHERE].has_window = true;
    treasures[ANYWHERE].window_to_ms = STAGE_START_MS;
    stage_activate(stage);
    struct action claim = claim_of(1, POND, 1);
    claim.x += 11;
    assert_int_equal(stage_judge(stage, &claim).outcome, OUTCOME_NOTHING);
    claim = claim_of(1, POND, 2);
    claim.placeless = true;
    assert_int_equal(stage_judge(stage, &claim).outcome, OUTCOME_NOTHING);
    assert_int_equal(send(1, ANYWHERE, 3).outcome, OUTCOME_NOTHING);
    assert_find(send(1, POND, 4), HOW_CLAIMED, 10);
    assert_int_equal(send(1, ANYWHERE, 5).outcome, OUTCOME_CLOSED);
    assert_string_equal(listed(), "4");
}

TEST(a_claim_outside_the_limits_of_its_upload_keeps_its_seq)
{
    static const int64_t ages_ms[][2] = {{180001, 180000}, {-10001, -10000}};
    stage_activate(stage);
    for (uint8_t i = 0; i < 2; i++) {
        struct action claim = claim_of(i, ANYWHERE, i);
        claim.photo = sample_photo(i, (uint64_t)((int64_t)now_ms() - ages_ms[i][0]));
        const struct result result = stage_judge(stage, &claim);
        assert_int_equal(result.outcome, OUTCOME_EXPIRED);
        assert_int_equal(result.why, WHY_UPLOAD);
        assert_false(result_consumes_seq(&result) || stage_page(stage, i)->known);
        claim.photo = sample_photo(i, (uint64_t)((int64_t)now_ms() - ages_ms[i][1]));
        assert_find(stage_judge(stage, &claim), HOW_CLAIMED, 10);
    }
    assert_string_equal(listed(), "01");
}

TEST(a_retry_gets_its_result_whatever_its_upload_and_a_ban_comes_first)
{
    stage_activate(stage);
    struct action claim = claim_of(1, ANYWHERE, 1);
    assert_false(stage_judge(stage, &claim).replayed);
    stage->us += INT64_C(3600000000);
    assert_true(stage_judge(stage, &claim).replayed);
    claim.photo = sample_photo(1, now_ms());
    assert_true(stage_judge(stage, &claim).replayed);
    claim.photo = sample_photo(2, 0);
    assert_int_equal(stage_judge(stage, &claim).outcome, OUTCOME_CONFLICT);
    assert_int_equal(quiz_correct(&quiz, 1, (struct correction){.kind = CORRECTION_BAN}).status,
                     STATUS_OK);
    claim.seq++;
    assert_int_equal(stage_judge(stage, &claim).why, WHY_BANNED);
    assert_string_equal(listed(), "1");
}

TEST(a_photo_is_never_too_fast_and_does_not_move_the_player)
{
    stage->definition.max_speed = 1;
    stage->definition.max_speed_misses = true;
    stage_activate(stage);
    assert_find(stage_click(stage, 1, ++quiz.seqs[1], 2000), HOW_CLAIMED, 10);
    assert_find(send(1, POND, 1), HOW_CLAIMED, 10);
    assert_int_equal(stage_click(stage, 1, ++quiz.seqs[1], 2000).outcome, OUTCOME_ALREADY);
    assert_int_equal(stage_click(stage, 1, ++quiz.seqs[1], 1000).outcome, OUTCOME_TOO_FAST);
}

TEST(each_rejected_photo_costs_a_try_and_allows_a_skip)
{
    treasures[POND].tries = 1;
    stage_activate(stage);
    assert_int_equal(quiz_skip(&quiz, 1, ANYWHERE).outcome, OUTCOME_NOTHING);
    for (uint8_t left = 3; left > 0; left--) {
        assert_int_equal(offer_of(1, ANYWHERE).tries_left, left);
        assert_int_equal(offer_of(1, ANYWHERE).rejected, left < 3);
        assert_find(send(1, ANYWHERE, left), HOW_CLAIMED, 10);
        quiz_void(&quiz, 1, quiz.seqs[1]);
        quiz_void(&quiz, 1, quiz.seqs[1]);
    }
    assert_int_equal(offer_of(1, ANYWHERE).tries_left, 0);
    assert_int_equal(send(1, ANYWHERE, 4).outcome, OUTCOME_CLOSED);
    assert_int_equal(quiz_skip(&quiz, 1, POND).outcome, OUTCOME_NOTHING);
    assert_int_equal(quiz_skip(&quiz, 2, ANYWHERE).outcome, OUTCOME_NOTHING);
    assert_find(quiz_skip(&quiz, 1, ANYWHERE), HOW_SKIPPED, 0);
    assert_usage(stage->engine, (struct photo_usage){.removed = 3});
    quiz_void(&quiz, 1, send(1, POND, 5).seq);
    assert_int_equal(send(1, POND, 6).outcome, OUTCOME_CLOSED);
    assert_string_equal(listed(), "");
}

TEST(voiding_an_earlier_find_again_keeps_the_new_photo)
{
    stage_activate(stage);
    const uint32_t first = send(1, ANYWHERE, 1).seq;
    assert_find(send(2, ANYWHERE, 2), HOW_CLAIMED, 10);
    quiz_void(&quiz, 1, first);
    assert_find(send(1, ANYWHERE, 3), HOW_CLAIMED, 10);
    quiz_void(&quiz, 1, first);
    assert_string_equal(listed(), "23");
}

TEST(a_photo_is_no_wrong_answer_when_its_treasure_becomes_a_question)
{
    stage_activate(stage);
    const struct result found = send(1, ANYWHERE, 1);
    quiz_void(&quiz, 1, found.seq);
    treasures[ANYWHERE].photo = false;
    treasures[ANYWHERE].tries = 2;
    quiz_set_key(&quiz, ANYWHERE, "50");
    stage_activate(stage);
    assert_int_equal(offer_of(1, ANYWHERE).tries_left, 2);
    assert_int_equal(quiz_skip(&quiz, 1, ANYWHERE).outcome, OUTCOME_NOTHING);
    const struct correction grant = {
        .kind = CORRECTION_GRANT, .key = treasures[ANYWHERE].id, .as_of = found.hlc};
    assert_int_equal(quiz_correct(&quiz, 1, grant).status, STATUS_INVALID);
}

TEST(without_space_for_its_row_a_photo_is_full_and_keeps_its_seq)
{
    stage_activate(stage);
    assert_find(send(1, POND, 1), HOW_CLAIMED, 10);
    for (uint32_t i = 0; engine_admits_attempt(stage->engine, STAGE_HUNT, true); i++)
        attempts_add(&stage->engine->attempts,
                     &(struct attempt){.hlc = stage_next(stage).hlc,
                                       .treasure = (uint16_t)(QUESTION + i % 1000),
                                       .kind = ATTEMPT_WRONG},
                     STAGE_HUNT);
    const struct action claim = claim_of(1, ANYWHERE, 2);
    assert_int_equal(stage_judge(stage, &claim).outcome, OUTCOME_FULL);
    assert_int_equal(stage_page(stage, 1)->score, 10);
    assert_int_equal(send(1, POND, 3).outcome, OUTCOME_ALREADY);
    engine_raise_capacity(stage->engine, 10 * QUIZ_PLAYERS, 100);
    assert_find(stage_judge(stage, &claim), HOW_CLAIMED, 10);
    assert_string_equal(listed(), "12");
}

/* --- Rows ------------------------------------------------------------------------------------- */

TEST(a_photo_expires_after_the_days_of_its_own_version_and_keeps_its_points)
{
    stage_activate(stage);
    const uint64_t stored_ms = now_ms();
    const uint32_t seq = send(1, ANYWHERE, 1).seq;
    stage->definition.photo_days = 1;
    stage_activate(stage);
    assert_find(send(2, ANYWHERE, 2), HOW_CLAIMED, 10);
    engine_expire_photos(stage->engine, stored_ms + DAY_MS - 1);
    assert_string_equal(listed(), "12");
    engine_expire_photos(stage->engine, stored_ms + DAY_MS);
    assert_string_equal(listed(), "1");
    engine_expire_photos(stage->engine, stored_ms + 30 * DAY_MS - 1);
    assert_string_equal(listed(), "1");
    engine_expire_photos(stage->engine, stored_ms + 30 * DAY_MS);
    assert_string_equal(listed(), "");
    assert_int_equal(stage_page(stage, 1)->score, 10);
    quiz_void(&quiz, 1, seq);
    assert_true(offer_of(1, ANYWHERE).rejected);
    assert_int_equal(offer_of(1, ANYWHERE).tries_left, 2);
    assert_usage(stage->engine, (struct photo_usage){.removed = 2});
}

/* Picture 1 is rejected, 2 erased, and 3, 4 and 5 are kept. */
static void play_a_little(void)
{
    stage_activate(stage);
    quiz_void(&quiz, 1, send(1, ANYWHERE, 1).seq);
    assert_find(send(2, POND, 2), HOW_CLAIMED, 10);
    erase(2, 9);
    for (uint8_t player = 3; player <= 5; player++)
        assert_find(send(player, POND, player), HOW_CLAIMED, 10);
    assert_string_equal(listed(), "345");
}

TEST(a_snapshot_has_the_photos_of_its_moment)
{
    static uint8_t bytes[1 << 16];
    struct writer writer;
    struct reader reader;
    play_a_little();
    struct engine *engine = stage->engine;
    const uint64_t digest = engine_digest(engine);
    struct engine_restore restore = {.engine = quiz_engine(),
                                     .level = stage->level,
                                     .ranges = 1,
                                     .last_hlc = stage->hlc,
                                     .last_index = stage->log_index};
    assert_int_equal(engine_cut(engine), STATUS_OK);
    writer_init(&writer, bytes, sizeof bytes);
    engine_put_head(engine, &writer);
    reader_init(&reader, bytes, writer.used);
    assert_int_equal(engine_restore_head(&restore, &reader), STATUS_OK);
    writer_init(&writer, bytes, sizeof bytes);
    engine_put_hunt(engine, STAGE_HUNT, &writer);
    reader_init(&reader, bytes, writer.used);
    assert_int_equal(engine_restore_hunt(&restore, &reader), STATUS_OK);
    assert_int_equal(engine_restore_active(&restore, STAGE_HUNT, 1, &stage->definition), STATUS_OK);
    quiz_void(&quiz, 3, 1);
    erase(4, 8);
    engine_expire_photos(engine, UINT64_MAX);
    assert_find(send(6, POND, 6), HOW_CLAIMED, 10);
    for (enum engine_list list = 0; list < ENGINE_LISTS; list++) {
        if (engine_cut_left(engine, list) == 0)
            continue;
        writer_init(&writer, bytes, sizeof bytes);
        engine_put_block(engine, list, &writer);
        reader_init(&reader, bytes, writer.used);
        assert_int_equal(engine_restore_block(&restore, list, &reader), STATUS_OK);
    }
    assert_int_equal(engine_restore_finish(&restore), STATUS_OK);
    assert_int_equal(engine_digest(restore.engine), digest);
    assert_string_equal(listed(), "6");
    assert_string_equal(listed_in(restore.engine, HUNTS_MAX), "345");
    assert_usage(restore.engine, (struct photo_usage){.count = 3, .bytes = 3012, .removed = 2});
    engine_free(restore.engine);
}

TEST(deleting_a_hunt_drops_its_photos_and_keeps_the_others)
{
    play_a_little();
    assert_int_equal(engine_activate(stage->engine, 0, 1, &stage->definition, 0), STATUS_OK);
    struct action claim = claim_of(1, POND, 6);
    claim.hunt = 0;
    assert_find(stage_judge(stage, &claim), HOW_CLAIMED, 10);
    assert_string_equal(listed(), "345");
    assert_string_equal(listed_in(stage->engine, HUNTS_MAX), "3456");
    struct engine *left = engine_delete_hunt(stage->engine, 1);
    assert_string_equal(listed_in(left, HUNTS_MAX), "345");
    assert_usage(left, (struct photo_usage){.count = 3, .bytes = 3012, .removed = 2});
    assert_int_equal(engine_photo_usage(left, 0).count, 0);
    engine_free(stage->engine);
    stage->engine = left;
}
