/* tests/unit/node/routes/test_routes_metrics.c -- GET /metrics reports what has happened. */
#include "tests/lib/metrics_page.h"
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#include "node/base/allocations.h"
#include "node/base/metrics_text.h"
#include "tests/lib/test.h"

#define HARBOUR                                                                                    \
    "hunt: harbour\n"                                                                              \
    "plane: flat\n"                                                                                \
    "treasures:\n"                                                                                 \
    "  - { id: gate, at: { x: 0, y: 0 }, radius: 50, points: 10 }\n"                               \
    "  - { id: chest, at: { x: 1000, y: 0 }, radius: 50, points: 10, supply: 1 }\n"

static const char *scrape(struct stage *stage)
{
    get(stage, "/metrics");
    page_check(reply.body);
    return reply.body;
}

TEST_FIXTURE(open_stage, close_stage);

TEST(the_page_is_text_of_version_0_0_4)
{
    (void)scrape(*state);
    assert_non_null(strstr(reply.head, "\r\nContent-Type: text/plain; version=0.0.4\r\n"));
    assert_non_null(strstr(reply.head, "\r\nCache-Control: no-store\r\n"));
    /* The buffer has at least twice the size needed. */
    assert_true(strlen(reply.body) < METRICS_TEXT_BYTES / 2);
}

TEST(other_methods_are_refused)
{
    call(*state, "DELETE", "/metrics");
    assert_problem(405, "method_not_allowed", "");
    assert_non_null(strstr(reply.head, "\r\nAllow: GET, HEAD, OPTIONS\r\n"));
}

TEST(the_page_has_the_version_readiness_and_uptime)
{
    struct stage *stage = *state;
    stage->node.metrics.started = stage->node.now;
    pass_epochs(stage, 2);
    const char *page = scrape(stage);
    page_assert(page, "cairn_build_info{version=\"" CAIRN_VERSION "\"}", 1);
    page_assert(page, "cairn_ready", 1);
    page_assert(page, "cairn_system_leader", 1);
    assert_true(page_value(page, "cairn_uptime_seconds") >= 2);
    assert_true(page_value(page, "cairn_start_time_seconds") >= STAGE_START_US / 1e6);
}

TEST(warnings_are_shown_by_cause)
{
    struct stage *stage = *state;
    alarm_add(stage->node.alarms.text[ALARM_VOTER_LAGS], "it lags");
    const char *page = scrape(stage);
    page_assert(page, "cairn_warning{cause=\"voter_lagging\"}", 1);
    page_assert(page, "cairn_warning{cause=\"join_stalled\"}", 0);
}

TEST(requests_are_counted_by_class)
{
    struct stage *stage = *state;
    get(stage, "/healthz");
    call(stage, "GET", "/nothing");
    call(stage, "GET", "/nothing");
    const char *page = scrape(stage);
    page_assert(page, "cairn_http_requests_total", 4);
    page_assert(page, "cairn_http_responses_total{class=\"2xx\"}", 1);
    page_assert(page, "cairn_http_responses_total{class=\"4xx\"}", 2);
    page_assert(page, "cairn_http_responses_total{class=\"5xx\"}", 0);
    page_assert(page, "cairn_http_request_duration_seconds_count", 3);
    page_assert(page, "cairn_http_connections", 1);
    page_assert(page, "cairn_http_connections_accepted_total", 4);
}

TEST(bodies_are_timed_whether_good_or_bad_and_shed_requests_are_counted)
{
    struct stage *stage = *state;
    play_harbour(stage, HARBOUR);
    claim_at(stage, PLAYER, 1, 0, 0);
    post(stage, "/hunt", "{");
    assert_status(400);
    const struct client_request unread = {.method = "POST",
                                          .path = "/hunt",
                                          .headers = "Content-Encoding: br\r\n",
                                          .type = "application/json",
                                          .body = "{}"};
    stage_call(stage, &unread, &reply);
    assert_problem(415, "unsupported_coding", "");
    stage->node.load = 50000;
    post(stage, "/hunt", "{}");
    assert_problem(503, "overloaded", "");
    const char *page = scrape(stage);
    page_assert(page, "cairn_parse_duration_seconds_count", 3);
    page_assert(page, "cairn_requests_shed_total", 1);
    page_assert(page, "cairn_actions_waiting", 50000);
    page_assert(page, "cairn_large_bodies_waiting", 0);
}

TEST(players_receipts_and_pending_claims_are_added_up_over_the_ranges)
{
    struct stage *stage = *state;
    play_harbour(stage, HARBOUR);
    claim_at(stage, PLAYER, 1, 0, 0);
    claim_at(stage, OTHER, 1, 9999, 0);
    const double applied = page_value(scrape(stage), "cairn_log_entries_applied_total");
    claim_at(stage, PLAYER, 2, 1000, 0);
    const char *page = scrape(stage);
    page_assert(page, "cairn_players", 2);
    page_assert(page, "cairn_receipts", 2);
    page_assert(page, "cairn_claims_pending", 1);
    assert_true(page_value(page, "cairn_log_entries_applied_total") > applied);
    page_assert(page, "cairn_ranges", STAGE_RANGES);
    page_assert(page, "cairn_ranges_held", STAGE_RANGES);
    page_assert(page, "cairn_ranges_led", STAGE_RANGES);

    pass_epochs(stage, 4);
    page_assert(scrape(stage), "cairn_claims_pending", 0);
}

