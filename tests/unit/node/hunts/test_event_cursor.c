/* tests/unit/node/hunts/test_event_cursor.c -- The event cursor: no event is repeated or skipped,
 * for any number of ranges. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/base/rng.h"
#include "node/hunts/event_cursor.h"
#include "tests/lib/test.h"

#define CLUSTER UINT64_C(0x6f3c0a1e9d2b7710)
#define STAMP   UINT64_C(7362692726475874304)

static void assert_comes_back(const struct event_cursor *cursor, const char *wanted)
{
    char text[EVENT_CURSOR_BYTES], again[EVENT_CURSOR_BYTES];
    struct event_cursor read;
    event_cursor_format(text, cursor);
    if (wanted != NULL)
        assert_string_equal(text, wanted);
    assert_int_equal(event_cursor_parse(&read, text), STATUS_OK);
    event_cursor_format(again, &read);
    assert_string_equal(text, again);
    assert_memory_equal(&read, cursor, sizeof read);
}

/* Readers store cursors, so neither form may change. */
TEST(stored_cursors_keep_their_meaning)
{
    struct event_cursor cursor = {.cluster = CLUSTER, .complete = 1};
    cursor.beyond.through[3] = 2;
    assert_comes_back(&cursor, "6f3c0a1e9d2b7710.1.AwACAAAAAAAAAA");
    for (uint64_t range = 0; range <= EVENT_CURSOR_LISTED_MAX; range++)
        cursor.beyond.through[range] = hlc_from_us(1 + range * range) + range % 3;
    assert_comes_back(
        &cursor, "6f3c0a1e9d2b7710.1.__GCCAEGAMFAKGQBxYCR0BZJANLgPNQInkBNGBVNAuqQGV4G2UDrZAfdghfQR"
                 "wkCWOCeVBTOQK6YLa0F9pAxvgzxQa5kDfWDndB3yQPe4P_UIP5BCgwiQ0I0UgkR4SpKEyWQTpsKE9ClR"
                 "IKlOFaqhYrkFqzC5bQvXSDBfhiwoZMZBmyw0Z0NWkg2a4btqHDeQcuMOnNDt1IPHeHryh89kH77EB_Q");
}

TEST(a_cursor_survives_formatting_and_parsing)
{
    struct event_cursor cursor = {.cluster = CLUSTER, .complete = STAMP};
    assert_comes_back(&cursor, "6f3c0a1e9d2b7710.7362692726475874304");
    for (uint32_t i = 0; i < RANGES_MAX; i++) {
        cursor.beyond.through[RANGES_MAX - 1 - i] = i % 2 == 0 ? UINT64_MAX - i : STAMP + 1 + i / 8;
        assert_comes_back(&cursor, NULL);
    }
    cursor = (struct event_cursor){.complete = UINT64_MAX};
    assert_comes_back(&cursor, "0000000000000000.18446744073709551615");
}

TEST(malformed_cursors_are_rejected)
{
    static const char *const texts[] = {
        "",
        "latest",
        "6f3c0a1e9d2b7710",
        "6f3c0a1e9d2b7710.",
        "6F3c0a1e9d2b7710.1",
        "6f3c0a1e9d2b771.1",
        "6f3c0a1e9d2b7710.01",
        "6f3c0a1e9d2b7710.18446744073709551616",
        "6f3c0a1e9d2b7710.1.",
        "6f3c0a1e9d2b7710.1.AAAA",
        "6f3c0a1e9d2b7710.1.AAAAAAAAAAAAAA", /* not beyond the stamp */
        "6f3c0a1e9d2b7710.1._38AAAAAAAAAAg", /* no such range */
        "6f3c0a1e9d2b7710.1 ",
        "6f3c0a1e9d2b7710.1.__",
        "6f3c0a1e9d2b7710.1.__AAA", /* packed, but too few ranges for that */
        "6f3c0a1e9d2b7710.1.___________________",
        "6f3c0a1e9d2b7710.1.__AgAAAAAAAAAAAAAAAAAAAAAAAAA",
    };
    struct event_cursor cursor;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        assert_int_equal(event_cursor_parse(&cursor, texts[i]), STATUS_INVALID);
}

/* Mutates valid cursors. Any string that parses must be canonical. */
static void assert_one_form(uint32_t ranges)
{
    static const char characters[] = "0123456789abcdefAZz.-_=+ ";
    struct event_cursor cursor = {.cluster = CLUSTER, .complete = STAMP};
    for (uint32_t i = 0; i < ranges; i++)
        cursor.beyond.through[i] = STAMP + 1 + 50001 * i;
    struct rng rng;
    uint32_t accepted = 0;
    rng_init(&rng, 1);
    for (uint32_t i = 0; i < 4000; i++) {
        char text[EVENT_CURSOR_BYTES], again[EVENT_CURSOR_BYTES];
        struct event_cursor read;
        event_cursor_format(text, &cursor);
        const size_t length = strlen(text);
        text[rng_below(&rng, length)] = characters[rng_below(&rng, sizeof characters)];
        text[rng_below(&rng, 2 * length) % (length + 1)] = '\0';
        if (event_cursor_parse(&read, text) != STATUS_OK)
            continue;
        event_cursor_format(again, &read);
        assert_string_equal(text, again);
        accepted++;
    }
    assert_in_range(accepted, 50, 3800);
}

TEST(a_cursor_has_one_form_only)
{
    assert_one_form(3);
    assert_one_form(EVENT_CURSOR_LISTED_MAX + 1);
}

