/* tests/unit/node/relay/test_delivery.c -- The relay's delivery scheduler. An event that the
 * receiver never accepts blocks no others, and a receiver outage loses no events.
 * tests/integration/test_relay.py tests the whole program. */
#include <stdio.h>
#include <string.h>

#include "node/relay/delivery.h"
#include "tests/lib/test.h"

#define ATTEMPTS 12

/* A fake receiver, and the fate of each event. Events are letters: "b" is the second. */
static struct {
    struct deliveries deliveries;
    struct relay_batch batch;
    uint64_t newest; /* last HLC assigned */
    uint64_t now_ms;
    const char *refused; /* always rejected */
    const char *silent;  /* fail at once, with no response */
    const char *hung;    /* stay in flight */
    bool broken;         /* rejects every event */
    char sent[64], accepted[64], aside[64];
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

/* Starts the next batch, with one event per digit. The digit is the event's range. */
static void happen(const char *ranges)
{
    batch_clear(&play.batch);
    deliveries_next_batch(&play.deliveries);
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
        note(play.accepted, letter);
        delivery_mark_accepted(&play.deliveries, delivery);
    } else if (delivery_failed(&play.deliveries, delivery, play.now_ms, refused)) {
        note(play.aside, letter);
        delivery_close(&play.deliveries, delivery);
    } else {
        delivery->wait_ms = play.now_ms + 1;
    }
}

/* Sends every due event and responds to it. Returns false if there was no response to give. */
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

/* Runs for `times` milliseconds, retrying failures once in each. Returns the events sent. */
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

/* Times out every request in flight. */
static void time_out(void)
{
    play.now_ms += 20000;
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        struct delivery *delivery = &play.deliveries.list[i];
        if (delivery->sent)
            assert_false(delivery_failed(&play.deliveries, delivery, play.now_ms, false));
    }
}

TEST(ranges_are_delivered_in_parallel_and_each_in_order)
{
    begin("", "");
    happen("112132");
    assert_string_equal(go(1), "acebfd");
    assert_true(deliveries_all_closed(&play.deliveries));
}

TEST(later_events_overtake_a_rejected_event)
{
    begin("a", "");
    happen("1121");
    assert_string_equal(go(1), "ac");
    assert_string_equal(go(3), "aaab");
    assert_string_equal(go(1), "ad"); /* b showed that the receiver is healthy */
    assert_string_equal(play.accepted, "cbd");
    assert_true(wants_more());
    happen("12");
    assert_string_equal(go(1), "aef");
}

TEST(an_event_is_dead_lettered_only_while_others_succeed)
{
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
    assert_true(deliveries_all_closed(&play.deliveries));
}

TEST(an_unanswered_event_gets_more_attempts_than_a_rejected_one)
{
    begin("b", "a");
    for (uint32_t i = 1; i <= DELIVERY_PATIENCE * ATTEMPTS; i++) {
        assert_string_equal(play.aside, i <= ATTEMPTS ? "" : "b");
        happen(i == 1 ? "123" : "3");
        (void)go(1);
    }
    assert_string_equal(play.aside, "ba");
}

TEST(many_rejected_events_are_dead_lettered_early)
{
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

/* Events that succeed at once hold no slot, so they do not hasten the dead-lettering. */
TEST(many_healthy_ranges_do_not_cut_the_retries_short)
{
    begin("a", "");
    for (int i = 0; i < 4; i++) {
        happen("0123456789:;<=>?@ABCDEFGHIJKLMNO");
        do
            (void)go(1);
        while (!wants_more());
    }
    assert_string_equal(play.aside, "");
}

TEST(later_events_overtake_a_hung_event)
{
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

TEST(a_hung_event_is_overtaken_when_only_one_range_is_active)
{
    begin("", "");
    play.hung = "a";
    happen("111");
    assert_string_equal(go(1), "a");
    play.now_ms += DELIVERY_HANGS_MS;
    assert_string_equal(go(1), "bc");
    assert_true(wants_more());
}

TEST(a_hung_event_does_not_block_the_next_batch)
{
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

TEST(a_uniformly_slow_receiver_gets_events_in_order)
{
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
    assert_string_equal(play.accepted, "abcd");
}

/* Every request times out during the outage. */
TEST(a_receiver_gets_every_event_after_an_outage)
{
    begin("", "");
    play.hung = "abcdef";
    happen("111111");
    for (int i = 0; i < 100; i++) {
        (void)go(1);
        play.now_ms += DELIVERY_HANGS_MS;
        (void)go(1);
        time_out();
    }
    assert_string_equal(play.accepted, "");
    play.hung = "";
    play.now_ms += 20000;
    (void)go(1);
    assert_string_equal(play.accepted, "abcdef");
}

TEST(a_recovered_receiver_gets_every_event_in_order)
{
    begin("", "");
    play.broken = true;
    happen("111111");
    (void)go(1000);
    assert_string_equal(play.accepted, "");
    assert_string_equal(play.aside, "");
    play.broken = false;
    (void)go(1);
    assert_string_equal(play.accepted, "abcdef");
}

TEST(the_saved_position_stays_before_undelivered_events)
{
    static struct relay_position position;
    begin("b", "");
    happen("12121");
    (void)go(9);
    deliveries_update_position(&play.deliveries, &play.batch, &position);
    assert_string_equal(play.accepted, "aced");
    assert_string_equal(position.cursor, "c.1");
    assert_int_equal(position.last[1], 5);
    assert_int_equal(position.last[2], 1);
    play.refused = "";
    (void)go(1);
    deliveries_update_position(&play.deliveries, &play.batch, &position);
    assert_string_equal(position.cursor, "c.5.more");
    assert_int_equal(position.last[2], 4);
}

TEST(no_event_overtakes_a_restore_event)
{
    struct relay_position position = {.cursor = "b.7"};
    begin("a", "");
    happen("");
    batch_add(&play.batch,
              &(struct relay_event){.range = EVENT_RANGE_NONE, .hlc = 1, .text = "{}", .bytes = 2});
    (void)go(ATTEMPTS);
    assert_string_equal(play.aside, "");
    assert_false(wants_more());
    deliveries_update_position(&play.deliveries, &play.batch, &position);
    assert_string_equal(position.cursor, "b.7");
    (void)go(1000);
    assert_string_equal(play.aside, "a");
    deliveries_update_position(&play.deliveries, &play.batch, &position);
    assert_string_equal(position.cursor, "c.0.more");
}
