/* Every node answers every request, forwarding it by RPC where needed. No node can reach another's
 * HTTP port: each listens on the loopback of its own network namespace, as if behind a local proxy.
 * One node holds no range.
 *
 * Needs root and ip(8); skipped (77) without. */
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/lib/exit_code.h"
#include "tests/lib/process.h"
#include "tests/lib/process_http.h"
#include "tests/lib/process_network.h"
#include "tests/lib/process_players.h"
#include "tests/lib/test.h"

#define NODES        4 /* three replicas of each range: the last one has none */
#define PLAYERS      12
#define AGAIN_MS     50
#define JUST_PUT     8 /* hunts */
#define TARGET_BYTES 160

/* With these sizes, the file needs more chunks than may be in flight. */
#define LARGE_TREASURES 1000
#define LARGE_BYTES     (LARGE_TREASURES * 320)

static const char park[] = "hunt: park\nplane: flat\ntreasures:\n"
                           "  - { id: well, at: { x: 0, y: 0 }, radius: 9, points: 7 }\n"
                           "  - { id: ring, at: { x: 100, y: 0 }, radius: 9, points: 5, supply: 3 "
                           "}\n";

static int networks[NODES];

struct stage {
    struct process nodes[NODES];
    char keys[2 * PROCESS_PATH_BYTES];
};

/* --- The networks ----------------------------------------------------------------------------- */

/* Each namespace has an address in 10.78.0.0/24, on a bridge in ours. */
static bool lay_cables(void)
{
    for (uint32_t i = 0; i < NODES; i++) {
        networks[i] = network_new();
        if (networks[i] < 0)
            return false;
    }
    const int own = network_new();
    if (own < 0 || !IP("link", "add", "bridge", "type", "bridge") ||
        !IP("link", "set", "bridge", "up"))
        return false;
    for (uint32_t i = 0; i < NODES; i++) {
        char here[16], address[32];
        (void)snprintf(here, sizeof here, "node%u", i + 1);
        (void)snprintf(address, sizeof address, "10.78.0.%u/24", i + 1);
        if (!IP("link", "add", here, "type", "veth", "peer", "name", "out", "netns",
                network_name(networks[i])) ||
            !IP("link", "set", here, "master", "bridge") || !IP("link", "set", here, "up"))
            return false;
        network_enter(networks[i]);
        const bool done =
            IP("addr", "add", address, "dev", "out") && IP("link", "set", "out", "up");
        network_enter(own);
        if (!done)
            return false;
    }
    return true;
}

/* --- The cluster ------------------------------------------------------------------------------ */

/* Addresses beyond loopback need a key. */
static void write_key(struct stage *stage)
{
    const char *path = process_path(&stage->nodes[0], "key");
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    (void)fprintf(file, "EAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\n");
    assert_int_equal(fclose(file), 0);
    assert_int_equal(chmod(path, 0600), 0);
    (void)snprintf(stage->keys, sizeof stage->keys, "--set=peer.keys=%s", path);
}

static void start(struct stage *stage, uint32_t number)
{
    char listen[64];
    (void)snprintf(listen, sizeof listen, "--set=peer.listen=tcp://10.78.0.%u:7900", number + 1);
    process_launch(&stage->nodes[number], (const char *const[]){listen, stage->keys, NULL});
    process_wait_ready(&stage->nodes[number]);
}

static int open_cluster(void **state)
{
    static const char *const names[NODES] = {"n1", "n2", "n3", "n4"};
    static struct stage stage;
    *state = &stage;
    for (uint32_t i = 0; i < NODES; i++) {
        process_init_as(&stage.nodes[i], names[i],
                        i == 0 ? "{ found: true, ranges: 8, epoch_ms: 400, players_max: 20000 }"
                               : "{ join: ['tcp://10.78.0.1:7900'] }");
        stage.nodes[i].network = networks[i];
    }
    write_key(&stage);
    for (uint32_t i = 0; i < NODES; i++)
        start(&stage, i);
    return 0;
}

static int close_cluster(void **state)
{
    struct stage *stage = *state;
    for (uint32_t i = 0; i < NODES; i++)
        process_fini(&stage->nodes[i]);
    return 0;
}

TEST_FIXTURE(open_cluster, close_cluster);

/* --- Requests --------------------------------------------------------------------------------- */

/* Sends one request. The caller owns *ret_json. */
static int request_json(const struct process *process, const char *method, const char *target,
                        const char *body, json_t **ret_json)
{
    struct link link;
    link_init(&link);
    if (!link_open_in(&link, process->network, process->port))
        fail_msg("%s does not listen; it said: %s", process->name, process_said(process));
    const struct answer answer = http_exchange(&link, process->port, method, target, body);
    *ret_json = json_loadb(answer.body, answer.bytes, 0, NULL);
    if (*ret_json == NULL)
        fail_msg("%s answers %s %s with %d %s", process->name, method, target, answer.status,
                 answer.body);
    link_fini(&link);
    return answer.status;
}

