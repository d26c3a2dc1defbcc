/* Versions that hunt commands create. Each is a copy of the previous version, with a flag set or
 * its times shifted. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/definition.h"
#include "cluster/hunt/phase.h"
#include "cluster/values/levels.h"

/* The last epoch that closes by `frozen_at`. If there is none, 0, which no cluster has. */
bool definition_frozen(const struct definition *definition, uint32_t epoch_ms, uint64_t *ret_last)
{
    if (!definition->has_frozen_at)
        return false;
    const uint64_t epoch = (uint64_t)definition->frozen_at_ms / epoch_ms;
    *ret_last = epoch > 0 ? epoch - 1 : 0;
    return true;
}

struct definition *definition_copy(const struct definition *definition)
{
    size_t bytes;
    uint8_t *data = definition_encoded(definition, &bytes);
    if (data == NULL)
        return NULL;
    struct definition *copy = NULL;
    const enum status status = definition_decode_valid(&copy, data, bytes);
    free(data);
    CHECK(status == STATUS_OK || status == STATUS_NO_MEMORY);
    return status == STATUS_OK ? copy : NULL;
}

/* Decay starts at the treasure's window, or else at the hunt's opening, and both are shifted.
 * Otherwise it starts at the treasure's first activation, which cannot be shifted, so the decay is
 * delayed instead. A hunt in its lobby gets its opening when it is started. */
bool definition_decays_from_activation(const struct definition *definition,
                                       const struct treasure *treasure)
{
    return treasure->decay_per_ms != 0 && !treasure->has_window && !definition->has_opens_at &&
           !definition->lobby;
}

static int64_t later(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

static int64_t earlier(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static int64_t latest_time(const struct definition *definition)
{
    int64_t latest = definition->has_opens_at ? definition->opens_at_ms : 0;
    latest = later(latest, definition->has_closes_at ? definition->closes_at_ms : 0);
    latest = later(latest, definition->has_frozen_at ? definition->frozen_at_ms : 0);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (treasure->has_window)
            latest = later(latest, later(treasure->window_from_ms, treasure->window_to_ms));
        latest = later(latest, treasure->decay_delay_ms);
    }
    return latest;
}

static void move_times(struct definition *definition, int64_t by_ms, bool moves_freeze)
{
    definition->opens_at_ms += definition->has_opens_at ? by_ms : 0;
    definition->closes_at_ms += definition->has_closes_at ? by_ms : 0;
    definition->frozen_at_ms += moves_freeze ? by_ms : 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        treasure->window_from_ms += treasure->has_window ? by_ms : 0;
        treasure->window_to_ms += treasure_closes_ms(treasure) != INT64_MAX ? by_ms : 0;
        treasure->decay_delay_ms +=
            definition_decays_from_activation(definition, treasure) ? by_ms : 0;
    }
}

void definition_extend(struct definition *definition, int64_t paused_at_ms, uint64_t resumed_ms,
                       uint32_t level)
{
    const int64_t until_ms = resumed_ms < MOMENT_MS_MAX ? (int64_t)resumed_ms : MOMENT_MS_MAX;
    const int64_t pause_ms = later(until_ms - paused_at_ms, 0);
    const enum hunt_phase phase =
        level >= LEVEL_EXTEND_PHASE ? hunt_phase(definition, NOT_PAUSED, paused_at_ms) : PHASE_OPEN;
    /* Moving a `closes_at` that had passed would admit later finds, so only `late_ms` grows. */
    if (phase == PHASE_LATE)
        definition->late_ms = (uint32_t)earlier(definition->late_ms + pause_ms, LATE_MS_MAX);
    if (phase == PHASE_LATE || phase == PHASE_ENDED)
        return;
    /* A freeze that had begun stays: moving it would reveal play that it has hidden. */
    const bool keeps_freeze =
        level >= LEVEL_FROZEN_FIXED && definition->frozen_at_ms <= paused_at_ms;
    move_times(definition, earlier(pause_ms, MOMENT_MS_MAX - latest_time(definition)),
               definition->has_frozen_at && !keeps_freeze);
}

/* After a recovery a pause can seem to begin before its predecessor ended, so it is trimmed: no
 * time may be subtracted twice. */
static void remember_pause(struct past_pauses *pauses, struct past_pause pause)
{
    if (pauses->count > 0)
        pause.from_ms = later(pause.from_ms, pauses->list[pauses->count - 1].to_ms);
    if (pause.from_ms >= pause.to_ms)
        return;
    if (pauses->count == TIMER_PAUSES_MAX)
        memmove(pauses->list, pauses->list + 1, --pauses->count * sizeof pauses->list[0]);
    pauses->list[pauses->count++] = pause;
}

void definition_end_pause(struct definition *definition, int64_t paused_at_ms, uint64_t resumed_ms,
                          bool keeps_times)
{
    if (!keeps_times)
        definition_extend(definition, paused_at_ms, resumed_ms, LEVEL_EXTEND_PHASE);
    const int64_t until_ms = resumed_ms < MOMENT_MS_MAX ? (int64_t)resumed_ms : MOMENT_MS_MAX;
    if (definition_has_timer(definition))
        remember_pause(&definition->pauses, (struct past_pause){paused_at_ms, until_ms});
}

struct definition *definition_resumed(const struct definition *definition, uint64_t start_ms)
{
    struct definition *resumed = definition_copy(definition);
    if (resumed == NULL || resumed->paused_at_ms == 0)
        return resumed;
    definition_extend(resumed, resumed->paused_at_ms, start_ms,
                      resumed->keeps_freeze ? LEVEL_FROZEN_FIXED : LEVEL_HUNT_COMMANDS);
    resumed->paused_at_ms = 0;
    resumed->keeps_freeze = false;
    resumed->keeps_times = false;
    return resumed;
}
