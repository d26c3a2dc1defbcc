/* tests/unit/cluster/members/test_members.c -- The membership protocol on one node, driven event by
 * event. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/rng.h"
#include "cluster/members/members_internal.h"
#include "tests/lib/test.h"

#define US_PER_MS UINT64_C(1000)

enum { US = 1, ANN = 10, BOB = 11, CID = 12, DAN = 13, EVE = 14, STRANGER = 99 };

static struct members *members;
static struct members_output out;
static struct now now;

static struct member_details details_of(uint64_t id)
{
    struct member_details details = {0};
    char name[16];
    const int length = snprintf(name, sizeof name, "n%u", (unsigned)id);
    assert_int_equal(name_set(&details.name, name, (size_t)length), STATUS_OK);
    (void)snprintf(details.peer, sizeof details.peer, "tcp://10.0.0.%u:1", (unsigned)id);
    return details;
}

static void begin(uint32_t members_max)
{
    const struct members_config config = {
        .id = US, .boot = 5, .details = details_of(US), .members_max = members_max, .seed = 1};
    members = members_new(&config);
    assert_non_null(members);
    now = (struct now){.monotonic_us = 1000000, .physical_us = UINT64_C(1700000000000000)};
}

static int teardown(void **state)
{
    (void)state;
    members_free(members);
    members = NULL;
    return 0;
}

TEST_FIXTURE(NULL, teardown);

/* Advances time by one tick without input. `out` holds what that tick sent. */
static void pass(uint64_t us)
{
    now.monotonic_us += us;
    now.physical_us += us;
    members_tick(members, &now, &out);
}

static void pass_ms(uint64_t ms)
{
    for (uint64_t i = 0; i < ms; i += 10)
        pass(10 * US_PER_MS);
}

static struct rumour rumour_of(uint64_t id, uint64_t boot, uint64_t incarnation,
                               enum liveness liveness)
{
    static struct member_details kept[64];
    static uint32_t next;
    struct member_details *details = &kept[next++ % 64];
    *details = details_of(id);
    return (struct rumour){.id = id, .life = {boot, incarnation, liveness}, .details = details};
}

static void receive_rumour_from(uint64_t from, struct rumour rumour)
{
    const struct gossip message = {.kind = GOSSIP_NEWS, .rumours = &rumour, .rumour_count = 1};
    members_receive(members, &now, (struct members_sender){from, 1}, &message, &out);
}

static void receive_rumour(uint64_t id, uint64_t boot, uint64_t incarnation, enum liveness liveness)
{
    receive_rumour_from(STRANGER, rumour_of(id, boot, incarnation, liveness));
}

static void accuse(uint64_t observer, uint64_t id, uint64_t incarnation, bool refused)
{
    struct rumour rumour = rumour_of(id, 1, incarnation, LIVENESS_SUSPECT);
    rumour.accusations[0] = (struct accusation){observer, refused};
    rumour.accusation_count = 1;
    receive_rumour_from(observer, rumour);
}

static void receive(uint64_t from, struct gossip message)
{
    members_receive(members, &now, (struct members_sender){from, 1}, &message, &out);
}

static struct life life_of(uint64_t id)
{
    struct members_view view;
    if (!members_find(members, id, &view))
        return (struct life){0};
    return view.life;
}

static void assert_life(uint64_t id, uint64_t boot, uint64_t incarnation, enum liveness liveness)
{
    const struct life life = life_of(id);
    assert_int_equal(life.boot, boot);
    assert_int_equal(life.incarnation, incarnation);
    assert_string_equal(liveness_name(life.liveness), liveness_name(liveness));
}

/* Returns the nth message of this kind in the last output, or NULL. */
static const struct members_send *sent(enum gossip_kind kind, uint32_t n)
{
    for (uint32_t i = 0; i < out.send_count; i++) {
        if (out.sends[i].message.kind == kind && n-- == 0)
            return &out.sends[i];
    }
    return NULL;
}

/* Acks the last output's pings, except those to `but`. */
static void answer_pings(uint64_t but)
{
    struct gossip acks[MEMBERS_SENDS_MAX];
    uint64_t from[MEMBERS_SENDS_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < out.send_count; i++) {
        if (out.sends[i].message.kind != GOSSIP_PING || out.sends[i].to == but)
            continue;
        from[count] = out.sends[i].to;
        acks[count++] = (struct gossip){.kind = GOSSIP_ACK,
                                        .probe = out.sends[i].message.probe,
                                        .digest = members_digest(members),
                                        .physical_us = now.physical_us};
    }
    for (uint32_t i = 0; i < count; i++)
        receive(from[i], acks[i]);
}

