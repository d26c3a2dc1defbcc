/* tests/sim/lib/scatter_client.h -- Helpers for scatter queries on the simulation. They keep the
 * latest reply with copies of its lists, which are otherwise freed with the turn. */
#ifndef CAIRN_TESTS_SIM_LIB_SCATTER_CLIENT_H
#define CAIRN_TESTS_SIM_LIB_SCATTER_CLIENT_H

#include "tests/sim/lib/play.h"

#define SCATTER_WAIT_MS 3100 /* a query times out after three seconds */

#define SCATTER_WINNERS_MAX 64
#define SCATTER_AROUND_MAX  100
#define SCATTER_LINES_MAX   (PLAY_RANGES_MAX * PLAY_EACH)

struct scatter_reply {
    struct query_reply reply;
    struct treasure_awards treasures[PLAY_TREASURES];
    struct award_winner winners[SCATTER_WINNERS_MAX];
    struct around_entry entries[SCATTER_AROUND_MAX];
    struct list_line lines[SCATTER_LINES_MAX];
    uint16_t named[SCATTER_LINES_MAX][PLAY_TREASURES]; /* the treasures of each row */
    struct hunt_event events[QUERY_LIMIT_MAX];
    struct event_positions cursor; /* positions that came with the events */
    struct hunt_usage usage;       /* of PLAY_HUNT */
    uint32_t missing[PLAY_RANGES_MAX];
    uint32_t count; /* replies received */
    enum query_kind kind;
};

/* Global, as the simulation's callback has no context argument. A test has only one simulation. */
static struct scatter_reply last_reply;

static inline void scatter_client_keep_list(const struct list_answer *list)
{
    assert_true(list->count <= SCATTER_LINES_MAX);
    memset(last_reply.named, 0, sizeof last_reply.named);
    for (uint32_t i = 0; i < list->count; i++) {
        const uint32_t named = list->lines[i].found + (uint32_t)list->lines[i].won;
        last_reply.lines[i] = list->lines[i];
        assert_true(named <= PLAY_TREASURES);
        if (named > 0)
            memcpy(last_reply.named[i], list->lines[i].treasures,
                   named * sizeof last_reply.named[i][0]);
    }
}

static inline void scatter_client_keep(const struct query_reply *reply)
{
    last_reply.reply = *reply;
    last_reply.count++;
    if (reply->status == STATUS_NOT_LEADER) {
        assert_true(reply->missing.count <= PLAY_RANGES_MAX);
        if (reply->missing.count > 0)
            memcpy(last_reply.missing, reply->missing.list,
                   reply->missing.count * sizeof last_reply.missing[0]);
    } else if (reply->status == STATUS_OK && last_reply.kind == QUERY_AWARDS) {
        const struct awards_answer *awards = &reply->awards;
        assert_true(awards->winner_count <= SCATTER_WINNERS_MAX);
        assert_true(awards->treasure_count <= PLAY_TREASURES);
        memcpy(last_reply.winners, awards->winners,
               awards->winner_count * sizeof last_reply.winners[0]);
        memcpy(last_reply.treasures, awards->treasures,
               awards->treasure_count * sizeof last_reply.treasures[0]);
    } else if (reply->status == STATUS_OK && last_reply.kind == QUERY_AROUND) {
        assert_true(reply->around.count <= SCATTER_AROUND_MAX);
        if (reply->around.count > 0)
            memcpy(last_reply.entries, reply->around.entries,
                   reply->around.count * sizeof last_reply.entries[0]);
    } else if (reply->status == STATUS_OK && last_reply.kind == QUERY_EVENTS) {
        last_reply.cursor = *reply->events.cursor;
        if (reply->events.count > 0)
            memcpy(last_reply.events, reply->events.list,
                   reply->events.count * sizeof last_reply.events[0]);
    } else if (reply->status == STATUS_OK && last_reply.kind == QUERY_USAGE) {
        last_reply.usage = reply->usage.hunts[PLAY_HUNT];
    } else if (reply->status == STATUS_OK) {
        scatter_client_keep_list(&reply->list);
    }
}

static inline void scatter_client_begin(struct sim *sim)
{
    memset(&last_reply, 0, sizeof last_reply);
    sim->answered = scatter_client_keep;
}

/* Sends the query and runs until it is answered. Returns the time taken. */
static inline uint32_t scatter_client_query(struct sim *sim, uint32_t node,
                                            const struct query *query)
{
    const uint32_t before = last_reply.count;
    uint32_t ms = 0;
    last_reply.kind = query->kind;
    for (sim_query(sim, node, query); last_reply.count == before; ms++) {
        assert_true(ms < SCATTER_WAIT_MS);
        sim_run(sim, 1);
    }
    assert_int_equal(last_reply.count, before + 1);
    return ms;
}

#endif