/* Retries until 200. The only errors allowed meanwhile are a leader change, another pending version
 * and an unknown result. */
static json_t *request_until_ok(const struct process *process, const char *method,
                                const char *target, const char *body)
{
    const uint64_t begun = process_now_ms();
    for (;;) {
        json_t *json;
        const int status = request_json(process, method, target, body, &json);
        if (status == 200)
            return json;
        const bool wait = status == 503 || (*method == 'P' && (status == 504 || status == 409));
        if (!wait || process_now_ms() - begun > PROCESS_WAIT_MS)
            fail_msg("%s answers %s %s with %d %s; it said: %s", process->name, method, target,
                     status, json_dumps(json, 0), process_said(process));
        json_decref(json);
        (void)poll(NULL, 0, AGAIN_MS);
    }
}

static const char *player_id(uint32_t player)
{
    static char text[40];
    (void)snprintf(text, sizeof text, "%08x-0000-4000-8000-000000000001", player * 0x11111111U + 7);
    return text;
}

/* Gets "/v1/hunts/park/", followed by `before`, the player's id and `behind`. */
static json_t *get_of_player(const struct process *process, const char *before, uint32_t player,
                             const char *behind)
{
    char target[TARGET_BYTES];
    (void)snprintf(target, sizeof target, "/v1/hunts/park/%s%s%s", before, player_id(player),
                   behind);
    return request_until_ok(process, "GET", target, "");
}

static uint64_t put_hunt(const struct process *process, const char *hunt, const char *text)
{
    char target[TARGET_BYTES];
    (void)snprintf(target, sizeof target, "/v1/hunts/%s", hunt);
    json_t *json = request_until_ok(process, "PUT", target, text);
    const uint64_t version = json_u64(json, "version");
    json_decref(json);
    return version;
}

/* --- Playing ---------------------------------------------------------------------------------- */

/* Claims the treasure at x with this seq, retrying until the hunt is open. A claim after the epoch
 * that exhausted the supply gets a final outcome. */
static void claim(const struct process *process, uint32_t player, uint32_t seq, int x)
{
    char body[256];
    const uint64_t begun = process_now_ms();
    for (uint32_t attempt = 0;; attempt++) {
        (void)snprintf(body, sizeof body,
                       "{\"hunt\":\"park\",\"claims\":[{\"player\":\"%s\",\"seq\":%u,\"x\":%d,"
                       "\"y\":0,\"time_ms\":1000}]}",
                       player_id(player), seq + 2 * attempt, x);
        json_t *json = request_until_ok(process, "POST", "/hunt", body);
        const json_t *result = json_array_get(json_object_get(json, "results"), 0);
        const char *outcome = json_text_of(result, "outcome");
        const bool judged = strcmp(outcome, "found") == 0 || strcmp(outcome, "pending") == 0 ||
                            strcmp(outcome, "sold_out") == 0;
        if (!judged && process_now_ms() - begun > PROCESS_WAIT_MS)
            fail_msg("a claim at %s is %s", process->name, outcome);
        json_decref(json);
        if (judged)
            return;
        (void)poll(NULL, 0, AGAIN_MS);
    }
}

static void play(struct stage *stage)
{
    for (uint32_t player = 0; player < PLAYERS; player++) {
        claim(&stage->nodes[player % NODES], player, 1, 0);
        claim(&stage->nodes[(player + 1) % NODES], player, 1001, 100);
    }
}

/* --- Checks at every node --------------------------------------------------------------------- */

static void check_player(const struct process *process, uint32_t player)
{
    json_t *page = get_of_player(process, "players/", player, "");
    assert_string_equal(json_text_of(page, "player"), player_id(player));
    assert_true(json_u64(page, "score") >= 7);
    json_decref(page);
    page = get_of_player(process, "players/", player, "?consistent=true");
    assert_true(json_u64(page, "score") >= 7);
    json_decref(page);
    json_t *receipt = get_of_player(process, "players/", player, "/actions/1001");
    assert_int_equal(json_u64(receipt, "seq"), 1001);
    json_decref(receipt);
}

/* The player appears among their neighbours once an epoch with their claim is complete. */
static void check_around(const struct process *process, uint32_t player)
{
    const uint64_t begun = process_now_ms();
    for (;;) {
        json_t *around = get_of_player(process, "leaderboard/around/", player, "?limit=5");
        const size_t count = json_array_size(json_object_get(around, "entries"));
        json_decref(around);
        if (count == 5)
            return;
        if (process_now_ms() - begun > PROCESS_WAIT_MS)
            fail_msg("%s names %zu neighbours", process->name, count);
        (void)poll(NULL, 0, AGAIN_MS);
    }
}

