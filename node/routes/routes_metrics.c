/* GET /metrics, in the Prometheus text format.
 *
 * The values are read on the event loop in under a millisecond, so they are mutually consistent.
 * Every label has a fixed set of values: cardinality does not grow with players, hunts or ranges.
 * docs/metrics.md is generated from this output. */
#include <stdio.h>
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/ranges/range_state.h"
#include "node/base/clock.h"
#include "node/base/allocations.h"
#include "node/base/metrics_text.h"
#include "node/base/vitals.h"
#include "node/feed/feeds.h"
#include "node/peers/peers.h"
#include "node/routes/files.h"
#include "node/routes/join_budget.h"
#include "node/routes/routes.h"
#include "node/routes/reply.h"
#include "node/routes/table.h"
#include "node/store/store.h"
#include "node/turn/metrics.h"

/* The output buffer and the sources of the values. */
struct metrics_response {
    struct metrics_text *text;
    const struct call *call;
    struct node *node;
    const struct metrics *metrics;
    struct now now;
};

static void counter(const struct metrics_response *page, const char *name, uint64_t value,
                    const char *help)
{
    metrics_text_family(page->text, name, METRICS_COUNTER, help);
    metrics_text_number(page->text, NULL, value);
}

static void gauge(const struct metrics_response *page, const char *name, uint64_t value,
                  const char *help)
{
    metrics_text_family(page->text, name, METRICS_GAUGE, help);
    metrics_text_number(page->text, NULL, value);
}

static void gauge_seconds(const struct metrics_response *page, const char *name, uint64_t value_us,
                          const char *help)
{
    metrics_text_family(page->text, name, METRICS_GAUGE, help);
    metrics_text_seconds(page->text, NULL, value_us);
}

static void durations(const struct metrics_response *page, const char *name,
                      const struct histogram *histogram, const char *help)
{
    metrics_text_family(page->text, name, METRICS_HISTOGRAM, help);
    metrics_text_histogram(page->text, histogram);
}

static void write_node(const struct metrics_response *page)
{
    const char *reason;
    const bool draining = http_server_is_draining(http_request_server(page->call->request));
    const struct metrics_label version = {"version", CAIRN_VERSION};
    const uint64_t up_us = page->now.monotonic_us - page->metrics->started.monotonic_us;
    metrics_text_family(page->text, "cairn_build_info", METRICS_GAUGE,
                        "Always 1; the label carries the version.");
    metrics_text_number(page->text, &version, 1);
    gauge_seconds(page, "cairn_start_time_seconds", page->metrics->started.physical_us,
                  "Start time of the node, in Unix seconds.");
    gauge_seconds(page, "cairn_uptime_seconds", up_us, "Time since the node started.");
    gauge(page, "cairn_memory_limit_bytes", page->metrics->memory_limit_bytes,
          "Memory limit of the node's cgroup, or the machine's memory if that is less.");
    gauge(page, "cairn_ready", !draining && cluster_stays_ready(node_cluster(page->node), &reason),
          "1 if /readyz reports the node ready.");
}

static void write_actions(const struct metrics_response *page)
{
    const struct metrics *metrics = page->metrics;
    metrics_text_family(page->text, "cairn_actions_total", METRICS_COUNTER,
                        "Actions answered, by outcome. Retries are counted again.");
    for (unsigned i = OUTCOME_NONE + 1; i < OUTCOME_COUNT; i++) {
        const struct metrics_label outcome = {"outcome", outcome_name((enum outcome)i)};
        metrics_text_number(page->text, &outcome, metrics->actions[i]);
    }
    counter(page, "cairn_requests_shed_total", metrics->requests_shed,
            "Requests rejected with 503 because of overload.");
    counter(page, "cairn_requests_expired_total", metrics->requests_expired,
            "Requests that timed out waiting for the core.");
    durations(page, "cairn_parse_duration_seconds", &metrics->parse,
              "Time to parse the body of a request with actions.");
    durations(page, "cairn_commit_duration_seconds", &metrics->commit,
              "Time from submitting a request's actions until all their results are known.");
    durations(page, "cairn_apply_duration_seconds", &metrics->apply,
              "Duration of core steps that commit durable entries, apply them and build replies.");
}