/* Advances time while all members except `but` reply at once. */
static void live_ms(uint64_t ms, uint64_t but)
{
    for (uint64_t i = 0; i < ms; i += 10) {
        pass(10 * US_PER_MS);
        answer_pings(but);
    }
}

static void know(uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        receive_rumour(ANN + i, 1, 0, LIVENESS_ALIVE);
}

/* --- Convergence ------------------------------------------------------------------------------ */

TEST(a_new_node_knows_itself)
{
    begin(8);
    assert_int_equal(members_count(members), 1);
    assert_life(US, 5, 0, LIVENESS_ALIVE);
    assert_int_equal(members_live(members), 1);
}

TEST(an_outdated_rumour_does_not_change_a_members_state)
{
    begin(8);
    receive_rumour(ANN, 3, 7, LIVENESS_ALIVE);
    receive_rumour(ANN, 3, 6, LIVENESS_FAILED);
    assert_life(ANN, 3, 7, LIVENESS_ALIVE);
    receive_rumour(ANN, 2, 9, LIVENESS_FAILED);
    assert_life(ANN, 3, 7, LIVENESS_ALIVE);
    receive_rumour(ANN, 3, 7, LIVENESS_FAILED);
    assert_life(ANN, 3, 7, LIVENESS_FAILED);
    receive_rumour(ANN, 3, 7, LIVENESS_SUSPECT);
    receive_rumour(ANN, 3, 7, LIVENESS_ALIVE);
    assert_life(ANN, 3, 7, LIVENESS_FAILED);
}

/* Otherwise a delayed "alive" of incarnation 8 would revive a dead member. */
TEST(a_newer_failure_rumour_raises_a_failed_members_incarnation)
{
    begin(8);
    receive_rumour(ANN, 1, 5, LIVENESS_FAILED);
    receive_rumour(ANN, 1, 9, LIVENESS_FAILED);
    receive_rumour(ANN, 1, 8, LIVENESS_ALIVE);
    assert_life(ANN, 1, 9, LIVENESS_FAILED);
}

TEST(a_new_boot_clears_everything)
{
    begin(8);
    receive_rumour(ANN, 1, 9, LIVENESS_LEFT);
    receive_rumour(ANN, 2, 0, LIVENESS_ALIVE);
    assert_life(ANN, 2, 0, LIVENESS_ALIVE);
    assert_int_equal(out.change_count, 1);
    assert_int_equal(out.changes[0].before.liveness, LIVENESS_LEFT);
    assert_int_equal(out.changes[0].after.liveness, LIVENESS_ALIVE);
}

TEST(a_node_refutes_rumours_about_itself)
{
    begin(8);
    know(1);
    receive_rumour(US, 5, 3, LIVENESS_SUSPECT);
    assert_life(US, 5, 4, LIVENESS_ALIVE);
    receive_rumour(US, 5, 4, LIVENESS_FAILED);
    assert_life(US, 5, 5, LIVENESS_ALIVE);
    receive_rumour(US, 5, 4, LIVENESS_FAILED);
    assert_life(US, 5, 5, LIVENESS_ALIVE);
    receive_rumour(US, 4, 100, LIVENESS_FAILED);
    assert_life(US, 5, 5, LIVENESS_ALIVE);
    assert_false(members_usurped(members));
    receive_rumour(US, 6, 0, LIVENESS_ALIVE);
    assert_life(US, 5, 5, LIVENESS_ALIVE);
    assert_true(members_usurped(members));
}

TEST(the_incarnation_limit_causes_no_abort)
{
    begin(8);
    receive_rumour(US, 5, INCARNATION_MAX - 1, LIVENESS_SUSPECT);
    assert_life(US, 5, INCARNATION_MAX, LIVENESS_ALIVE);
    receive_rumour(US, 5, INCARNATION_MAX, LIVENESS_FAILED);
    assert_life(US, 5, INCARNATION_MAX, LIVENESS_ALIVE);
    receive_rumour(ANN, 1, INCARNATION_MAX + 1, LIVENESS_ALIVE);
    assert_life(ANN, 0, 0, LIVENESS_UNHEARD);
}

