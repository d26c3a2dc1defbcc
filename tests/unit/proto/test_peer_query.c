/* tests/unit/proto/test_peer_query.c -- Query replies are bounded: the longest fits into one
 * message, and a longer one is rejected before allocating. */
#include <stdlib.h>
#include <string.h>

#include "cluster/values/effects.h"
#include "proto/peer_query.h"
#include "tests/lib/sample_photos.h"
#include "tests/lib/test.h"

static struct treasure_report treasures[TREASURE_NUMBERS_MAX];
static struct award_winner winners[SCATTER_LIMIT_MAX];
static struct neighbour neighbours[SCATTER_LIMIT_MAX];

static const struct query_reply_message awards = {.kind = SCATTER_AWARDS,
                                                  .treasures = treasures,
                                                  .treasure_count = TREASURE_NUMBERS_MAX,
                                                  .winners = winners,
                                                  .winner_count = SCATTER_LIMIT_MAX};
static const struct query_reply_message around = {.kind = SCATTER_AROUND,
                                                  .above = neighbours,
                                                  .above_count = SCATTER_LIMIT_MAX,
                                                  .below = neighbours,
                                                  .below_count = SCATTER_LIMIT_MAX};

static uint16_t numbers[LIST_TREASURES_MAX];
static struct list_line lines[SCATTER_LIMIT_MAX];
static struct query_reply_message players = {.kind = SCATTER_PLAYERS, .lines = lines};
static const struct query_reply_message finders = {
    .kind = SCATTER_FINDERS, .lines = lines, .line_count = SCATTER_LIMIT_MAX};
static const struct query_reply_message wrong_answers = {
    .kind = SCATTER_WRONG_ANSWERS, .lines = lines, .line_count = SCATTER_LIMIT_MAX};

static struct hunt_event events[QUERY_LIMIT_MAX];
static const struct event_positions positions;
static struct query_reply_message happened = {.kind = SCATTER_EVENTS,
                                              .events = events,
                                              .event_count = QUERY_LIMIT_MAX,
                                              .reached = &positions};

/* Enough players to reach a reply's limit of treasures. */
static int fill_lines(void **state)
{
    (void)state;
    for (uint32_t i = 0; i < SCATTER_LIMIT_MAX; i++)
        lines[i] = (struct list_line){.position = {.hlc = i},
                                      .outcome = OUTCOME_WON,
                                      .treasures = numbers,
                                      .counted = true,
                                      .seen_s = 1,
                                      .generation = 1};
    for (uint32_t i = 0; i < SCATTER_LIMIT_MAX; i++) {
        memset(lines[i].name.text, 'n', PLAYER_NAME_BYTES_MAX);
        answer_text_set(&lines[i].answer, lines[i].name.text, PLAYER_NAME_BYTES_MAX);
    }
    for (uint32_t i = 0; i < LIST_TREASURES_MAX / TREASURE_NUMBERS_MAX; i++)
        lines[i].won = TREASURE_NUMBERS_MAX;
    players.line_count = SCATTER_LIMIT_MAX;
    /* All ranges, and as many names as fit into a reply. */
    memset(&happened.ranges, 0xff, sizeof happened.ranges);
    for (uint32_t i = 0; i < QUERY_LIMIT_MAX; i++) {
        events[i] = (struct hunt_event){.type = HUNT_EVENT_WON, .hlc = i};
        memset(events[i].name.text, 'n', HUNT_EVENT_TEXTS_MAX / QUERY_LIMIT_MAX);
    }
    return 0;
}

TEST_GROUP_FIXTURE(fill_lines, NULL);

static const struct query_reply_message *const longest_of[] = {&awards,  &around,        &players,
                                                               &finders, &wrong_answers, &happened};
#define KINDS (sizeof longest_of / sizeof longest_of[0])

