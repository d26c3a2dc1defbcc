/* tests/sim/lib/asking.h -- Helpers for scatter queries on the simulation. They keep the latest
 * reply with copies of its lists, which are otherwise freed with the turn. */
#ifndef CAIRN_TESTS_SIM_LIB_ASKING_H
#define CAIRN_TESTS_SIM_LIB_ASKING_H

#include "tests/sim/lib/play.h"

#define ASKING_MS 3100 /* a query times out after three seconds */

#define ASKING_WINNERS_MAX 64
#define ASKING_AROUND_MAX  100
#define ASKING_LINES_MAX   (PLAY_RANGES_MAX * PLAY_EACH)

struct asking {
    struct query_reply reply;
    struct treasure_awards treasures[PLAY_TREASURES];
    struct award_winner winners[ASKING_WINNERS_MAX];
    struct around_entry entries[ASKING_AROUND_MAX];
    struct list_line lines[ASKING_LINES_MAX];
    uint16_t named[ASKING_LINES_MAX][PLAY_TREASURES]; /* the treasures of each row */
    struct hunt_event events[QUERY_LIMIT_MAX];
    struct event_positions cursor; /* positions that came with the events */
    struct hunt_usage usage;       /* of PLAY_HUNT */
    uint32_t missing[PLAY_RANGES_MAX];
    uint32_t count; /* replies received */
    enum query_kind kind;
};

/* Global because the simulation's callback has no context argument. A test has only one simulation.
 */
static struct asking heard;

static inline void asking_hear_list(const struct list_answer *list)
{
    assert_true(list->count <= ASKING_LINES_MAX);
    memset(heard.named, 0, sizeof heard.named);
    for (uint32_t i = 0; i < list->count; i++) {
        const uint32_t named = list->lines[i].found + (uint32_t)list->lines[i].won;
        heard.lines[i] = list->lines[i];
        assert_true(named <= PLAY_TREASURES);
        if (named > 0)
            memcpy(heard.named[i], list->lines[i].treasures, named * sizeof heard.named[i][0]);
    }
}

static inline void asking_hear(const struct query_reply *reply)
{
    heard.reply = *reply;
    heard.count++;
    if (reply->status == STATUS_NOT_LEADER) {
        assert_true(reply->missing.count <= PLAY_RANGES_MAX);
        if (reply->missing.count > 0)
            memcpy(heard.missing, reply->missing.list,
                   reply->missing.count * sizeof heard.missing[0]);
    } else if (reply->status == STATUS_OK && heard.kind == QUERY_AWARDS) {
        const struct awards_answer *awards = &reply->awards;
        assert_true(awards->winner_count <= ASKING_WINNERS_MAX);
        assert_true(awards->treasure_count <= PLAY_TREASURES);
        memcpy(heard.winners, awards->winners, awards->winner_count * sizeof heard.winners[0]);
        memcpy(heard.treasures, awards->treasures,
               awards->treasure_count * sizeof heard.treasures[0]);
    } else if (reply->status == STATUS_OK && heard.kind == QUERY_AROUND) {
        assert_true(reply->around.count <= ASKING_AROUND_MAX);
        if (reply->around.count > 0)
            memcpy(heard.entries, reply->around.entries,
                   reply->around.count * sizeof heard.entries[0]);
    } else if (reply->status == STATUS_OK && heard.kind == QUERY_EVENTS) {
        heard.cursor = *reply->events.cursor;
        if (reply->events.count > 0)
            memcpy(heard.events, reply->events.list, reply->events.count * sizeof heard.events[0]);
    } else if (reply->status == STATUS_OK && heard.kind == QUERY_USAGE) {
        heard.usage = reply->usage.hunts[PLAY_HUNT];
    } else if (reply->status == STATUS_OK) {
        asking_hear_list(&reply->list);
    }
}

static inline void asking_begin(struct sim *sim)
{
    memset(&heard, 0, sizeof heard);
    sim->answered = asking_hear;
}

/* Sends the query and runs until it is answered. Returns the time taken. */
static inline uint32_t asking_ask(struct sim *sim, uint32_t node, const struct query *query)
{
    const uint32_t before = heard.count;
    uint32_t ms = 0;
    heard.kind = query->kind;
    for (sim_ask(sim, node, query); heard.count == before; ms++) {
        assert_true(ms < ASKING_MS);
        sim_run(sim, 1);
    }
    assert_int_equal(heard.count, before + 1);
    return ms;
}

#endif
