/* tests/unit/node/relay/test_relay.c -- Tests of cairn-relay's feed parsing, deduplication and
 * signing. tests/integration/test_relay.py tests the whole program. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "node/relay/erasure_group.h"
#include "node/relay/event.h"
#include "node/relay/new_run.h"
#include "node/relay/position.h"
#include "node/relay/position_file.h"
#include "node/relay/sse.h"
#include "node/relay/time_text.h"
#include "node/relay/webhook_sign.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

/* --- Streams ---------------------------------------------------------------------------------- */

/* Parses a stream in chunks, and compares its events, written as "data@id;", with `expected`. */
static void assert_events(const char *stream, const char *expected)
{
    static struct sse sse;
    const size_t length = strlen(stream);
    for (size_t portion = 1; portion <= length; portion++) {
        char seen[256] = "";
        size_t used = 0;
        sse = (struct sse){.id = ""};
        sse_begin(&sse);
        for (size_t at = 0; at < length; at += portion) {
            const size_t left = length - at;
            struct sse_bytes read = {stream + at, left < portion ? left : portion}, data;
            while (sse_next(&sse, &read, &data) == SSE_EVENT)
                used += (size_t)snprintf(seen + used, sizeof seen - used, "%.*s@%s;",
                                         (int)data.bytes, data.data, sse.id);
        }
        assert_string_equal(seen, expected);
    }
}

TEST(an_event_stream_is_parsed_however_it_is_split)
{
    assert_events("retry: 2000\n\ndata: {\"a\":1}\n\nid: c.7\ndata: b\n\n: still here\n\n",
                  "{\"a\":1}@;b@c.7;");
    assert_events("id: c.7\r\ndata:b\r\n\r\ndata: c\r\rdata\n\n", "b@c.7;c@c.7;@c.7;");
    assert_events("\xef\xbb\xbf"
                  "data: b\ndata: c\nevent: x\nother\n\n",
                  "b\nc@;");
    assert_events("id: c.7\n\nid\ndata: b\n\n", "@c.7;b@;");
}

TEST(a_truncated_event_and_its_id_are_discarded)
{
    assert_events("id: c.7\ndata: b\n\nid: c.9\ndata: c\n", "b@c.7;");
    assert_events("data: {\"a\":", "");
}

TEST(the_retry_field_sets_a_bounded_reconnection_delay)
{
    static struct sse sse;
    struct sse_bytes data, read = {"retry: 2000\nretry: soon\n", 24};
    sse_begin(&sse);
    assert_int_equal(sse.retry_ms, SSE_RETRY_NONE);
    assert_int_equal(sse_next(&sse, &read, &data), SSE_WAITS);
    assert_int_equal(sse.retry_ms, 2000);
    read = (struct sse_bytes){"retry: 99999999999999\n", 22};
    assert_int_equal(sse_next(&sse, &read, &data), SSE_WAITS);
    assert_int_equal(sse.retry_ms, SSE_RETRY_MAX);
}

TEST(an_oversized_event_breaks_the_stream)
{
    static struct sse sse;
    static char line[SSE_BYTES_MAX + 1];
    memset(line, 'x', sizeof line);
    struct sse_bytes data, read = {line, sizeof line};
    sse_begin(&sse);
    assert_int_equal(sse_next(&sse, &read, &data), SSE_BROKEN);

    sse_begin(&sse);
    line[snprintf(line, sizeof line, "data:")] = 'x';
    line[SSE_BYTES_MAX / 2] = '\n';
    for (int i = 0; i < 2; i++) {
        read = (struct sse_bytes){line, SSE_BYTES_MAX / 2 + 1};
        assert_int_equal(sse_next(&sse, &read, &data), SSE_WAITS);
    }
    read = (struct sse_bytes){line, SSE_BYTES_MAX / 2 + 1};
    assert_int_equal(sse_next(&sse, &read, &data), SSE_BROKEN);
}

/* --- Events ----------------------------------------------------------------------------------- */

#define PLAYER "\"player\":\"d8d61fe0-83d7-4e14-b4d0-36c897f5a33a\""

