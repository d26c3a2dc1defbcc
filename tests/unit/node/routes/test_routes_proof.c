/* tests/unit/node/routes/test_routes_proof.c -- A list of winners is complete before it is signed,
 * even if this node lags. The test replies in place of the core to simulate lag. */
#include <poll.h>

#include "cluster/base/hlc.h"
#include "node/base/clock.h"
#include "node/routes/proof/gather.h"
#include "node/routes/proof/text.h"
#include "proto/proof_check.h"
#include "node/http/http_connection.h"
#include "tests/lib/test.h"
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#define PATH "/v1/hunts/harbour"

#define HARBOUR                                                                                    \
    "hunt: harbour\n"                                                                              \
    "plane: flat\n"                                                                                \
    "treasures:\n"                                                                                 \
    "  - { id: rare, at: { x: 0, y: 0 }, radius: 5, points: 100, supply: 1 }\n"

/* PLAYER wins the rare treasure, and the award is voided. */
static int play(void **state)
{
    const struct client_request request = {.method = "PUT",
                                           .path = PATH "/players/" PLAYER "/actions/1/void",
                                           .type = "application/json",
                                           .body = "{}"};
    (void)open_harbour_as(state, HARBOUR);
    struct stage *stage = *state;
    claim_at(stage, PLAYER, 1, 0, 0);
    pass_epochs(stage, 4);
    stage_call(stage, &request, &reply);
    assert_status(200);
    pass_epochs(stage, 4);
    return 0;
}

TEST_FIXTURE(play, close_stage);

/* --- In place of the core --------------------------------------------------------------------- */

static int begin(struct stage *stage)
{
    const int fd = stage_connect(stage);
    stage->node.withholds = true;
    stage->node.kept = (struct query){0};
    stage_send(fd, &(struct client_request){.method = "GET", .path = PATH "/proof"});
    return fd;
}

static void end(struct stage *stage, int fd)
{
    stage_receive(stage, fd, &reply);
    (void)close(fd);
}

static void wait_for_query(struct stage *stage, enum query_kind kind)
{
    const uint64_t until_us = clock_monotonic_us() + UINT64_C(10000000);
    while (stage->node.kept.kind != kind) {
        assert_true(clock_monotonic_us() < until_us);
        stage_turn(stage);
        (void)poll(NULL, 0, 1);
    }
}

static void let_core_answer(struct stage *stage)
{
    const struct query query = stage->node.kept;
    stage->node.kept = (struct query){0};
    stage_step(&stage->node, &(struct cluster_event){.kind = EVENT_QUERY, .query = query});
}

static void answer(struct stage *stage, const struct query_reply *result)
{
    struct pending *slot = stage_find(&stage->node, stage->node.kept.request_id);
    const struct pending pending = *slot;
    slot->request_id = 0;
    stage->node.kept = (struct query){0};
    pending.on_answer(pending.context, result);
}

/* --- The list --------------------------------------------------------------------------------- */

TEST(a_lagging_replica_is_awaited)
{
    static const struct event_positions nothing;
    struct stage *stage = *state;
    const int fd = begin(stage);
    wait_for_query(stage, QUERY_AWARDS);
    let_core_answer(stage);
    wait_for_query(stage, QUERY_EVENTS);
    const uint64_t before = stage->node.kept.before;
    answer(stage, &(struct query_reply){.status = STATUS_OK,
                                        .events = {.cursor = &nothing, .complete = before - 2}});
    wait_for_query(stage, QUERY_EVENTS);
    stage->node.withholds = false;
    let_core_answer(stage);
    end(stage, fd);
    assert_status(200);
    assert_int_equal(strncmp(reply.body, "won rare 1 ", 11), 0);
    assert_non_null(strstr(reply.body, "\nvoid rare 1 "));
}

/* This happens in a cluster that has just been recovered. */
TEST(voids_are_queried_before_any_epoch_is_settled)
{
    const uint64_t last = STAGE_START_US / 1000 / STAGE_EPOCH_MS - 1;
    const struct award_winner winner = {.award = {.rank = 1, .epoch = last}};
    struct stage *stage = *state;
    const int fd = begin(stage);
    wait_for_query(stage, QUERY_AWARDS);
    answer(stage, &(struct query_reply){
                      .status = STATUS_OK,
                      .awards = {.settled_through = last, .winners = &winner, .winner_count = 1}});
    wait_for_query(stage, QUERY_EVENTS);
    assert_true(stage->node.kept.before == epoch_start(last + 1, STAGE_EPOCH_MS));
    stage->node.withholds = false;
    let_core_answer(stage);
    end(stage, fd);
    assert_status(200);
}

