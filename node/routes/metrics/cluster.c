/* The metrics of peers, members, epochs and this node's replicas. */
#include <stdio.h>

#include "cluster/hunt/engine_capacity.h"
#include "cluster/ranges/range_state.h"
#include "node/base/metrics_text.h"
#include "node/peers/peers.h"
#include "node/routes/metrics/page.h"
#include "node/routes/request/reply.h"
#include "node/routes/views/cluster_health.h"
#include "node/turn/survey.h"

/* Incoming peer messages that were rejected. */
static void write_refused(const struct metrics_page *page, const struct peers_measures *peers)
{
    metrics_text_family(page->text, "cairn_peer_messages_refused_total", METRICS_COUNTER,
                        "Incoming peer messages rejected; troubleshoot.md explains the reasons.");
    for (unsigned i = ENVELOPE_OK + 1; i < ENVELOPE_FAULTS; i++)
        labelled(page, "reason", envelope_fault_name((enum envelope_fault)i), peers->refused[i]);
    counter(page, "cairn_peer_messages_replayed_total", peers->replayed,
            "Duplicate or outdated peer messages.");
    counter(page, "cairn_peer_pieces_malformed_total", page->metrics->messages_malformed,
            "Frames of valid peer messages that this node could not decode.");
}

/* Outgoing peer messages that were dropped. */
static void write_dropped(const struct metrics_page *page, const struct peers_measures *peers)
{
    metrics_text_family(
        page->text, "cairn_peer_dropped_total", METRICS_COUNTER,
        "Outgoing peer frames dropped, by reason: queue full, waited too long, or no connection.");
    labelled(page, "reason", "full", peers->dropped_full);
    labelled(page, "reason", "stale", peers->dropped_stale);
    labelled(page, "reason", "no_link", peers->dropped_unlinked);
    counter(page, "cairn_peer_connections_dropped_total", peers->connections_dropped,
            "Incoming peer connections closed for a protocol error, a stall or an exceeded limit.");
    counter(page, "cairn_messages_dropped_total", page->metrics->messages_dropped,
            "Core messages dropped in either direction: no connection, a full queue, a busy core, "
            "a wrong address or an unknown kind.");
}

static void write_peers(const struct metrics_page *page)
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