static enum status read_text(struct relay_event *event, const char *text)
{
    return event_read(event, text, strlen(text));
}

TEST(an_event_is_identified_by_range_and_stamp)
{
    struct relay_event event;
    assert_int_equal(read_text(&event,
                               "{\"id\":\"3-7362692357835874304\",\"type\":\"found\",\"range\":3,"
                               "\"hlc\":\"7362692357835874304\",\"time_ms\":1797532313924,"
                               "\"later\":[]," PLAYER "}"),
                     STATUS_OK);
    assert_int_equal(event.range, 3);
    assert_true(event.hlc == UINT64_C(7362692357835874304));
    assert_true(event.time_ms == UINT64_C(1797532313924));
    assert_string_equal(event.type, "found");
    assert_string_equal(event.id, "3-7362692357835874304");
}

TEST(other_messages_are_skipped_or_rejected)
{
    static const char *const refused[] = {
        "",
        "[]",
        "{",
        "{\"id\":\"3-8\",\"type\":\"found\",\"range\":3,\"hlc\":\"7\"," PLAYER "}",
        "{\"id\":\"3-7\",\"type\":\"found\",\"range\":3,\"hlc\":7," PLAYER "}",
        "{\"id\":\"1024-7\",\"type\":\"found\",\"range\":1024,\"hlc\":\"7\"," PLAYER "}",
        "{\"id\":\"3-7\",\"type\":\"a\\\"b\",\"range\":3,\"hlc\":\"7\"," PLAYER "}",
        "{\"id\":\"3-7\",\"type\":\"found\",\"range\":3,\"hlc\":\"7\",\"name\":\"Anna\"}",
    };
    struct relay_event event;
    assert_int_equal(read_text(&event, "{\"type\":\"state\",\"play\":\"open\"}"), STATUS_NOT_FOUND);
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++)
        assert_int_equal(read_text(&event, refused[i]), STATUS_INVALID);
}

#define OLD_HASH    "00112233445566778899aabbccddeeff"
#define PLAYER_HASH "889aa714173ddef6c6208dad3f1adae7"

/* `hash` is a JSON value. */
static enum status read_erasure(struct relay_event *event, const char *hash)
{
    static char text[256];
    (void)snprintf(text, sizeof text,
                   "{\"id\":\"3-7\",\"type\":\"erased\",\"range\":3,\"hlc\":\"7\"," PLAYER
                   ",\"was_hash\":%s}",
                   hash);
    return read_text(event, text);
}

TEST(an_erasure_needs_the_hash_of_the_old_id)
{
    static const char *const invalid[] = {"null",
                                          "7",
                                          "\"\"",
                                          "\"0011\"",
                                          "\"" OLD_HASH "0\"",
                                          "\"" OLD_HASH "}\"",
                                          "\"00112233445566778899AABBCCDDEEFF\""};
    struct relay_event event;
    for (size_t i = 0; i < sizeof invalid / sizeof invalid[0]; i++)
        assert_int_equal(read_erasure(&event, invalid[i]), STATUS_INVALID);
    assert_int_equal(read_erasure(&event, "\"" OLD_HASH "\""), STATUS_OK);
    assert_true(event_is_erasure(&event));
    assert_string_equal(event.was_hash, OLD_HASH);
}

TEST(dependent_erasures_do_not_share_a_group)
{
    static struct erasure_group group;
    struct relay_event first, of_replacement;
    assert_int_equal(read_erasure(&first, "\"" OLD_HASH "\""), STATUS_OK);
    assert_int_equal(read_erasure(&of_replacement, "\"" PLAYER_HASH "\""), STATUS_OK);
    erasure_group_add(&group, &first);
    assert_false(erasure_group_accepts(&group, &first));
    assert_false(erasure_group_accepts(&group, &of_replacement));
    erasure_group_clear(&group);
    assert_true(erasure_group_accepts(&group, &of_replacement));
}

