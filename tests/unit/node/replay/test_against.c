/* tests/unit/node/replay/test_against.c -- Tests of cairn-replay --against: which claims the other
 * engine gets, when it may answer, and how its answers are reported. */
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/hlc.h"
#include "cluster/base/rng.h"
#include "cluster/epochs/settle.h"
#include "cluster/values/correction.h"
#include "node/replay/against_texts.h"
#include "node/replay/against_waiting.h"
#include "node/replay/against.h"
#include "tests/lib/folder.h"
#include "tests/lib/range_fixture.h"
#include "tests/lib/sample_photos.h"
#include "tests/lib/test.h"

#define HUNT       2
#define RANGES     3
#define TREASURES  9
#define GOLD       8 /* the limited one */
#define TEXT_BYTES 65536

/* --- Ranges, and their logs in memory --------------------------------------------------------- */

struct lab {
    struct range_fixture replicas[RANGES];
    struct memory_log logs[RANGES];
    struct against_range ranges[RANGES];
    struct against_deleted deleted;
};

/* `us` counts from the start of the first epoch. */
static void add(struct lab *lab, uint32_t range, uint64_t us, struct record *record)
{
    record->stamp = hlc_from_us(START_US + us);
    record->level = LEVEL_NEWEST;
    memory_log_add(&lab->logs[range], record);
}

/* Treasure i is at (100 i, 0) and is worth 10 + i points. The last one has a supply of 1. */
static void add_hunt(struct lab *lab, uint32_t range, enum plane plane)
{
    struct definition *definition = sample_hunt(TREASURES, 10);
    definition->plane = plane;
    for (uint32_t i = 0; i < TREASURES; i++)
        definition->treasures[i].points += i;
    definition->treasures[GOLD].supply = 1;
    struct record learn = sample_learn(HUNT, 1, definition);
    definition_free(definition);
    add(lab, range, 0, &learn);
    struct record resolve = {
        .kind = RECORD_RESOLVE, .hunt = HUNT, .version = 1, .epoch = FIRST_EPOCH};
    add(lab, range, 0, &resolve);
}

static void lab_init_on(struct lab *lab, enum plane plane)
{
    *lab = (struct lab){0};
    for (uint32_t i = 0; i < RANGES; i++) {
        range_fixture_init(&lab->replicas[i], i, RANGES, 3000);
        lab->ranges[i] = (struct against_range){.state = lab->replicas[i].state,
                                                .log = memory_log_reader(&lab->logs[i])};
        add_hunt(lab, i, plane);
    }
}

static void lab_init(struct lab *lab)
{
    lab_init_on(lab, PLANE_FLAT);
}

static void lab_fini(struct lab *lab)
{
    for (uint32_t i = 0; i < RANGES; i++) {
        memory_log_fini(&lab->logs[i]);
        range_fixture_fini(&lab->replicas[i]);
    }
}

static struct player_id player_of(uint32_t number)
{
    return (struct player_id){.bytes = {0xc0, (uint8_t)(number >> 8), (uint8_t)number, 7}};
}

static struct action click(uint32_t player, uint32_t seq, int32_t x)
{
    return (struct action){.kind = ACTION_CLAIM,
                           .hunt = HUNT,
                           .seq = seq,
                           .player = player_of(player),
                           .time_ms = (int64_t)(START_US / 1000),
                           .x = x};
}

static void play(struct lab *lab, uint32_t range, uint64_t us, const struct action *actions,
                 uint32_t count)
{
    struct record record = sample_actions(actions, count);
    add(lab, range, us, &record);
}

static void play_one(struct lab *lab, uint32_t range, uint64_t us, struct action action)
{
    play(lab, range, us, &action, 1);
}

