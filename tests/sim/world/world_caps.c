/* Small internal caps and batch sizes. A third of the worlds lower about half of them, so that a
 * few players reach code paths that otherwise need a large or old cluster.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_internal.h"

/* Returns 0 to keep the default. */
static uint32_t draw(struct rng *rng, uint32_t low, uint32_t high)
{
    const uint32_t value = (uint32_t)rng_between(rng, low, high);
    return rng_chance(rng, 1, 2) ? value : 0;
}

static void draw_core(struct rng *rng, uint32_t ranges, struct caps *caps)
{
    caps->step_effects = draw(rng, 4, 32);
    caps->turn_bytes = draw(rng, 100, 2000);
    caps->entry_actions = draw(rng, 1, 4);
    caps->waiting_actions = draw(rng, 4, 16);
    caps->forwards = draw(rng, 4, 16);
    caps->message_actions = draw(rng, 1, 3);
    /* The replies to a full entry would exceed EFFECTS_MAX in such small messages. */
    if (caps->message_actions != 0 && caps->entry_actions == 0)
        caps->entry_actions = 256;
    caps->player_commands = draw(rng, 1, 1);
    caps->queries = draw(rng, 1, 2);
    caps->query_looks = draw(rng, 8 * ranges, 32 * ranges);
    caps->summary_pulls = draw(rng, 1, 3);
    caps->ledger_fills = draw(rng, 1, 3);
    caps->system_copy_chunks = draw(rng, 1, 3);
    caps->snapshot_send_window = draw(rng, 1, 2);
    caps->plan_steps = draw(rng, 1, 2);
    caps->moves = draw(rng, 1, 2);
}

static void trace(const struct world *world)
{
    const struct world_caps *caps = &world->caps;
    const struct caps *core = &caps->core;
    world_trace(
        world,
        "caps: effects %u, turn %u, entry %u, waiting %u, forwards %u, message %u, commands %u, "
        "queries %u, looks %u, pulls %u, fills %u, chunks %u, window %u, steps %u, "
        "moves %u, ledgers %u, backlog %u, read %u, addresses %u, changes %u of %u, epoch work %u, "
        "learn %u, snapshot epochs %u, hold %u, organiser %u and %u, reactions %u, apply work %u",
        core->step_effects, core->turn_bytes, core->entry_actions, core->waiting_actions,
        core->forwards, core->message_actions, core->player_commands, core->queries,
        core->query_looks, core->summary_pulls, core->ledger_fills, core->system_copy_chunks,
        core->snapshot_send_window, core->plan_steps, core->moves, core->ledgers_bytes,
        core->backlog_bytes, caps->read_bytes_max, caps->remembered_max, core->system_changes,
        core->system_changes_kept, core->epoch_work, core->learn_bytes, core->snapshot_epochs,
        core->snapshot_hold_bytes, core->organiser_changes, core->organiser_bytes,
        core->epoch_reactions, core->apply_work);
}

void caps_draw(struct world *world)
{
    struct world_caps *caps = &world->caps;
    struct rng rng;
    rng_init(&rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 2121);
    *caps =
        (struct world_caps){.read_bytes_max = UINT32_MAX, .remembered_max = CONTACTS_REMEMBERED};
    /* Queues keep their size, so that a ninth of each is enough for an honest hunt. */
    if (world->noisy.happens) {
        caps->core.backlog_bytes = (uint32_t)rng_between(&rng, 6000, 7000);
        caps->core.epoch_reactions = (uint32_t)rng_between(&rng, 500, 1000);
        caps->core.organiser_bytes = 9 << 20;
        return;
    }
    if (!rng_chance(&rng, 1, 3) || world->options.plain)
        return;
    world->report->small_caps = 1;
    draw_core(&rng, world->settings.ranges, &caps->core);
    caps->core.ledgers_bytes = world->settings.ranges * draw(&rng, 500, 4000);
    caps->core.backlog_bytes = draw(&rng, 1000, 8000);
    caps->read_bytes_max = caps_or(draw(&rng, 1000, 8000), caps->read_bytes_max);
    caps->remembered_max = caps_or(draw(&rng, 1, 4), caps->remembered_max);
    caps->core.system_changes = draw(&rng, 1, 3);
    caps->core.system_changes_kept = draw(&rng, 1, 8);
    caps->core.epoch_work = draw(&rng, 100, 1000);
    caps->core.learn_bytes = draw(&rng, 1, 2000);
    caps->core.snapshot_epochs = draw(&rng, 8, 64);
    caps->core.snapshot_hold_bytes = draw(&rng, 1, 4000);
    caps->core.organiser_changes = draw(&rng, 2, 20);
    caps->core.organiser_bytes = draw(&rng, 1, 20000);
    caps->core.epoch_reactions = draw(&rng, 4, 20);
    caps->core.apply_work = draw(&rng, 2000, 20000);
    /* The availability table does not hold under overload. */
    if (world->lasting.kind != OUTAGE_NONE) {
        caps->core.waiting_actions = caps->core.forwards = caps->core.player_commands = 0;
        caps->core.backlog_bytes = caps->core.epoch_reactions = caps->core.apply_work = 0;
        /* With memory for one epoch's ledgers, settlement cannot keep up with a rush. */
        if (world->lasting.kind != OUTAGE_R)
            caps->core.ledgers_bytes = 0;
        /* With one fill per pull interval, settlement catches up no faster than epochs pass. */
        caps->core.ledger_fills *= 4;
        /* A leader that needs a full copy of the system state for each change learns of a version
         * after its first epoch, and is rightly reported as missing. */
        caps->core.system_changes_kept = 0;
    }
    trace(world);
}