static void write_connections(const struct metrics_response *page, const struct http_counters *http)
{
    gauge(page, "cairn_http_connections", http->connections_open, "Open HTTP connections.");
    gauge(page, "cairn_http_connections_limit", http->connections_limit,
          "limits.connections, or less if the descriptor limit requires it.");
    counter(page, "cairn_http_connections_accepted_total", http->connections_total,
            "HTTP connections accepted, including those that were then rejected.");
    counter(
        page, "cairn_http_connections_refused_total", http->connections_refused,
        "HTTP connections over limits.connections, for which none could be evicted. They get 503, "
        "except for health checks and administrators.");
    counter(page, "cairn_http_accept_failures_total", http->accept_failures,
            "Failures to accept a connection, for lack of descriptors or memory.");
    counter(page, "cairn_http_handshakes_total", http->handshakes, "Successful TLS handshakes.");
    counter(page, "cairn_http_handshakes_failed_total", http->handshakes_failed,
            "Failed or abandoned TLS handshakes.");
    gauge(page, "cairn_http_certificate_end_seconds", node_certificate_end(page->node),
          "Expiry of the HTTPS certificate, in Unix seconds; 0 for plain HTTP.");
}

/* Per-client limits. Addresses are in the log, not in labels. */
static void write_fairness(const struct metrics_response *page, const struct http_counters *http)
{
    const struct routes *routes = page->call->routes;
    const struct join_measures joins = join_budget_measure(routes->join_budget);
    const struct metrics_label connections = {"resource", "connections"};
    const struct metrics_label buffers = {"resource", "buffers"};
    const struct metrics_label readers = {"resource", "readers"};
    const struct metrics_label join = {"reason", "join"};
    gauge(page, "cairn_http_buffer_bytes", http->buffer_bytes,
          "Memory of large request and response buffers, which share one budget.");
    metrics_text_family(page->text, "cairn_http_evicted_total", METRICS_COUNTER,
                        "Connections and event readers closed because a resource ran out, and "
                        "their client held most of it.");
    metrics_text_number(page->text, &connections, http->evicted_connections);
    metrics_text_number(page->text, &buffers, http->evicted_buffers);
    metrics_text_number(page->text, &readers, feeds_measure(routes->feeds).evicted);
    metrics_text_family(page->text, "cairn_http_throttled_total", METRICS_COUNTER,
                        "Requests delayed or rejected because their client had used up its share; "
                        "troubleshoot.md explains the reasons.");
    metrics_text_number(page->text, &join, joins.throttled);
    for (enum share_kind kind = SHARE_NONE + 1; kind < SHARE_KINDS; kind++) {
        const struct metrics_label reason = {"reason", shares_reason(kind)};
        metrics_text_number(page->text, &reason, shares_throttled(routes->shares, kind));
    }
    counter(page, "cairn_join_wrong_code_total", joins.wrong_codes,
            "Join requests whose code was compared and was wrong.");
}

static void write_files(const struct metrics_response *page)
{
    const struct routes *routes = page->call->routes;
    gauge(page, "cairn_files_bytes", system_files_bytes(cluster_system(node_cluster(routes->node))),
          "Size of the pictures of all hunts; at most 64 MiB.");
    gauge(page, "cairn_file_cache_bytes", routes->file_downloads->cache.bytes,
          "Size of the pictures that this node has fetched and cached; at most 32 MiB.");
    counter(page, "cairn_file_fetches_total", routes->file_downloads->fetches,
            "Downloads of pictures that this node passed to another node.");
}

static void write_threads(const struct metrics_response *page, const struct http_counters *http)
{
    const struct http_server *server = http_request_server(page->call->request);
    gauge(page, "cairn_http_threads", http_server_threads(server),
          "HTTP worker threads; 0 if the core thread serves HTTP itself.");
    counter(page, "cairn_http_handoffs_total", http->handoffs,
            "Batches of requests that HTTP worker threads passed to the core thread.");
    metrics_text_family(
        page->text, "cairn_thread_cpu_seconds_total", METRICS_COUNTER,
        "CPU time used by the core thread, and by each HTTP worker thread (http-0, http-1, ...).");
    metrics_text_seconds(page->text, &(struct metrics_label){"thread", "core"},
                         clock_system_us(CLOCK_THREAD_CPUTIME_ID));
    for (unsigned i = 0; i < http_server_threads(server); i++) {
        char name[16];
        (void)snprintf(name, sizeof name, "http-%u", i);
        metrics_text_seconds(page->text, &(struct metrics_label){"thread", name},
                             http_server_thread_cpu_us(server, i));
    }
}

