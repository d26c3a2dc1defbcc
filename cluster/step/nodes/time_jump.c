#include "cluster/step/nodes/time_jump.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cluster/step/state.h"

#define DAY_US (UINT64_C(86400) * 1000000)

/* A clock that is not synchronised, or that the node has not caught up with, reports an uncertainty
 * of 16 s, so anything below this limit counts as synchronised. */
#define SYNCHRONISED_US 10000000

/* The peers' evidence. */
struct clock_votes {
    uint32_t agree; /* distinct members on other hosts */
    bool voter_agrees, voter_differs;
};

bool cluster_clock_jumped(const struct cluster *cluster, uint64_t physical_us)
{
    /* Replicas that have received nothing yet have no stamp. */
    const uint64_t newest_us = hlc_us(cluster_restored_stamp(cluster));
    return newest_us != 0 && physical_us > newest_us + TIME_JUMP_DAYS * DAY_US;
}

bool cluster_checks_clock(const struct cluster *cluster)
{
    return cluster->time_jump.pending;
}

void time_jump_begin(struct cluster *cluster)
{
    cluster->time_jump.pending = cluster->starting.used_directory &&
                                 !cluster->config.allow_clock_jump &&
                                 cluster_clock_jumped(cluster, cluster->now.physical_us);
}

void time_jump_heard(struct cluster *cluster, const struct cluster_event *event)
{
    const struct watermark_message *answer = &event->received.message->watermark;
    if (!cluster->time_jump.pending || answer->node != cluster->config.node ||
        answer->boot != cluster->config.self.boot || answer->handle >= cluster->inquiry.count ||
        !answer->member || answer->from == cluster->config.node)
        return;
    cluster->time_jump.peers[answer->handle] = (struct peer_clock){
        .node = answer->from,
        .heard_ms = cluster_now_ms(cluster),
        .offset_us = (int64_t)hlc_us(event->received.stamp) - (int64_t)cluster->now.monotonic_us,
        /* A node sends under its own id only once it has started (cluster_may_use_id). */
        .runs = answer->votes && event->received.node == answer->from,
    };
}

/* --- Evidence --------------------------------------------------------------------------------- */

/* Compares two addresses of the form "tcp://HOST:PORT". */
static bool have_same_host(const char *a, const char *b)
{
    const char *colon = strrchr(a, ':');
    return colon != NULL && strncmp(a, b, (size_t)(colon - a) + 1) == 0;
}

static bool is_fresh(const struct cluster *cluster, const struct peer_clock *peer)
{
    return peer->node != 0 && cluster_now_ms(cluster) - peer->heard_ms < TIME_JUMP_FRESH_MS;
}

static bool agrees(const struct cluster *cluster, const struct peer_clock *peer)
{
    const int64_t apart_us =
        (int64_t)cluster->now.monotonic_us + peer->offset_us - (int64_t)cluster->now.physical_us;
    return apart_us <= TIME_JUMP_AGREE_US && apart_us >= -TIME_JUMP_AGREE_US;
}

static bool member_agrees(const struct cluster *cluster, uint64_t node)
{
    for (uint32_t i = 0; i < cluster->inquiry.count; i++) {
        const struct peer_clock *peer = &cluster->time_jump.peers[i];
        if (peer->node == node && is_fresh(cluster, peer) && agrees(cluster, peer))
            return true;
    }
    return false;
}

static struct clock_votes count_votes(const struct cluster *cluster)
{
    struct clock_votes votes = {0};
    for (uint32_t i = 0; i < cluster->inquiry.count; i++) {
        const struct peer_clock *peer = &cluster->time_jump.peers[i];
        if (!peer->runs || !is_fresh(cluster, peer))
            continue;
        votes.voter_agrees |= agrees(cluster, peer);
        votes.voter_differs |= !agrees(cluster, peer);
    }
    for (uint32_t i = 0; i < cluster->last_addresses.count; i++) {
        const struct last_address *member = &cluster->last_addresses.list[i];
        votes.agree += !have_same_host(member->peer, cluster->config.self.peer) &&
                       member_agrees(cluster, member->id);
    }
    return votes;
}

/* Returns NULL if there is none. */
static const char *find_evidence(const struct cluster *cluster, const struct clock_votes *votes)
{
    if (!cluster_clock_jumped(cluster, cluster->now.physical_us))
        return "it was corrected";
    if (votes->voter_agrees)
        return "a running node has the same time";
    if (votes->agree > 0 && votes->agree + 1 > cluster->last_addresses.count / 2)
        return "a majority of the members have the same time";
    if (cluster->now.uncertainty_us < SYNCHRONISED_US && !votes->voter_differs)
        return "the kernel reports it as synchronised";
    return NULL;
}

static const char *explain(struct cluster *cluster, const struct clock_votes *votes)
{
    struct time_jump *jump = &cluster->time_jump;
    const uint64_t ahead_us = cluster->now.physical_us - hlc_us(cluster_restored_stamp(cluster));
    const char *awaited = votes->voter_differs ? "it to agree with the running nodes"
                          : cluster->inquiry.count > 0
                              ? "NTP synchronisation, or for most members to agree from other hosts"
                              : "NTP synchronisation";
    (void)snprintf(jump->reason, sizeof jump->reason,
                   "the clock is %" PRIu64 " days ahead of the log: waiting for %s. If the clock "
                   "is wrong, correct it; if it is right, start once with --allow-clock-jump",
                   ahead_us / DAY_US, awaited);
    return jump->reason;
}

const char *time_jump_check(struct cluster *cluster)
{
    if (!cluster->time_jump.pending)
        return NULL;
    /* The clock may have been set back, so reset the HLC. That is safe: nothing is logged yet. */
    hlc_init(&cluster->hlc);
    const struct clock_votes votes = count_votes(cluster);
    const char *evidence = find_evidence(cluster, &votes);
    if (evidence == NULL)
        return explain(cluster, &votes);
    cluster->time_jump.pending = false;
    cluster_note(cluster, NOTE_INFO, "the clock is accepted: %s", evidence);
    return NULL;
}
