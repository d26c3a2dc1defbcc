/* cluster/hunt/phase.h -- The phase of a hunt at a given time.
 *
 *   scheduled --opens_at--> open --closes_at--> late --late_ms--> ended
 *
 * A hunt in its lobby is scheduled until it ends.
 *
 * A pause that began before the end holds the hunt until it is resumed, whatever the time, because
 * the resume may extend it. A pause that began later has no effect. The results of an ended hunt
 * are final only once cluster_board_final() says so.
 *
 * `phaseOf` in node/pages/shared/hunt-model.js mirrors this; tests/unit/cluster/hunt/phases.txt
 * tests both. */
#ifndef CAIRN_CLUSTER_HUNT_PHASE_H
#define CAIRN_CLUSTER_HUNT_PHASE_H

#include <stdint.h>

#include "cluster/hunt/definition.h"

#define NOT_PAUSED INT64_MAX

enum hunt_phase {
    PHASE_SCHEDULED,
    PHASE_OPEN,
    PHASE_LATE, /* closed, but claims that were made earlier still count */
    PHASE_PAUSED,
    PHASE_ENDED,
};

/* `paused_at_ms` is the start of the pause in force, or NOT_PAUSED. */
enum hunt_phase hunt_phase(const struct definition *definition, int64_t paused_at_ms,
                           int64_t now_ms);

/* Returns the phase by the closing time alone: open, late or ended, in ascending order. */
enum hunt_phase hunt_closing_phase(const struct definition *definition, int64_t now_ms);

/* Returns the time at which the hunt ends unless it is paused, or INT64_MAX if it never does. */
int64_t hunt_end_ms(const struct definition *definition);

#endif