static void write_http(const struct metrics_response *page)
{
    static const struct {
        unsigned at;
        const char *name;
    } classes[] = {{2, "2xx"}, {3, "3xx"}, {4, "4xx"}, {5, "5xx"}};
    const struct http_counters *http =
        http_server_counters(http_request_server(page->call->request));
    counter(page, "cairn_http_requests_total", http->requests,
            "Well-formed HTTP requests received.");
    metrics_text_family(page->text, "cairn_http_responses_total", METRICS_COUNTER,
                        "HTTP responses by status class, including those to malformed requests.");
    for (size_t i = 0; i < sizeof classes / sizeof classes[0]; i++) {
        const struct metrics_label class_label = {"class", classes[i].name};
        metrics_text_number(page->text, &class_label, http->replies[classes[i].at]);
    }
    counter(page, "cairn_http_malformed_total", http->malformed,
            "Requests rejected for violating the protocol or a limit.");
    counter(page, "cairn_http_timeouts_total", http->timeouts,
            "Requests that were not received in time. Also counted as malformed.");
    counter(page, "cairn_http_received_bytes_total", http->bytes_in,
            "Bytes received in HTTP requests.");
    counter(page, "cairn_http_sent_bytes_total", http->bytes_out, "Bytes sent in HTTP responses.");
    durations(page, "cairn_http_request_duration_seconds", &http->answer_time,
              "Time from the last byte of a request to its response.");
    write_connections(page, http);
    write_fairness(page, http);
    write_threads(page, http);
}

static void write_feeds(const struct metrics_response *page)
{
    const struct feeds_measures feeds = feeds_measure(page->call->routes->feeds);
    gauge(page, "cairn_event_streams", feeds.streams, "Open event streams.");
    gauge(page, "cairn_event_waiters", feeds.waiters, "Long polls waiting for events.");
    counter(page, "cairn_events_told_total", feeds.published,
            "Events published to live streams, each counted once for all readers.");
    counter(page, "cairn_event_streams_cut_total", feeds.cut,
            "Event streams closed because the consumer was too slow.");
    counter(page, "cairn_event_sent_bytes_total", feeds.sent_bytes, "Bytes sent on event streams.");
}

static void write_queues(const struct metrics_response *page)
{
    const struct node_load load = node_load(page->node);
    gauge(page, "cairn_requests_waiting", load.requests,
          "Requests waiting for a reply from the core.");
    gauge(page, "cairn_actions_waiting", load.actions, "Actions waiting for the core.");
    gauge(page, "cairn_large_bodies_waiting", routes_bodies_waiting(page->call->routes),
          "Large request bodies queued or being parsed.");
    gauge(page, "cairn_log_backlog_bytes", load.write_backlog,
          "Log bytes waiting to be written to disk.");
    gauge_seconds(page, "cairn_queue_wait_seconds", load.queue_us,
                  "Time that the latest request waited for the event loop.");
    durations(page, "cairn_tick_late_seconds", &page->metrics->tick_late,
              "Delay of the node's periodic tick, which drives heartbeats.");
    gauge_seconds(page, "cairn_tick_cpu_max_seconds",
                  peak_read(&page->metrics->tick_cpu, page->now.monotonic_us),
                  "Most CPU time that the event loop used between two ticks in the last 15 "
                  "seconds: a bound on its longest stall.");
    gauge(page, "cairn_forwards_waiting", cluster_forwards(node_cluster(page->node)),
          "Actions forwarded to leaders on other nodes and not yet answered.");
}

/* Incoming peer messages that were rejected. */
static void write_refused(const struct metrics_response *page, const struct peers_measures *peers)
{
    metrics_text_family(page->text, "cairn_peer_messages_refused_total", METRICS_COUNTER,
                        "Incoming peer messages rejected; troubleshoot.md explains the reasons.");
    for (unsigned i = ENVELOPE_OK + 1; i < ENVELOPE_FAULTS; i++) {
        const struct metrics_label why = {"reason", envelope_fault_name((enum envelope_fault)i)};
        metrics_text_number(page->text, &why, peers->refused[i]);
    }
    counter(page, "cairn_peer_messages_replayed_total", peers->replayed,
            "Duplicate or outdated peer messages.");
    counter(page, "cairn_peer_pieces_malformed_total", page->metrics->messages_malformed,
            "Frames of valid peer messages that this node could not decode.");
}

