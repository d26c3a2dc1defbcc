/* Scatter queries (awards, and a player's neighbours) on six nodes with three replicas per range.
 * All nodes give the same response, also while a dead node's replicas move, and report ranges that
 * have lost their quorum. */
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/process.h"
#include "tests/lib/process_http.h"
#include "tests/lib/process_players.h"
#include "tests/lib/test.h"

#define NODES    6
#define RANGES   8
#define REPLICAS 3
#define AGAIN_MS 50

/* More winners than fit on one page. */
#define PLAYERS 1200
#define WINNERS 1100
#define PAGE    1000

#define CLAIM_BYTES  128
#define TARGET_BYTES 256

/* Copying to another node takes a while on a slow machine. */
#define MOVED_MS 60000

static const char park[] = "hunt: park\nplane: flat\ntreasures:\n"
                           "  - { id: well, at: { x: 0, y: 0 }, radius: 9, points: 7 }\n"
                           "  - { id: ring, at: { x: 100, y: 0 }, radius: 9, points: 5, "
                           "supply: 1100 }\n";

struct stage {
    struct process nodes[NODES];
    struct link links[NODES];
    char epoch[24];            /* all awards are settled by this epoch */
    uint64_t counted;          /* boards include them from this epoch on */
    json_t *first, *rest;      /* the pages of awards as of that epoch */
    json_t *around[NODES];     /* one player's neighbours each */
    char cursor[TARGET_BYTES]; /* of the second page */
};

/* --- The cluster ------------------------------------------------------------------------------ */

static int open_cluster(void **state)
{
    static const char *const names[NODES] = {"n1", "n2", "n3", "n4", "n5", "n6"};
    static struct stage stage;
    char joins[PROCESS_PATH_BYTES + 32];
    *state = &stage;
    process_init_as(&stage.nodes[0], names[0],
                    "{ found: true, ranges: 8, epoch_ms: 400, players_max: 20000, "
                    "replace_after_ms: 2000 }");
    process_start(&stage.nodes[0]);
    (void)snprintf(joins, sizeof joins, "{ join: ['%s'] }", stage.nodes[0].peer);
    for (uint32_t i = 1; i < NODES; i++) {
        process_init_as(&stage.nodes[i], names[i], joins);
        process_start(&stage.nodes[i]);
    }
    for (uint32_t i = 0; i < NODES; i++)
        link_init(&stage.links[i]);
    return 0;
}

static int close_cluster(void **state)
{
    struct stage *stage = *state;
    for (uint32_t i = 0; i < NODES; i++) {
        link_fini(&stage->links[i]);
        process_fini(&stage->nodes[i]);
        json_decref(stage->around[i]);
    }
    json_decref(stage->first);
    json_decref(stage->rest);
    return 0;
}

TEST_FIXTURE(open_cluster, close_cluster);

static void kill_node(struct stage *stage, uint32_t node)
{
    process_kill(&stage->nodes[node]);
    link_close(&stage->links[node]);
}

/* --- Requests --------------------------------------------------------------------------------- */

/* Sends one request. The caller owns the JSON body. */
static json_t *request_json(struct stage *stage, uint32_t node, const char *method,
                            const char *target, const char *body, struct answer *ret_answer)
{
    const struct process *process = &stage->nodes[node];
    link_close(&stage->links[node]); /* the node may have hung up meanwhile */
    *ret_answer = http_exchange(&stage->links[node], process->port, method, target, body);
    json_t *json = json_loadb(ret_answer->body, ret_answer->bytes, 0, NULL);
    if (json == NULL)
        fail_msg("%s answers %s %s with %d %s", process->name, method, target, ret_answer->status,
                 ret_answer->body);
    return json;
}

/* During a leader change, a request may fail with a retryable error that gives the reason. */
static void check_refusal(const struct stage *stage, uint32_t node, const char *target,
                          const struct answer *answer, const json_t *problem)
{
    const char *code = json_text_of(problem, "code");
    const bool known = strcmp(code, "no_leader") == 0 || strcmp(code, "unavailable") == 0 ||
                       strcmp(code, "not_settled") == 0 || strcmp(code, "no_board") == 0 ||
                       strcmp(code, "not_ready") == 0;
    if (answer->status != 503 || answer->retry_after_s == 0 || !known)
        fail_msg("%s answers %s with %d %s; it said: %s", stage->nodes[node].name, target,
                 answer->status, json_dumps(problem, 0), process_said(&stage->nodes[node]));
}

