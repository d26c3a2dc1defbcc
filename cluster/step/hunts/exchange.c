#include "cluster/step/hunts/exchange.h"

#include <string.h>

#include "cluster/step/hunts/epochs.h"
#include "cluster/step/hunts/frozen.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/hunts/settle.h"
#include "cluster/step/state.h"
#include "cluster/step/hunts/summary_parts.h"

/* The pull interval, and the limit on requests per interval. */
#define PULL_MS  250
#define PULL_MAX 64

/* Ledgers taken from one local replica at a time. */
#define FILL_MAX 256

/* How long after an epoch's end to wait for pushes before pulling. */
#define PUSH_MS 300

/* The range's state holds a reference until settlement, so the summary outlives this turn. */
void exchange_push(struct cluster *cluster, const struct range_replica *local,
                   const struct range_applied *applied)
{
    if (!group_leads(local->replica.group))
        return;
    for (uint32_t i = 0; i < applied->summary_count; i++) {
        for (uint32_t at = 0; at < system_state_members(cluster->system); at++) {
            const uint64_t node = system_state_member(cluster->system, at)->id;
            /* A push that does not fit is pulled later. */
            if (node != cluster->config.node &&
                effects_have_space(cluster->effects, GROUP_EFFECTS_MAX))
                summary_parts_send(cluster, node, applied->summaries[i], true);
        }
    }
}

/* --- Serving pulls ---------------------------------------------------------------------------- */

/* Finds the local replica's summary that covers the epoch. One that is retained for a frozen hunt
 * may have been merged with others, so settlement may trust only its ledger. */
static const struct summary *find_kept(const struct cluster *cluster,
                                       const struct pull_message *pull, bool *ret_whole)
{
    const struct range_replica *local = cluster_range_replica(cluster, pull->range);
    if (local == NULL || local->state == NULL)
        return NULL;
    uint32_t count, whole;
    struct summary *const *kept = range_state_kept(local->state, &count, &whole);
    uint32_t at = 0;
    while (at < count && (pull->epoch < kept[at]->from || pull->epoch > kept[at]->through))
        at++;
    const struct summary *frozen = range_state_frozen(local->state, pull->epoch);
    *ret_whole = at < count && at >= whole;
    if (!*ret_whole && frozen != NULL)
        return frozen;
    return at < count ? kept[at] : NULL;
}

void exchange_pulled(struct cluster *cluster, uint64_t node, const struct pull_message *pull)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || pull->range >= settings->ranges || node == 0)
        return;
    bool whole = true;
    const struct summary *summary = find_kept(cluster, pull, &whole);
    if (summary == NULL)
        summary = merge_summary(cluster->boards.merge, pull->epoch, pull->range);
    if (summary != NULL)
        summary_parts_send(cluster, node, summary, whole);
}

static bool is_wanted(const struct summary *summary, const struct summary_place *place)
{
    return summary != NULL && summary->digest == place->digest;
}

void exchange_part_pulled(struct cluster *cluster, uint64_t node, const struct summary_place *place)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || place->range >= settings->ranges || node == 0)
        return;
    bool whole;
    const struct pull_message pull = {.range = place->range, .epoch = place->through};
    const struct summary *summary = find_kept(cluster, &pull, &whole);
    if (!is_wanted(summary, place))
        summary = merge_summary(cluster->boards.merge, pull.epoch, pull.range);
    summary_parts_answer(cluster, node, place, is_wanted(summary, place) ? summary : NULL);
}

/* --- Requests --------------------------------------------------------------------------------- */

/* Alternates between the leader, which has the summary first, and the other replicas: without
 * claims, this node would not notice that its cached leader is dead. Returns 0 to skip this
 * round. */
static uint64_t whom_to_ask(const struct cluster *cluster, uint32_t range)
{
    const uint64_t leader = cluster_range_leader(cluster, range);
    const uint64_t turn = cluster_now_ms(cluster) / PULL_MS;
    if (leader == cluster->config.node)
        return 0;
    if (leader != 0 && turn % 2 == 0)
        return leader;
    const struct placed *placed = &system_state_placement(cluster->system)->groups[range];
    const uint64_t node = placed->list[turn / 2 % placed->count].node;
    return node != cluster->config.node ? node : 0;
}