/* Settles the first epoch with one winner: `player`, of range `winning`, with seq 1. */
static void settle(struct lab *lab, uint32_t range, uint32_t winning, uint32_t player)
{
    struct record close = {.kind = RECORD_CLOSE, .epoch = FIRST_EPOCH};
    add(lab, range, EPOCH_US, &close);
    struct engine_awarded awarded = {.hunt = HUNT, .treasure = GOLD, .awarded = 1};
    struct engine_winner winner = {
        .hunt = HUNT, .treasure = GOLD, .rank = 1, .player = player_of(player), .seq = 1};
    const struct settle_part part = {.from = FIRST_EPOCH,
                                     .through = FIRST_EPOCH,
                                     .part = 1,
                                     .parts = 1,
                                     .awarded_count = 1,
                                     .winner_count = range == winning,
                                     .awarded = &awarded,
                                     .winners = &winner};
    uint8_t body[400];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    settle_put_part(&part, &writer);
    assert_true(writer_ok(&writer));
    struct record record = {.kind = RECORD_SETTLE, .body = body, .body_bytes = writer.used};
    add(lab, range, EPOCH_US + 1000, &record);
}

/* --- Programs --------------------------------------------------------------------------------- */

struct output {
    enum status status;
    uint64_t differing;
    struct against_error error;
    char printed[TEXT_BYTES], table[TEXT_BYTES];
};

static void read_back(FILE *file, char text[TEXT_BYTES])
{
    rewind(file);
    const size_t bytes = fread(text, 1, TEXT_BYTES - 1, file);
    assert_true(feof(file));
    text[bytes] = '\0';
    assert_int_equal(fclose(file), 0);
}

/* Runs a program against the ranges. The caller frees the result. */
static struct output *run(struct lab *lab, const char *command)
{
    struct output *output = calloc(1, sizeof *output);
    FILE *printed = tmpfile(), *table = tmpfile();
    assert_true(output != NULL && printed != NULL && table != NULL);
    (void)fflush(stdout);
    const int before = dup(STDOUT_FILENO);
    assert_true(before >= 0 && dup2(fileno(printed), STDOUT_FILENO) >= 0);
    const struct against_options options = {
        .command = command, .shown_max = 2, .all = table, .deleted = &lab->deleted};
    output->status = against_run(lab->ranges, RANGES, &options, &output->differing, &output->error);
    (void)fflush(stdout);
    assert_true(dup2(before, STDOUT_FILENO) >= 0);
    (void)close(before);
    read_back(printed, output->printed);
    read_back(table, output->table);
    return output;
}

static void assert_contains(const char *text, const char *expected)
{
    if (strstr(text, expected) == NULL)
        fail_msg("'%s' is missing in:\n%s", expected, text);
}

/* --- Which claims ----------------------------------------------------------------------------- */

static void assert_next(struct against_claims *claims, uint32_t player, uint32_t seq)
{
    struct against_claim claim;
    uint32_t range;
    const struct player_id expected = player_of(player);
    assert_int_equal(against_claims_next(claims, &claim, &range), STATUS_OK);
    assert_memory_equal(&claim.action->player, &expected, sizeof expected);
    assert_int_equal(claim.action->seq, seq);
    assert_string_equal(claim.hunt->hunt.text, "harbour");
}

static struct against_deleted none;

static void assert_over(struct against_claims *claims)
{
    struct against_claim claim;
    uint32_t range;
    assert_int_equal(against_claims_next(claims, &claim, &range), STATUS_NOT_FOUND);
    assert_int_equal(against_claims_next(claims, &claim, &range), STATUS_NOT_FOUND);
}

TEST(claims_of_all_ranges_are_merged_in_stamp_order)
{
    struct lab lab;
    lab_init(&lab);
    /* The nth action of an entry has the entry's stamp plus n; 4096 stamps make a microsecond. */
    struct action actions[8];
    for (uint32_t i = 0; i < 8; i++)
        actions[i] = click(10 + i, 1, 0);
    play(&lab, 0, 50, actions, 8);
    play_one(&lab, 1, 50, click(20, 1, 0));
    play_one(&lab, 1, 51, click(21, 1, 0));
    play_one(&lab, 2, 49, click(30, 1, 0));
    play_one(&lab, 2, 60, click(31, 1, 0));
    play_one(&lab, 0, 55, click(18, 1, 0));
    struct against_claims *claims = against_claims_new(lab.ranges, RANGES, &none);
    assert_non_null(claims);
    assert_next(claims, 30, 1);
    assert_next(claims, 10, 1);
    assert_next(claims, 20, 1);
    for (uint32_t i = 1; i < 8; i++)
        assert_next(claims, 10 + i, 1);
    assert_next(claims, 21, 1);
    assert_next(claims, 18, 1);
    assert_next(claims, 31, 1);
    assert_over(claims);
    against_claims_free(claims);
    lab_fini(&lab);
}