/* The caller owns the bytes. */
static struct writer write_answer(const struct query_reply_message *reply)
{
    const size_t capacity = peer_query_reply_bytes(reply);
    uint8_t *data = malloc(capacity);
    assert_non_null(data);
    struct writer writer;
    writer_init(&writer, data, capacity);
    peer_query_reply_write(reply, &writer);
    assert_true(writer_ok(&writer));
    return writer;
}

static bool read_answer(const struct writer *written, struct query_reply_message *reply,
                        struct arena *arena)
{
    struct reader reader;
    reader_init(&reader, written->data, written->used);
    return peer_query_reply_read(reply, arena, &reader) && reader_ok(&reader) &&
           reader_left(&reader) == 0;
}

TEST(the_longest_answers_are_shorter_than_a_chunk)
{
    for (uint32_t i = 0; i < KINDS; i++) {
        const struct query_reply_message *longest = longest_of[i];
        struct writer written = write_answer(longest);
        struct query_reply_message read;
        struct arena arena;
        arena_init(&arena);
        assert_true(written.used < SNAPSHOT_CHUNK_BYTES_MAX);
        assert_true(read_answer(&written, &read, &arena));
        assert_int_equal(read.treasure_count, longest->treasure_count);
        assert_int_equal(read.winner_count, longest->winner_count);
        assert_int_equal(read.above_count, longest->above_count);
        assert_int_equal(read.below_count, longest->below_count);
        assert_int_equal(read.line_count, longest->line_count);
        assert_int_equal(read.event_count, longest->event_count);
        arena_fini(&arena);
        free(written.data);
    }
}

/* The first count follows u64 number, u8 kind, 128 bytes of ranges and a timestamp. In lists, a
 * position and a flag precede it too. */
#define COUNT_AT       145
#define LINES_COUNT_AT (COUNT_AT + 13)
/* Events follow a flag and one stamp per range. */
#define EVENTS_COUNT_AT (COUNT_AT + 1 + RANGES_MAX * 8)

TEST(a_count_beyond_the_bounds_is_refused)
{
    for (uint32_t i = 0; i < KINDS; i++) {
        const size_t at = i < 2 ? COUNT_AT : i < 5 ? LINES_COUNT_AT : EVENTS_COUNT_AT;
        struct writer written = write_answer(longest_of[i]);
        struct query_reply_message read;
        struct arena arena;
        arena_init(&arena);
        written.data[at]++;
        assert_false(read_answer(&written, &read, &arena));
        written.data[at + 3] = 0xff;
        assert_false(read_answer(&written, &read, &arena));
        assert_true(arena_bytes(&arena) == 0 || longest_of[i] == &happened);
        arena_fini(&arena);
        free(written.data);
    }
}

/* Paging from the last row must make progress. */
TEST(rows_whose_positions_do_not_ascend_are_rejected)
{
    struct query_reply_message read;
    struct arena arena;
    arena_init(&arena);
    lines[1].position.hlc = 0;
    struct writer written = write_answer(&finders);
    lines[1].position.hlc = 1;
    assert_false(read_answer(&written, &read, &arena));
    arena_fini(&arena);
    free(written.data);
}

/* Replaces the query by what a peer reads. Returns its size, or 0 if the peer rejects it. */
static size_t pass_query(struct query_message *query, struct arena *arena)
{
    static uint8_t data[16384];
    struct writer writer;
    struct reader reader;
    assert_true(peer_query_bytes(query) <= sizeof data);
    writer_init(&writer, data, peer_query_bytes(query));
    peer_query_write(query, &writer);
    assert_true(writer_ok(&writer));
    *query = (struct query_message){0};
    reader_init(&reader, data, writer.used);
    return peer_query_read(query, arena, &reader) && reader_done(&reader) ? writer.used : 0;
}

TEST(the_cutoff_of_awards_is_optional)
{
    size_t sizes[2];
    for (uint64_t before = 0; before < 2; before++) {
        struct query_message query = {.kind = SCATTER_AWARDS, .limit = 1, .before = before};
        sizes[before] = pass_query(&query, NULL);
        assert_int_equal(query.before, before);
    }
    assert_int_equal(sizes[1], sizes[0] + sizeof(uint64_t));
}