/* Retries a GET until it succeeds. */
static json_t *get(struct stage *stage, uint32_t node, const char *target)
{
    const uint64_t begun = process_now_ms();
    for (;;) {
        struct answer answer;
        json_t *json = request_json(stage, node, "GET", target, "", &answer);
        if (answer.status == 200) {
            /* A node may report lag just after a restart; only the data is compared. */
            (void)json_object_del(json, "behind_since_ms");
            return json;
        }
        check_refusal(stage, node, target, &answer, json);
        if (process_now_ms() - begun > PROCESS_WAIT_MS)
            fail_msg("%s never answers %s, but: %s", stage->nodes[node].name, target,
                     json_dumps(json, 0));
        json_decref(json);
        (void)poll(NULL, 0, AGAIN_MS);
    }
}

static uint64_t present_epoch(struct stage *stage, uint32_t node)
{
    json_t *cluster = get(stage, node, "/v1/cluster");
    const uint64_t epoch = json_u64(cluster, "epoch");
    json_decref(cluster);
    return epoch;
}

/* --- Playing ---------------------------------------------------------------------------------- */

static const char *player_id(uint32_t player)
{
    static char text[40];
    (void)snprintf(text, sizeof text, "%08x-0000-4000-8000-000000000001", player * 0x9e3779b1U);
    return text;
}

/* Claims of these players at x, as JSON; the caller frees it. */
static char *write_claims(uint32_t from, uint32_t count, uint32_t seq, int x)
{
    const size_t capacity = 64 + count * (size_t)CLAIM_BYTES;
    char *body = malloc(capacity);
    assert_non_null(body);
    size_t used = (size_t)snprintf(body, capacity, "{\"hunt\":\"park\",\"claims\":[");
    for (uint32_t i = from; i < from + count; i++)
        used += (size_t)snprintf(body + used, capacity - used,
                                 "%s{\"player\":\"%s\",\"seq\":%u,\"x\":%d,\"y\":0,"
                                 "\"time_ms\":1000}",
                                 i > from ? "," : "", player_id(i), seq, x);
    (void)snprintf(body + used, capacity - used, "]}");
    return body;
}

static bool are_judged(const json_t *results)
{
    bool judged = true;
    for (size_t i = 0; i < json_array_size(results); i++) {
        const char *outcome = json_text_of(json_array_get(results, i), "outcome");
        judged = judged && strcmp(outcome, "unavailable") != 0;
        if (strcmp(outcome, "nothing") == 0 || strcmp(outcome, "not_open") == 0)
            fail_msg("a claim is %s", outcome);
    }
    return judged;
}

/* These players claim at x, retrying while the outcome is unknown. */
static void claim(struct stage *stage, uint32_t from, uint32_t count, uint32_t seq, int x)
{
    char *body = write_claims(from, count, seq, x);
    const uint64_t begun = process_now_ms();
    for (bool judged = false; !judged;) {
        struct answer answer;
        json_t *json = request_json(stage, (from + seq) % NODES, "POST", "/hunt", body, &answer);
        judged = answer.status == 200 && are_judged(json_object_get(json, "results"));
        if (!judged && process_now_ms() - begun > PROCESS_WAIT_MS)
            fail_msg("claims are not judged, but %d %.500s", answer.status, json_dumps(json, 0));
        json_decref(json);
    }
    free(body);
}

/* Waits until the hunt is open everywhere. */
static void put_hunt(struct stage *stage)
{
    struct answer answer;
    json_t *put = request_json(stage, 0, "PUT", "/v1/hunts/park", park, &answer);
    assert_int_equal(answer.status, 200);
    const uint64_t from = json_u64(put, "active_from_epoch");
    json_decref(put);
    for (uint32_t i = 0; i < NODES; i++) {
        while (present_epoch(stage, i) <= from)
            (void)poll(NULL, 0, AGAIN_MS);
    }
}

/* --- Expected responses ----------------------------------------------------------------------- */

static uint32_t awarded(const json_t *awards)
{
    const json_t *treasure = json_array_get(json_object_get(awards, "awards"), 0);
    return treasure != NULL ? (uint32_t)json_u64(treasure, "awarded") : 0;
}