TEST(invalid_rumours_are_ignored)
{
    begin(8);
    receive_rumour(0, 1, 0, LIVENESS_ALIVE);
    receive_rumour(ANN, 0, 0, LIVENESS_ALIVE);
    receive_rumour(ANN, 1, 0, (enum liveness)LIVENESS_COUNT);
    struct rumour rumour = rumour_of(ANN, 1, 0, LIVENESS_ALIVE);
    rumour.details = NULL;
    receive_rumour_from(STRANGER, rumour);
    receive(STRANGER, (struct gossip){.kind = (enum gossip_kind)77});
    receive(STRANGER, (struct gossip){.kind = GOSSIP_PULL});
    assert_int_equal(members_count(members), 1);
}

TEST(messages_of_an_earlier_boot_are_ignored)
{
    begin(8);
    receive_rumour(ANN, 3, 0, LIVENESS_ALIVE);
    const struct rumour rumour = rumour_of(BOB, 1, 0, LIVENESS_ALIVE);
    const struct gossip message = {.kind = GOSSIP_NEWS, .rumours = &rumour, .rumour_count = 1};
    members_receive(members, &now, (struct members_sender){ANN, 2}, &message, &out);
    assert_int_equal(members_count(members), 2);
    members_receive(members, &now, (struct members_sender){ANN, 3}, &message, &out);
    assert_int_equal(members_count(members), 3);
}

/* --- Probing ---------------------------------------------------------------------------------- */

TEST(everybody_is_pinged_once_a_round)
{
    begin(8);
    know(5);
    uint32_t pings[16] = {0};
    for (uint32_t i = 0; i < 10 * 5 * 20; i++) {
        pass(10 * US_PER_MS);
        for (uint32_t n = 0; sent(GOSSIP_PING, n) != NULL; n++)
            pings[sent(GOSSIP_PING, n)->to]++;
        answer_pings(0);
    }
    for (uint64_t id = ANN; id <= EVE; id++)
        assert_in_range(pings[id], 9, 11);
}

TEST(an_idle_member_ticks_less_but_probes_at_the_same_rate)
{
    begin(8);
    know(2);
    live_ms(3000, 0);
    uint32_t ticks = 0, pings = 0;
    const uint64_t until_us = now.monotonic_us + 10000 * US_PER_MS;
    while (now.monotonic_us < until_us) {
        const uint64_t wait_us = members_next_us(members) - now.monotonic_us;
        pass(wait_us < MEMBERS_QUIET_US ? wait_us : MEMBERS_QUIET_US);
        ticks++;
        pings += sent(GOSSIP_PING, 0) != NULL;
        answer_pings(0);
    }
    assert_in_range(pings, 49, 51);
    assert_in_range(ticks, 200, 210);
    /* During a suspicion, ticks are at the full rate. */
    accuse(BOB, ANN, 0, false);
    assert_int_equal(members_next_us(members), now.monotonic_us + MEMBERS_TICK_US);
}

TEST(a_silent_member_is_probed_indirectly_and_then_suspected)
{
    begin(8);
    know(5);
    uint64_t requested_us = 0;
    const uint64_t start_us = now.monotonic_us;
    while (life_of(EVE).liveness == LIVENESS_ALIVE) {
        pass(10 * US_PER_MS);
        if (sent(GOSSIP_PING_REQ, 0) != NULL) {
            requested_us = now.monotonic_us;
            assert_non_null(sent(GOSSIP_PING_REQ, 2));
            assert_null(sent(GOSSIP_PING_REQ, 3));
            for (uint32_t n = 0; n < 3; n++) {
                assert_int_equal(sent(GOSSIP_PING_REQ, n)->message.target, EVE);
                assert_int_not_equal(sent(GOSSIP_PING_REQ, n)->to, EVE);
            }
        }
        answer_pings(EVE);
        assert_true(now.monotonic_us - start_us < 3000 * US_PER_MS);
    }
    assert_true(requested_us > 0);
    assert_int_equal(now.monotonic_us - requested_us, 120 * US_PER_MS);
}

TEST(an_indirect_ack_is_enough)
{
    begin(8);
    know(5);
    for (uint32_t i = 0; i < 300; i++) {
        pass(10 * US_PER_MS);
        const struct members_send *request = sent(GOSSIP_PING_REQ, 0);
        const struct gossip ack = {.kind = GOSSIP_ACK,
                                   .probe = request != NULL ? request->message.probe : 0,
                                   .target = EVE};
        const uint64_t helper = request != NULL ? request->to : 0;
        answer_pings(EVE);
        if (helper != 0)
            receive(helper, ack);
    }
    assert_life(EVE, 1, 0, LIVENESS_ALIVE);
    assert_int_equal(members_health(members), 0);
}

