/* `cairnd --recover` with real directories of four nodes: an up-to-date one that has neither the
 * system group nor a snapshot, and one that has missed a void. */
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cluster/base/hash.h"
#include "tests/lib/exit_code.h"
#include "tests/lib/process_fleet.h"
#include "tests/lib/process_http.h"
#include "tests/lib/test.h"

#define NODES    4
#define RANGES   4
#define AGAIN_MS 50

static const char hunt[] =
    "hunt: park\nplane: flat\ntreasures:\n"
    "  - { id: gold, at: { x: 0, y: 0 }, radius: 10, points: 1, supply: 1 }\n";

struct player_text {
    char text[PLAYER_TEXT_LENGTH + 1];
};

static bool holds(struct fleet *fleet, uint32_t node, const char *group)
{
    char target[64];
    (void)snprintf(target, sizeof target, "/v1/backup?node=%s", fleet->names[node]);
    json_t *json = fleet_get(fleet, node, target);
    const json_t *groups = json_object_get(json, "groups");
    bool found = false;
    for (size_t i = 0; i < json_array_size(groups); i++) {
        const json_t *name = json_object_get(json_array_get(groups, i), "group");
        found |= strcmp(json_string_value(name), group) == 0;
    }
    json_decref(json);
    return found;
}

/* Returns true once replicas that have moved away are deleted. */
static bool has_three_copies(struct fleet *fleet)
{
    static const char *const groups[] = {"system", "0", "1", "2", "3"};
    for (uint32_t i = 0; i <= RANGES; i++) {
        uint32_t copies = 0;
        for (uint32_t node = 0; node < NODES; node++)
            copies += holds(fleet, node, groups[i]);
        if (copies != 3)
            return false;
    }
    return true;
}

/* A player of a range that the node holds, or does not hold. */
static struct player_text find_player(struct fleet *fleet, uint32_t node, bool held)
{
    struct player_id player = {.bytes = {0x7e}};
    struct player_text found;
    char range[2] = "";
    do {
        assert_true(++player.bytes[15] != 0);
        range[0] = (char)('0' + hash_range(hash_player(&player), RANGES));
    } while (holds(fleet, node, range) != held);
    player_id_format(found.text, &player);
    return found;
}

/* Repeats the claim with seq 1 until it has this outcome. */
static void claim_until(struct fleet *fleet, uint32_t node, const struct player_text *player,
                        const char *outcome)
{
    char body[256];
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    (void)snprintf(body, sizeof body,
                   "{\"hunt\":\"park\",\"claims\":[{\"player\":\"%s\",\"seq\":1,\"x\":0,\"y\":0,"
                   "\"time_ms\":%lld000}]}",
                   player->text, (long long)time(NULL));
    for (bool done = false; !done; (void)poll(NULL, 0, AGAIN_MS)) {
        json_t *answer = fleet_request(fleet, node, "POST", "/hunt", body, 200);
        const json_t *result = json_array_get(json_object_get(answer, "results"), 0);
        done = strcmp(json_string_value(json_object_get(result, "outcome")), outcome) == 0;
        if (!done && process_now_ms() > until)
            fail_msg("the claim is not %s: %s", outcome, json_dumps(answer, 0));
        json_decref(answer);
    }
}

/* Returns 0 if no epoch is settled yet. */
static uint64_t settled_through(const struct process *process)
{
    struct link link;
    link_init(&link);
    const struct answer answer =
        http_exchange(&link, process->port, "GET", "/v1/epochs/latest", "");
    json_t *epoch = json_loadb(answer.body, answer.bytes, 0, NULL);
    const char *text = json_string_value(json_object_get(epoch, "settled_through_epoch"));
    const uint64_t number = text != NULL ? strtoull(text, NULL, 10) : 0;
    json_decref(epoch);
    link_fini(&link);
    return number;
}

/* Waits until everything logged so far is settled. */
static void await_settled(struct fleet *fleet, uint32_t node)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now);
    const uint64_t epoch = ((uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000) / 200;
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    while (settled_through(&fleet->list[node]) < epoch) {
        assert_true(process_now_ms() < until);
        (void)poll(NULL, 0, AGAIN_MS);
    }
}

static void void_claim(struct fleet *fleet, uint32_t node, const struct player_text *player)
{
    char target[128];
    (void)snprintf(target, sizeof target, "/v1/hunts/park/players/%s/actions/1/void", player->text);
    json_decref(fleet_request(fleet, node, "PUT", target, "", 200));
    await_settled(fleet, node);
}

/* Returns what it printed; valid until the next call. */
static const char *recover(struct process *process, const char *with, const char *lost, int code)
{
    static char printed[4096];
    size_t used = 0;
    process_launch(process, (const char *const[]){"--recover", with, lost, NULL});
    for (ssize_t got = 1; got > 0; used += got > 0 ? (size_t)got : 0)
        got = read(process->out, printed + used, sizeof printed - 1 - used);
    printed[used] = '\0';
    if (process_wait(process, PROCESS_WAIT_MS) != code)
        fail_msg("%s%s", printed, process_said(process));
    return printed;
}

TEST_FIXTURE(fleet_setup, fleet_teardown);

TEST(a_lost_void_is_reported_before_anything_is_written)
{
    struct fleet *fleet = *state;
    char with[PROCESS_PATH_BYTES + 16], lost[32];
    fleet_found(fleet, NODES,
                "ranges: 4, epoch_ms: 200, players_max: 1000, replace_after_ms: 3600000");
    fleet_await(fleet, "an even spread", fleet_is_balanced);
    fleet_await(fleet, "three copies", has_three_copies);
    uint32_t fresh = 0;
    while (holds(fleet, fresh, "system"))
        fresh++;
    const uint32_t stale = (fresh + 1) % NODES;
    const struct player_text first = find_player(fleet, fresh, false);
    const struct player_text second = find_player(fleet, fresh, true);
    json_decref(fleet_request(fleet, fresh, "PUT", "/v1/hunts/park", hunt, 200));
    claim_until(fleet, fresh, &first, "won");
    await_settled(fleet, stale);
    process_kill(&fleet->list[stale]);
    void_claim(fleet, fresh, &first);
    claim_until(fleet, fresh, &second, "won");
    await_settled(fleet, fresh);
    for (uint32_t i = 0; i < NODES; i++) {
        if (i != stale)
            process_kill(&fleet->list[i]);
    }

    /* Only the directory's metadata has the cluster's settings. */
    struct process *process = &fleet->list[fresh];
    assert_non_null(strstr(recover(process, NULL, NULL, EXIT_USAGE), "To continue, add --lost="));

    (void)snprintf(with, sizeof with, "--with=%s", process_path(&fleet->list[stale], "data"));
    const char *report = recover(process, with, NULL, EXIT_USAGE);
    assert_non_null(strstr(report, "conflict: treasure gold of hunt park"));
    assert_non_null(strstr(report, "void the winner who now has its place"));
    assert_non_null(strstr(report, first.text));
    assert_non_null(strstr(report, second.text));
    (void)snprintf(lost, sizeof lost, "--lost=%s,%s", fleet->names[(fresh + 2) % NODES],
                   fleet->names[(fresh + 3) % NODES]);
    (void)recover(process, with, lost, 0);

    /* Repeating the void frees no unit: the second winner has it. */
    fleet_launch(fleet, fresh);
    process_wait_ready(process);
    void_claim(fleet, fresh, &first);
    claim_until(fleet, fresh, &(struct player_text){"00000000-0000-4000-8000-000000000003"},
                "sold_out");
}