/* Outgoing peer messages that were dropped. */
static void write_dropped(const struct metrics_response *page, const struct peers_measures *peers)
{
    const struct metrics_label full = {"reason", "full"};
    const struct metrics_label stale = {"reason", "stale"};
    const struct metrics_label no_link = {"reason", "no_link"};
    metrics_text_family(
        page->text, "cairn_peer_dropped_total", METRICS_COUNTER,
        "Outgoing peer frames dropped, by reason: queue full, waited too long, or no connection.");
    metrics_text_number(page->text, &full, peers->dropped_full);
    metrics_text_number(page->text, &stale, peers->dropped_stale);
    metrics_text_number(page->text, &no_link, peers->dropped_unlinked);
    counter(page, "cairn_peer_connections_dropped_total", peers->connections_dropped,
            "Incoming peer connections closed for a protocol error, a stall or an exceeded limit.");
    counter(page, "cairn_messages_dropped_total", page->metrics->messages_dropped,
            "Core messages dropped in either direction: no connection, a full queue, a busy core, "
            "a wrong address or an unknown kind.");
}

static void write_peers(const struct metrics_response *page)
{
    struct peers_measures peers;
    node_measure_peers(page->node, &peers);
    gauge(page, "cairn_peer_links", peers.links, "Outbound peer connections, up or down.");
    gauge(page, "cairn_peer_links_up", peers.links_up, "Outbound peer connections that are up.");
    gauge(page, "cairn_peer_queued_bytes", peers.queued_bytes, "Bytes queued for peers.");
    counter(page, "cairn_peer_messages_sent_total", peers.sent, "Messages sent to peers.");
    counter(page, "cairn_peer_sent_bytes_total", peers.sent_bytes, "Bytes sent to peers.");
    counter(page, "cairn_peer_messages_received_total", peers.received,
            "Messages accepted from peers.");
    counter(page, "cairn_peer_received_bytes_total", peers.received_bytes,
            "Bytes accepted from peers.");
    counter(page, "cairn_peer_links_replaced_total", peers.replaced,
            "Silent peer connections that were reopened.");
    write_dropped(page, &peers);
    write_refused(page, &peers);
}

static void write_members(const struct metrics_response *page)
{
    struct cluster_membership membership;
    cluster_membership(node_cluster(page->node), &membership);
    const struct metrics_label live = {"state", "live"};
    const struct metrics_label gone = {"state", "gone"};
    metrics_text_family(page->text, "cairn_members", METRICS_GAUGE,
                        "Members as seen by this node, including itself: live (alive or suspected) "
                        "or gone (failed or left).");
    metrics_text_number(page->text, &live, membership.live);
    metrics_text_number(page->text, &gone, membership.gone);
    counter(page, "cairn_member_failures_total", membership.failures,
            "Times that a member was declared failed.");
    counter(page, "cairn_gossip_messages_sent_total", membership.sent,
            "Membership (gossip) messages sent.");
    counter(page, "cairn_gossip_messages_received_total", membership.received,
            "Membership (gossip) messages received.");
    counter(page, "cairn_peer_messages_ahead_total", membership.messages_refused,
            "Peer messages dropped for a stamp over 250 ms in the future.");
    gauge(page, "cairn_clock_skewed", membership.skew != SKEW_NONE,
          "1 while this node leads no group because its clock is over 250 ms from the majority's.");
    gauge(page, "cairn_clocks_apart", membership.clocks_apart,
          "Members whose clocks are over 250 ms from this node's.");
}

/* The warnings of /readyz, as gauges. */
static void write_health(const struct metrics_response *page)
{
    struct cluster_health health;
    struct alarms alarms;
    cluster_health(node_cluster(page->node), &health);
    node_alarms(page->node, &alarms);
    metrics_text_family(
        page->text, "cairn_warning", METRICS_GAUGE,
        "1 while /readyz has a warning with this cause; troubleshoot.md explains each.");
    for (int kind = 0; kind < ALARM_COUNT; kind++) {
        const struct metrics_label cause = {"cause", alarm_cause((enum alarm_kind)kind)};
        metrics_text_number(page->text, &cause, alarms.text[kind][0] != '\0');
    }
    gauge(page, "cairn_range_copies_wanted", health.copies_wanted,
          "Target number of voting replicas for each range.");
    gauge(page, "cairn_range_copies_least", health.copies_least,
          "Fewest voting replicas on live nodes that any range has.");
    gauge(page, "cairn_ranges_short", health.ranges_short, "Under-replicated ranges.");
    gauge(page, "cairn_ranges_without_majority", health.ranges_stalled,
          "Ranges that accept no claims because they have lost their quorum.");
    gauge(page, "cairn_clock_synchronised", alarms.text[ALARM_UNSYNCHRONISED][0] == '\0',
          "1 if the kernel reports the machine's clock as synchronised.");
    gauge_seconds(page, "cairn_clock_uncertainty_seconds", page->now.uncertainty_us,
                  "Error bound of this node's clock, as recorded in awards.");
}

