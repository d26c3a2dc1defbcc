/* tests/unit/node/hunts/timed_game.h -- A test fixture: a hunt file, played on two ranges through
 * their logs, at times of day. Players are letters, which alternate between the ranges. Every board
 * that a test reads is also checked against ranges that were restored from snapshots. */
#ifndef CAIRN_TESTS_UNIT_NODE_HUNTS_TIMED_GAME_H
#define CAIRN_TESTS_UNIT_NODE_HUNTS_TIMED_GAME_H

#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/epochs/global_board.h"
#include "cluster/ranges/range_pauses.h"
#include "cluster/ranges/range_snapshot.h"
#include "cluster/ranges/version_record.h"
#include "proto/answer_code.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/range_fixture.h"
#include "tests/unit/node/hunts/hunt_text.h"

#define GAME_RANGES  2
#define GAME_PLAYERS 4096
#define GAME_HEAD    "hunt: h\nplane: flat\njoin: {code: HAFEN-K7QX-M2PL, max: 100}\n"

/* Times on 1 December 2027 in UTC, and spans. */
#define SECOND         INT64_C(1000)
#define MINUTE         (60 * SECOND)
#define HOUR           (60 * MINUTE)
#define DAY            (24 * HOUR)
#define AT(hour, mins) (INT64_C(1827619200000) + (hour) * HOUR + (mins) * MINUTE)

static struct game {
    struct range_fixture ranges[GAME_RANGES];
    struct definition_names names;
    struct definition *definition;
    uint32_t version, pauses, seqs[GAME_PLAYERS];
    int64_t now_ms;
    struct global_board *board;
} game;

static inline void game_wait(int64_t until_ms)
{
    assert_true(until_ms >= game.now_ms);
    game.now_ms = until_ms;
}

static inline uint64_t game_epoch(void)
{
    return (uint64_t)game.now_ms / EPOCH_MS;
}

/* Player `number` has it in its first two bytes, and belongs to range number % 2. */
static inline struct player_id game_player(unsigned number)
{
    struct player_id id = {.bytes = {(uint8_t)(number >> 8), (uint8_t)number}};
    while (hash_range(hash_player(&id), GAME_RANGES) != number % GAME_RANGES)
        id.bytes[2]++;
    return id;
}

static inline const struct range_applied *game_apply(unsigned range, struct record record)
{
    record.level = LEVEL_NEWEST;
    record.stamp = hlc_from_us((uint64_t)game.now_ms * 1000);
    const struct range_applied *applied =
        range_fixture_apply(&game.ranges[range % GAME_RANGES], &record);
    assert_false(applied->ignored);
    return applied;
}

static inline struct engine *game_engine(unsigned player)
{
    return range_state_engine(game.ranges[player % GAME_RANGES].state);
}

/* Publishes the next version, from the present epoch on. */
static inline void game_publish(const char *file)
{
    static const uint64_t first_epochs[TREASURE_NUMBERS_MAX];
    definition_free(game.definition);
    game.definition = read_good(file);
    assert_int_equal(definition_number(game.definition, &game.names), STATUS_OK);
    struct record record = {
        .kind = RECORD_VERSION, .version = ++game.version, .epoch = game_epoch()};
    uint8_t *body = version_body_encode_whole(&record, 0, game.definition, first_epochs);
    for (unsigned range = 0; range < GAME_RANGES; range++) {
        if (range_state_open_epoch(game.ranges[range].state) < game_epoch())
            (void)game_apply(range,
                             (struct record){.kind = RECORD_CLOSE, .epoch = game_epoch() - 1});
        (void)game_apply(range, record);
    }
    free(body);
}

static inline void game_end(void)
{
    for (unsigned range = 0; range < GAME_RANGES; range++)
        range_fixture_fini(&game.ranges[range]);
    definition_free(game.definition);
    global_board_release(game.board);
}

static inline void game_join(unsigned player, const char *division)
{
    struct player_command command;
    struct player_entry entry = {0};
    memcpy(entry.division.text, division, strlen(division) + 1);
    player_command_set_entry(&command, &entry);
    memset(command.body, 0x7f, ENTER_NAME_AT); /* any number of join slots */
    const struct record record = {.kind = RECORD_OWN_ENTER,
                                  .player = game_player(player),
                                  .body = command.body,
                                  .body_bytes = command.bytes};
    assert_int_equal(game_apply(player, record)->done.status, STATUS_OK);
}

/* Begins at midnight, when each of `players` joins. */
static inline void game_begin(const char *file, const char *players)
{
    game = (struct game){.now_ms = AT(0, 0)};
    for (unsigned range = 0; range < GAME_RANGES; range++)
        range_fixture_init(&game.ranges[range], range, GAME_RANGES, GAME_PLAYERS);
    game_publish(file);
    for (; *players != '\0'; players++)
        game_join((unsigned)*players, "");
}