TEST(unjudged_actions_are_omitted)
{
    struct lab lab;
    lab_init(&lab);
    struct action reaction = click(1, 2, 0);
    reaction.kind = ACTION_REACTION;
    reaction.to = player_of(2);
    reaction.emoji = (struct emoji){.length = 1, .text = "f"};
    play_one(&lab, 0, 10, click(1, 1, 0));
    play_one(&lab, 0, 11, click(1, 1, 0));   /* a retry */
    play_one(&lab, 0, 12, click(1, 1, 100)); /* a conflict */
    play_one(&lab, 0, 13, reaction);
    const struct correction correction = {
        .kind = CORRECTION_BAN, .hunt = HUNT, .player = player_of(1)};
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record ban;
    correction_write(&correction, body, &ban);
    add(&lab, 0, 14, &ban);
    play_one(&lab, 0, 15, click(1, 3, 100)); /* while banned */
    play_one(&lab, 0, 16, click(2, 1, 0));
    struct against_claims *claims = against_claims_new(lab.ranges, RANGES, &none);
    assert_non_null(claims);
    assert_next(claims, 1, 1);
    assert_next(claims, 2, 1);
    assert_over(claims);
    against_claims_free(claims);
    lab_fini(&lab);
}

/* The other engine does not know what was found before the logs begin. */
TEST(hunts_that_were_played_before_are_left_out)
{
    struct lab lab;
    lab_init(&lab);
    play_one(&lab, 1, 10, click(1, 1, 0));
    struct against_claims *claims = against_claims_new(lab.ranges, RANGES, &none);
    assert_non_null(claims);
    assert_null(against_claims_left_out(claims, 0));
    assert_next(claims, 1, 1);
    assert_over(claims);
    against_claims_free(claims);

    play_one(&lab, 0, 20, click(2, 1, 0));
    struct output *output = run(&lab, "cat");
    assert_int_equal(output->status, STATUS_INVALID);
    assert_string_equal(output->error.text, "there are no claims to compare");
    assert_string_equal(output->printed, "hunt harbour is omitted: it was played before the "
                                         "archives begin\n0 claims: 0 match, 0 differ\n");
    free(output);
    lab_fini(&lab);
}

/* The other engine would treat both as one hunt. */
TEST(a_rehearsal_is_left_out_where_a_later_hunt_has_its_id)
{
    struct lab lab;
    lab_init(&lab);
    play_one(&lab, 0, 10, click(1, 1, 0));
    play_one(&lab, 1, 20, click(2, 1, 0));
    play_one(&lab, 1, EPOCH_US + 10, click(3, 1, 0));
    struct against_deleted_hunt hunts[] = {
        {.name = {"other"}, .number = HUNT + 1, .until = FIRST_EPOCH + 9, .followed = true},
        {.name = {"harbour"}, .number = HUNT, .until = FIRST_EPOCH + 1, .followed = true},
        {.name = {"harbour"}, .number = HUNT, .until = FIRST_EPOCH + 2},
    };
    lab.deleted = (struct against_deleted){.list = hunts, .count = 3};
    struct output *output = run(&lab, "sed 's/.*/found\\tt0\\t10/'");
    assert_int_equal(output->status, STATUS_OK);
    assert_string_equal(output->printed,
                        "2 claims of an earlier hunt harbour are omitted: it was deleted and its "
                        "id reused\n1 claim: 1 match, 0 differ\n");
    free(output);
    lab_fini(&lab);
}

/* --- The program's input and output ----------------------------------------------------------- */

TEST(tips_and_skips_name_their_treasure_and_no_text_of_an_answer_is_sent)
{
    struct lab lab;
    lab_init(&lab);
    struct action actions[3];
    for (uint32_t i = 0; i < 3; i++) {
        actions[i] = click(1, i + 1, 0);
        actions[i].placeless = true;
        actions[i].request = (uint8_t)(REQUEST_ANSWER + i);
        actions[i].treasure = action_name_hash(&(struct name){"t3"});
    }
    assert_int_equal(code_set(&actions[0].code, "HASH", 4), STATUS_OK);
    answer_text_set(&actions[0].answer, "zebra", 5);
    actions[2].tip = 2;
    play(&lab, 0, 10, actions, 3);
    struct output *output = run(&lab, "cut -f 9- | tr '\\t' / | sed 's/.*/revealed\\t&\\t0/'");
    assert_int_equal(output->status, STATUS_OK);
    assert_contains(output->table, "\"revealed\"\t\"HASH\"\t0");
    assert_contains(output->table, "-/t3/skip\"\t0");
    assert_contains(output->table, "-/t3/2\"\t0");
    free(output);
    lab_fini(&lab);
}