/* Rebalancing and availability of ranges. */
static void write_moves(const struct metrics_response *page, const struct settings *settings)
{
    const struct cluster *cluster = node_cluster(page->node);
    const struct system_state *system = cluster_system(cluster);
    uint64_t leaderless = 0, moving = 0, joining = 0, leaving = 0, draining = 0;
    for (uint32_t range = 0; range < settings->ranges; range++) {
        struct cluster_move move;
        leaderless += cluster_behind_since_ms(cluster, range) != 0;
        cluster_range_move(cluster, range, &move);
        moving += move.joining_count + move.leaving_count > 0;
        joining += move.joining_count;
        leaving += move.leaving_count;
    }
    for (uint32_t i = 0; i < system_state_members(system); i++)
        draining += system_state_member(system, i)->member_state != MEMBER_STATE_FULL;
    gauge(page, "cairn_ranges_without_leader", leaderless,
          "Ranges with no known leader for several seconds. They accept no claims.");
    gauge(page, "cairn_ranges_moving", moving, "Ranges that are adding or removing a replica.");
    gauge(page, "cairn_replicas_joining", joining,
          "Replicas awaiting promotion to voter, in ranges held here.");
    gauge(page, "cairn_replicas_leaving", leaving,
          "Replicas that are being removed from their ranges.");
    if (cluster_level(cluster) >= LEVEL_BACKUP_TIME)
        gauge_seconds(page, "cairn_last_backup_seconds",
                      routes_last_backup_ms(page->call->routes) * 1000,
                      "Time up to which the latest complete backup has all data, in Unix seconds; "
                      "0 if there is none. The same on all nodes.");
    gauge(page, "cairn_members_draining", draining, "Members that an operator has set to drain.");
    counter(page, "cairn_replicas_placed_total", system_state_placement(system)->next_number - 1,
            "Replicas placed since the cluster was founded. Each move adds one.");
}

/* The cluster's level, and what the next level is waiting for. */
static void write_level(const struct metrics_response *page)
{
    static const char *const names[] = {"nodes", "operator", "rest", "marks"};
    static const enum level_waits waits[] = {LEVEL_WAITS_FOR_NODES, LEVEL_WAITS_FOR_OPERATOR,
                                             LEVEL_WAITS_FOR_REST, LEVEL_WAITS_FOR_MARKS};
    struct cluster_level_view view;
    cluster_level_view(node_cluster(page->node), &view);
    gauge(page, "cairn_level", view.level,
          "The cluster's level: the version of the log and peer formats in use.");
    gauge(page, "cairn_level_known", view.known, "Highest level that this node's cairnd supports.");
    metrics_text_family(page->text, "cairn_level_waits", METRICS_GAUGE,
                        "1 for what keeps the level from rising; releases.md explains the values.");
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const struct metrics_label label = {"for", names[i]};
        metrics_text_number(page->text, &label, view.waits == waits[i]);
    }
}

/* Epochs by this node's clock, and the lag of boards and settlement. */
static void write_epochs(const struct metrics_response *page, const struct settings *settings)
{
    const struct cluster *cluster = node_cluster(page->node);
    const struct merge *merge = cluster_merge(cluster);
    const uint64_t present = routes_present_epoch(page->call->routes, settings);
    uint64_t complete = 0;
    uint64_t settled = 0;
    const uint64_t incomplete_from =
        merge != NULL && merge_complete(merge, &complete) ? complete + 1 : settings->first_epoch;
    const uint64_t unsettled_from =
        cluster_settled(cluster, &settled) ? settled + 1 : settings->first_epoch;
    const uint64_t end_us = hlc_us(epoch_start(incomplete_from, settings->epoch_ms));
    const uint64_t now_us = page->now.physical_us;
    gauge(page, "cairn_epoch", present, "Current epoch by this node's clock.");
    gauge_seconds(page, "cairn_epoch_length_seconds", (uint64_t)settings->epoch_ms * 1000,
                  "Configured length of an epoch.");
    gauge_seconds(page, "cairn_epoch_lag_seconds", now_us > end_us ? now_us - end_us : 0,
                  "Time since the end of the newest epoch with a complete board.");
    durations(page, "cairn_epoch_completion_seconds", &page->metrics->completion,
              "Time from the end of an epoch until its board is complete.");
    counter(page, "cairn_epochs_completed_total", page->metrics->epochs_completed,
            "Complete boards published. One board can cover several idle epochs.");
    gauge_seconds(page, "cairn_epoch_duration_seconds", page->metrics->completing_us,
                  "Measured time between the two newest complete boards.");
    gauge(page, "cairn_settle_lag_epochs", present > unsettled_from ? present - unsettled_from : 0,
          "Epochs that have ended but are not settled in all ranges.");
}