/* Waits until the whole supply is awarded, and records the winners. */
static void note_awards(struct stage *stage)
{
    char target[TARGET_BYTES];
    const uint64_t begun = process_now_ms();
    for (uint32_t given = 0; given != WINNERS;) {
        json_t *awards = get(stage, 0, "/v1/hunts/park/awards");
        given = awarded(awards);
        (void)snprintf(stage->epoch, sizeof stage->epoch, "%s",
                       json_text_of(awards, "settled_through_epoch"));
        json_decref(awards);
        if (process_now_ms() - begun > PROCESS_WAIT_MS)
            fail_msg("%u are awarded, not %u", given, (unsigned)WINNERS);
        process_pause();
    }
    (void)snprintf(target, sizeof target, "/v1/hunts/park/awards?epoch=%s&limit=%u", stage->epoch,
                   (unsigned)PAGE);
    stage->first = get(stage, 0, target);
    (void)snprintf(stage->cursor, sizeof stage->cursor, "/v1/hunts/park/awards?limit=%u&cursor=%s",
                   (unsigned)PAGE, json_text_of(stage->first, "next_cursor"));
    stage->rest = get(stage, 0, stage->cursor);
    const json_t *first = json_array_get(json_object_get(stage->first, "awards"), 0);
    const json_t *rest = json_array_get(json_object_get(stage->rest, "awards"), 0);
    assert_int_equal(json_array_size(json_object_get(first, "winners")), PAGE);
    assert_int_equal(json_array_size(json_object_get(rest, "winners")), WINNERS - PAGE);
}

/* Returns a player's neighbours once the node's board includes all awards. The epoch is removed,
 * since it keeps advancing. */
static json_t *neighbours(struct stage *stage, uint32_t node, uint32_t player)
{
    char target[TARGET_BYTES];
    (void)snprintf(target, sizeof target, "/v1/hunts/park/leaderboard/around/%s?limit=%u",
                   player_id(player), (unsigned)PAGE);
    const uint64_t begun = process_now_ms();
    json_t *around = get(stage, node, target);
    while (json_u64(around, "epoch") < stage->counted) {
        if (process_now_ms() - begun > PROCESS_WAIT_MS)
            fail_msg("the board of %s stands still", stage->nodes[node].name);
        json_decref(around);
        (void)poll(NULL, 0, AGAIN_MS);
        around = get(stage, node, target);
    }
    assert_int_equal(json_u64(around, "players"), PLAYERS);
    assert_int_equal(json_array_size(json_object_get(around, "entries")), PAGE);
    json_object_del(around, "epoch");
    return around;
}

static void note_neighbours(struct stage *stage)
{
    stage->counted = present_epoch(stage, 0);
    for (uint32_t i = 0; i < NODES; i++)
        stage->around[i] = neighbours(stage, i, i);
}

static void assert_same(const struct stage *stage, uint32_t node, json_t *said,
                        const json_t *before)
{
    if (!json_equal(said, before))
        fail_msg("%s says %.2000s, not %.2000s", stage->nodes[node].name, json_dumps(said, 0),
                 json_dumps(before, 0));
    json_decref(said);
}

static void check_awards(struct stage *stage, uint32_t node)
{
    char target[TARGET_BYTES];
    (void)snprintf(target, sizeof target, "/v1/hunts/park/awards?epoch=%s&limit=%u", stage->epoch,
                   (unsigned)PAGE);
    assert_same(stage, node, get(stage, node, target), stage->first);
    assert_same(stage, node, get(stage, node, stage->cursor), stage->rest);
}

/* `turn` selects the player. */
static void check_neighbours(struct stage *stage, uint32_t node, uint32_t turn)
{
    assert_same(stage, node, neighbours(stage, node, turn % NODES), stage->around[turn % NODES]);
}

static void check_all(struct stage *stage)
{
    for (uint32_t i = 0; i < NODES; i++) {
        check_awards(stage, i);
        for (uint32_t turn = 0; turn < NODES; turn++)
            check_neighbours(stage, i, turn);
    }
}

/* --- Moves ------------------------------------------------------------------------------------ */

static bool names(const json_t *list, const char *name)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (strcmp(json_string_value(json_array_get(list, i)), name) == 0)
            return true;
    }
    return false;
}

/* Counts each range in which `observer` is a voter and `node` is not. A node without a replica
 * knows only the planned placement. */
static void count_moved(struct stage *stage, uint32_t node, uint32_t observer,
                        uint32_t moved[RANGES])
{
    json_t *cluster = get(stage, observer, "/v1/cluster");
    const json_t *ranges = json_object_get(cluster, "ranges");
    assert_int_equal(json_array_size(ranges), RANGES);
    for (size_t i = 0; i < RANGES; i++) {
        const json_t *range = json_array_get(ranges, i);
        const json_t *voters = json_object_get(range, "voters");
        moved[i] +=
            json_object_get(range, "applied") != NULL && json_array_size(voters) == REPLICAS &&
            names(voters, stage->nodes[observer].name) && !names(voters, stage->nodes[node].name);
    }
    json_decref(cluster);
}