/* Events in random ranges. Every range advances at the end of an epoch. */
#define EPOCHS          2
#define PAGES_PER_EPOCH 40
#define EVENTS_PER_PAGE 100
#define EVENTS          (EPOCHS * PAGES_PER_EPOCH * EVENTS_PER_PAGE)

struct feed_world {
    uint32_t ranges;
    size_t packed_bytes_max;
    uint64_t epoch_us;
    uint64_t last[RANGES_MAX];      /* each range's latest stamp */
    struct hunt_event list[EVENTS]; /* `seq` is the index */
    uint32_t count;
    uint32_t delivered[EVENTS]; /* deliveries of each event */
    uint32_t held_back;
    size_t longest; /* cursor */
    struct rng rng;
};

/* Some stamps are earlier than those that other ranges have already delivered. */
static void happen(struct feed_world *world, uint64_t now_us)
{
    for (uint32_t i = 0; i < EVENTS_PER_PAGE; i++) {
        const uint32_t range = (uint32_t)rng_below(&world->rng, world->ranges);
        const uint64_t us = now_us - rng_below(&world->rng, 2 * world->epoch_us / PAGES_PER_EPOCH);
        const uint64_t hlc = hlc_from_us(us) + rng_below(&world->rng, 4);
        world->last[range] = world->last[range] >= hlc ? world->last[range] + 1 : hlc;
        world->list[world->count] = (struct hunt_event){.type = HUNT_EVENT_FOUND,
                                                        .range = range,
                                                        .hlc = world->last[range],
                                                        .seq = world->count};
        world->count++;
    }
}

/* Returns all events after the cursor, as the ranges would. */
static void answer(const struct feed_world *world, const struct event_cursor *cursor,
                   struct events_answer *answer, struct event_positions *positions,
                   struct hunt_event *list)
{
    event_cursor_positions(cursor, positions);
    *answer = (struct events_answer){.list = list, .cursor = positions, .complete = UINT64_MAX};
    for (uint32_t i = 0; i < world->count; i++) {
        if (world->list[i].hlc > positions->through[world->list[i].range])
            list[answer->count++] = world->list[i];
    }
    for (uint32_t range = 0; range < world->ranges; range++) {
        if (world->last[range] > positions->through[range])
            positions->through[range] = world->last[range];
        if (positions->through[range] < answer->complete)
            answer->complete = positions->through[range];
    }
}

static void read_page(struct feed_world *world, struct event_cursor *cursor)
{
    static struct hunt_event list[EVENTS];
    struct event_positions positions;
    struct events_answer page;
    char text[EVENT_CURSOR_BYTES];
    answer(world, cursor, &page, &positions, list);
    event_cursor_advance(
        cursor, &(struct event_page){.answer = &page, .packed_bytes_max = world->packed_bytes_max});
    for (uint32_t i = 0; i < page.count; i++) {
        const bool covered = event_cursor_covers(cursor, &list[i]);
        world->delivered[list[i].seq] += covered;
        world->held_back += !covered;
    }
    event_cursor_format(text, cursor);
    assert_int_equal(event_cursor_parse(cursor, text), STATUS_OK);
    world->longest = strlen(text) > world->longest ? strlen(text) : world->longest;
}

/* Checks that each event is delivered once. Returns how often one was held back. */
static uint32_t follow(uint32_t ranges, uint64_t epoch_s, size_t packed_bytes_max)
{
    struct feed_world *world = calloc(1, sizeof *world);
    struct event_cursor cursor = {.cluster = CLUSTER};
    uint64_t now_us = hlc_us(STAMP);
    assert_non_null(world);
    rng_init(&world->rng, ranges);
    world->ranges = ranges;
    world->epoch_us = epoch_s * 1000000;
    world->packed_bytes_max = packed_bytes_max;
    for (uint32_t page = 1; page <= EPOCHS * PAGES_PER_EPOCH; page++) {
        now_us += world->epoch_us / PAGES_PER_EPOCH;
        happen(world, now_us);
        for (uint32_t range = 0; page % PAGES_PER_EPOCH == 0 && range < ranges; range++)
            world->last[range] = hlc_from_us(now_us + 1) + range;
        read_page(world, &cursor);
    }
    for (uint32_t at = 0; at < EVENTS; at++)
        assert_int_equal(world->delivered[at], 1);
    assert_true(world->longest < (packed_bytes_max > 0 ? packed_bytes_max : 1024));
    const uint32_t held_back = world->held_back;
    free(world);
    return held_back;
}

TEST(each_event_is_delivered_once_and_at_once_for_any_number_of_ranges)
{
    static const uint32_t ranges[] = {1, 16, EVENT_CURSOR_LISTED_MAX + 1, 200, RANGES_MAX};
    for (size_t i = 0; i < sizeof ranges / sizeof ranges[0]; i++) {
        assert_int_equal(follow(ranges[i], 10, EVENT_CURSOR_BYTES), 0);
        assert_int_equal(follow(ranges[i], 3600, EVENT_CURSOR_BYTES), 0);
    }
}

TEST(events_that_do_not_fit_are_delivered_later)
{
    assert_int_equal(follow(EVENT_CURSOR_LISTED_MAX, 10, 0), 0);
    assert_true(follow(EVENT_CURSOR_LISTED_MAX + 2, 10, 0) > 0);
    assert_true(follow(RANGES_MAX, 10, 0) > 0);
    assert_true(follow(RANGES_MAX, 10, 2000) > 0);
    assert_true(follow(RANGES_MAX, 1000000, EVENT_CURSOR_BYTES) > 0);
}