/* Pauses the hunt now. */
static inline void game_pause(void)
{
    uint8_t body[sizeof(uint64_t)];
    const struct record record =
        range_pause_record(0, ++game.pauses, (uint64_t)game.now_ms * 1000, body);
    for (unsigned range = 0; range < GAME_RANGES; range++)
        (void)game_apply(range, record);
}

/* Resumes it at the start of an epoch, with the amendment that the system group makes. */
static inline void game_resume(int64_t at_ms, bool extends)
{
    struct amendment amendment = amendment_of(game.definition, game.version);
    amendment.resumes = game.pauses;
    amendment.paused_at_ms = range_state_paused_at_ms(game.ranges[0].state, 0);
    amendment.keeps_times = !extends;
    uint8_t body[VERSION_AMENDED_BYTES];
    version_body_encode_amended(game.pauses, &amendment, body);
    game_wait(at_ms);
    game.version++;
    for (unsigned range = 0; range < GAME_RANGES; range++)
        (void)game_apply(range, (struct record){.kind = RECORD_VERSION,
                                                .version = game.version,
                                                .epoch = game_epoch(),
                                                .body = body,
                                                .body_bytes = sizeof body});
}

static inline const struct treasure *game_treasure(const char *id)
{
    struct name name;
    assert_int_equal(name_set(&name, id, strlen(id)), STATUS_OK);
    const struct treasure *treasure = timer_treasure(game.definition, &name);
    assert_non_null(treasure);
    return treasure;
}

/* The claim that finds the treasure, made at `time_ms`. */
static inline struct action game_action(unsigned player, const char *id, int64_t time_ms)
{
    const struct treasure *treasure = game_treasure(id);
    return (struct action){
        .kind = ACTION_CLAIM,
        .seq = ++game.seqs[player],
        .player = game_player(player),
        .time_ms = time_ms,
        .x = treasure->x,
        .placeless = treasure->placeless,
        .code = treasure->answer_count > 0 ? treasure->answers[0].code : treasure->code,
    };
}

static inline struct result game_send(unsigned player, const struct action *action)
{
    return game_apply(player, sample_actions(action, 1))->results[0];
}

/* Sends now what was made at `time_ms`. */
static inline struct result game_deliver(unsigned player, const char *id, int64_t time_ms)
{
    const struct action action = game_action(player, id, time_ms);
    return game_send(player, &action);
}

static inline struct result game_claim(unsigned player, const char *id, int64_t at_ms)
{
    game_wait(at_ms);
    return game_deliver(player, id, at_ms);
}

static inline struct result game_tip(unsigned player, const char *id, int64_t at_ms)
{
    game_wait(at_ms);
    struct action action = game_action(player, id, at_ms);
    action.code = (struct code){""};
    action.placeless = true;
    action.request = REQUEST_TIP;
    action.tip = 1;
    action.treasure = action_name_hash(&game_treasure(id)->id);
    return game_send(player, &action);
}

/* Sends now an answer that was typed at `time_ms`. */
static inline struct result game_answer(unsigned player, const char *id, const char *text,
                                        int64_t time_ms)
{
    struct action action = game_action(player, id, time_ms);
    const struct name *name = &game_treasure(id)->id;
    action.request = REQUEST_ANSWER;
    action.treasure = action_name_hash(name);
    answer_text_set(&action.answer, text, strlen(text));
    assert_int_equal(answer_code(&action.code, name, text, strlen(text)), STATUS_OK);
    return game_send(player, &action);
}

#define assert_outcome(result, name) assert_string_equal(outcome_name((result).outcome), name)
#define game_find(player, id, at_ms) assert_outcome(game_claim(player, id, at_ms), "found")

static inline struct engine_corrected game_correct(unsigned player, struct correction correction)
{
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    correction.player = game_player(player);
    correction_write(&correction, body, &record);
    const struct engine_corrected corrected = *game_apply(player, record)->corrected;
    const uint32_t last_seq = engine_last_seq(game_engine(player), 0, &correction.player);
    game.seqs[player] = last_seq > game.seqs[player] ? last_seq : game.seqs[player];
    return corrected;
}

static inline struct engine_corrected game_repair(unsigned player, int64_t start_ms,
                                                  int64_t finish_ms)
{
    return game_correct(
        player,
        (struct correction){.kind = CORRECTION_TIME, .start_ms = start_ms, .finish_ms = finish_ms});
}