/* Returns true if all voters of every range agree that `node` has left. */
static bool has_moved_from(struct stage *stage, uint32_t node)
{
    uint32_t moved[RANGES] = {0};
    for (uint32_t i = 0; i < NODES; i++) {
        if (stage->nodes[i].pid != 0)
            count_moved(stage, node, i, moved);
    }
    for (size_t i = 0; i < RANGES; i++) {
        if (moved[i] != REPLICAS)
            return false;
    }
    return true;
}

/* The remaining nodes must answer throughout. */
static void lose_one(struct stage *stage, uint32_t lost)
{
    const uint32_t observer = NODES / 2;
    const uint64_t begun = process_now_ms();
    uint32_t turn = 0;
    kill_node(stage, lost);
    for (bool moved = false; !moved; turn++) {
        const uint32_t node = turn % NODES;
        moved = has_moved_from(stage, lost);
        if (stage->nodes[node].pid != 0) {
            check_awards(stage, node);
            check_neighbours(stage, node, turn);
        }
        if (process_now_ms() - begun > MOVED_MS)
            fail_msg("replicas of %s are not elsewhere; %s said: %s", stage->nodes[lost].name,
                     stage->nodes[observer].name, process_said(&stage->nodes[observer]));
        process_pause();
    }
    print_message("%u times asked while replicas moved\n", turn);
}

/* --- Quorum loss ------------------------------------------------------------------------------ */

/* Two of the first range's three voters. */
static void choose_two(struct stage *stage, uint32_t observer, uint32_t two[2])
{
    json_t *cluster = get(stage, observer, "/v1/cluster");
    const json_t *voters =
        json_object_get(json_array_get(json_object_get(cluster, "ranges"), 0), "voters");
    uint32_t count = 0;
    for (uint32_t i = 0; i < NODES && count < 2; i++) {
        if (i != observer && names(voters, stage->nodes[i].name))
            two[count++] = i;
    }
    assert_int_equal(count, 2);
    json_decref(cluster);
}

/* Waits until the node reports the loss, by naming the ranges or by marking a stale read. */
static void await_loss(struct stage *stage, uint32_t node, const char *target)
{
    const uint64_t begun = process_now_ms();
    for (bool reported = false; !reported;) {
        struct answer answer;
        json_t *json = request_json(stage, node, "GET", target, "", &answer);
        if (answer.status != 200)
            check_refusal(stage, node, target, &answer, json);
        reported = json_array_size(json_object_get(json, "missing_ranges")) > 0 ||
                   json_object_get(json, "behind_since_ms") != NULL;
        if (!reported && process_now_ms() - begun > PROCESS_WAIT_MS)
            fail_msg("%s tells of no loss, but says %s", stage->nodes[node].name,
                     json_dumps(json, 0));
        json_decref(json);
        process_pause();
    }
}

static void lose_a_majority(struct stage *stage, uint32_t observer)
{
    uint32_t two[2];
    choose_two(stage, observer, two);
    kill_node(stage, two[0]);
    kill_node(stage, two[1]);
    await_loss(stage, observer, "/v1/hunts/park/awards");
    char target[TARGET_BYTES];
    (void)snprintf(target, sizeof target, "/v1/hunts/park/leaderboard/around/%s", player_id(0));
    await_loss(stage, observer, target);
    for (uint32_t i = 0; i < 2; i++)
        process_launch(&stage->nodes[two[i]], NULL);
    for (uint32_t i = 0; i < 2; i++)
        process_wait_ready(&stage->nodes[two[i]]);
    check_all(stage);
}

TEST(every_node_answers_scatter_queries_alike_while_replicas_move)
{
    struct stage *stage = *state;
    put_hunt(stage);
    for (uint32_t from = 0; from < PLAYERS; from += PLAYERS / 2) {
        claim(stage, from, PLAYERS / 2, 1, 0);
        claim(stage, from, PLAYERS / 2, 2, 100);
    }
    note_awards(stage);
    note_neighbours(stage);
    check_all(stage);
    lose_one(stage, 0);
    lose_one(stage, NODES - 1);
    process_start(&stage->nodes[0]);
    process_start(&stage->nodes[NODES - 1]);
    check_all(stage);
    lose_a_majority(stage, 1);
}