TEST(a_photo_names_its_treasure_and_one_that_must_be_uploaded_again_is_not_sent)
{
    struct lab lab;
    lab_init(&lab);
    const struct name id = {"t3"};
    struct action actions[] = {
        sample_photo_claim(click(1, 1, 100), &id, sample_photo(1, 0)),
        sample_photo_claim(click(1, 1, 300), &id, sample_photo(1, START_US / 1000)),
        sample_photo_claim(click(1, 2, 0), &id, sample_photo(2, START_US / 1000)),
    };
    actions[2].placeless = true;
    play(&lab, 0, 10, actions, 3);
    struct output *output = run(&lab, "cut -f 5,9- | tr '\\t' / | sed 's/.*/found\\t&\\t0/'");
    assert_int_equal(output->status, STATUS_OK);
    assert_int_equal(output->differing, 2);
    assert_contains(output->table, "\"300/-/t3/photo\"\t0");
    assert_contains(output->table, "-/-/t3/photo\"\t0");
    free(output);
    lab_fini(&lab);
}

TEST(a_claim_is_a_line_of_nine_fields)
{
    struct lab lab;
    lab_init_on(&lab, PLANE_GEO);
    struct action placed = click(1, 7, -133777000), coded = click(2, 1, 0);
    placed.y = 5;
    coded.placeless = true;
    assert_int_equal(code_set(&coded.code, "FROG", 4), STATUS_OK);
    play_one(&lab, 0, 10, placed);
    play_one(&lab, 1, 20, coded);
    struct output *output = run(&lab, "tr '\\t' ' '");
    assert_int_equal(output->status, STATUS_INVALID);
    assert_contains(output->error.text,
                    "claim 1790000000000010 c0000107-0000-0000-0000-000000000000 7 -13.3777000 ");
    free(output);
    lab_fini(&lab);

    lab_init_on(&lab, PLANE_GEO);
    play_one(&lab, 1, 20, coded);
    output = run(&lab, "cut -f 5-");
    assert_contains(output->error.text, "-\t-\t1790000000000\tharbour\tFROG");
    free(output);
    lab_fini(&lab);
}

/* One of two players wins, which is known only an epoch later. */
TEST(pending_claims_are_compared_by_their_settled_outcome)
{
    struct lab lab;
    lab_init(&lab);
    play_one(&lab, 0, 10, click(1, 1, 100 * GOLD));
    play_one(&lab, 1, 20, click(2, 1, 100 * GOLD));
    play_one(&lab, 2, 30, click(3, 1, 0));
    for (uint32_t range = 0; range < RANGES; range++)
        settle(&lab, range, 0, 1);
    play_one(&lab, 2, 2 * EPOCH_US, click(4, 1, 0));
    play_one(&lab, 2, 3 * EPOCH_US, click(5, 1, 0));
    struct output *output = run(&lab, "sed 's/.*/won\\tt8\\t18/'");
    assert_int_equal(output->status, STATUS_OK);
    assert_contains(output->printed, "5 claims: 1 match, 4 differ\n");
    assert_contains(output->printed,
                    "     3  found  found, different treasure\n     1  lost   won\n");
    assert_contains(output->printed, "\nThe first 2 differences:\n");
    assert_contains(output->table,
                    "\"harbour\"\t\"c0000207-0000-0000-0000-000000000000\"\t1\t\"lost\"\t\"t8\""
                    "\t0\t\"won\"\t\"t8\"\t18\r\n");
    free(output);
    lab_fini(&lab);
}