TEST(a_helper_pings_and_relays_the_result)
{
    begin(8);
    know(3);
    receive(ANN, (struct gossip){.kind = GOSSIP_PING_REQ, .probe = 77, .target = BOB});
    const struct members_send *ping = sent(GOSSIP_PING, 0);
    assert_non_null(ping);
    assert_int_equal(ping->to, BOB);
    const struct gossip ack = {
        .kind = GOSSIP_ACK, .probe = ping->message.probe, .digest = members_digest(members)};
    uint32_t nacks = 0;
    for (uint32_t i = 0; i < 8; i++) {
        pass(10 * US_PER_MS);
        const struct members_send *nack = sent(GOSSIP_NACK, 0);
        nacks += nack != NULL && nack->to == ANN && nack->message.probe == 77;
    }
    assert_int_equal(nacks, 1);
    receive(CID, ack); /* from the wrong member */
    assert_null(sent(GOSSIP_ACK, 0));
    receive(BOB, ack);
    const struct members_send *relayed = sent(GOSSIP_ACK, 0);
    assert_non_null(relayed);
    assert_int_equal(relayed->to, ANN);
    assert_int_equal(relayed->message.probe, 77);
    assert_int_equal(relayed->message.target, BOB);
    receive(BOB, ack);
    assert_null(sent(GOSSIP_ACK, 0));
}

/* When many members fail at once, each survivor is asked about many of them. */
static void request_pings(uint32_t count, uint32_t ret_numbers[])
{
    for (uint32_t i = 0; i < count; i++) {
        receive(ANN, (struct gossip){.kind = GOSSIP_PING_REQ, .probe = i, .target = BOB});
        ret_numbers[i] = sent(GOSSIP_PING, 0)->message.probe;
    }
}

TEST(beyond_the_cap_the_oldest_relayed_ping_is_forgotten)
{
    uint32_t numbers[PINGS_MAX + 1];
    begin(8);
    know(3);
    request_pings(PINGS_MAX + 1, numbers);
    for (uint32_t i = 0; i <= PINGS_MAX; i++) {
        receive(BOB, (struct gossip){.kind = GOSSIP_ACK, .probe = numbers[i]});
        const struct members_send *relayed = sent(GOSSIP_ACK, 0);
        assert_true(i == 0 ? relayed == NULL : relayed != NULL && relayed->message.probe == i);
    }
    assert_int_equal(members->relays, 0);
}

TEST(a_probe_is_answered_however_many_pings_were_relayed_since)
{
    uint32_t numbers[PINGS_MAX];
    begin(8);
    know(3);
    while (sent(GOSSIP_PING, 0) == NULL)
        pass(10 * US_PER_MS);
    const struct members_send probe = *sent(GOSSIP_PING, 0);
    request_pings(PINGS_MAX, numbers);
    receive(probe.to, (struct gossip){.kind = GOSSIP_ACK, .probe = probe.message.probe});
    for (uint64_t us = 0; us < MEMBERS_PERIOD_US; us += 10 * US_PER_MS) {
        pass(10 * US_PER_MS);
        assert_null(sent(GOSSIP_PING_REQ, 0));
    }
    assert_life(probe.to, 1, 0, LIVENESS_ALIVE);
}

TEST(a_tick_that_sends_a_nack_for_every_ping_still_spreads_news)
{
    uint32_t numbers[PINGS_MAX];
    begin(NODES_MAX);
    know(NODES_MAX - 1);
    request_pings(PINGS_MAX, numbers);
    pass(70 * US_PER_MS);
    assert_non_null(sent(GOSSIP_NACK, PINGS_MAX - 1));
    assert_non_null(sent(GOSSIP_NEWS, FANOUT - 1));
}

/* If the helpers are as silent as the target, the fault is local. */
TEST(total_silence_worsens_local_health)
{
    begin(8);
    know(5);
    pass_ms(3000);
    assert_int_equal(members_health(members), 8);
    live_ms(8000, 0);
    assert_int_equal(members_health(members), 0);
}

/* --- Suspicion -------------------------------------------------------------------------------- */