/* An alert must not fire an epoch early. */
TEST(the_lag_counts_from_the_end_of_the_newest_complete_epoch)
{
    struct stage *stage = *state;
    play_harbour(stage, HARBOUR);
    stage->node.frozen = true;
    for (unsigned i = 0; i < 7; i++) {
        uint64_t complete;
        assert_true(merge_complete(cluster_merge(node_cluster(&stage->node)), &complete));
        const uint64_t end_us = (complete + 1) * STAGE_EPOCH_MS * 1000;
        const uint64_t now_us = stage->node.now.physical_us;
        assert_true(now_us > end_us);
        const double lag_s = page_value(scrape(stage), "cairn_epoch_lag_seconds");
        assert_int_equal((uint64_t)(lag_s * 1e6 + 0.5), now_us - end_us);
        stage_pass(&stage->node, STEP_US + i);
    }
}

TEST(epoch_lag_is_reported)
{
    struct stage *stage = *state;
    const char *page = scrape(stage);
    page_assert(page, "cairn_epoch_length_seconds", STAGE_EPOCH_MS / 1e3);
    play_harbour(stage, HARBOUR);
    page = scrape(stage);
    assert_true(page_value(page, "cairn_epoch") >= STAGE_START_US / 1e3 / STAGE_EPOCH_MS + 3);
    assert_true(page_value(page, "cairn_epoch_lag_seconds") < 2 * STAGE_EPOCH_MS / 1e3);
    assert_true(page_value(page, "cairn_settle_lag_epochs") <= 2);

    stage->node.frozen = true;
    pass_epochs(stage, 60);
    page = scrape(stage);
    assert_true(page_value(page, "cairn_epoch_lag_seconds") >= 60 * STAGE_EPOCH_MS / 1e3);
    assert_true(page_value(page, "cairn_settle_lag_epochs") >= 60);
}

TEST(the_stores_metrics_are_on_the_page)
{
    const char *page = scrape(*state);
    page_assert(page, "cairn_log_turns_total", 102);
    page_assert(page, "cairn_log_writes_total", 103);
    page_assert(page, "cairn_log_written_bytes_total", 104);
    page_assert(page, "cairn_store_memtable_bytes", 105);
    page_assert(page, "cairn_store_memtables_waiting", 106);
    page_assert(page, "cairn_store_level0_files", 107);
    page_assert(page, "cairn_store_table_bytes", 108);
    page_assert(page, "cairn_disk_free_bytes", 109);
    page_assert(page, "cairn_store_stalled", 1);
    page_assert(page, "cairn_store_table_memory_bytes", 110);
    page_assert(page, "cairn_store_stalled_seconds_total", 111.000001);
    page_assert(page, "cairn_disk_budget_bytes_per_second", 121);
    page_assert(page, "cairn_disk_background_bytes_total", 122);
    page_assert(page, "cairn_disk_background_waited_seconds_total", 123.000001);
}

TEST(links_to_other_nodes_are_on_the_page)
{
    struct stage *stage = *state;
    stage->node.metrics.messages_dropped = 212;
    stage->node.metrics.messages_malformed = 213;
    stage->node.now.uncertainty_us = 214;
    const char *page = scrape(stage);
    page_assert(page, "cairn_peer_messages_sent_total", 201);
    page_assert(page, "cairn_peer_sent_bytes_total", 202);
    page_assert(page, "cairn_peer_messages_received_total", 203);
    page_assert(page, "cairn_peer_received_bytes_total", 204);
    page_assert(page, "cairn_peer_dropped_total{reason=\"full\"}", 205);
    page_assert(page, "cairn_peer_dropped_total{reason=\"stale\"}", 206);
    page_assert(page, "cairn_peer_messages_replayed_total", 207);
    page_assert(page, "cairn_peer_links_replaced_total", 208);
    page_assert(page, "cairn_peer_queued_bytes", 209);
    page_assert(page, "cairn_peer_links", 210);
    page_assert(page, "cairn_peer_links_up", 211);
    page_assert(page, "cairn_messages_dropped_total", 212);
    page_assert(page, "cairn_peer_pieces_malformed_total", 213);
    page_assert(page, "cairn_peer_messages_refused_total{reason=\"garbage\"}", 221);
    page_assert(page, "cairn_peer_messages_refused_total{reason=\"forged\"}", 227);
    page_assert(page, "cairn_forwards_waiting", 0);
    page_assert(page, "cairn_members{state=\"live\"}", 1);
    page_assert(page, "cairn_members{state=\"gone\"}", 0);
    page_assert(page, "cairn_clock_skewed", 0);
    page_assert(page, "cairn_clock_uncertainty_seconds", 0.000214);
    page_assert(page, "cairn_ranges_without_leader", 0);
}