bool exchange_ask(struct cluster *cluster, uint32_t range, uint64_t epoch)
{
    const uint64_t node = whom_to_ask(cluster, range);
    if (node == 0 || summary_parts_coming(cluster, range, epoch))
        return false;
    const struct message message = {.kind = MESSAGE_PULL, .pull = {.range = range, .epoch = epoch}};
    cluster_send(cluster, node, &message);
    return true;
}

/* Finds the epochs whose pushes should have arrived by now. Returns false if there are none. */
static bool epochs_due(const struct cluster *cluster, uint64_t *ret_oldest, uint64_t *ret_newest)
{
    const struct settings *settings = cluster_settings(cluster);
    const uint64_t length_us = UINT64_C(1000) * settings->epoch_ms;
    const uint64_t push_us = UINT64_C(1000) * timeouts_extend(&cluster->timeouts, PUSH_MS, 2);
    const uint64_t patience_us = push_us < length_us / 2 ? push_us : length_us / 2;
    const uint64_t over_us =
        cluster->now.physical_us > patience_us ? cluster->now.physical_us - patience_us : 0;
    const uint64_t present = over_us / length_us;
    if (present <= settings->first_epoch)
        return false;
    const uint64_t oldest = present > BOARDS_KEPT ? present - BOARDS_KEPT : 0;
    *ret_oldest = oldest > settings->first_epoch ? oldest : settings->first_epoch;
    *ret_newest = present - 1;
    return true;
}

/* Pulls each range's newest missing epoch. A silent range is thus asked only once per round, and
 * older gaps are filled later. */
static uint32_t pull_boards(struct cluster *cluster)
{
    uint64_t oldest, newest;
    if (!epochs_due(cluster, &oldest, &newest))
        return 0;
    bool *seen = arena_take(&cluster->arena, RANGES_MAX * sizeof *seen);
    uint32_t *missing = arena_take(&cluster->arena, RANGES_MAX * sizeof *missing);
    memset(seen, 0, RANGES_MAX * sizeof *seen);
    uint32_t asked = 0;
    for (uint64_t epoch = newest + 1; epoch-- > oldest;) {
        const uint32_t count = merge_missing(cluster->boards.merge, epoch, missing);
        for (uint32_t i = 0;
             i < count && asked < caps_or(cluster->config.caps.summary_pulls, PULL_MAX); i++) {
            if (!seen[missing[i]])
                asked += exchange_ask(cluster, missing[i], epoch);
            seen[missing[i]] = true;
        }
    }
    return asked;
}

/* Finds the first epoch that a local range has not settled. Returns false without local ranges. */
static bool first_unsettled(const struct cluster *cluster, uint64_t *ret_epoch)
{
    uint64_t first = UINT64_MAX;
    for (uint32_t i = 0; i < cluster->range_end; i++) {
        const struct range_replica *local = cluster->range_replicas[i];
        if (local != NULL && local->state != NULL && range_state_settle_next(local->state) < first)
            first = range_state_settle_next(local->state);
    }
    /* A lagging replica needs no ledger that all ranges have settled: its log has the result. */
    const uint64_t oldest = ledgers_oldest(cluster->settling.ledgers);
    *ret_epoch = first > oldest ? first : oldest;
    return first != UINT64_MAX;
}

/* Fills missing ledgers from the local replica, which retains those that did not fit when they were
 * new. A leader has no other source. Returns false if the replica has the first missing ledger, so
 * that asking a peer is pointless. */
static bool fill_locally(struct cluster *cluster, uint32_t range, uint64_t *unknown)
{
    const struct range_replica *local = cluster_range_replica(cluster, range);
    if (local == NULL || local->state == NULL)
        return true;
    uint32_t count, whole, filled = 0;
    struct summary *const *kept = range_state_kept(local->state, &count, &whole);
    for (uint32_t i = 0; i < count && kept[i]->from <= *unknown; i++) {
        if (kept[i]->through < *unknown)
            continue;
        if (filled++ == caps_or(cluster->config.caps.ledger_fills, FILL_MAX) ||
            settle_fill(cluster, kept[i]) != STATUS_OK)
            return false;
        *unknown = ledgers_unknown(cluster->settling.ledgers, range, *unknown);
        if (*unknown <= kept[i]->through)
            return false; /* no capacity yet */
    }
    return true;
}