/* Returns how long ANN stays suspect after simultaneous accusations by this many observers. */
static uint64_t suspect_ms(uint32_t observers, bool refused)
{
    begin(8);
    know(5);
    for (uint32_t i = 0; i < observers; i++)
        accuse(BOB + i, ANN, 0, refused && i == 0);
    assert_life(ANN, 1, 0, LIVENESS_SUSPECT);
    uint64_t ms = 0;
    while (life_of(ANN).liveness == LIVENESS_SUSPECT && ms < 10000) {
        live_ms(10, 0);
        ms += 10;
    }
    assert_life(ANN, 1, 0, LIVENESS_FAILED);
    members_free(members);
    members = NULL;
    return ms;
}

TEST(more_observers_shorten_the_suspicion_timeout)
{
    assert_in_range(suspect_ms(1, false), 5990, 6010);
    assert_in_range(suspect_ms(2, false), 3490, 3510);
    assert_in_range(suspect_ms(3, false), 2030, 2050);
    assert_in_range(suspect_ms(4, false), 990, 1010);
}

TEST(a_refusal_needs_a_second_observer)
{
    assert_in_range(suspect_ms(1, true), 5990, 6010);
    assert_in_range(suspect_ms(2, true), 90, 110);
}

TEST(one_observer_counts_once)
{
    begin(8);
    know(5);
    for (uint32_t i = 0; i < 10; i++)
        accuse(BOB, ANN, 0, true);
    live_ms(2000, 0);
    assert_life(ANN, 1, 0, LIVENESS_SUSPECT);
}

TEST(a_refutation_clears_the_suspicion)
{
    begin(8);
    know(5);
    accuse(BOB, ANN, 0, true);
    accuse(CID, ANN, 0, true);
    live_ms(90, 0);
    receive_rumour(ANN, 1, 1, LIVENESS_ALIVE);
    live_ms(10000, 0);
    assert_life(ANN, 1, 1, LIVENESS_ALIVE);
}

TEST(a_refused_connection_is_gossiped_and_probed_indirectly)
{
    begin(8);
    know(5);
    live_ms(1000, 0);
    members_link(members, &now, ANN, MEMBERS_LINK_REFUSED, &out);
    assert_life(ANN, 1, 0, LIVENESS_SUSPECT);
    assert_non_null(sent(GOSSIP_PING_REQ, 2));
    const struct members_send *news = sent(GOSSIP_NEWS, 0);
    assert_non_null(news);
    assert_int_equal(news->message.rumours[0].id, ANN);
    assert_int_equal(news->message.rumours[0].accusations[0].observer, US);
    assert_true(news->message.rumours[0].accusations[0].refused);
}

TEST(with_two_nodes_a_second_refusal_is_enough)
{
    begin(8);
    know(1);
    members_link(members, &now, ANN, MEMBERS_LINK_REFUSED, &out);
    live_ms(200, ANN);
    assert_life(ANN, 1, 0, LIVENESS_SUSPECT);
    members_link(members, &now, ANN, MEMBERS_LINK_REFUSED, &out);
    pass_ms(100);
    assert_life(ANN, 1, 0, LIVENESS_FAILED);
}

/* Something in between refuses connections, but other members see that the member is alive. */
TEST(refuted_refusals_are_ignored_until_the_member_replies)
{
    begin(8);
    know(5);
    members_link(members, &now, ANN, MEMBERS_LINK_REFUSED, &out);
    receive_rumour(ANN, 1, 1, LIVENESS_ALIVE);
    members_link(members, &now, ANN, MEMBERS_LINK_REFUSED, &out);
    assert_life(ANN, 1, 1, LIVENESS_ALIVE);
    live_ms(2000, 0); /* the member replies */
    members_link(members, &now, ANN, MEMBERS_LINK_REFUSED, &out);
    assert_life(ANN, 1, 1, LIVENESS_SUSPECT);
}

TEST(every_message_to_a_suspect_carries_the_suspicion)
{
    begin(8);
    know(5);
    accuse(BOB, ANN, 0, false);
    live_ms(1000, 0); /* retransmissions are exhausted */
    receive(ANN,
            (struct gossip){.kind = GOSSIP_PING, .probe = 1, .digest = members_digest(members)});
    const struct members_send *ack = sent(GOSSIP_ACK, 0);
    assert_non_null(ack);
    assert_int_equal(ack->message.rumour_count, 1);
    assert_int_equal(ack->message.rumours[0].id, ANN);
    assert_int_equal(ack->message.rumours[0].life.liveness, LIVENESS_SUSPECT);
}

