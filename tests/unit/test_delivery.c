/* tests/unit/test_delivery.c -- An event that a receiver never takes keeps back no others, and a
 * receiver that is broken loses none. tests/integration/test_relay.py has the program. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/relay/delivery.h"

#define ATTEMPTS 12

/* A receiver, and what becomes of events, each a letter: "b" is the second one that there was. */
static struct {
    struct deliveries deliveries;
    struct relay_batch batch;
    uint64_t newest; /* stamp */
    uint64_t now_ms;
    const char *refused; /* always */
    const char *silent;  /* about these */
    const char *hung;    /* these stay without an answer */
    bool broken;         /* it refuses all */
    char sent[64], taken[64], aside[64];
    uint32_t failures; /* of the first event */
} play;

static void begin(const char *refused, const char *silent)
{
    memset(&play, 0, sizeof play);
    play.refused = refused;
    play.silent = silent;
    play.hung = "";
    play.deliveries.attempts = ATTEMPTS;
    deliveries_begin(&play.deliveries, &(struct relay_position){.cursor = ""});
}

/* The next batch: an event for each digit, which is its range. */
static void happen(const char *ranges)
{
    batch_clear(&play.batch);
    deliveries_turn(&play.deliveries);
    for (; *ranges != '\0'; ranges++)
        batch_add(&play.batch, &(struct relay_event){.range = (uint32_t)(*ranges - '0'),
                                                     .hlc = ++play.newest,
                                                     .text = "{}",
                                                     .bytes = 2});
    (void)snprintf(play.batch.cursor, sizeof play.batch.cursor, "c.%d.more", (int)play.newest);
}

static void note(char list[64], char letter)
{
    const size_t length = strlen(list);
    if (length < 63)
        list[length] = letter;
}

static char letter_of(const struct delivery *delivery)
{
    return (char)('a' + (int)delivery->hlc - 1);
}

static void answer(struct delivery *delivery)
{
    const char letter = letter_of(delivery);
    const bool refused = play.broken || strchr(play.refused, letter) != NULL;
    play.failures += refused && delivery->hlc == 1;
    if (!refused && strchr(play.silent, letter) == NULL) {
        note(play.taken, letter);
        delivery_taken(&play.deliveries, delivery);
    } else if (delivery_failed(&play.deliveries, delivery, play.now_ms, refused)) {
        note(play.aside, letter);
        delivery_over(&play.deliveries, delivery);
    } else {
        delivery->wait_ms = play.now_ms + 1;
    }
}

/* Sends all that is due, and answers it. False: nothing was. */
static bool send_due(void)
{
    struct deliveries *all = &play.deliveries;
    uint32_t at;
    bool any = false;
    while (deliveries_open(all, &play.batch, play.now_ms, &at) != NULL)
        continue;
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        if (delivery_due_ms(all, &all->list[i], play.now_ms) <= play.now_ms) {
            delivery_send(all, &all->list[i], play.now_ms);
            note(play.sent, letter_of(&all->list[i]));
        }
    }
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        if (all->list[i].sent && strchr(play.hung, letter_of(&all->list[i])) == NULL) {
            answer(&all->list[i]);
            any = true;
        }
    }
    return any;
}

/* What fails waits for a millisecond; so many pass. Returns what was sent. */
static const char *go(uint32_t times)
{
    memset(play.sent, 0, sizeof play.sent);
    for (uint32_t i = 0; i < times; i++) {
        play.now_ms++;
        while (send_due())
            continue;
    }
    return play.sent;
}

static bool wants_more(void)
{
    return deliveries_want_more(&play.deliveries, &play.batch, play.now_ms);
}

/* What has no answer yet gets none any more. */
static void time_out(void)
{
    play.now_ms += 20000;
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        struct delivery *delivery = &play.deliveries.list[i];
        if (delivery->sent)
            assert_false(delivery_failed(&play.deliveries, delivery, play.now_ms, false));
    }
}

static void ranges_travel_side_by_side_and_their_events_one_after_the_other(void **state)
{
    (void)state;
    begin("", "");
    happen("112132");
    assert_string_equal(go(1), "acebfd");
    assert_true(deliveries_all_over(&play.deliveries));
}

static void others_pass_an_event_that_never_arrives(void **state)
{
    (void)state;
    begin("a", "");
    happen("1121");
    assert_string_equal(go(1), "ac");
    assert_string_equal(go(3), "aaab");
    assert_string_equal(go(1), "ad"); /* b has shown that the receiver is well */
    assert_string_equal(play.taken, "cbd");
    assert_true(wants_more());
    happen("12");
    assert_string_equal(go(1), "aef");
}

static void it_is_put_aside_only_while_others_are_taken(void **state)
{
    (void)state;
    begin("a", "");
    happen("1");
    (void)go(1000);
    assert_string_equal(play.aside, "");
    for (int i = 0; i < 4; i++) {
        assert_string_equal(play.aside, "");
        happen("2");
        (void)go(1);
    }
    assert_string_equal(play.aside, "a");
    assert_true(deliveries_all_over(&play.deliveries));
}

static void who_does_not_answer_has_more_time(void **state)
{
    (void)state;
    begin("b", "a");
    for (uint32_t i = 1; i <= DELIVERY_PATIENCE * ATTEMPTS; i++) {
        assert_string_equal(play.aside, i <= ATTEMPTS ? "" : "b");
        happen(i == 1 ? "123" : "3");
        (void)go(1);
    }
    assert_string_equal(play.aside, "ba");
}

