/* Reconciliation of each hunt's pause state.
 *
 * Pauses are numbered, so the highest number in any group is the newest pause. It is over if any
 * group that knows it has ended it. Every group gets exactly that state: a range that kept a higher
 * number would ignore the new cluster's next pause, and one that missed the resuming version would
 * stay paused for ever. Only the start stays each range's own, so that a pause which came after the
 * end still holds nothing (ranges/range_closing.h). */
#include "cluster/ranges/range_recover.h"
#include "cluster/recovery/recovery_parts.h"
#include "cluster/system/system_recover.h"

static struct range_pause newest_pause(const struct recovery *recovery, const struct hunt *hunt)
{
    struct range_pause newest = {hunt->pause.number, hunt->pause.since_us, hunt->pause.until_epoch};
    for (uint32_t range = 0; range < recovery->settings.ranges; range++) {
        const struct range_pause own = range_recover_pause(recovery->ranges[range], hunt->number);
        if (own.number > newest.number)
            newest = own;
        if (own.number != newest.number)
            continue;
        if (own.until_epoch < newest.until_epoch)
            newest.until_epoch = own.until_epoch;
        /* A resume extends the hunt from the true start. A range that logged the pause late has a
         * later one, so the earliest counts. */
        if (own.until_epoch == RECORD_NO_EPOCH && own.since_us < newest.since_us)
            newest.since_us = own.since_us;
    }
    return newest;
}

/* A range ends a pause only when it activates the resuming version, so a future end can stand only
 * if every range has scheduled it. */
static bool all_will_resume(const struct recovery *recovery, uint16_t hunt,
                            const struct range_pause *pause)
{
    for (uint32_t range = 0; range < recovery->settings.ranges; range++) {
        const struct range_pause own = range_recover_pause(recovery->ranges[range], hunt);
        if (own.number != pause->number || own.until_epoch != pause->until_epoch)
            return false;
    }
    return true;
}

void recovery_reconcile_pauses(struct recovery *recovery)
{
    for (uint32_t i = 0; i < system_state_hunts(recovery->system); i++) {
        const struct hunt *hunt = system_state_hunt(recovery->system, i);
        struct range_pause pause = newest_pause(recovery, hunt);
        if (pause.number == 0)
            continue;
        const bool ends_later =
            pause.until_epoch != RECORD_NO_EPOCH && pause.until_epoch > recovery->first_epoch;
        if (ends_later && !all_will_resume(recovery, hunt->number, &pause))
            pause.until_epoch = recovery->first_epoch;
        system_recover_pause(
            recovery->system, hunt->number,
            &(struct hunt_pause){.number = pause.number,
                                 .may_lapse = recovery_level(recovery) >= LEVEL_LATE_PAUSES,
                                 .since_us = pause.since_us,
                                 .until_epoch = pause.until_epoch});
        for (uint32_t range = 0; range < recovery->settings.ranges; range++)
            range_recover_set_pause(recovery->ranges[range], hunt->number, &pause);
    }
}