/* Totals over this node's replicas. */
struct routes_metrics_share {
    uint64_t replicas, led, applied, players, receipts, pending;
};

static struct routes_metrics_share add_up(const struct cluster *cluster, uint32_t ranges)
{
    struct routes_metrics_share share = {0};
    uint64_t term;
    for (uint32_t range = 0; range < ranges; range++) {
        struct range_state *state = cluster_range_state(cluster, range);
        if (state == NULL)
            continue;
        const struct engine *engine = range_state_engine(state);
        share.replicas++;
        share.led += cluster_leads(cluster, range, &term);
        share.applied += cluster_applied(cluster, range);
        share.players += engine_players(engine);
        share.receipts += engine_receipts(engine);
        share.pending += engine_pending(engine);
    }
    return share;
}

static void write_ranges(const struct metrics_response *page, const struct settings *settings)
{
    const struct cluster *cluster = node_cluster(page->node);
    const struct merge *merge = cluster_merge(cluster);
    const struct routes_metrics_share share = add_up(cluster, settings->ranges);
    gauge(page, "cairn_ranges", settings->ranges, "Number of ranges in the cluster.");
    gauge(page, "cairn_ranges_held", share.replicas, "Ranges with a replica on this node.");
    gauge(page, "cairn_ranges_led", share.led, "Ranges that this node leads.");
    counter(page, "cairn_log_entries_applied_total", share.applied,
            "Log entries applied since the cluster was founded, in local replicas.");
    gauge(page, "cairn_players", share.players,
          "Players in local replicas, counted once per hunt.");
    gauge(page, "cairn_receipts", share.receipts, "Receipts of accepted claims in local replicas.");
    gauge(page, "cairn_claims_pending", share.pending,
          "Claims awaiting settlement in local replicas.");
    gauge(page, "cairn_boards_bytes", merge != NULL ? merge_bytes(merge) : 0,
          "Memory for summaries and boards.");
}

/* Returns the usage of the local replica that has used the largest share, or zeros. */
static struct usage fullest(const struct cluster *cluster, uint32_t ranges, enum resource resource)
{
    struct usage most = {0};
    for (uint32_t range = 0; range < ranges; range++) {
        struct range_state *state = cluster_range_state(cluster, range);
        if (state == NULL)
            continue;
        const struct usage usage = engine_usage(range_state_engine(state), resource);
        if ((uint64_t)usage.used * most.capacity >= (uint64_t)most.used * usage.capacity)
            most = usage;
    }
    return most;
}

static void write_capacity(const struct metrics_response *page, const struct settings *settings)
{
    const struct cluster *cluster = node_cluster(page->node);
    struct usage usages[RESOURCE_COUNT];
    struct metrics_label labels[RESOURCE_COUNT];
    for (enum resource resource = 0; resource < RESOURCE_COUNT; resource++) {
        usages[resource] = fullest(cluster, settings->ranges, resource);
        labels[resource] = (struct metrics_label){"resource", resource_name(resource)};
    }
    gauge(page, "cairn_players_max", cluster_live_settings(cluster)->players_max,
          "The cluster's players_max setting.");
    metrics_text_family(page->text, "cairn_range_used", METRICS_GAUGE,
                        "Use of each resource in the local replica that has the least of it left.");
    for (enum resource resource = 0; resource < RESOURCE_COUNT; resource++)
        metrics_text_number(page->text, &labels[resource], usages[resource].used);
    metrics_text_family(page->text, "cairn_range_capacity", METRICS_GAUGE,
                        "Capacity of the same replica, which follows from players_max.");
    for (enum resource resource = 0; resource < RESOURCE_COUNT; resource++)
        metrics_text_number(page->text, &labels[resource], usages[resource].capacity);
}