TEST(a_full_group_of_erasures_fits_its_encodings)
{
    static struct erasure_group group;
    struct relay_event event;
    assert_int_equal(read_erasure(&event, "\"" OLD_HASH "\""), STATUS_OK);
    event.hlc = UINT64_MAX;
    for (uint32_t i = 0; i <= ERASURE_GROUP_MAX; i++) {
        (void)snprintf(event.was_hash, sizeof event.was_hash, "%032x", i);
        assert_int_equal(erasure_group_accepts(&group, &event), i < ERASURE_GROUP_MAX);
        if (i < ERASURE_GROUP_MAX)
            erasure_group_add(&group, &event);
    }
    json_t *erasures = json_loads(erasure_group_json(&group), 0, NULL);
    assert_int_equal(json_object_size(erasures), ERASURE_GROUP_MAX);
    json_decref(erasures);
    assert_int_equal(strlen(erasure_group_hashes(&group)),
                     1 + ERASURE_GROUP_MAX * strlen("\\\\x" OLD_HASH ","));
}

TEST(cursor_before_repeats_a_batch)
{
    static struct relay_batch batch;
    char cursor[CURSOR_BYTES];
    batch_clear(&batch);
    (void)snprintf(batch.cursor, sizeof batch.cursor, "6f3c.70.AAAA");
    cursor_before(cursor, &batch);
    assert_string_equal(cursor, "6f3c.70");
    /* A quiet range may still have events from 71 on. */
    batch_add(&batch, &(struct relay_event){.range = 3, .hlc = 90, .text = "{}", .bytes = 2});
    cursor_before(cursor, &batch);
    assert_string_equal(cursor, "6f3c.70");
    batch_add(&batch, &(struct relay_event){.range = 4, .hlc = 50, .text = "{}", .bytes = 2});
    batch_add(&batch, &(struct relay_event){.range = 5, .hlc = 60, .text = "{}", .bytes = 2});
    cursor_before(cursor, &batch);
    assert_string_equal(cursor, "6f3c.49");
}

TEST(an_event_is_new_above_the_last_of_its_range)
{
    static struct relay_position position;
    assert_true(position_advance(&position, &(struct relay_event){.range = 3, .hlc = 7}));
    assert_false(position_advance(&position, &(struct relay_event){.range = 3, .hlc = 7}));
    assert_true(position_advance(&position, &(struct relay_event){.range = 4, .hlc = 5}));
    assert_false(position_advance(&position, &(struct relay_event){.range = 3, .hlc = 6}));
    assert_true(position_advance(&position, &(struct relay_event){.range = 3, .hlc = 8}));
}

TEST(a_cursor_is_validated_and_gives_its_stamp)
{
    assert_true(cursor_stamp("6f3c0a1e9d2b7710.7362692357835874303") ==
                UINT64_C(7362692357835874303));
    assert_true(cursor_stamp("6f3c0a1e9d2b7710.7362692357835874303.AAMAAA") ==
                UINT64_C(7362692357835874303));
    assert_true(cursor_stamp(CURSOR_LATEST) == 0);
    assert_true(cursor_is_valid("6f3c0a1e9d2b7710.7.AA-_"));
    assert_false(cursor_is_valid(""));
    assert_false(cursor_is_valid("a b"));
    assert_false(cursor_is_valid("a\r\nHost: b"));
}

TEST(events_of_a_range_are_sent_in_order)
{
    static struct relay_batch batch;
    static const uint32_t ranges[] = {1, 1, 2, 1, 3, 2};
    static const uint32_t expected[] = {0, 2, 4, 1, 5, 3};
    struct relay_round round = {.count = 0};
    uint32_t order[6], count = 0;
    batch_clear(&batch);
    for (size_t i = 0; i < 6; i++)
        batch_add(&batch, &(struct relay_event){.range = ranges[i], .text = "{}", .bytes = 2});
    assert_string_equal(batch_array(&batch), "[{},{},{},{},{},{}]");
    while (round_next(&round, &batch)) {
        for (uint32_t i = 0; i < round.count; i++)
            order[count++] = round.at[i];
    }
    assert_int_equal(count, 6);
    assert_memory_equal(order, expected, sizeof expected);
}