/* --- Local pauses ----------------------------------------------------------------------------- */

TEST(a_late_tick_fails_no_member)
{
    begin(8);
    know(5);
    accuse(BOB, ANN, 0, false);
    accuse(CID, ANN, 0, false);
    accuse(DAN, ANN, 0, false);
    accuse(EVE, ANN, 0, false);
    live_ms(900, 0);
    pass(60 * 1000 * US_PER_MS);
    assert_life(ANN, 1, 0, LIVENESS_SUSPECT);
    assert_int_equal(out.change_count, 0);
    live_ms(80, 0);
    assert_life(ANN, 1, 0, LIVENESS_SUSPECT);
    live_ms(50, 0);
    assert_life(ANN, 1, 0, LIVENESS_FAILED);
}

TEST(a_pause_cancels_the_outstanding_probe)
{
    begin(8);
    know(1);
    while (sent(GOSSIP_PING, 0) == NULL)
        pass(10 * US_PER_MS);
    pass(MEMBERS_LATE_US + 200 * US_PER_MS);
    assert_life(ANN, 1, 0, LIVENESS_ALIVE);
}

/* --- Views ------------------------------------------------------------------------------------ */

TEST(the_digest_covers_failures_but_not_suspicions)
{
    begin(8);
    know(2);
    const uint64_t before = members_digest(members);
    accuse(BOB, ANN, 0, false);
    assert_int_equal(members_digest(members), before);
    receive_rumour(ANN, 1, 0, LIVENESS_FAILED);
    assert_int_not_equal(members_digest(members), before);
    receive_rumour(ANN, 1, 1, LIVENESS_ALIVE);
    assert_int_not_equal(members_digest(members), before);
}

TEST(a_different_digest_triggers_a_rate_limited_pull)
{
    begin(8);
    know(2);
    pass_ms(500);
    receive(ANN, (struct gossip){.kind = GOSSIP_PING, .digest = members_digest(members)});
    assert_null(sent(GOSSIP_PULL, 0));
    receive(ANN, (struct gossip){.kind = GOSSIP_PING, .digest = members_digest(members) + 1});
    assert_non_null(sent(GOSSIP_PULL, 0));
    assert_non_null(sent(GOSSIP_PULL, 0)->message.buckets);
    /* Pulls are rate-limited. */
    receive(ANN, (struct gossip){.kind = GOSSIP_PING, .digest = members_digest(members) + 1});
    assert_null(sent(GOSSIP_PULL, 0));
}

TEST(a_pull_is_answered_with_the_parts_that_differ)
{
    begin(200);
    know(100);
    receive(ANN, (struct gossip){.kind = GOSSIP_PING, .digest = 0});
    uint64_t buckets[GOSSIP_BUCKETS];
    pass_ms(600);
    receive(ANN, (struct gossip){.kind = GOSSIP_PING, .digest = 0});
    assert_non_null(sent(GOSSIP_PULL, 0));
    memcpy(buckets, sent(GOSSIP_PULL, 0)->message.buckets, sizeof buckets);

    receive(BOB, (struct gossip){.kind = GOSSIP_PULL, .buckets = buckets});
    assert_int_equal(out.send_count, 0);

    buckets[9] ^= 1;
    receive(BOB, (struct gossip){.kind = GOSSIP_PULL, .buckets = buckets});
    const struct members_send *view = sent(GOSSIP_VIEW, 0);
    assert_non_null(view);
    assert_true(view->message.rumour_count < 20);
    assert_int_equal(view->message.wanted, UINT64_C(1) << 9);

    /* All buckets differ: the reply takes several messages, and only the last requests our view. */
    memset(buckets, 0xff, sizeof buckets);
    receive(BOB, (struct gossip){.kind = GOSSIP_PULL, .buckets = buckets});
    assert_int_equal(sent(GOSSIP_VIEW, 0)->message.rumour_count, GOSSIP_RUMOURS_MAX);
    assert_int_equal(sent(GOSSIP_VIEW, 0)->message.wanted, 0);
    assert_int_equal(sent(GOSSIP_VIEW, 1)->message.rumour_count, 101 - GOSSIP_RUMOURS_MAX);
    assert_int_equal(sent(GOSSIP_VIEW, 1)->message.wanted, UINT64_MAX);
    assert_null(sent(GOSSIP_VIEW, 2));
}

/* --- Lists, removals, limits ------------------------------------------------------------------ */