TEST(a_treasure_may_be_new_to_this_node)
{
    static const struct award_winner winner = {.award = {.treasure = 1, .rank = 1}};
    struct stage *stage = *state;
    const int fd = begin(stage);
    wait_for_query(stage, QUERY_AWARDS);
    stage->node.withholds = false;
    answer(stage, &(struct query_reply){.status = STATUS_OK,
                                        .awards = {.settled = true,
                                                   .settled_through = STAGE_START_US / 1000000,
                                                   .winners = &winner,
                                                   .winner_count = 1}});
    end(stage, fd);
    assert_problem(503, "not_ready", "");
}

/* --- The cache */

/* Repeats the request until the list is served from the cache, without a query. */
static void get_kept(struct stage *stage)
{
    uint64_t last_request_id;
    do {
        last_request_id = stage->node.last_request_id;
        get(stage, PATH "/proof");
    } while (stage->node.last_request_id != last_request_id);
}

TEST(concurrent_requests_share_one_update)
{
    struct stage *stage = *state;
    int clients[50];
    get_kept(stage);
    char *text = strdup(reply.body);
    assert_non_null(text);
    proofs_free(stage->routes->proofs);
    stage->routes->proofs = proofs_new(&stage->node);
    const uint64_t last_request_id = stage->node.last_request_id;
    clients[0] = begin(stage);
    wait_for_query(stage, QUERY_AWARDS);
    for (size_t i = 1; i < 50; i++) {
        clients[i] = stage_connect(stage);
        stage_send(clients[i], &(struct client_request){.method = "GET", .path = PATH "/proof"});
        stage_turn(stage);
    }
    stage->node.withholds = false;
    let_core_answer(stage);
    for (size_t i = 0; i < 50; i++) {
        end(stage, clients[i]);
        assert_status(200);
        assert_string_equal(reply.body, text);
    }
    assert_true(stage->node.last_request_id - last_request_id < 10);
    free(text);
}

TEST(an_incrementally_updated_list_equals_one_written_from_scratch)
{
    struct stage *stage = *state;
    get_kept(stage);
    char *before = strdup(reply.body);
    assert_non_null(before);
    claim_at(stage, OTHER, 1, 0, 0);
    pass_epochs(stage, 3);
    get_kept(stage);
    char *grown = strdup(reply.body);
    assert_non_null(grown);
    const size_t lines = (size_t)(strstr(before, "\n\n") - before);
    assert_int_equal(strncmp(grown, before, lines), 0);
    assert_int_equal(strncmp(grown + lines, "\nwon rare 2 ", 12), 0);
    proofs_free(stage->routes->proofs);
    stage->routes->proofs = proofs_new(&stage->node);
    get(stage, PATH "/proof");
    assert_string_equal(reply.body, grown);
    free(before);
    free(grown);
}

TEST(a_node_may_stop_while_a_list_is_written)
{
    struct stage *stage = *state;
    const int fd = begin(stage);
    wait_for_query(stage, QUERY_AWARDS);
    let_core_answer(stage);
    wait_for_query(stage, QUERY_EVENTS);
    let_core_answer(stage);
    assert_true(proofs_writing(stage->routes->proofs));
    (void)close(fd);
}

/* --- Limits ----------------------------------------------------------------------------------- */

/* Answers the queries for awards with `count` winners, page by page. */
static void reply_winners(struct stage *stage, uint32_t count)
{
    static struct award_winner page[QUERY_LIMIT_MAX];
    const uint64_t last = STAGE_START_US / 1000 / STAGE_EPOCH_MS - 1;
    for (uint32_t sent = 0; sent < count;) {
        const uint32_t size = count - sent < QUERY_LIMIT_MAX ? count - sent : QUERY_LIMIT_MAX;
        for (uint32_t i = 0; i < size; i++, sent++)
            page[i].award = (struct engine_award){.rank = sent + 1, .epoch = last, .hlc = sent};
        while (stage->node.kept.kind != QUERY_AWARDS)
            assert_int_equal(event_base_loop(stage->base, EVLOOP_ONCE), 0);
        answer(stage, &(struct query_reply){.status = STATUS_OK,
                                            .awards = {.settled_through = last,
                                                       .winners = page,
                                                       .winner_count = size,
                                                       .more = sent < count}});
    }
}