TEST(the_order_of_players_is_optional)
{
    struct query_message query = {.kind = SCATTER_PLAYERS, .limit = 1};
    const size_t plain = pass_query(&query, NULL);
    assert_int_equal(query.order, PLAYERS_PLAIN);
    for (enum players_order order = PLAYERS_JOINED; order <= PLAYERS_WRONG_CODES; order++) {
        query.order = order;
        assert_int_equal(pass_query(&query, NULL), plain + 1);
        assert_int_equal(query.order, order);
    }
    query.order++;
    assert_int_equal(pass_query(&query, NULL), 0);
}

TEST(a_query_for_wrong_answers_may_name_a_player_and_select_late_ones)
{
    const size_t plain =
        pass_query(&(struct query_message){.kind = SCATTER_WRONG_ANSWERS, .limit = 1}, NULL);
    for (unsigned flags = 0; flags < 4; flags++) {
        const bool late = flags % 2 == 1, one_player = flags >= 2;
        struct query_message query = {
            .kind = SCATTER_WRONG_ANSWERS, .limit = 1, .late = late, .one_player = one_player};
        assert_int_equal(pass_query(&query, NULL), plain + late + one_player * sizeof query.player);
        assert_int_equal(query.late, late);
        assert_int_equal(query.one_player, one_player);
    }
}

TEST(a_query_for_finders_may_select_the_sold_out_claims)
{
    struct query_message query = {.kind = SCATTER_FINDERS, .limit = 1};
    const size_t plain = pass_query(&query, NULL);
    assert_false(query.sold_out);
    query.sold_out = true;
    assert_int_equal(pass_query(&query, NULL), plain + 1);
    assert_true(query.sold_out);
}

TEST(a_player_has_counts_only_if_they_were_requested)
{
    for (unsigned flags = 0; flags < 64; flags++) {
        const struct list_line line = {.banned = flags % 2 == 1,
                                       .counted = flags % 4 >= 2,
                                       .own_name = flags % 8 >= 4,
                                       .erased = flags % 16 >= 8,
                                       .seen_s = flags % 32 >= 16 ? UINT32_MAX : 0,
                                       .generation = flags >= 32 ? 3 : 0,
                                       .joined = UINT64_MAX,
                                       .misses = 2,
                                       .wrong_codes = UINT32_MAX};
        struct query_reply_message reply = {
            .kind = SCATTER_PLAYERS, .lines = &line, .line_count = 1};
        struct writer written = write_answer(&reply);
        struct arena arena;
        arena_init(&arena);
        assert_true(read_answer(&written, &reply, &arena));
        assert_int_equal(reply.lines->banned, line.banned);
        assert_int_equal(reply.lines->counted, line.counted);
        assert_int_equal(reply.lines->own_name, line.own_name);
        assert_int_equal(reply.lines->erased, line.erased);
        assert_int_equal(reply.lines->seen_s, line.seen_s);
        assert_int_equal(reply.lines->generation, line.generation);
        assert_int_equal(reply.lines->joined, line.counted ? line.joined : 0);
        assert_int_equal(reply.lines->misses, line.counted ? line.misses : 0);
        assert_int_equal(reply.lines->wrong_codes, line.counted ? line.wrong_codes : 0);
        arena_fini(&arena);
        free(written.data);
    }
}