static void write_members(const struct metrics_page *page)
{
    struct cluster_membership membership;
    cluster_membership(node_cluster(page->node), &membership);
    metrics_text_family(page->text, "cairn_members", METRICS_GAUGE,
                        "Members as seen by this node, including itself: live (alive or suspected) "
                        "or gone (failed or left).");
    labelled(page, "state", "live", membership.live);
    labelled(page, "state", "gone", membership.gone);
    uint64_t term;
    gauge(page, "cairn_system_leader", cluster_leads(node_cluster(page->node), GROUP_SYSTEM, &term),
          "1 while this node leads the system group.");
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
static void write_health(const struct metrics_page *page)
{
    struct cluster_health health;
    struct alarms alarms;
    alarms_read_health(&health, node_cluster(page->node), node_config(page->node));
    node_alarms(page->node, &alarms);
    metrics_text_family(
        page->text, "cairn_warning", METRICS_GAUGE,
        "1 while /readyz has a warning with this cause; troubleshoot.md explains each.");
    for (int kind = 0; kind < ALARM_COUNT; kind++)
        labelled(page, "cause", alarm_cause((enum alarm_kind)kind), alarms.text[kind][0] != '\0');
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

static void write_broken_links(const struct metrics_page *page)
{
    struct broken_links links;
    char pair[2 * (NAME_LENGTH_MAX + 1)];
    survey_broken_links(&links, node_cluster(page->node));
    metrics_text_family(page->text, "cairn_broken_link", METRICS_GAUGE,
                        "1 for each of up to 16 pairs of members, such as n1/n2, whose direct "
                        "link is broken.");
    for (uint32_t i = 0; i < links.listed; i++) {
        (void)snprintf(pair, sizeof pair, "%s/%s", links.list[i].a, links.list[i].b);
        labelled(page, "pair", pair, 1);
    }
}

/* Rebalancing and availability of ranges. */
static void write_moves(const struct metrics_page *page, const struct settings *settings)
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
    gauge_seconds(page, "cairn_last_backup_seconds",
                  routes_last_backup_ms(page->call->routes) * 1000,
                  "Time up to which the latest complete backup has all data, in Unix seconds; "
                  "0 if there is none. The same on all nodes.");
    gauge(page, "cairn_members_draining", draining, "Members that an operator has set to drain.");
    counter(page, "cairn_replicas_placed_total", system_state_placement(system)->next_number - 1,
            "Replicas placed since the cluster was founded. Each move adds one.");
}

/* The cluster's level, and what the next level is waiting for. */
static void write_level(const struct metrics_page *page)
{
    struct cluster_level_view view;
    cluster_level_view(node_cluster(page->node), &view);
    gauge(page, "cairn_level", view.level,
          "The cluster's level: the version of the log and peer formats in use.");
    gauge(page, "cairn_level_known", view.known, "Highest level that this node's cairnd supports.");
    metrics_text_family(page->text, "cairn_level_waits", METRICS_GAUGE,
                        "1 for what keeps the level from rising; releases.md explains the values.");
    for (enum level_waits waits = LEVEL_WAITS_FOR_NODES; waits <= LEVEL_WAITS_FOR_MARKS; waits++)
        labelled(page, "for", routes_level_waits[waits], view.waits == waits);
}

/* Epochs by this node's clock, and the lag of boards and settlement. */
static void write_epochs(const struct metrics_page *page, const struct settings *settings)
{
    const struct cluster *cluster = node_cluster(page->node);
    const uint64_t present = routes_present_epoch(page->call->routes, settings);
    uint64_t settled = 0;
    const uint64_t unsettled_from =
        cluster_settled(cluster, &settled) ? settled + 1 : settings->first_epoch;
    gauge(page, "cairn_epoch", present, "Current epoch by this node's clock.");
    gauge_seconds(page, "cairn_epoch_length_seconds", (uint64_t)settings->epoch_ms * 1000,
                  "Configured length of an epoch.");
    gauge_seconds(page, "cairn_epoch_lag_seconds",
                  routes_epoch_lag_us(cluster, page->now.physical_us),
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
struct replica_totals {
    uint64_t replicas, led, applied, players, receipts, pending;
};

static struct replica_totals sum_replicas(const struct cluster *cluster, uint32_t ranges)
{
    struct replica_totals totals = {0};
    uint64_t term;
    for (uint32_t range = 0; range < ranges; range++) {
        struct range_state *state = cluster_range_state(cluster, range);
        if (state == NULL)
            continue;
        const struct engine *engine = range_state_engine(state);
        totals.replicas++;
        totals.led += cluster_leads(cluster, range, &term);
        totals.applied += cluster_applied(cluster, range);
        totals.players += engine_players(engine);
        totals.receipts += engine_receipts(engine);
        totals.pending += engine_pending(engine);
    }
    return totals;
}

static void write_ranges(const struct metrics_page *page, const struct settings *settings)
{
    const struct cluster *cluster = node_cluster(page->node);
    const struct merge *merge = cluster_merge(cluster);
    const struct replica_totals totals = sum_replicas(cluster, settings->ranges);
    gauge(page, "cairn_ranges", settings->ranges, "Number of ranges in the cluster.");
    gauge(page, "cairn_ranges_held", totals.replicas, "Ranges with a replica on this node.");
    gauge(page, "cairn_ranges_led", totals.led, "Ranges that this node leads.");
    counter(page, "cairn_log_entries_applied_total", totals.applied,
            "Log entries applied since the cluster was founded, in local replicas.");
    gauge(page, "cairn_players", totals.players,
          "Players in local replicas, counted once per hunt.");
    gauge(page, "cairn_receipts", totals.receipts,
          "Receipts of accepted claims in local replicas.");
    gauge(page, "cairn_claims_pending", totals.pending,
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

static void write_capacity(const struct metrics_page *page, const struct settings *settings)
{
    const struct cluster *cluster = node_cluster(page->node);
    struct usage usages[RESOURCE_COUNT];
    for (enum resource resource = 0; resource < RESOURCE_COUNT; resource++)
        usages[resource] = fullest(cluster, settings->ranges, resource);
    gauge(page, "cairn_players_max", cluster_live_settings(cluster)->players_max,
          "The cluster's players_max setting.");
    metrics_text_family(page->text, "cairn_range_used", METRICS_GAUGE,
                        "Use of each resource in the local replica that has the least of it left.");
    for (enum resource resource = 0; resource < RESOURCE_COUNT; resource++)
        labelled(page, "resource", resource_name(resource), usages[resource].used);
    metrics_text_family(page->text, "cairn_range_capacity", METRICS_GAUGE,
                        "Capacity of the same replica, which follows from players_max.");
    for (enum resource resource = 0; resource < RESOURCE_COUNT; resource++)
        labelled(page, "resource", resource_name(resource), usages[resource].capacity);
}

/* Memory of the core outside the engines and boards. */
static void write_pools(const struct metrics_page *page)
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

void metrics_page_cluster(const struct metrics_page *page)
{
    const struct settings *settings =
        system_state_settings(cluster_system(node_cluster(page->node)));
    write_peers(page);
    write_members(page);
    write_level(page);
    write_health(page);
    write_broken_links(page);
    write_pools(page);
    if (settings != NULL) {
        write_epochs(page, settings);
        write_ranges(page, settings);
        write_capacity(page, settings);
        write_moves(page, settings);
    }
}