TEST(an_unsettled_claim_is_counted_as_pending_and_not_compared)
{
    struct lab lab;
    lab_init(&lab);
    play_one(&lab, 0, 10, click(1, 1, 100 * GOLD));
    play_one(&lab, 0, 20, click(2, 1, 0));
    play_one(&lab, 0, 30, click(3, 1, 0));
    struct output *output = run(&lab, "sed 's/.*000207.*/-/; s/^claim.*/found\\t-\\t10.0/'");
    assert_int_equal(output->status, STATUS_OK);
    assert_string_equal(output->printed,
                        "3 claims: 1 match, 0 differ, 1 without an opinion, 1 still pending\n");
    free(output);
    lab_fini(&lab);
}

/* More claims than the pipes and a few queue blocks hold. */
TEST(a_program_may_answer_when_it_has_read_everything)
{
    enum { ENTRIES = 5000, COUNT = 8 };
    struct lab lab;
    lab_init(&lab);
    for (uint32_t i = 0; i < ENTRIES; i++) {
        struct action actions[COUNT];
        for (uint32_t n = 0; n < COUNT; n++)
            actions[n] = click(i % 700, 1 + i / 700 * COUNT + n, 50);
        play(&lab, i % RANGES, 100 * i, actions, COUNT);
    }
    struct output *output = run(&lab, "tac | sed 's/.*/nothing\\t-\\t0/'");
    assert_int_equal(output->status, STATUS_OK);
    assert_string_equal(output->printed, "40000 claims: 40000 match, 0 differ\n");
    free(output);
    lab_fini(&lab);
}

TEST(protocol_errors_are_reported)
{
    static const struct {
        const char *command, *says;
    } wrongs[] = {
        {"exit 3", "the program exited with code 3 after 0 answers; claim 1 (player "
                   "c0000007-0000-0000-0000-000000000000, seq 1) is unanswered"},
        {"head -n 2 | sed 's/.*/-/'", "with code 0 after 2 answers; claim 3 (player"},
        {"head -n 1; kill -9 $$", "output line 1 is not a valid answer"},
        {"kill -9 $$", "on signal 9 after 0 answers"},
        {"sed 's/.*/-/'; echo -", "unexpected output line 5: only 4 claims have been sent"},
        {"sed 's/.*/-/'; exit 4", "with code 4 after its last answer"},
        {"sed 's/.*/-/; 3s/.*/hello/'",
         "output line 3 is not a valid answer: the first field is not an outcome"},
        {"sed 's/.*/found frog 1/'",
         "output line 1 is not a valid answer: the first field is not an outcome"},
        {"sed 's/.*/found/'",
         "output line 1 is not a valid answer: expected three tab-separated fields"},
        {"sed 's/.*/found\\ta\\t1\\t2/'", "expected three tab-separated fields"},
        {"sed 's/.*/found\\ta\\tmany/'", "the points are not a number. The line is: found"},
        {"sed 's/.*/pending\\ta\\t1/'", "use won, lost or -"},
        {"tr '\\n' ' ' | head -c 2000; cat /dev/zero | head -c 3000 | tr '\\0' x",
         "longer than 1023 bytes"},
    };
    for (size_t i = 0; i < sizeof wrongs / sizeof wrongs[0]; i++) {
        struct lab lab;
        lab_init(&lab);
        for (uint32_t player = 0; player < 4; player++)
            play_one(&lab, 0, 10 + player, click(player, 1, 0));
        struct output *output = run(&lab, wrongs[i].command);
        assert_int_equal(output->status, STATUS_INVALID);
        assert_contains(output->error.text, wrongs[i].says);
        free(output);
        lab_fini(&lab);
    }
}

/* The shell waits for a process that never reads its input. */
TEST(descendants_are_terminated)
{
    struct lab lab;
    char folder[FOLDER_BYTES], path[FOLDER_BYTES + 8], command[2 * FOLDER_BYTES + 100], text[24];
    folder_make(folder, "against");
    (void)snprintf(path, sizeof path, "%s/pid", folder);
    (void)snprintf(command, sizeof command,
                   "sh -c 'echo $$ >%s && echo wrong && exec sleep 600' | cat", path);
    lab_init(&lab);
    play_one(&lab, 0, 10, click(1, 1, 0));
    struct output *output = run(&lab, command);
    assert_contains(output->error.text, "output line 1 is not a valid answer");
    FILE *note = fopen(path, "re");
    assert_non_null(note);
    assert_non_null(fgets(text, sizeof text, note));
    assert_int_equal(fclose(note), 0);
    assert_int_equal(kill((pid_t)strtol(text, NULL, 10), 0), -1);
    assert_int_equal(folder_remove(folder), 0);
    free(output);
    lab_fini(&lab);
}