TEST(a_list_beyond_the_line_limit_is_rejected_for_good)
{
    struct stage *stage = *state;
    const int fd = begin(stage);
    reply_winners(stage, PROOF_LINES_MAX + 1);
    end(stage, fd);
    assert_problem(422, "list_too_long", "");
    assert_non_null(strstr(reply.body, "1048576 lines"));
    assert_null(strstr(reply.body, "retryable"));
    const uint64_t last_request_id = stage->node.last_request_id;
    call(stage, "GET", PATH "/proof");
    assert_problem(422, "list_too_long", "");
    assert_int_equal(stage->node.last_request_id, last_request_id);
}

TEST(an_unread_list_counts_as_a_buffer_once_the_cache_drops_it)
{
    enum { WINNERS = 5000, LINE_BYTES_MIN = 40 };
    struct stage *stage = *state;
    const int send_buffer = 4096;
    assert_int_equal(
        setsockopt(stage->server->fd, SOL_SOCKET, SO_SNDBUF, &send_buffer, sizeof send_buffer), 0);
    const struct http_counters *counters = http_server_counters(stage->server);
    const int fd = begin(stage);
    reply_winners(stage, WINNERS);
    wait_for_query(stage, QUERY_EVENTS);
    let_core_answer(stage);
    while (poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, 1) == 0)
        stage_turn(stage);
    assert_int_equal(counters->buffer_bytes, 0);
    proofs_free(stage->routes->proofs);
    stage->routes->proofs = proofs_new(&stage->node);
    http_limits_recount(-1, 0, stage->server);
    assert_true(counters->buffer_bytes > WINNERS * LINE_BYTES_MIN);
    (void)close(fd);
}

TEST(a_replica_that_stays_behind_is_not_awaited_for_ever)
{
    static const struct event_positions nothing;
    struct stage *stage = *state;
    const int fd = begin(stage);
    reply_winners(stage, 1);
    for (uint32_t i = 0; i <= 60; i++) {
        wait_for_query(stage, QUERY_EVENTS);
        answer(stage, &(struct query_reply){.status = STATUS_OK, .events = {.cursor = &nothing}});
    }
    end(stage, fd);
    assert_problem(503, "not_ready", "");
}

/* Lines are written 4096 at a time, and the check remembers as many treasures. */
TEST(a_list_of_many_lines_and_treasures_is_sound)
{
    enum { TREASURES = 4096, LINES = 3 * TREASURES };
    static struct proof_entry entries[LINES];
    static struct proof_line lines[LINES];
    const struct stage *stage = *state;
    struct proof_news news = {.entries = entries, .won = LINES};
    news.keys = *proofs_keys(stage->routes->proofs);
    proof_name_make(&news.name, 1, &(struct name){"harbour"}, 1);
    for (uint32_t i = 0; i < LINES; i++) {
        entries[i] = (struct proof_entry){
            .treasure = i % TREASURES,
            .open = true,
            .line = {.word = PROOF_WON, .rank = i / TREASURES + 1, .hlc = i + 1, .seq = 1}};
        (void)snprintf(entries[i].line.treasure.text, sizeof(struct name), "t%u", i % TREASURES);
    }
    struct proof_text *text = proof_text_write(&news);
    assert_non_null(text);
    struct proof_reader reader = {.text = text->data, .bytes = text->bytes};
    struct proof_document document;
    uint64_t at = 0;
    assert_int_equal(proof_read(&reader, &document), STATUS_OK);
    assert_int_equal(document.count, LINES);
    assert_int_equal(proof_check_list(&document, lines, &at), PROOF_SOUND);
    for (uint32_t i = 0; i < LINES; i++)
        assert_memory_not_equal(lines[i].tag, (uint8_t[PROOF_TAG_BYTES]){0}, PROOF_TAG_BYTES);
    proof_text_release(text);
}