/* Returns how many events of this size fit in a batch, each from the next range. */
static uint32_t fill_batch(struct relay_batch *batch, size_t bytes)
{
    static char text[SSE_BYTES_MAX];
    memset(text, '1', sizeof text);
    batch_clear(batch);
    while (batch_has_capacity(batch))
        batch_add(batch, &(struct relay_event){
                             .range = batch->count % RANGES_MAX, .text = text, .bytes = bytes});
    assert_int_equal(strlen(batch_array(batch)), 1 + batch->count * (bytes + 1));
    return batch->count;
}

TEST(a_batch_is_full_by_count_or_by_bytes)
{
    static struct relay_batch batch;
    assert_int_equal(fill_batch(&batch, 2), BATCH_EVENTS_MAX);
    assert_int_equal(fill_batch(&batch, SSE_BYTES_MAX), BATCH_BYTES_MAX / SSE_BYTES_MAX - 1);
}

TEST(more_ranges_than_fit_a_round_all_get_their_turn_in_order)
{
    static struct relay_batch batch;
    struct relay_round round = {.count = 0};
    uint32_t sent[RANGES_MAX] = {0}, total = 0;
    (void)fill_batch(&batch, 2);
    while (round_next(&round, &batch)) {
        assert_in_range(round.count, 1, ROUND_MAX);
        for (uint32_t i = 0; i < round.count; i++)
            assert_int_equal(round.at[i] / RANGES_MAX, sent[round.at[i] % RANGES_MAX]++);
        total += round.count;
    }
    assert_int_equal(total, batch.count);
}

/* --- Webhooks --------------------------------------------------------------------------------- */

TEST(a_webhook_signature_matches_its_test_vector)
{
    struct webhook_secret secret;
    char signature[WEBHOOK_SIGNATURE_BYTES];
    assert_int_equal(
        webhook_secret_parse(&secret, "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY="),
        STATUS_OK);
    webhook_sign(signature, &secret, "13-7362692237780742144", 1797532285,
                 "{\"type\":\"found\",\"timestamp\":\"2026-12-17T18:31:24.614Z\",\"data\":{\"id\":"
                 "\"13-7362692237780742144\",\"player\":\"4be0643f-1d98-573b-97cd-ca98a65347dd\","
                 "\"treasure\":\"gate\",\"points\":10}}");
    assert_string_equal(signature, "v1,EW+uBDOdYZl9xnrdmYyx3P6k83YbNXydvCkQIoo3ku4=");
    assert_int_equal(webhook_secret_parse(&secret, "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY="),
                     STATUS_INVALID);
    assert_int_equal(webhook_secret_parse(&secret, "whsec_c2hvcnQ="), STATUS_INVALID);
    assert_int_equal(webhook_secret_parse(&secret, "whsec_MDEyMzQ1Njc4OWFiY2RlZjAx*"),
                     STATUS_INVALID);
}

TEST(times_are_in_utc)
{
    char text[TIME_TEXT_BYTES];
    time_text(text, UINT64_C(1797532284614));
    assert_string_equal(text, "2026-12-17T18:31:24.614Z");
}

TEST(the_position_survives_a_restart)
{
    static struct relay_position position, read;
    struct position_file file, second;
    char folder[FOLDER_BYTES], path[FOLDER_BYTES + 16];
    folder_make(folder, "relay");
    (void)snprintf(path, sizeof path, "%s/park.json", folder);
    assert_int_equal(position_file_open(&file, path, "park"), STATUS_OK);
    assert_int_equal(position_file_open(&second, path, "park"), STATUS_CONFLICT);
    assert_int_equal(position_file_read(&file, &read), STATUS_NOT_FOUND);
    position_set_cursor(&position, "c.7");
    position.last[3] = UINT64_MAX;
    assert_int_equal(position_file_write(&file, &position), STATUS_OK);
    assert_int_equal(position_file_read(&file, &read), STATUS_OK);
    assert_memory_equal(&read, &position, sizeof position);
    file.hunt = "other";
    assert_int_equal(position_file_read(&file, &read), STATUS_INVALID);
    assert_int_equal(folder_remove(folder), 0);
}