TEST(program_output_is_escaped)
{
    struct lab lab;
    lab_init(&lab);
    play_one(&lab, 0, 10, click(1, 1, 0));
    struct output *output = run(&lab, "sed 's/.*/found\\t=1+1\\x1b[2J\\t10/'");
    assert_contains(output->printed, "found =1+1\\u001b[2J 10\n");
    assert_contains(output->table, "\t\"'=1+1\x1b[2J\"\t10\r\n");
    free(output);
    lab_fini(&lab);
}

TEST(an_unusable_tmpdir_is_reported)
{
    struct lab lab;
    const char *before = getenv("TMPDIR");
    char *kept = before != NULL ? strdup(before) : NULL;
    lab_init(&lab);
    play_one(&lab, 0, 10, click(1, 1, 0));
    assert_int_equal(setenv("TMPDIR", "/nowhere", 1), 0);
    struct output *output = run(&lab, "cat");
    assert_int_equal(output->status, STATUS_IO);
    assert_contains(output->error.text, "cannot create a temporary file in /nowhere: No such file");
    assert_int_equal(kept != NULL ? setenv("TMPDIR", kept, 1) : unsetenv("TMPDIR"), 0);
    free(kept);
    free(output);
    lab_fini(&lab);
}

TEST(a_log_that_cannot_be_read_is_named)
{
    struct lab lab;
    lab_init(&lab);
    for (uint32_t range = 0; range < RANGES; range++)
        play_one(&lab, range, 10, click(range, 1, 0));
    lab.logs[1].error = STATUS_CORRUPT;
    struct output *output = run(&lab, "sed 's/.*/-/'");
    assert_int_equal(output->status, STATUS_CORRUPT);
    assert_int_equal(output->error.range, 1);
    assert_string_equal(output->error.text, "");
    assert_string_equal(output->printed, "");
    free(output);
    lab_fini(&lab);
}

/* --- Old engines ------------------------------------------------------------------------------ */

#define PLAYERS 200

static bool is_installed(const char *program)
{
    char command[100];
    (void)snprintf(command, sizeof command, "command -v %s >/dev/null", program);
    if (system(command) == 0)
        return true;
    print_message("skipped: %s is missing (./dev install brings it)\n", program);
    return false;
}

/* The old engines allow a claim five seconds, and store the deadline in 32 bits
 * (against/old.lua). */
static bool overflows(uint64_t began_ms, uint64_t t_us, int64_t time_ms)
{
    const uint64_t limit = UINT64_C(1) << 31;
    return t_us / 1000 - began_ms < limit && (uint64_t)time_ms + 5000 - began_ms >= limit;
}

/* Every player claims each position once within a minute; some phones are slow, and some miss.
 * Returns the claims whose deadline overflows, in the format of list_named. */
static char *play_over_the_limit(struct lab *lab, uint64_t began_ms, uint32_t *ret_count)
{
    struct rng rng;
    rng_init(&rng, 7);
    char *expected = NULL;
    size_t bytes = 0;
    FILE *names = open_memstream(&expected, &bytes);
    assert_non_null(names);
    *ret_count = 0;
    for (uint32_t i = 0; i < PLAYERS * GOLD; i++) {
        const uint64_t us = 37500 * (uint64_t)i;
        const uint32_t player = i % PLAYERS, seq = 1 + i / PLAYERS;
        struct action action = click(player, seq, 100 * (int32_t)(seq - 1));
        action.time_ms = (int64_t)((START_US + us) / 1000 - rng_below(&rng, 400));
        if (rng_below(&rng, 4) == 0)
            action.y = 70;
        play_one(lab, player % RANGES, us, action);
        if (overflows(began_ms, START_US + us, action.time_ms)) {
            char text[PLAYER_TEXT_LENGTH + 1];
            player_id_format(text, &action.player);
            (void)fprintf(names, "%s %" PRIu32 "\n", text, seq);
            ++*ret_count;
        }
    }
    assert_int_equal(fclose(names), 0);
    return expected;
}