/* The player gets the id of `other`, who must belong to the same range. */
static inline void game_erase(unsigned player, unsigned other)
{
    const struct player_id id = game_player(other);
    const struct record record = {.kind = RECORD_ERASE,
                                  .player = game_player(player),
                                  .body = id.bytes,
                                  .body_bytes = sizeof id.bytes};
    assert_int_equal(game_apply(player, record)->done.status, STATUS_OK);
}

static inline enum status game_set_division(unsigned player, const char *id)
{
    const struct record record = {.kind = RECORD_DIVISION,
                                  .player = game_player(player),
                                  .body = (const uint8_t *)id,
                                  .body_bytes = strlen(id)};
    return game_apply(player, record)->done.status;
}

/* Valid until the next call. */
static inline const struct player_page *game_page(unsigned player)
{
    static struct player_page page;
    const struct range_state *state = game.ranges[player % GAME_RANGES].state;
    const struct player_id id = game_player(player);
    const struct moment moment = {.hlc = hlc_from_us((uint64_t)game.now_ms * 1000),
                                  .level = LEVEL_NEWEST,
                                  .paused = range_state_paused(state),
                                  .paused_at_ms = range_state_paused_at_ms(state, 0)};
    engine_player(game_engine(player), 0, &id, &moment, &page);
    return &page;
}

/* Returns the ids that are open to the player, and after a slash how many remain. */
static inline const char *game_open(unsigned player)
{
    static char text[256];
    const struct player_page *page = game_page(player);
    char *end = text;
    for (uint16_t i = 0; i < page->open_count; i++)
        end = stpcpy(stpcpy(end, game.definition->treasures[page->open[i]].id.text), " ");
    (void)snprintf(end, 8, "/%u", (unsigned)page->remaining);
    return text;
}

static inline struct range_state *game_restored(unsigned range)
{
    struct range_state *state =
        range_fixture_restored(&game.ranges[range], range, GAME_RANGES, GAME_PLAYERS);
    assert_int_equal(engine_digest(range_state_engine(state)), engine_digest(game_engine(range)));
    return state;
}

/* Closes the epoch, and returns the board of all ranges. It is valid until the next call. */
static inline const struct global_board *game_merge(void)
{
    const struct record close = {.kind = RECORD_CLOSE, .epoch = game_epoch()};
    struct summary *summaries[GAME_RANGES];
    for (unsigned range = 0; range < GAME_RANGES; range++) {
        struct range_fixture *fixture = &game.ranges[range];
        struct range_state *own = fixture->state, *restored = game_restored(range);
        fixture->state = restored;
        const struct range_applied *applied = game_apply(range, close);
        struct summary *expected = summary_hold(applied->summaries[applied->summary_count - 1]);
        fixture->state = own;
        applied = game_apply(range, close);
        summaries[range] = applied->summaries[applied->summary_count - 1];
        assert_true(summary_equal(summaries[range], expected));
        summary_release(expected);
        range_state_free(restored);
    }
    game.now_ms = (int64_t)(close.epoch + 1) * EPOCH_MS;
    global_board_release(game.board);
    const struct global_input input = {
        .from = close.epoch, .through = close.epoch, .ranges = GAME_RANGES, .summaries = summaries};
    assert_int_equal(global_board_new(&input, &game.board), STATUS_OK);
    return game.board;
}

/* Prints the entries as "RANK PLAYER SCORE[ MM:SS][ DIVISION RANK]", separated by commas. */
static inline const char *game_print(const struct global_hunt *hunt)
{
    static char text[1024];
    FILE *out = fmemopen(text, sizeof text, "w");
    text[0] = '\0';
    for (uint32_t i = 0; i < hunt->entry_count; i++) {
        const struct global_entry *one = &hunt->entries[i];
        const unsigned seconds = board_stamp_seconds(one->entry.hlc);
        (void)fprintf(out, "%s%u %c %u", i > 0 ? ", " : "", (unsigned)one->rank,
                      one->entry.player.bytes[1], (unsigned)one->entry.score);
        if (seconds != 0)
            (void)fprintf(out, " %u:%02u", seconds / 60, seconds % 60);
        if (one->division != 0)
            (void)fprintf(out, " %s %u", global_entry_division(hunt, one), one->division_rank);
    }
    (void)fclose(out);
    return text;
}

static inline const char *game_board(void)
{
    return game_print(global_board_hunt(game_merge(), 0));
}

static inline const struct global_hunt *game_frozen_hunt(void)
{
    uint64_t last = 0;
    assert_true(definition_frozen(game.definition, EPOCH_MS, &last));
    return global_board_hunt(global_board_frozen(game_merge(), 0, last), 0);
}

#endif
