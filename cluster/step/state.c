#include "cluster/step/state.h"

#include <stdarg.h>
#include <stdio.h>

#include "cluster/step/replicas/grow.h"
#include "cluster/step/hunts/rollout.h"

/* The approximate limit on a turn's arena use and proposed bytes; the rest waits for the next turn.
 * A turn is one write batch, and the store treats a batch of over four times this size as fatal. */
#define TURN_BYTES_MAX (UINT32_C(8) << 20)

uint64_t cluster_now_ms(const struct cluster *cluster)
{
    return cluster->now.monotonic_us / 1000;
}

uint64_t cluster_next_second_ms(const struct cluster *cluster)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    return now_ms + 1000 - (now_ms + cluster->config.seed % 1000) % 1000;
}

uint64_t cluster_raft_ms(const struct cluster *cluster)
{
    return raft_clock_read(&cluster->raft_clock, cluster_now_ms(cluster));
}

struct group_turn cluster_group_turn(struct cluster *cluster)
{
    return (struct group_turn){
        .now_ms = cluster_raft_ms(cluster),
        .write_seq = cluster->write_seq,
        .effects = cluster->effects,
        .arena = &cluster->arena,
        .called = &cluster->worklists.touched,
    };
}

bool cluster_has_capacity(const struct cluster *cluster)
{
    /* Applying an entry adds a few effects to the group's own, so twice as many must fit. */
    const struct caps *caps = &cluster->config.caps;
    return effects_have_space(cluster->effects, 2 * GROUP_EFFECTS_MAX) &&
           cluster->effects->count < caps_or(caps->step_effects, EFFECTS_MAX) &&
           cluster->arena.used < TURN_BYTES_MAX &&
           cluster->proposed_bytes < caps_or(caps->turn_bytes, TURN_BYTES_MAX);
}

bool cluster_has_work(const struct cluster *cluster)
{
    if (!cluster->started)
        return false;
    return !range_set_empty(&cluster->worklists.serving) || !rollout_finished(cluster) ||
           cluster->forwards.count > 0 || cluster->scatters.count > 0 ||
           cluster->player_commands.count > 0 || grow_handing_over(cluster);
}

struct effect *cluster_send(struct cluster *cluster, uint64_t node, const struct message *message)
{
    struct message *sent = arena_alloc(&cluster->arena, sizeof *sent);
    *sent = *message;
    struct effect *effect = effects_add(cluster->effects, EFFECT_SEND);
    effect->send.node = node;
    effect->send.message = sent;
    return effect;
}

void cluster_note(struct cluster *cluster, enum note_level level, const char *format, ...)
{
    enum { TEXT_BYTES = 512 };
    if (!effects_have_space(cluster->effects, GROUP_EFFECTS_MAX))
        return; /* log messages must not displace required effects */
    char *text = arena_alloc(&cluster->arena, TEXT_BYTES);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, TEXT_BYTES, format, arguments);
    va_end(arguments);
    struct effect *effect = effects_add(cluster->effects, EFFECT_NOTE);
    effect->note.level = level;
    effect->note.text = text;
}

const char *cluster_group_name(struct cluster *cluster, uint32_t group)
{
    enum { NAME_BYTES = 24 };
    if (group == GROUP_SYSTEM)
        return "the system group";
    char *name = arena_alloc(&cluster->arena, NAME_BYTES);
    (void)snprintf(name, NAME_BYTES, "range %u", (unsigned)group);
    return name;
}