TEST(only_a_find_or_a_gift_has_a_how)
{
    for (unsigned i = 0; i < 4 * HOW_COUNT; i++) {
        const struct list_line line = {.how = (uint8_t)(i / 4),
                                       .voided = i % 2 == 1,
                                       .banned = i % 3 == 0,
                                       .erased = i % 3 == 1,
                                       .as_of = i % 5,
                                       .outcome = i % 4 < 2 ? OUTCOME_FOUND : OUTCOME_WON};
        struct query_reply_message reply = {
            .kind = SCATTER_FINDERS, .lines = &line, .line_count = 1};
        struct writer written = write_answer(&reply);
        struct arena arena;
        arena_init(&arena);
        const bool valid =
            line.outcome == OUTCOME_FOUND || line.how == HOW_CLAIMED || line.how == HOW_GRANTED;
        assert_int_equal(read_answer(&written, &reply, &arena), valid);
        assert_true(!valid || (reply.lines->how == line.how && reply.lines->voided == line.voided));
        assert_true(!valid ||
                    (reply.lines->banned == line.banned && reply.lines->erased == line.erased &&
                     reply.lines->as_of == line.as_of));
        arena_fini(&arena);
        free(written.data);
    }
}

TEST(events_keep_their_options_marks_and_hashes)
{
    static const struct hunt_event_texts hash = {.key = {"0123456789abcdef0123456789abcdef"}};
    static const struct hunt_event sent[] = {
        {.type = HUNT_EVENT_FOUND, .hlc = 1, .how = HOW_GRANTED, .banned = true},
        {.type = HUNT_EVENT_ERASED, .hlc = 2, .texts = &hash}};
    const uint32_t types = HUNT_EVENTS_ALL | HUNT_EVENTS_SKIP_BANNED | HUNT_EVENTS_MARK_BANNED;
    struct query_message query = {
        .kind = SCATTER_EVENTS, .limit = 1, .types = types, .until = 1, .cursor = &positions};
    struct query_reply_message reply = {.kind = SCATTER_EVENTS,
                                        .ranges = {{1}},
                                        .events = sent,
                                        .event_count = 2,
                                        .reached = &positions};
    struct writer written = write_answer(&reply);
    struct arena arena;
    arena_init(&arena);
    assert_true(pass_query(&query, &arena) > 0);
    assert_int_equal(query.types, types);
    assert_true(read_answer(&written, &reply, &arena));
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(reply.events[i].type, sent[i].type);
        assert_int_equal(reply.events[i].banned, sent[i].banned);
        assert_int_equal(reply.events[i].how, sent[i].how);
    }
    assert_string_equal(reply.events[1].texts->key.text, hash.key.text);
    arena_fini(&arena);
    free(written.data);
}

TEST(only_a_void_or_an_adjustment_arrives_with_a_shown_reason)
{
    static const struct hunt_event_texts shown = {.reason.shown = true};
    for (enum hunt_event_type type = HUNT_EVENT_VOIDED; type < HUNT_EVENT_TYPES; type++) {
        const struct hunt_event sent = {.type = type, .hlc = 1, .texts = &shown};
        struct query_reply_message reply = {.kind = SCATTER_EVENTS,
                                            .ranges = {{1}},
                                            .events = &sent,
                                            .event_count = 1,
                                            .reached = &positions};
        struct writer written = write_answer(&reply);
        struct arena arena;
        arena_init(&arena);
        const bool read = read_answer(&written, &reply, &arena);
        assert_int_equal(read, type == HUNT_EVENT_VOIDED || type == HUNT_EVENT_ADJUSTED);
        assert_true(!read || (reply.events[0].type == type && reply.events[0].texts->reason.shown));
        arena_fini(&arena);
        free(written.data);
    }
}

