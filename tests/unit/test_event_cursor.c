/* tests/unit/test_event_cursor.c -- The event cursor: no event is repeated or skipped, for any
 * number of ranges. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "cluster/base/rng.h"
#include "node/hunts/event_cursor.h"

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
}

static void a_cursor_comes_back_as_it_was(void **state)
{
    (void)state;
    struct event_cursor cursor = {.cluster = CLUSTER, .complete = STAMP};
    assert_comes_back(&cursor, "6f3c0a1e9d2b7710.7362692726475874304");
    for (; cursor.count < EVENT_CURSOR_RANGES; cursor.count++) {
        cursor.beyond[cursor.count].range = RANGES_MAX - EVENT_CURSOR_RANGES + cursor.count;
        cursor.beyond[cursor.count].through = UINT64_MAX - cursor.count;
    }
    assert_comes_back(&cursor, NULL);
    cursor = (struct event_cursor){.complete = UINT64_MAX};
    assert_comes_back(&cursor, "0000000000000000.18446744073709551615");
}

static void malformed_cursors_are_rejected(void **state)
{
    (void)state;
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
    };
    struct event_cursor cursor;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        assert_int_equal(event_cursor_parse(&cursor, texts[i]), STATUS_INVALID);
}

/* Mutates valid cursors. Any string that parses must be canonical. */
static void a_cursor_has_one_form_only(void **state)
{
    (void)state;
    static const char characters[] = "0123456789abcdefAZz.-_=+ ";
    struct event_cursor cursor = {.cluster = CLUSTER, .complete = STAMP, .count = 3};
    for (uint32_t i = 0; i < cursor.count; i++) {
        cursor.beyond[i].range = i;
        cursor.beyond[i].through = STAMP + 1 + i;
    }
    struct rng rng;
    uint32_t taken = 0;
    rng_init(&rng, 1);
    for (uint32_t i = 0; i < 20000; i++) {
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
        taken++;
    }
    assert_in_range(taken, 1000, 19000);
}

/* Each range has one event at each of its stamps; some ranges are quiet at times. */
#define EVENTS 400

struct world {
    uint32_t ranges;
    uint64_t last[RANGES_MAX]; /* each range's latest stamp */
    struct hunt_event list[EVENTS];
    uint32_t count;
    uint32_t delivered[EVENTS]; /* deliveries of each event */
    struct rng rng;
};

static void happen(struct world *world, uint64_t now)
{
    for (uint32_t i = 0; i < 20 && world->count < EVENTS; i++) {
        const uint32_t range = (uint32_t)rng_below(&world->rng, world->ranges);
        const uint64_t hlc = world->last[range] + 1 > now ? world->last[range] + 1 : now;
        world->last[range] = hlc;
        world->list[world->count++] =
            (struct hunt_event){.type = HUNT_EVENT_FOUND, .range = range, .hlc = hlc};
    }
    if (rng_chance(&world->rng, 1, 4)) {
        for (uint32_t range = 0; range < world->ranges; range++)
            world->last[range] = world->last[range] > now ? world->last[range] : now;
    }
}

/* Returns all events after the cursor, as the ranges would. */
static void answer(const struct world *world, const struct event_cursor *cursor,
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

static void read_page(struct world *world, struct event_cursor *cursor)
{
    static struct hunt_event list[EVENTS];
    struct event_positions positions;
    struct events_answer page;
    char text[EVENT_CURSOR_BYTES];
    answer(world, cursor, &page, &positions, list);
    event_cursor_advance(cursor, &page);
    for (uint32_t i = 0; i < page.count; i++) {
        for (uint32_t at = 0; at < world->count && event_cursor_covers(cursor, &list[i]); at++)
            world->delivered[at] +=
                world->list[at].hlc == list[i].hlc && world->list[at].range == list[i].range;
    }
    event_cursor_format(text, cursor);
    assert_int_equal(event_cursor_parse(cursor, text), STATUS_OK);
}

static void each_event_is_delivered_once_for_any_number_of_ranges(void **state)
{
    (void)state;
    static const uint32_t ranges[] = {1, 16, EVENT_CURSOR_RANGES, 200, RANGES_MAX};
    for (uint32_t i = 0; i < 5; i++) {
        struct world *world = calloc(1, sizeof *world);
        assert_non_null(world);
        rng_init(&world->rng, i);
        world->ranges = ranges[i];
        struct event_cursor cursor = {.cluster = CLUSTER};
        for (uint64_t now = 1000; world->count < EVENTS; now += 100) {
            happen(world, now);
            read_page(world, &cursor);
        }
        for (uint32_t range = 0; range < world->ranges; range++)
            world->last[range] = UINT64_C(1) << 40;
        read_page(world, &cursor);
        assert_true(cursor.complete == UINT64_C(1) << 40);
        for (uint32_t at = 0; at < EVENTS; at++)
            assert_int_equal(world->delivered[at], 1);
        free(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_cursor_comes_back_as_it_was),
        cmocka_unit_test(malformed_cursors_are_rejected),
        cmocka_unit_test(a_cursor_has_one_form_only),
        cmocka_unit_test(each_event_is_delivered_once_for_any_number_of_ranges),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