/* Accepts all but the first event of range 3, and hangs at the first one of range 4. */
static enum position_file_delivery deliver(void *context, const char *id, char *body)
{
    char *seen = context;
    (void)snprintf(seen + strlen(seen), 256 - strlen(seen), "%s%s;", id, body);
    if (strcmp(id, "4-1") == 0)
        return POSITION_FILE_LEFT_ALL;
    return strcmp(id, "3-1") == 0 ? POSITION_FILE_LEFT : POSITION_FILE_DELIVERED;
}

TEST(dead_letters_can_be_redelivered_until_a_restore)
{
    static struct position_file file, second;
    char folder[FOLDER_BYTES], path[FOLDER_BYTES + 16], seen[256] = "";
    folder_make(folder, "relay");
    (void)snprintf(path, sizeof path, "%s/park.json", folder);
    assert_int_equal(position_file_open(&file, path, "park"), STATUS_OK);
    assert_int_equal(position_file_seal(&file, "restored-1"), STATUS_OK);
    assert_int_equal(position_file_add_dead_letter(&file, "1-1", "HTTP 400", "{\"a\":1}"),
                     STATUS_OK);
    assert_int_equal(position_file_seal(&file, "restored-2"), STATUS_OK);
    assert_int_equal(
        position_file_add_dead_letter(&file, "3-1", "said \",\"body\":\"", "{\"b\":{}}"),
        STATUS_OK);
    assert_int_equal(position_file_add_dead_letter(&file, "3-2", "HTTP 502", "{}"), STATUS_OK);
    assert_int_equal(position_file_redeliver(&file, deliver, seen), STATUS_OK);
    assert_string_equal(seen, "3-1{\"b\":{}};3-2{};");
    assert_int_equal(position_file_open(&second, path, "park"), STATUS_CONFLICT);
    assert_int_equal(position_file_add_dead_letter(&file, "4-1", "HTTP 400", "{}"), STATUS_OK);
    assert_int_equal(position_file_add_dead_letter(&file, "5-1", "HTTP 400", "{}"), STATUS_OK);
    for (int i = 0; i < 2; i++) {
        seen[0] = '\0';
        assert_int_equal(position_file_redeliver(&file, deliver, seen), STATUS_OK);
        assert_string_equal(seen, "3-1{\"b\":{}};4-1{};");
    }
    assert_int_equal(folder_remove(folder), 0);
}

/* --- New runs --------------------------------------------------------------------------------- */

static struct relay_batch announcements;

static bool announces(struct relay_position *position, const char *first_hlc, const char *instance)
{
    char state[128];
    (void)snprintf(state, sizeof state,
                   "{\"type\":\"state\",\"first_hlc\":\"%s\",\"instance\":\"%s\"}", first_hlc,
                   instance);
    batch_clear(&announcements);
    const bool announced = new_run_announce(&announcements, position, state, strlen(state));
    assert_int_equal(announcements.count, announced);
    return announced;
}

#define INSTANCE "00000000000000ab"

TEST(a_new_run_is_announced_once_to_a_consumer_of_an_earlier_one)
{
    static struct relay_position position = {.last = {0, 500}};
    assert_false(announces(&position, "100", INSTANCE));
    assert_true(announces(&position, "1000", INSTANCE));
    assert_string_equal(announcements.events[0].id, "0-999");
    assert_string_equal(announcements.events[0].type, "new_run");
    assert_false(announces(&position, "1000", INSTANCE));
    assert_true(announces(&position, "2000", INSTANCE));
}

TEST(a_new_consumer_and_one_well_into_the_run_get_no_announcement)
{
    static struct relay_position fresh, ahead = {.cursor = "c.1500", .last = {0, 500, 1500}};
    assert_false(announces(&fresh, "1000", INSTANCE));
    assert_false(announces(&ahead, "1000", INSTANCE));
}

TEST(an_invalid_state_announces_nothing)
{
    static struct relay_position position = {.last = {0, 500}};
    assert_false(announces(&position, "", INSTANCE));
    assert_false(announces(&position, "1000", "ab"));
    assert_false(announces(&position, "1000", "000000000000000\\\""));
}
