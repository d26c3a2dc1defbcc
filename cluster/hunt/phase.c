#include "cluster/hunt/phase.h"

int64_t hunt_end_ms(const struct definition *definition)
{
    return definition->has_closes_at ? definition->closes_at_ms + definition->late_ms : INT64_MAX;
}

enum hunt_phase hunt_closing_phase(const struct definition *definition, int64_t now_ms)
{
    if (!definition->has_closes_at || now_ms < definition->closes_at_ms)
        return PHASE_OPEN;
    return now_ms < hunt_end_ms(definition) ? PHASE_LATE : PHASE_ENDED;
}

enum hunt_phase hunt_phase(const struct definition *definition, int64_t paused_at_ms,
                           int64_t now_ms)
{
    const int64_t end_ms = hunt_end_ms(definition);
    if (paused_at_ms < end_ms)
        return PHASE_PAUSED;
    if ((definition->lobby && now_ms < end_ms) ||
        (definition->has_opens_at && now_ms < definition->opens_at_ms))
        return PHASE_SCHEDULED;
    return hunt_closing_phase(definition, now_ms);
}
