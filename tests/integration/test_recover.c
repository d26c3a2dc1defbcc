/* Three of five nodes are permanently lost under load. The other two keep serving stale reads, a
 * new cluster is recovered from them, and lost nodes that return stay out of it. */
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "tests/lib/exit_code.h"
#include "tests/lib/process_http.h"
#include "tests/lib/process_load.h"
#include "tests/lib/test.h"

#define NODES  5
#define LOST   3 /* the first ones */
#define RANGES 8
#define PORT   7900

#define AGAIN_MS 50
#define WHOLE_MS 60000

static const char *const names[NODES] = {"n1", "n2", "n3", "n4", "n5"};

struct five {
    struct process list[NODES];
    struct process *all[NODES];
    char host[NODES][32];
    struct rng rng;
};

static struct five five;

static struct process *const left = &five.list[LOST]; /* the new cluster begins here */
static struct process *const other = &five.list[LOST + 1];

/* Addresses of 127/8 that no other test uses. */
static int begin(void **state)
{
    (void)state;
    char joins[96];
    const uint32_t own = (uint32_t)getpid() & 0x1fffff;
    memset(&five, 0, sizeof five);
    rng_init(&five.rng, process_seed());
    for (uint32_t i = 0; i < NODES; i++) {
        const uint32_t low = own << 3 | (i + 1);
        (void)snprintf(five.host[i], sizeof five.host[i], "tcp://127.%u.%u.%u", low >> 16 & 0xff,
                       low >> 8 & 0xff, low & 0xff);
        five.all[i] = &five.list[i];
    }
    (void)snprintf(joins, sizeof joins, "{ join: ['%s:%d'] }", five.host[0], PORT);
    for (uint32_t i = 0; i < NODES; i++)
        process_init_as(&five.list[i], names[i],
                        i == 0 ? "{ found: true, ranges: 8, replicas: 5, epoch_ms: 400, "
                                 "players_max: 20000 }"
                               : joins);
    return 0;
}

static int end(void **state)
{
    (void)state;
    for (uint32_t i = 0; i < NODES; i++)
        process_fini(&five.list[i]);
    return 0;
}

TEST_FIXTURE(begin, end);

/* Starts a node with an optional extra argument; does not wait. */
static void launch(uint32_t number, const char *more)
{
    char listen[64];
    (void)snprintf(listen, sizeof listen, "--set=peer.listen=%s:%d", five.host[number], PORT);
    process_launch(&five.list[number], (const char *const[]){listen, more, NULL});
}

/* --- Requests --------------------------------------------------------------------------------- */

static json_t *get(const struct process *process, const char *target, int *ret_status)
{
    struct link link;
    link_init(&link);
    const struct answer answer = http_exchange(&link, process->port, "GET", target, "");
    json_t *json = json_loadb(answer.body, answer.bytes, 0, NULL);
    if (json == NULL)
        fail_msg("%s answers GET %s with %d %s", process->name, target, answer.status, answer.body);
    *ret_status = answer.status;
    link_fini(&link);
    return json;
}

/* Returns true if this node sees five voters and a leader for every range. */
static bool is_whole(const struct process *process)
{
    int status;
    json_t *cluster = get(process, "/v1/cluster", &status);
    const json_t *ranges = json_object_get(cluster, "ranges");
    uint32_t whole = 0;
    for (size_t i = 0; i < json_array_size(ranges); i++) {
        const json_t *range = json_array_get(ranges, i);
        whole += json_array_size(json_object_get(range, "voters")) == NODES &&
                 json_is_string(json_object_get(range, "leader"));
    }
    json_decref(cluster);
    return status == 200 && whole == RANGES;
}

static void wait_whole(void)
{
    const uint64_t start = process_now_ms();
    for (uint32_t i = 0; i < NODES; i++) {
        while (!is_whole(&five.list[i])) {
            if (process_now_ms() - start > WHOLE_MS)
                fail_msg("%s sees no whole cluster; it said: %s", names[i],
                         process_said(&five.list[i]));
            (void)poll(NULL, 0, AGAIN_MS);
        }
    }
}