/* Returns the winners once they are settled. The caller owns the result. */
static json_t *winners_at(const struct process *process)
{
    const uint64_t begun = process_now_ms();
    for (;;) {
        json_t *awards = request_until_ok(process, "GET", "/v1/hunts/park/awards", "");
        const json_t *treasure = json_array_get(json_object_get(awards, "awards"), 0);
        json_t *winners = json_incref(json_object_get(treasure, "winners"));
        if (process_now_ms() - begun > PROCESS_WAIT_MS)
            fail_msg("%s names other winners than three: %s", process->name, json_dumps(awards, 0));
        json_decref(awards);
        if (json_array_size(winners) == 3)
            return winners;
        json_decref(winners);
        (void)poll(NULL, 0, AGAIN_MS);
    }
}

static void check_all(struct stage *stage, uint32_t from)
{
    json_t *winners = winners_at(&stage->nodes[from]);
    for (uint32_t i = from; i < NODES; i++) {
        json_t *others = winners_at(&stage->nodes[i]);
        assert_true(json_equal(winners, others));
        json_decref(others);
        for (uint32_t player = 0; player < PLAYERS; player++) {
            check_player(&stage->nodes[i], player);
            check_around(&stage->nodes[i], player);
        }
    }
    json_decref(winners);
}

/* --- Hunts ------------------------------------------------------------------------------------ */

/* Its last treasure gives `points`, so that each is another version. */
static char *large_hunt(uint32_t points)
{
    char *text = malloc(LARGE_BYTES);
    assert_non_null(text);
    size_t used = (size_t)snprintf(text, LARGE_BYTES, "hunt: large\nplane: flat\ntreasures:\n");
    for (uint32_t i = 0; i < LARGE_TREASURES; i++)
        used += (size_t)snprintf(
            text + used, LARGE_BYTES - used,
            "  - { id: t%u, at: { x: %u, y: 0 }, radius: 9, points: %u, hint: '%0200u' }\n", i,
            i * 100, i + 1 == LARGE_TREASURES ? points : 1, i);
    assert_true(used > 6 * (32 << 10));
    assert_true(used + 1 < LARGE_BYTES);
    return text;
}

static void put_at_each_node(struct stage *stage, uint32_t from)
{
    uint64_t newest = 0;
    for (uint32_t i = from; i < NODES; i++) {
        char *text = large_hunt(from * 10 + i + 2);
        const uint64_t version = put_hunt(&stage->nodes[i], "large", text);
        assert_true(version > newest);
        newest = version;
        free(text);
    }
}

/* The leader rejects an invalid hunt, and all its errors are returned. */
static void check_faults(const struct process *process)
{
    json_t *problem;
    int status = 503;
    const uint64_t begun = process_now_ms();
    do {
        status = request_json(process, "PUT", "/v1/hunts/bad",
                              "hunt: bad\nplane: flat\ntreasures:\n  - { id: a }\n  - { id: b }\n",
                              &problem);
        if (status == 503)
            json_decref(problem);
    } while (status == 503 && process_now_ms() - begun < PROCESS_WAIT_MS);
    assert_int_equal(status, 422);
    assert_true(json_array_size(json_object_get(problem, "errors")) >= 2);
    json_decref(problem);
}

/* A node learns of a new hunt slightly after the leader. A claim in between must not fail as one
 * for an unknown hunt. */
static void claim_what_was_just_put(struct stage *stage)
{
    for (uint32_t i = 0; i < JUST_PUT; i++) {
        char hunt[16], text[128], body[256];
        (void)snprintf(hunt, sizeof hunt, "new%u", i);
        (void)snprintf(text, sizeof text,
                       "hunt: %s\nplane: flat\ntreasures: [{ id: a, at: { x: 0, y: 0 }, radius: 1, "
                       "points: 1 }]\n",
                       hunt);
        (void)snprintf(body, sizeof body,
                       "{\"hunt\":\"%s\",\"claims\":[{\"player\":\"%s\",\"seq\":1,\"x\":0,"
                       "\"y\":0,\"time_ms\":1000}]}",
                       hunt, player_id(i));
        (void)put_hunt(&stage->nodes[i % NODES], hunt, text);
        for (uint32_t node = 0; node < NODES; node++)
            json_decref(request_until_ok(&stage->nodes[node], "POST", "/hunt", body));
    }
}

TEST(every_node_answers_everything)
{
    struct stage *stage = *state;
    claim_what_was_just_put(stage);
    (void)put_hunt(&stage->nodes[NODES - 1], "park", park);
    play(stage);
    check_all(stage, 0);
    put_at_each_node(stage, 0);
    for (uint32_t i = 0; i < NODES; i++)
        check_faults(&stage->nodes[i]);
}

/* The others find new leaders for its ranges and for the requests that it served. */
TEST(the_others_answer_when_one_is_killed)
{
    struct stage *stage = *state;
    (void)put_hunt(&stage->nodes[NODES - 1], "park", park);
    play(stage);
    check_all(stage, NODES - 1);
    process_kill(&stage->nodes[0]);
    check_all(stage, 1);
    put_at_each_node(stage, 1);
}

int main(void)
{
    if (geteuid() != 0 || !lay_cables()) {
        print_message("skipped: it needs root, ip(8) and network namespaces\n");
        return EXIT_SKIPPED;
    }
    return test_run();
}
