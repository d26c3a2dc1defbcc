/* tests/unit/node/turn/test_node_migration.c -- A node whose cluster is migrating, or may be. The
 * core is real, and the test steps it. */
#include <stdlib.h>
#include <string.h>

#include "node/turn/node_parts.h"
#include "node/turn/verdict.h"
#include "tests/lib/test.h"

#define OLD_LEVEL (LEVEL_SERVED_MIN - 1)
#define START_US  (UINT64_C(1790000000) * 1000000)

static const struct member self = {
    .id = 1, .boot = 1, .name = {"n1"}, .http = "127.0.0.1:7801", .peer = "tcp://127.0.0.1:7901"};
static struct config config;
static struct node node;
static struct now now;
static unsigned failures;

/* The core supports no level that is served, so it never ends its migration. */
static int set_up(void **state)
{
    (void)state;
    memset(&node, 0, sizeof node);
    node.config = &config;
    node.cluster = cluster_new(&(struct cluster_config){
        .node = self.id, .tail_bytes_max = TAIL_BYTES_MAX, .level_known = OLD_LEVEL, .self = self});
    node.effects = calloc(1, sizeof *node.effects);
    node.refused = calloc(1, sizeof *node.refused);
    node.requests = requests_new(8);
    node.budget = write_budget_new(0);
    node.running = true;
    now = (struct now){.monotonic_us = 1000000, .physical_us = START_US};
    failures = 0;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    write_budget_free(node.budget);
    requests_free(node.requests);
    free(node.refused);
    free(node.effects);
    cluster_free(node.cluster);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static void step(const struct cluster_event *event)
{
    assert_int_equal(cluster_step(node.cluster, &now, event, node.effects), STATUS_OK);
    assert_false(node.effects->more);
    cluster_turn_end(node.cluster);
}

/* Founds the cluster, and lets many epochs pass. */
static void migrate(void)
{
    const struct settings settings = {.cluster_id = 7,
                                      .first_epoch = START_US / 1000000,
                                      .ranges = 1,
                                      .founding_replicas = 1,
                                      .epoch_ms = 1000,
                                      .replace_after_ms = 30000,
                                      .players_max = 1000};
    step(&(struct cluster_event){
        .kind = EVENT_FOUND,
        .found = {.settings = &settings, .members = &self, .count = 1, .level = OLD_LEVEL}});
    for (unsigned i = 0; i < 600; i++) {
        step(&(struct cluster_event){.kind = EVENT_PERSISTED,
                                     .write_seq = cluster_write_seq(node.cluster) - 1});
        now.monotonic_us += 100000;
        now.physical_us += 100000;
        step(&(struct cluster_event){.kind = EVENT_TICK});
    }
    assert_true(cluster_migrating(node.cluster));
}

static void on_results(void *context, const struct result *results, uint32_t count)
{
    (void)context;
    failures += count == 1 && results[0].outcome == OUTCOME_UNAVAILABLE;
}

static void on_answer(void *context, const struct query_reply *reply)
{
    (void)context;
    failures += reply->status == STATUS_NOT_LEADER;
}

static void on_defined(void *context, const struct effect *defined)
{
    (void)context;
    failures += defined->defined.status == STATUS_NOT_LEADER;
}

static void assert_no_request_reaches_the_core(void)
{
    node_actions(&node, &(struct action){0}, 1, on_results, NULL);
    node_query(&node, &(struct query){.kind = QUERY_USAGE}, on_answer, NULL);
    node_player_command(&node, &(struct player_command){.kind = RECORD_ERASE}, on_answer, NULL);
    node_correct(&node, &(struct correction){.kind = CORRECTION_BAN}, on_answer, NULL);
    node_note_backup(&node, 1, on_defined, NULL);
    assert_int_equal(failures, 5);
    assert_false(node_hold_backup(&node));
    assert_false(node_read_index(&node, 1));
    assert_false(node.open);
}

TEST(no_request_reaches_a_core_that_does_not_know_its_level_yet)
{
    assert_no_request_reaches_the_core();
}

TEST(no_request_reaches_a_migrating_core)
{
    migrate();
    assert_no_request_reaches_the_core();
}

TEST(the_migration_is_the_reason_why_the_cluster_is_down)
{
    static struct alarms alarms;
    static struct survey survey;
    static struct cluster_verdict verdict;
    migrate();
    node_alarms(&node, &alarms);
    assert_string_equal(alarms.text[ALARM_SETTLING], "");
    survey_collect(&survey, node.cluster, now.physical_us / 1000);
    verdict_decide(&verdict, &survey, &alarms, &node.history);
    assert_int_equal(verdict.state, VERDICT_DOWN);
    assert_non_null(strstr(verdict.text, cluster_migration_reason(node.cluster)));
}

TEST(a_purge_waits_for_the_migration)
{
    migrate();
    node.purge.unfinished = node.purge.marked = node.purge.announced = true;
    node_purge_tick(&node, now.monotonic_us);
    assert_false(node.purge.worker.running);
}