static void write_store(const struct metrics_response *page)
{
    struct store_measures store;
    node_measure_store(page->node, &store);
    durations(page, "cairn_log_sync_duration_seconds", &page->metrics->sync,
              "Time from submitting a log write until it is durable (fsync).");
    counter(page, "cairn_log_turns_total", store.turns,
            "Event-loop turns made durable. One fsync can cover several.");
    counter(page, "cairn_log_writes_total", store.writes, "Synced log writes.");
    counter(page, "cairn_log_written_bytes_total", store.bytes, "Bytes written to the log.");
    gauge(page, "cairn_store_memtable_bytes", store.memtable_bytes,
          "Memory for RocksDB memtables.");
    gauge(page, "cairn_store_memtables_waiting", store.memtables,
          "RocksDB memtables waiting to be flushed.");
    gauge(page, "cairn_store_level0_files", store.level0_files,
          "RocksDB level-0 table files. A high count slows writes.");
    gauge(page, "cairn_store_table_bytes", store.table_bytes, "Total size of RocksDB table files.");
    gauge(page, "cairn_store_stalled", store.stalled, "1 while RocksDB delays or stops writes.");
    metrics_text_family(page->text, "cairn_store_stalled_seconds_total", METRICS_COUNTER,
                        "Time for which RocksDB has delayed or stopped writes.");
    metrics_text_seconds(page->text, NULL, store.stalled_us);
    gauge(page, "cairn_store_table_memory_bytes", store.table_memory_bytes,
          "Memory for the indexes and filters of open RocksDB table files.");
    gauge(page, "cairn_disk_free_bytes", store.disk_free_bytes,
          "Space available to this user on the data directory's file system.");
}

static void write_disk(const struct metrics_response *page)
{
    const struct metrics *metrics = page->metrics;
    const struct node_disk disk = node_disk(page->node);
    const uint64_t newest_us = metrics->snapshot_stored_us != 0 ? metrics->snapshot_stored_us
                                                                : metrics->started.monotonic_us;
    gauge(page, "cairn_disk_reserve_bytes", disk.reserve_bytes,
          "Free space required for claims and hunts to be accepted.");
    gauge(page, "cairn_disk_full", disk.full,
          "1 while claims and hunts are rejected for lack of disk space.");
    gauge(page, "cairn_snapshots", disk.snapshots, "Raft groups with a snapshot on disk.");
    gauge(page, "cairn_snapshots_bytes", disk.snapshot_bytes,
          "Total size of the snapshots on disk.");
    gauge(page, "cairn_log_behind_snapshots_bytes", cluster_log_bytes(node_cluster(page->node)),
          "Log that no snapshot covers yet, which a restart must replay.");
    counter(page, "cairn_snapshots_stored_total", metrics->snapshots_stored, "Snapshots stored.");
    counter(page, "cairn_snapshots_failed_total", metrics->snapshots_failed,
            "Snapshots that failed for lack of disk space.");
    counter(page, "cairn_snapshots_written_bytes_total", metrics->snapshot_bytes,
            "Bytes written to stored snapshots.");
    gauge_seconds(page, "cairn_snapshot_age_seconds", page->now.monotonic_us - newest_us,
                  "Time since the last snapshot was stored, or since startup if none was.");
    durations(page, "cairn_snapshot_duration_seconds", &metrics->snapshot,
              "Time from a snapshot's first byte until it is durable.");
    gauge(page, "cairn_purge_pending", metrics->purge_pending,
          "1 while the data directory may still hold an erased player or a deleted hunt.");
    counter(page, "cairn_purges_total", metrics->purges,
            "Rewrites of the log store that removed deleted entries from disk.");
}

/* All zero if no archive is configured. */
static void write_archive(const struct metrics_response *page)
{
    struct archive_measures archive = {0};
    (void)node_measure_archive(page->node, &archive);
    counter(page, "cairn_archive_files_total", archive.files,
            "Log segments written to the archive.");
    counter(page, "cairn_archive_written_bytes_total", archive.bytes,
            "Bytes written to the archive.");
    counter(page, "cairn_archive_gaps_total", archive.gaps,
            "Log segments that could not be archived before compaction.");
    gauge(page, "cairn_archive_failing", archive.failing, "1 while the archive cannot be written.");
}