/* Serves "/N" with a list of its own: the hunt's, frozen at epoch N. */
static void serve_frozen(struct http_request *request, void *context)
{
    const struct stage *stage = context;
    const struct system_state *system = cluster_system(stage->node.cluster);
    const struct proof_list_key key = {.name = {"cairn/test"},
                                       .hunt = system_state_find_hunt(system, "harbour")->number,
                                       .frozen = true,
                                       .epoch = strtoull(http_request_path(request) + 1, NULL, 10)};
    assert_non_null(proofs_keys(stage->routes->proofs));
    proofs_answer(stage->routes->proofs, &key, request);
}

static int request_frozen(struct stage *stage, unsigned epoch)
{
    char path[16];
    const int fd = stage_connect(stage);
    (void)snprintf(path, sizeof path, "/%u", epoch);
    stage_send(fd, &(struct client_request){.method = "GET", .path = path});
    return fd;
}

/* Four are updated at a time, and 128 are kept. */
TEST(more_lists_are_served_than_are_updated_or_kept_at_once)
{
    struct stage *stage = *state;
    struct http_server *server;
    struct http_settings settings;
    int fds[10];
    http_settings_init(&settings);
    settings.listen = "127.0.0.1:0";
    assert_int_equal(http_server_start(&server, &settings, stage->base, serve_frozen, stage),
                     STATUS_OK);
    stage->port = (uint16_t)atoi(strrchr(http_server_address(server), ':') + 1);
    for (unsigned first = 0; first < 140; first += 10) {
        for (unsigned i = 0; i < 10; i++)
            fds[i] = request_frozen(stage, first + i);
        for (unsigned i = 0; i < 10; i++) {
            end(stage, fds[i]);
            assert_status(200);
        }
    }
    const uint64_t last_request_id = stage->node.last_request_id;
    end(stage, request_frozen(stage, 139));
    assert_int_equal(stage->node.last_request_id, last_request_id);
    end(stage, request_frozen(stage, 0));
    assert_status(200);
    assert_true(stage->node.last_request_id > last_request_id);
    http_server_close(server);
}

/* --- Receipts --------------------------------------------------------------------------------- */

/* Copies the winner's tag from the line that begins with "won rare". */
static void copy_winner_tag(char mark[64])
{
    const char *line = strstr(reply.body, "won rare ");
    assert_non_null(line);
    assert_int_equal(sscanf(line, "%*s %*s %*s %*s %*s %*s %*s %*s %63s", mark), 1);
}

TEST(an_erased_winners_receipt_is_that_of_the_list)
{
    struct stage *stage = *state;
    char path[200], listed[64], certified[64];
    get(stage, PATH "/proof");
    copy_winner_tag(listed);
    call(stage, "DELETE", PATH "/players/" PLAYER);
    assert_status(200);
    json_t *root = get_json(stage, PATH "/awards");
    const json_t *awards = json_array_get(json_object_get(root, "awards"), 0);
    const json_t *winner = json_array_get(json_object_get(awards, "winners"), 0);
    assert_string_not_equal(text_of(winner, "player"), PLAYER);
    (void)snprintf(path, sizeof path, PATH "/players/%s/actions/1/proof",
                   text_of(winner, "player"));
    json_decref(root);
    get(stage, path);
    copy_winner_tag(certified);
    assert_string_equal(certified, listed);
}

#define OWN PATH "/players/" PLAYER "/actions/1/proof"

TEST(many_concurrent_receipts_are_signed)
{
    struct stage *stage = *state;
    int clients[100];
    get(stage, OWN);
    char *text = strdup(reply.body);
    assert_non_null(text);
    for (size_t i = 0; i < 100; i++) {
        clients[i] = stage_connect(stage);
        stage_send(clients[i], &(struct client_request){.method = "GET", .path = OWN});
    }
    for (size_t i = 0; i < 100; i++) {
        end(stage, clients[i]);
        assert_status(200);
        assert_string_equal(reply.body, text);
    }
    free(text);
}

TEST(a_node_may_stop_while_receipts_are_signed)
{
    struct stage *stage = *state;
    int phones[3];
    for (size_t i = 0; i < 3; i++) {
        phones[i] = stage_connect(stage);
        stage_send(phones[i], &(struct client_request){.method = "GET", .path = OWN});
    }
    for (size_t i = 0; i < 10 && !proofs_writing(stage->routes->proofs); i++)
        stage_turn(stage);
    for (size_t i = 0; i < 3; i++)
        (void)close(phones[i]);
}