static uint64_t wall_ms(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

/* Waits for a stale read, and checks its `behind_since_ms`. */
static json_t *get_behind(const struct process *process, const char *target, uint64_t killed_ms)
{
    const uint64_t start = process_now_ms();
    for (;;) {
        int status;
        json_t *json = get(process, target, &status);
        const json_t *since = json_object_get(json, "behind_since_ms");
        if (status == 200 && since != NULL) {
            const uint64_t at = (uint64_t)json_integer_value(since);
            if (at > killed_ms + 5000 || at + 60000 < killed_ms)
                fail_msg("%s: behind since %" PRIu64 ", and they were killed at %" PRIu64, target,
                         at, killed_ms);
            return json;
        }
        if (process_now_ms() - start > PROCESS_WAIT_MS)
            fail_msg("%s: GET %s: %d %s", process->name, target, status, json_dumps(json, 0));
        json_decref(json);
        (void)poll(NULL, 0, AGAIN_MS);
    }
}

/* --- The scenario ----------------------------------------------------------------------------- */

static uint64_t lose_three(void)
{
    const uint64_t killed_ms = wall_ms();
    for (uint32_t i = 0; i < LOST; i++)
        process_signal(&five.list[i], SIGKILL);
    for (uint32_t i = 0; i < LOST; i++)
        assert_int_equal(process_wait(&five.list[i], PROCESS_WAIT_MS), PROCESS_KILLED_BY + SIGKILL);
    return killed_ms;
}

static uint64_t last_seq(const json_t *page)
{
    return strtoull(json_string_value(json_object_get(page, "last_seq")), NULL, 10);
}

/* Collects each player's highest seq among the survivors. */
static void query_survivors(const struct players *players, uint64_t killed_ms,
                            uint64_t seqs[FIELD_PLAYERS])
{
    char target[128];
    for (uint32_t i = 0; i < FIELD_PLAYERS; i++) {
        (void)snprintf(target, sizeof target, "/v1/hunts/field/players/%s", players->list[i].id);
        json_t *first = get_behind(left, target, killed_ms);
        json_t *second = get_behind(other, target, killed_ms);
        seqs[i] = last_seq(first) > last_seq(second) ? last_seq(first) : last_seq(second);
        json_decref(first);
        json_decref(second);
    }
    json_decref(get_behind(left, "/v1/hunts/field/leaderboard", killed_ms));
    json_decref(get_behind(other, "/v1/hunts/field/awards", killed_ms));
    const struct player *player = &players->list[0];
    (void)snprintf(target, sizeof target, "/v1/hunts/field/players/%s/actions/%u", player->id,
                   player->claims[0].seq);
    json_decref(get_behind(other, target, killed_ms));
}

static void assert_nothing_is_missing(const struct players *players,
                                      const uint64_t seqs[FIELD_PLAYERS])
{
    char target[128];
    for (uint32_t i = 0; i < FIELD_PLAYERS; i++) {
        int status;
        (void)snprintf(target, sizeof target, "/v1/hunts/field/players/%s", players->list[i].id);
        json_t *page = get(left, target, &status);
        assert_int_equal(200, status);
        assert_null(json_object_get(page, "behind_since_ms"));
        assert_true(last_seq(page) >= seqs[i]);
        json_decref(page);
    }
}

/* Runs cairnd --recover on the first survivor's directory. Kills it after `kill_after_ms`, unless
 * that is 0. */
static int recover(const char *lost, int kill_after_ms)
{
    char with[PROCESS_PATH_BYTES + 16];
    (void)snprintf(with, sizeof with, "--with=%s", process_path(other, "data"));
    process_launch(left, (const char *const[]){"--recover", with, lost, NULL});
    if (kill_after_ms > 0) {
        (void)poll(NULL, 0, kill_after_ms);
        process_signal(left, SIGKILL);
    }
    return process_wait(left, PROCESS_WAIT_MS);
}

/* Files written by root would be unreadable for the node's user. */
static void assert_only_its_user_recovers(void)
{
    char log[PROCESS_PATH_BYTES + 8];
    if (geteuid() != 0)
        return;
    (void)snprintf(log, sizeof log, "%s/log", process_path(left, "data"));
    assert_int_equal(0, chown(log, 1, (gid_t)-1));
    assert_int_equal(EXIT_CONFIGURATION, recover(NULL, 0));
    assert_int_equal(0, chown(log, 0, (gid_t)-1));
}

static void make_a_new_cluster(void)
{
    assert_only_its_user_recovers();
    /* It needs the correct confirmation. */
    assert_int_equal(EXIT_USAGE, recover(NULL, 0));
    assert_int_equal(EXIT_USAGE, recover("--lost=n1,n2", 0));
    assert_int_equal(EXIT_USAGE, recover("--lost=n1,n2,n3,n5", 0));
    /* Killed at any moment, it can be run again. */
    for (int ms = 4; ms < 1000; ms *= 2) {
        const int code = recover("--lost=n3,n1,n2", ms);
        assert_true(code == 0 || code == PROCESS_KILLED_BY + SIGKILL);
    }
    assert_int_equal(0, recover("--lost=n3,n1,n2", 0));
    assert_int_equal(0, recover("--lost=n3,n1,n2", 0));
}

static void stop(struct process *process)
{
    process_signal(process, SIGTERM);
    (void)process_wait(process, PROCESS_WAIT_MS);
}

/* The node never becomes ready, but serves the reason over HTTP. */
static void assert_reports_why(const struct process *process, const char *why)
{
    static const char words[] = "serving HTTP http=";
    struct link link;
    const char *last = NULL;
    for (const char *at = process_said(process); (at = strstr(at, words)) != NULL; at++)
        last = at;
    const char *port = last != NULL ? strchr(last + sizeof words, ':') : NULL;
    if (port == NULL) {
        fail_msg("%s does not say where it listens", process->name);
        return;
    }
    link_init(&link);
    const struct answer answer =
        http_exchange(&link, (uint16_t)strtoul(port + 1, NULL, 10), "GET", "/readyz", "");
    if (answer.status != 503 || strstr(answer.body, why) == NULL)
        fail_msg("%s is asked whether it is ready: %d %s", process->name, answer.status,
                 answer.body);
    link_fini(&link);
}

/* The first returns alone, so that no peer lets it start. The other three are a majority. */
static void those_that_come_back_stay_out(void)
{
    static const char said[] = "was recovered from it without this node";
    launch(0, NULL);
    process_await_said(&five.list[0], said);
    for (uint32_t i = 1; i < LOST; i++)
        launch(i, NULL);
    launch(LOST + 1, NULL);
    for (uint32_t i = 0; i < NODES; i++) {
        if (i != LOST)
            process_await_said(&five.list[i], said);
    }
    assert_reports_why(&five.list[1], said);
    for (uint32_t i = 0; i < LOST; i++)
        process_kill(&five.list[i]);
    process_kill(other);
}

/* A survivor's old directory is obsolete, so it joins as a new member. */
static void the_other_joins(void)
{
    char joins[96];
    assert_int_equal(0, process_run((const char *const[]){"rm", "-rf", "--",
                                                          process_path(other, "data"), NULL}));
    (void)snprintf(joins, sizeof joins, "--set=cluster.join=%s:%d", five.host[LOST], PORT);
    launch(LOST + 1, joins);
    process_wait_ready(other);
}

TEST(two_survivors_of_five_nodes_are_recovered_as_a_new_cluster)
{
    struct players *before = calloc(2, sizeof *before), *during = before + 1;
    struct load *load = calloc(1, sizeof *load);
    uint64_t seqs[FIELD_PLAYERS];
    assert_non_null(before);
    assert_non_null(load);
    for (uint32_t i = 0; i < NODES; i++) {
        launch(i, NULL);
        process_wait_ready(&five.list[i]);
    }
    wait_whole();
    load_put_hunt(&five.list[0]);

    /* These players' claims are all acknowledged before the failure. */
    process_players_init(before, &five.rng);
    load_init(load, before);
    load_run_at(load, five.all, NODES, 1000);
    load_finish_at(load, five.all, NODES);
    load_fini(load);
    /* These players claim while the nodes die. */
    process_players_init(during, &five.rng);
    load_init(load, during);
    load_run_at(load, five.all, NODES, 2000);
    const uint64_t killed_ms = lose_three();
    load_fini(load);

    query_survivors(during, killed_ms, seqs);
    stop(left);
    /* A running node must not be declared lost. */
    process_launch(left, (const char *const[]){"--recover", NULL});
    assert_int_equal(EXIT_USAGE, process_wait(left, PROCESS_WAIT_MS));
    assert_int_equal(1, process_count_said(left, "still accepts connections"));
    stop(other);
    make_a_new_cluster();
    launch(LOST, NULL);
    process_wait_ready(left);
    assert_nothing_is_missing(during, seqs);
    /* Each response is checked against the player's earlier claims. */
    load_init(load, before);
    load_run(load, left, 1000);
    load_finish(load, left);
    those_that_come_back_stay_out();
    the_other_joins();
    load_run_at(load, &five.all[LOST], 2, 1000);
    load_finish_at(load, &five.all[LOST], 2);
    load_fini(load);
    process_players_fini(before);
    process_players_fini(during);
    free(load);
    free(before);
}