static enum status list(uint32_t count)
{
    static struct members_listed listed[64];
    for (uint32_t i = 0; i < count; i++)
        listed[i] = (struct members_listed){.id = ANN + i, .details = details_of(ANN + i)};
    return members_list(members, &now, listed, count, &out);
}

TEST(an_unlisted_unheard_member_is_dropped)
{
    begin(8);
    assert_int_equal(list(2), STATUS_OK);
    receive_rumour(CID, 1, 0, LIVENESS_ALIVE);
    assert_int_equal(members_count(members), 4);
    receive_rumour(ANN, 1, 0, LIVENESS_FAILED);
    assert_int_equal(list(1), STATUS_OK);
    struct members_view view;
    assert_true(members_find(members, ANN, &view));
    assert_true(view.listed);
    assert_true(members_find(members, CID, &view));
    assert_false(view.listed);
    assert_false(members_find(members, BOB, &view));
}

TEST(failed_members_are_still_pinged)
{
    begin(8);
    know(5);
    receive_rumour(EVE, 1, 0, LIVENESS_FAILED);
    uint32_t pings = 0;
    for (uint32_t i = 0; i < 100; i++) {
        pass(20 * US_PER_MS);
        for (uint32_t n = 0; sent(GOSSIP_PING, n) != NULL; n++)
            pings += sent(GOSSIP_PING, n)->to == EVE;
        answer_pings(EVE);
    }
    assert_in_range(pings, 9, 11);
}

TEST(a_full_table_evicts_unlisted_dead_members)
{
    begin(4);
    assert_int_equal(list(1), STATUS_OK);
    receive_rumour(ANN, 1, 0, LIVENESS_FAILED);
    receive_rumour(BOB, 1, 0, LIVENESS_ALIVE);
    receive_rumour(CID, 1, 0, LIVENESS_FAILED);
    assert_int_equal(members_count(members), 4);
    receive_rumour(DAN, 1, 0, LIVENESS_ALIVE);
    assert_life(CID, 0, 0, LIVENESS_UNHEARD);
    assert_life(DAN, 1, 0, LIVENESS_ALIVE);
    receive_rumour(EVE, 1, 0, LIVENESS_ALIVE);
    assert_life(EVE, 0, 0, LIVENESS_UNHEARD);
    assert_int_equal(members_count(members), 4);
    assert_int_equal(list(5), STATUS_FULL);
    live_ms(2000, 0);
}

/* --- Local announcements ---------------------------------------------------------------------- */

TEST(hints_are_piggybacked_and_the_newest_win)
{
    begin(8);
    know(1);
    live_ms(2000, 0);
    members_set_hints(members, &(struct member_hints){.players = 5});
    members_set_hints(members, &(struct member_hints){.players = 5});
    assert_int_equal(members_at(members, 0).hints->version, 1);
    while (sent(GOSSIP_PING, 0) == NULL) {
        assert_null(sent(GOSSIP_NEWS, 0));
        pass(10 * US_PER_MS);
    }
    const struct rumour *rumour = &sent(GOSSIP_PING, 0)->message.rumours[0];
    assert_int_equal(rumour->id, US);
    assert_int_equal(rumour->hints->players, 5);
    assert_null(rumour->details);

    struct member_hints hints = {.version = 2, .players = 20};
    const struct rumour said = {.id = ANN, .life = {.boot = 1}, .hints = &hints};
    receive_rumour_from(ANN, said);
    hints = (struct member_hints){.version = 1, .players = 10};
    receive_rumour_from(ANN, said);
    struct members_view view;
    assert_true(members_find(members, ANN, &view));
    assert_int_equal(view.hints->players, 20);
    /* Hints of another boot are ignored. */
    hints.version = 3;
    const struct rumour late = {.id = ANN, .life = {.boot = 9}, .hints = &hints};
    receive_rumour_from(ANN, late);
    assert_int_equal(view.hints->players, 20);
    receive_rumour(ANN, 2, 0, LIVENESS_ALIVE);
    assert_int_equal(view.hints->version, 0);
}

