/* Entering with a team's code while the list of players is slow, incomplete or stale. */
#include "node/routes/request/caller.h"
#include "node/routes/request/join_budget.h"
#include "node/routes/request/team_codes.h"
#include "tests/unit/node/routes/routes_callers.h"

#define HUNT(code)                                                                                 \
    "hunt: harbour\nplane: flat\njoin: { code: " code " }\n"                                       \
    "treasures: [{ id: gate, code: GATE, points: 1 }]\n"

static struct caller team;

/* A page of the list that the core has read, and that has not reached the route yet. */
static struct {
    struct pending pending;
    struct query_reply reply;
    struct list_line lines[4];
} page;

static int setup(void **state)
{
    (void)state;
    open_clocked_stage();
    play_harbour(&stage, HUNT("HAFEN"));
    team = add_team(1);
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    stage_close(&stage);
    return 0;
}

TEST_FIXTURE(setup, teardown);

static int begin_entering(const char *code)
{
    return begin_request("POST", "/v1/enter", PUBLICLY, TEXT("{\"code\":\"%s\"}", code));
}

static void enter(const char *code)
{
    call_api("POST", "/v1/enter", PUBLICLY, TEXT("{\"code\":\"%s\"}", code));
}

static struct caller replace_card(void)
{
    call_api("PUT", TEXT(PATH "/players/%s/token", team.player), NULL, "");
    return issued_caller();
}

static void keep_page(void *context, const struct query_reply *answer)
{
    (void)context;
    assert_int_equal(answer->status, STATUS_OK);
    assert_in_range(answer->list.count, 1, 4);
    page.reply = *answer;
    page.reply.list.lines =
        memcpy(page.lines, answer->list.lines, answer->list.count * sizeof *page.lines);
}

/* Enters the code, and holds back the list that this begins. Returns the connection. */
static int begin_slow_list(const char *code)
{
    run_ms(TEAM_CODES_PAUSE_MS);
    stage.node.withholds = true;
    const int fd = begin_entering(code);
    stage.node.withholds = false;
    struct pending *pending = stage_find(&stage.node, stage.node.kept.request_id);
    page.pending = *pending;
    pending->on_answer = keep_page;
    stage_release_query(&stage.node);
    run_ms(50);
    assert_int_equal(pending->request_id, 0);
    return fd;
}

static void deliver_page(void)
{
    page.pending.on_answer(page.pending.context, &page.reply);
}

TEST(a_list_that_began_before_a_card_was_replaced_judges_no_later_request)
{
    const int earlier = begin_slow_list(team.code);
    const struct caller next = replace_card();
    const uint64_t last_request_id = stage.node.last_request_id;
    const int replaced = begin_entering(team.code), current = begin_entering(next.code);
    assert_int_equal(stage.node.last_request_id,
                     last_request_id); /* they wait, and send no query */
    deliver_page();
    finish_request(earlier);
    assert_status(200);
    finish_request(replaced);
    assert_problem(403, "wrong_code", "code");
    finish_request(current);
    assert_string_equal(issued_caller().token, next.token);
}

TEST(a_failed_or_stale_list_calls_no_code_wrong)
{
    (void)replace_card();
    int fd = begin_slow_list(team.code);
    page.reply.status = STATUS_NOT_LEADER;
    deliver_page();
    finish_request(fd);
    assert_problem(503, "unavailable", "");
    fd = begin_slow_list(team.code);
    page.reply.behind_since_ms = 1;
    deliver_page();
    finish_request(fd);
    assert_problem(503, "unavailable", "");
    /* A 503 distinguishes a wrong code from a right one, so both were charged. */
    assert_int_equal(join_budget_measure(stage.routes->join_budget).wrong_codes, 2);
    enter(team.code);
    assert_problem(403, "wrong_code", "code");
}

TEST(a_card_is_not_replaced_if_the_players_cannot_be_counted)
{
    stage.node.withholds = true;
    const int fd = begin_request("PUT", TEXT(PATH "/players/%s/token", team.player), NULL, "");
    stage.node.withholds = false;
    struct pending *pending = stage_find(&stage.node, stage.node.kept.request_id);
    const struct pending count = *pending;
    *pending = (struct pending){0};
    count.on_answer(count.context, &(struct query_reply){.status = STATUS_FULL});
    finish_request(fd);
    assert_problem(503, "unavailable", "");
    enter(team.code);
    assert_string_equal(issued_caller().token, team.token);
}

TEST(a_request_past_its_deadline_reads_no_further_page)
{
    const int fd = begin_slow_list(team.code);
    run_ms(TEAM_CODES_PAUSE_MS + cluster_timeouts(stage.node.cluster)->request_ms);
    page.reply.list.more = true;
    deliver_page();
    finish_request(fd);
    assert_problem(503, "no_leader", "");
}

TEST(a_code_that_fits_no_hunt_costs_no_list)
{
    const uint64_t last_request_id = stage.node.last_request_id;
    enter("0000-0000-0000");
    assert_problem(403, "wrong_code", "code");
    assert_int_equal(stage.node.last_request_id, last_request_id);
}

TEST(a_made_up_join_code_that_begins_like_a_generated_one_names_no_hunt)
{
    play_harbour(&stage, HUNT("CDFGHJKM3467A"));
    enter("CDFGHJKM3467A");
    assert_problem(403, "wrong_code", "code");
}

/* Earlier releases issue cards for such ids. */
TEST(the_code_of_an_erased_players_anonymous_id_is_wrong)
{
    struct player_id anonymous;
    char code[TEAM_CODE_BYTES];
    call_api("DELETE", TEXT(PATH "/players/%s", team.player), NULL, NULL);
    json_t *root = get_json(&stage, PATH "/events?types=erased");
    const char *id = text_of(json_array_get(json_object_get(root, "events"), 0), "player");
    assert_int_equal(player_id_parse(&anonymous, id, strlen(id)), STATUS_OK);
    json_decref(root);
    team_code_write(code, team_code(routes_player_keys(&(struct call){.routes = stage.routes}),
                                    &(struct name){"harbour"}, &anonymous, 1));
    enter(code);
    assert_problem(403, "wrong_code", "code");
}

/* Its 503 distinguishes a wrong code from a right one as well as a 403 would. */
static void assert_guesses_are_limited(const char *path, const char *body)
{
    unsigned guesses = 0;
    wake_after_s(4);
    const uint64_t began_ms = clock_monotonic_ms();
    for (call_api("POST", path, PUBLICLY, body); reply.status == 503 && guesses < 1000; guesses++)
        call_api("POST", path, PUBLICLY, body);
    assert_problem(429, "too_many_joins", "");
    const uint64_t refills = (clock_monotonic_ms() - began_ms) / 1000 * JOIN_WRONG_SLOT_PER_S;
    assert_in_range(guesses, JOIN_WRONG_SLOT_BURST, JOIN_WRONG_SLOT_BURST + refills + 1);
}

/* It may be the code of a hunt that the node has missed. */
TEST(a_node_that_may_be_behind_calls_no_code_wrong)
{
    wake_after_s(4);
    enter("0000-0000-0000");
    assert_problem(503, "unavailable", "");
}

TEST(a_node_that_may_be_behind_limits_guesses_at_join_codes)
{
    assert_guesses_are_limited(PATH "/join", "{\"key\":\"0000000000000000000002\",\"code\":\"X\"}");
}

TEST(a_node_that_may_have_missed_a_new_run_gives_no_token)
{
    wake_after_s(BOARDS_KEPT);
    enter(team.code);
    assert_problem(503, "unavailable", "");
}