static void many_that_are_refused_make_room_for_others(void **state)
{
    (void)state;
    char refused[90] = "";
    for (int i = 0, used = 0; i < 90; i++) {
        if (i % 9 != 8)
            refused[used++] = (char)('a' + i);
    }
    begin(refused, "");
    for (int i = 0; i < 10; i++) {
        happen("123456789");
        do
            (void)go(1);
        while (!wants_more());
    }
    assert_int_equal(play.aside[0], 'a');
    assert_in_range(play.failures, 4, ATTEMPTS - 1);
}

/* They are not in the way: each is over at any moment. */
static void one_that_is_refused_is_tried_as_long_beside_many_ranges(void **state)
{
    (void)state;
    begin("a", "");
    for (int i = 0; i < 4; i++) {
        happen("0123456789:;<=>?@ABCDEFGHIJKLMNO");
        do
            (void)go(1);
        while (!wants_more());
    }
    assert_string_equal(play.aside, "");
}

static void others_pass_an_event_without_an_answer(void **state)
{
    (void)state;
    begin("", "");
    play.hung = "a";
    happen("1121");
    assert_string_equal(go(1), "ac");
    play.now_ms += DELIVERY_HANGS_MS - 2;
    assert_string_equal(go(1), "");
    assert_string_equal(go(1), "bd");
    assert_true(wants_more());
    time_out();
    happen("1");
    assert_string_equal(go(1), "ae");
}

static void so_does_the_next_one_where_there_are_no_others(void **state)
{
    (void)state;
    begin("", "");
    play.hung = "a";
    happen("111");
    assert_string_equal(go(1), "a");
    play.now_ms += DELIVERY_HANGS_MS;
    assert_string_equal(go(1), "bc");
    assert_true(wants_more());
}

static void nobody_waits_for_an_answer_to_read_more(void **state)
{
    (void)state;
    begin("", "");
    play.hung = "a";
    happen("1");
    assert_string_equal(go(1), "a");
    assert_false(wants_more());
    play.now_ms += 1000;
    assert_true(wants_more());
    happen("2");
    assert_string_equal(go(1), "b");
}

static void who_is_slow_with_all_gets_them_in_their_order(void **state)
{
    (void)state;
    begin("", "");
    happen("12");
    (void)go(1);
    play.hung = "cdef";
    happen("1212");
    assert_string_equal(go(1), "cd");
    play.now_ms += DELIVERY_HANGS_MS - 2;
    assert_string_equal(go(1), "");
    play.hung = "ef";
    assert_string_equal(go(1), "ef");
    assert_string_equal(play.taken, "abcd");
}

/* It hangs for all of them. */
static void a_receiver_who_was_away_gets_all(void **state)
{
    (void)state;
    begin("", "");
    play.hung = "abcdef";
    happen("111111");
    for (int i = 0; i < 100; i++) {
        (void)go(1);
        play.now_ms += DELIVERY_HANGS_MS;
        (void)go(1);
        time_out();
    }
    assert_string_equal(play.taken, "");
    play.hung = "";
    play.now_ms += 20000;
    (void)go(1);
    assert_string_equal(play.taken, "abcdef");
}

static void a_mended_receiver_gets_all_in_their_order(void **state)
{
    (void)state;
    begin("", "");
    play.broken = true;
    happen("111111");
    (void)go(1000);
    assert_string_equal(play.taken, "");
    assert_string_equal(play.aside, "");
    play.broken = false;
    (void)go(1);
    assert_string_equal(play.taken, "abcdef");
}

static void what_is_open_comes_again_after_a_restart(void **state)
{
    (void)state;
    static struct relay_position place;
    begin("b", "");
    happen("12121");
    (void)go(9);
    deliveries_place(&play.deliveries, &play.batch, &place);
    assert_string_equal(play.taken, "aced");
    assert_string_equal(place.cursor, "c.1");
    assert_int_equal(place.last[1], 5);
    assert_int_equal(place.last[2], 1);
    play.refused = "";
    (void)go(1);
    deliveries_place(&play.deliveries, &play.batch, &place);
    assert_string_equal(place.cursor, "c.5.more");
    assert_int_equal(place.last[2], 4);
}

static void nothing_passes_the_news_of_a_restore(void **state)
{
    (void)state;
    struct relay_position place = {.cursor = "b.7"};
    begin("a", "");
    happen("");
    batch_add(&play.batch,
              &(struct relay_event){.range = EVENT_RANGE_NONE, .hlc = 1, .text = "{}", .bytes = 2});
    (void)go(ATTEMPTS);
    assert_string_equal(play.aside, "");
    assert_false(wants_more());
    deliveries_place(&play.deliveries, &play.batch, &place);
    assert_string_equal(place.cursor, "b.7");
    (void)go(1000);
    assert_string_equal(play.aside, "a");
    deliveries_place(&play.deliveries, &play.batch, &place);
    assert_string_equal(place.cursor, "c.0.more");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ranges_travel_side_by_side_and_their_events_one_after_the_other),
        cmocka_unit_test(others_pass_an_event_that_never_arrives),
        cmocka_unit_test(it_is_put_aside_only_while_others_are_taken),
        cmocka_unit_test(who_does_not_answer_has_more_time),
        cmocka_unit_test(many_that_are_refused_make_room_for_others),
        cmocka_unit_test(one_that_is_refused_is_tried_as_long_beside_many_ranges),
        cmocka_unit_test(others_pass_an_event_without_an_answer),
        cmocka_unit_test(so_does_the_next_one_where_there_are_no_others),
        cmocka_unit_test(nobody_waits_for_an_answer_to_read_more),
        cmocka_unit_test(who_is_slow_with_all_gets_them_in_their_order),
        cmocka_unit_test(a_receiver_who_was_away_gets_all),
        cmocka_unit_test(a_mended_receiver_gets_all_in_their_order),
        cmocka_unit_test(what_is_open_comes_again_after_a_restart),
        cmocka_unit_test(nothing_passes_the_news_of_a_restore),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