/* Memory of the core outside the engines and boards. */
static void write_pools(const struct metrics_response *page)
{
    struct cluster_memory memory;
    cluster_memory(node_cluster(page->node), &memory);
    gauge(page, "cairn_turn_memory_bytes", memory.turn_bytes,
          "Memory retained between turns for the core's effects.");
    gauge(page, "cairn_log_tail_bytes", memory.tails_bytes,
          "Memory for log entries cached for other replicas.");
    gauge(page, "cairn_ledgers_bytes", memory.ledgers_bytes,
          "Memory for claims and reactions awaiting settlement, for all ranges.");
}

static uint64_t growth(uint64_t before, uint64_t after)
{
    return after > before ? after - before : 0;
}

static void write_memory(const struct metrics_response *page, const struct vitals *vitals)
{
    const uint64_t resident_then = page->metrics->resident_at_ready_bytes;
    const uint64_t heap_then = page->metrics->heap_at_ready_bytes;
    const uint64_t heap_now = vitals->heap_used_bytes + vitals->heap_mapped_bytes;
    gauge(page, "cairn_resident_bytes", vitals->resident_bytes, "Resident memory of the process.");
    gauge(page, "cairn_resident_max_bytes", vitals->resident_max_bytes,
          "Peak resident memory of the process.");
    gauge(page, "cairn_resident_start_bytes", resident_then,
          "Resident memory when the node became ready; 0 until then.");
    gauge(page, "cairn_resident_growth_bytes", growth(resident_then, vitals->resident_bytes),
          "Growth of resident memory since the node became ready; 0 if it shrank.");
    gauge(
        page, "cairn_heap_growth_bytes", growth(heap_then, heap_now),
        "Growth of allocated heap memory, including mmapped blocks, since the node became ready.");
    if (ALLOCATIONS_COUNTED)
        counter(page, "cairn_heap_allocations_total", allocations_count(),
                "Heap allocations and reallocations by all threads.");
}

static void write_process(const struct metrics_response *page)
{
    struct vitals vitals;
    vitals_read(&vitals);
    write_memory(page, &vitals);
    gauge(page, "cairn_heap_arena_bytes", vitals.heap_arena_bytes,
          "Heap obtained from the system, excluding mmapped blocks.");
    gauge(page, "cairn_heap_used_bytes", vitals.heap_used_bytes,
          "Allocated part of the heap arena. The rest is free but retained.");
    gauge(page, "cairn_heap_mapped_bytes", vitals.heap_mapped_bytes,
          "Size of mmapped heap blocks, resident or not.");
    gauge(page, "cairn_heap_mapped_blocks", vitals.heap_mapped_blocks,
          "Number of mmapped heap blocks.");
    gauge(page, "cairn_descriptors_open", vitals.descriptors, "Open file descriptors.");
    gauge(page, "cairn_descriptors_max", vitals.descriptors_max, "Limit on open file descriptors.");
    metrics_text_family(page->text, "cairn_cpu_seconds_total", METRICS_COUNTER,
                        "CPU time used by all threads.");
    metrics_text_seconds(page->text, NULL, vitals.cpu_us);
}

static void write_page(const struct metrics_response *page)
{
    const struct settings *settings =
        system_state_settings(cluster_system(node_cluster(page->node)));
    write_node(page);
    write_actions(page);
    write_http(page);
    write_files(page);
    write_feeds(page);
    write_queues(page);
    write_peers(page);
    write_members(page);
    write_level(page);
    write_health(page);
    write_pools(page);
    if (settings != NULL) {
        write_epochs(page, settings);
        write_ranges(page, settings);
        write_capacity(page, settings);
        write_moves(page, settings);
    }
    write_store(page);
    write_disk(page);
    write_archive(page);
    write_process(page);
}

void routes_get_metrics(const struct call *call)
{
    struct metrics_text *text = malloc(sizeof *text);
    if (text == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    text->used = 0;
    text->overflowed = false;
    text->family = NULL;
    write_page(&(struct metrics_response){
        .text = text,
        .call = call,
        .node = call->routes->node,
        .metrics = node_metrics(call->routes->node),
        .now = node_now(call->routes->node),
    });
    CHECK(!text->overflowed);
    routes_reply_body(call->request, &(struct routes_body){.type = METRICS_CONTENT_TYPE,
                                                           .cache_control = "no-store",
                                                           .data = text->data,
                                                           .bytes = text->used});
    free(text);
}