/* Pulls each range's first missing ledger that local settlement needs. */
static void pull_ledgers(struct cluster *cluster, uint32_t asked)
{
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    uint64_t from, newest;
    if (!first_unsettled(cluster, &from) || !merge_newest(cluster->boards.merge, &newest))
        return;
    for (uint32_t range = 0; range < ranges; range++) {
        uint64_t unknown = ledgers_unknown(cluster->settling.ledgers, range, from);
        if (unknown <= newest && fill_locally(cluster, range, &unknown) && unknown <= newest &&
            asked < caps_or(cluster->config.caps.summary_pulls, PULL_MAX))
            asked += exchange_ask(cluster, range, unknown);
    }
}

void exchange_tick(struct cluster *cluster)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (cluster->boards.merge == NULL || now_ms < cluster->exchange.pull_ms ||
        !cluster_has_capacity(cluster))
        return;
    cluster->exchange.pull_ms = now_ms + PULL_MS;
    summary_parts_tick(cluster);
    pull_ledgers(cluster, pull_boards(cluster));
}

/* --- Receiving -------------------------------------------------------------------------------- */

/* False for epochs that cannot have ended yet, allowing HLC_MAX_OFFSET_US of clock error. */
static bool can_be_over(const struct cluster *cluster, const struct summary *summary)
{
    const uint32_t epoch_ms = cluster_settings(cluster)->epoch_ms;
    const uint64_t latest = hlc_from_us(cluster->now.physical_us + HLC_MAX_OFFSET_US);
    return summary->through < epoch_of(latest, epoch_ms);
}

/* Finds the first closed epoch whose ledger of this range is needed here and missing. */
static bool first_missing(const struct cluster *cluster, uint32_t range, uint64_t *ret_epoch)
{
    uint64_t from, newest;
    if (!first_unsettled(cluster, &from) || !merge_newest(cluster->boards.merge, &newest))
        return false;
    *ret_epoch = ledgers_unknown(cluster->settling.ledgers, range, from);
    return *ret_epoch <= newest;
}

/* Takes a summary. If it closes the start of a longer gap, the next is requested at once, so a node
 * catches up by one summary per round trip. A duplicate closes nothing and requests nothing. */
static enum status take_and_continue(struct cluster *cluster, struct summary *summary, bool whole)
{
    uint64_t before, after;
    const bool lacked = first_missing(cluster, summary->range, &before);
    const enum status status = epochs_received(cluster, summary, whole);
    if (status == STATUS_OK && lacked && first_missing(cluster, summary->range, &after) &&
        after > before && cluster_has_capacity(cluster))
        (void)exchange_ask(cluster, summary->range, after);
    return status;
}

/* Releases the caller's reference. */
static enum status take(struct cluster *cluster, struct summary *summary, bool whole)
{
    const struct settings *settings = cluster_settings(cluster);
    enum status status = STATUS_OK;
    if (summary->hunt_count > 0 && summary->range < settings->ranges)
        frozen_received(cluster, summary);
    if (summary->range < settings->ranges && can_be_over(cluster, summary))
        status = take_and_continue(cluster, summary, whole);
    summary_release(summary);
    return status;
}

enum status exchange_received(struct cluster *cluster, const struct summary_message *message)
{
    if (cluster_settings(cluster) == NULL)
        return STATUS_OK;
    struct summary *summary;
    const enum status decoded = summary_decode(&summary, message->data, message->bytes);
    if (decoded != STATUS_OK)
        return decoded == STATUS_NO_MEMORY ? decoded : STATUS_OK;
    return take(cluster, summary, message->whole);
}

enum status exchange_part_received(struct cluster *cluster, uint64_t node,
                                   const struct summary_part_message *part)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || part->place.range >= settings->ranges || node == 0)
        return STATUS_OK;
    struct summary *summary;
    bool whole;
    const enum status status = summary_parts_received(cluster, node, part, &summary, &whole);
    return status == STATUS_OK && summary != NULL ? take(cluster, summary, whole) : status;
}