/* Lists the player and seq of each row of the table. */
static void list_named(const char *table, char named[TEXT_BYTES])
{
    size_t used = 0;
    named[0] = '\0';
    for (const char *line = strchr(table, '\n') + 1; *line != '\0'; line = strchr(line, '\n') + 1) {
        char player[PLAYER_TEXT_LENGTH + 1];
        uint32_t seq;
        assert_int_equal(sscanf(line, "%*d\t\"%*[^\"]\"\t\"harbour\"\t\"%36[^\"]\"\t%" SCNu32 "\t",
                                player, &seq),
                         2);
        used += (size_t)snprintf(named + used, TEXT_BYTES - used, "%s %" PRIu32 "\n", player, seq);
        assert_true(used < TEXT_BYTES);
    }
}

static void assert_names_what_overflows(const char *command)
{
    struct lab lab;
    lab_init(&lab);
    const uint64_t began_ms = START_US / 1000 + 30000 - (UINT64_C(1) << 31);
    uint32_t count;
    char *expected = play_over_the_limit(&lab, began_ms, &count);
    assert_true(count > 100 && count < 200);
    char text[100], *named = malloc(TEXT_BYTES);
    assert_non_null(named);
    (void)snprintf(text, sizeof text, "%" PRIu64, began_ms);
    assert_int_equal(setenv("HUNT_BEGAN_MS", text, 1), 0);
    struct output *output = run(&lab, command);
    assert_string_equal(output->error.text, "");
    (void)snprintf(text, sizeof text, "%d claims: %" PRIu32 " match, %" PRIu32 " differ\n",
                   PLAYERS * GOLD, PLAYERS * GOLD - count, count);
    assert_contains(output->printed, text);
    list_named(output->table, named);
    assert_string_equal(named, expected);
    free(named);
    free(expected);
    free(output);
    lab_fini(&lab);
}

TEST(overflowing_deadlines_are_found_in_a_lua_engine)
{
    if (!is_installed("lua5.1"))
        skip();
    assert_names_what_overflows(
        "lua5.1 docs/clients/against.lua tests/unit/node/replay/against/old.lua judge");
}

TEST(overflows_are_found_in_lua_bytecode)
{
    if (!is_installed("luac5.1"))
        skip();
    assert_names_what_overflows("file=$(mktemp) && trap 'rm \"$file\"' EXIT &&"
                                "luac5.1 -o \"$file\" tests/unit/node/replay/against/old.lua &&"
                                "lua5.1 docs/clients/against.lua \"$file\" judge");
}

TEST(overflows_are_found_in_a_redis_script)
{
    if (!is_installed("redis-check-rdb") || !is_installed("python3"))
        skip();
    assert_names_what_overflows("tests/unit/node/replay/against/redis");
}

/* A block holds 16384. */
TEST(waiting_claims_may_fill_several_blocks)
{
    struct against_waiting waiting;
    against_waiting_init(&waiting);
    for (unsigned round = 0; round < 2; round++) {
        for (unsigned i = 0; i < 40000; i++) {
            struct against_judged *claim = NULL;
            assert_int_equal(against_waiting_add(&waiting, &claim), STATUS_OK);
            assert_int_equal(claim->hlc, 0);
            claim->hlc = waiting.end - 1;
        }
        for (; waiting.first < waiting.end; against_waiting_drop(&waiting))
            assert_int_equal(against_waiting_at(&waiting, waiting.first)->hlc, waiting.first);
    }
    against_waiting_fini(&waiting);
}

TEST(names_beyond_the_limit_are_rejected)
{
    struct against_texts texts;
    uint32_t number = 0;
    char text[16];
    assert_int_equal(against_texts_init(&texts), STATUS_OK);
    for (uint32_t i = 0; i <= AGAINST_TEXTS_MAX; i++) {
        (void)snprintf(text, sizeof text, "%u", i);
        assert_int_equal(against_texts_add(&texts, text, &number),
                         i < AGAINST_TEXTS_MAX ? STATUS_OK : STATUS_FULL);
    }
    assert_int_equal(against_texts_add(&texts, "7", &number), STATUS_OK);
    assert_int_equal(number, 7);
    against_texts_fini(&texts);
}