TEST(usage_is_bounded_by_the_number_of_hunts)
{
    const struct hunt_usage usage[HUNTS_MAX] = {
        [HUNTS_MAX - 1] = {1, 2, 3, UINT64_MAX, 5, {6, UINT64_MAX, 8}}};
    struct query_reply_message reply = {
        .kind = SCATTER_USAGE, .usage = usage, .usage_count = HUNTS_MAX, .has_throttled = true};
    struct writer written = write_answer(&reply);
    struct arena arena;
    arena_init(&arena);
    assert_true(read_answer(&written, &reply, &arena));
    assert_true(reply.has_throttled);
    assert_int_equal(reply.usage_count, HUNTS_MAX);
    assert_memory_equal(reply.usage, usage, sizeof usage);
    assert_int_equal(written.data[COUNT_AT], 7); /* the flags */
    written.data[COUNT_AT] = 3;
    assert_false(read_answer(&written, &reply, &arena));
    written.data[COUNT_AT] = 7;
    written.data[COUNT_AT + 1]++;
    put_bytes(&written, usage, 8 * sizeof(uint64_t));
    assert_true(writer_ok(&written));
    assert_false(read_answer(&written, &reply, &arena));
    arena_fini(&arena);
    free(written.data);
}

TEST(the_full_flag_of_wrong_answers_round_trips)
{
    struct query_reply_message reply = {.kind = SCATTER_WRONG_ANSWERS, .full = true};
    struct writer written = write_answer(&reply);
    struct arena arena;
    arena_init(&arena);
    assert_true(read_answer(&written, &reply, &arena));
    assert_true(reply.full && !reply.final);
    arena_fini(&arena);
    free(written.data);
}

TEST(a_query_for_photos_may_name_a_player_or_every_hunt)
{
    for (unsigned flags = 0; flags < 4; flags++) {
        const struct player_id player = {{flags >= 2}};
        struct query_message query = {.kind = SCATTER_PHOTOS,
                                      .limit = 1,
                                      .every_hunt = flags % 2 == 1,
                                      .one_player = flags >= 2,
                                      .player = player};
        assert_int_not_equal(pass_query(&query, NULL), 0);
        assert_int_equal(query.every_hunt, flags % 2 == 1);
        assert_int_equal(query.one_player, flags >= 2);
        assert_memory_equal(&query.player, &player, sizeof player);
    }
}

TEST(the_longest_list_of_photos_keeps_its_rows_and_its_bound)
{
    static struct list_line photos[SCATTER_LIMIT_MAX];
    for (uint32_t i = 0; i < SCATTER_LIMIT_MAX; i++) {
        photos[i].position.hlc = i;
        photos[i].name = lines[i].name;
        photos[i].banned = i % 2 == 1;
        photos[i].seq = UINT32_MAX - i;
        photos[i].treasure = TREASURE_NUMBERS_MAX - 1;
        photos[i].photo = sample_photo((uint8_t)i, i);
        photos[i].photo_days = 365;
        photos[i].instance = UINT64_MAX - i;
    }
    const struct query_reply_message sent = {.kind = SCATTER_PHOTOS,
                                             .lines = photos,
                                             .line_count = SCATTER_LIMIT_MAX,
                                             .applied = UINT64_MAX - 1};
    struct writer written = write_answer(&sent);
    struct query_reply_message read;
    struct arena arena;
    arena_init(&arena);
    assert_in_range(written.used, 0, SNAPSHOT_CHUNK_BYTES_MAX - 1);
    assert_true(read_answer(&written, &read, &arena));
    assert_int_equal(read.applied, sent.applied);
    assert_int_equal(read.line_count, SCATTER_LIMIT_MAX);
    for (uint32_t i = 0; i < SCATTER_LIMIT_MAX; i++) {
        const struct list_line *line = &read.lines[i];
        assert_string_equal(line->name.text, photos[i].name.text);
        assert_int_equal(line->banned, photos[i].banned);
        assert_int_equal(line->seq, photos[i].seq);
        assert_int_equal(line->treasure, photos[i].treasure);
        assert_int_equal(line->photo_days, photos[i].photo_days);
        assert_int_equal(line->instance, photos[i].instance);
        assert_memory_equal(&line->photo, &photos[i].photo, sizeof line->photo);
    }
    /* An emptied row is never sent. The size ends the message. */
    memset(written.data + written.used - 4, 0, 4);
    assert_false(read_answer(&written, &read, &arena));
    arena_fini(&arena);
    free(written.data);
}
