#include "cluster/step/nodes/bulk_probes.h"

#include "cluster/step/state.h"

#define PROBE_MS  2000
#define SILENT_MS 3000

/* The time that a redial gets before the link is reported. */
#define REPAIR_MS 1500

#define BACKOFF_MS_MIN 1000
#define BACKOFF_MS_MAX 4000

/* Round trips from asking for a new connection until its first probe has arrived. */
#define REDIAL_TRIPS 4

static uint32_t extend(const struct cluster *cluster, uint32_t base_ms)
{
    return timeouts_extend(&cluster->timeouts, base_ms, REDIAL_TRIPS);
}

/* A stall only postpones a verdict, or an overloaded node would never reach one. */
static bool has_waited(const struct cluster *cluster, const struct bulk_probes *probes,
                       uint32_t base_ms, bool stalled)
{
    return probes->silent_ms >= extend(cluster, stalled ? base_ms + PROBE_MS : base_ms);
}

void bulk_probes_wait(const struct cluster *cluster, struct bulk_probes *probes,
                      uint64_t elapsed_ms, bool stalled)
{
    probes->silent_ms += elapsed_ms;
    if (probes->silent || !has_waited(cluster, probes, SILENT_MS, stalled))
        return;
    probes->silent = true;
    probes->silent_ms = 0;
}

void bulk_probes_progress(struct bulk_probes *probes)
{
    probes->silent = false;
    probes->silent_ms = 0;
}

bool bulk_probes_failed(const struct cluster *cluster, const struct bulk_probes *probes,
                        bool stalled)
{
    return probes->silent && has_waited(cluster, probes, REPAIR_MS, stalled);
}

static bool is_redial_due(const struct cluster *cluster, struct bulk_probes *probes)
{
    if (!probes->reported_silent)
        probes->backoff_ms = 0;
    if (!probes->reported_silent ||
        (probes->backoff_ms != 0 && cluster_now_ms(cluster) < probes->redial_ms))
        return false;
    probes->backoff_ms = probes->backoff_ms == 0               ? BACKOFF_MS_MIN
                         : probes->backoff_ms < BACKOFF_MS_MAX ? 2 * probes->backoff_ms
                                                               : BACKOFF_MS_MAX;
    probes->redial_ms = cluster_now_ms(cluster) + extend(cluster, probes->backoff_ms);
    return true;
}

void bulk_probes_send(struct cluster *cluster, struct node_link *link)
{
    struct bulk_probes *probes = &link->reach.bulk;
    const bool redial = is_redial_due(cluster, probes);
    if (!redial && cluster_now_ms(cluster) < probes->probe_ms)
        return;
    /* Probes leave together with REACH, so that an idle node wakes up no more often. */
    probes->probe_ms = cluster_next_second_ms(cluster) + PROBE_MS - 1000;
    struct effect *effect = effects_add(cluster->effects, EFFECT_PROBE);
    effect->probe.node = link->node;
    effect->probe.boot = link->reach.boot;
    effect->probe.redial = redial;
}