TEST(snapshot_and_disk_space_metrics_are_on_the_page)
{
    struct stage *stage = *state;
    struct metrics *metrics = &stage->node.metrics;
    metrics->started = stage->node.now;
    pass_epochs(stage, 2);
    const char *page = scrape(stage);
    page_assert(page, "cairn_snapshots", 121);
    page_assert(page, "cairn_snapshots_bytes", 122);
    page_assert(page, "cairn_disk_reserve_bytes", 123);
    page_assert(page, "cairn_disk_full", 0);
    page_assert(page, "cairn_archive_files_total", 131);
    page_assert(page, "cairn_archive_written_bytes_total", 132);
    page_assert(page, "cairn_archive_gaps_total", 133);
    page_assert(page, "cairn_archive_failing", 0);
    assert_true(page_value(page, "cairn_log_behind_snapshots_bytes") > 0);
    assert_true(page_value(page, "cairn_snapshot_age_seconds") >= 2 * STAGE_EPOCH_MS / 1e3);

    metrics->snapshots_stored = 7;
    metrics->snapshots_failed = 8;
    metrics->snapshot_bytes = 9;
    metrics->snapshot_stored_us = stage->node.now.monotonic_us;
    histogram_add(&metrics->snapshot, 300, 7);
    stage->node.disk_full = true;
    page = scrape(stage);
    page_assert(page, "cairn_snapshots_stored_total", 7);
    page_assert(page, "cairn_snapshots_failed_total", 8);
    page_assert(page, "cairn_snapshots_written_bytes_total", 9);
    page_assert(page, "cairn_snapshot_age_seconds", 0);
    page_assert(page, "cairn_snapshot_duration_seconds_count", 7);
    page_assert(page, "cairn_disk_full", 1);
}

TEST(epochs_and_steps_are_timed)
{
    struct stage *stage = *state;
    stage->node.metrics.epochs_completed = 3;
    stage->node.metrics.completing_us = 1000500;
    histogram_add(&stage->node.metrics.completion, 300, 3);
    histogram_add(&stage->node.metrics.apply, 20, 5);
    const char *page = scrape(stage);
    page_assert(page, "cairn_epochs_completed_total", 3);
    page_assert(page, "cairn_epoch_duration_seconds", 1.0005);
    page_assert(page, "cairn_epoch_completion_seconds_sum", 0.0009);
    page_assert(page, "cairn_apply_duration_seconds_sum", 0.0001);
    page_assert(page, "cairn_apply_duration_seconds_count", 5);
}

/* Growth is measured from when the node became ready, and is never negative. */
TEST(memory_and_its_growth_are_reported)
{
    struct stage *stage = *state;
    stage->node.metrics.resident_at_ready_bytes = 1000;
    stage->node.metrics.heap_at_ready_bytes = 1000;
    const char *page = scrape(stage);
    const double resident = page_value(page, "cairn_resident_bytes");
    page_assert(page, "cairn_resident_start_bytes", 1000);
    page_assert(page, "cairn_resident_growth_bytes", resident - 1000);
    /* A sanitizer's allocator reports no memory in use. */
    const double heap =
        page_value(page, "cairn_heap_used_bytes") + page_value(page, "cairn_heap_mapped_bytes");
    page_assert(page, "cairn_heap_growth_bytes", heap > 1000 ? heap - 1000 : 0);
    assert_true(page_value(page, "cairn_resident_max_bytes") > 1 << 20);

    stage->node.metrics.resident_at_ready_bytes = UINT64_C(1) << 50;
    stage->node.metrics.heap_at_ready_bytes = UINT64_C(1) << 50;
    page = scrape(stage);
    page_assert(page, "cairn_resident_growth_bytes", 0);
    page_assert(page, "cairn_heap_growth_bytes", 0);
}

TEST(core_memory_is_reported)
{
    struct stage *stage = *state;
    play_harbour(stage, HARBOUR);
    claim_at(stage, PLAYER, 1, 1000, 0);
    const char *page = scrape(stage);
    assert_true(page_value(page, "cairn_turn_memory_bytes") >= 1 << 18);
    assert_true(page_value(page, "cairn_log_tail_bytes") == 0); /* no replica lacks anything */
    (void)page_value(page, "cairn_ledgers_bytes");
}

TEST(allocations_are_counted_where_they_can_be)
{
    static const char series[] = "cairn_heap_allocations_total";
    const char *page = scrape(*state);
    if (!ALLOCATIONS_COUNTED) {
        assert_null(strstr(page, series));
        return;
    }
    const double before = page_value(page, series);
    assert_true(page_value(scrape(*state), series) > before);
}