TEST(a_node_that_leaves_says_so_and_does_not_come_back)
{
    begin(8);
    know(2);
    pass_ms(500);
    members_leave(members);
    members_leave(members);
    assert_life(US, 5, 0, LIVENESS_LEFT);
    pass(10 * US_PER_MS);
    assert_non_null(sent(GOSSIP_NEWS, 0));
    assert_int_equal(sent(GOSSIP_NEWS, 0)->message.rumours[0].life.liveness, LIVENESS_LEFT);
    receive_rumour(US, 5, 4, LIVENESS_FAILED);
    assert_life(US, 5, 5, LIVENESS_LEFT);
    for (uint32_t i = 0; i < 100; i++) {
        pass(10 * US_PER_MS);
        assert_null(sent(GOSSIP_PING, 0));
    }
}

TEST(clocks_are_measured_at_the_middle_of_a_ping)
{
    begin(8);
    know(1);
    while (sent(GOSSIP_PING, 0) == NULL)
        pass(10 * US_PER_MS);
    const uint32_t probe = sent(GOSSIP_PING, 0)->message.probe;
    const uint64_t requested_us = now.physical_us;
    now.monotonic_us += 8000;
    now.physical_us += 8000;
    receive(ANN, (struct gossip){.kind = GOSSIP_ACK,
                                 .probe = probe,
                                 .digest = members_digest(members),
                                 .physical_us = requested_us + 4000 - 700000});
    struct members_view view;
    assert_true(members_find(members, ANN, &view));
    assert_true(view.measured);
    assert_int_equal(view.clock_offset_us, -700000);
    assert_int_equal(view.clock_error_us, 4000);
    struct skew_sample samples[MEMBERS_MAX];
    now.monotonic_us += 1000000;
    assert_int_equal(members_clocks(members, &now, samples), 1);
    assert_int_equal(samples[0].offset_us, -700000);
    assert_int_equal(samples[0].error_us, 24000);
    now.monotonic_us += 30000000;
    assert_int_equal(members_clocks(members, &now, samples), 0);
}

/* --- Arbitrary input -------------------------------------------------------------------------- */

static uint64_t some(struct rng *rng)
{
    static const uint64_t ends[] = {0, 1, 2, INCARNATION_MAX, INCARNATION_MAX + 1, UINT64_MAX};
    return rng_chance(rng, 1, 4) ? ends[rng_below(rng, 6)] : rng_below(rng, 20);
}

TEST(no_message_of_a_peer_can_abort)
{
    struct rng rng;
    rng_init(&rng, 1);
    begin(6);
    for (uint32_t i = 0; i < 100000; i++) {
        struct member_details details = details_of(3);
        struct member_hints hints = {.version = (uint32_t)some(&rng)};
        uint64_t buckets[GOSSIP_BUCKETS];
        for (uint32_t j = 0; j < GOSSIP_BUCKETS; j++)
            buckets[j] = some(&rng);
        struct rumour rumours[3];
        for (uint32_t j = 0; j < 3; j++) {
            rumours[j] = (struct rumour){0};
            rumours[j].id = some(&rng);
            rumours[j].life.boot = some(&rng);
            rumours[j].life.incarnation = some(&rng);
            rumours[j].life.liveness = (enum liveness)rng_below(&rng, LIVENESS_COUNT + 1);
            rumours[j].accusation_count = (uint32_t)rng_below(&rng, OBSERVERS_MAX + 1);
            for (uint32_t k = 0; k < OBSERVERS_MAX; k++)
                rumours[j].accusations[k].observer = some(&rng);
            rumours[j].accusations[0].refused = rng_chance(&rng, 1, 2);
            rumours[j].details = rng_chance(&rng, 3, 4) ? &details : NULL;
            rumours[j].hints = rng_chance(&rng, 1, 4) ? &hints : NULL;
        }
        struct gossip message = {.rumours = rumours};
        message.kind = (enum gossip_kind)rng_below(&rng, GOSSIP_VIEW + 2);
        message.probe = (uint32_t)some(&rng);
        message.target = some(&rng);
        message.digest = some(&rng);
        message.physical_us = some(&rng);
        message.wanted = some(&rng);
        message.buckets = rng_chance(&rng, 1, 2) ? buckets : NULL;
        message.rumour_count = (uint32_t)rng_below(&rng, 4);
        struct members_sender sender;
        sender.id = some(&rng);
        sender.boot = some(&rng);
        members_receive(members, &now, sender, &message, &out);
        if (rng_chance(&rng, 1, 3))
            pass(rng_below(&rng, 200000));
        if (rng_chance(&rng, 1, 10))
            members_link(members, &now, some(&rng), (enum members_link)rng_below(&rng, 3), &out);
    }
    assert_true(members_count(members) <= 6);
}
