/* cluster/hunt/engine_events.h -- What happened to a range's players of one hunt, in the order of
 * its log, to be read from any stamp on.
 *
 * Nothing is kept for it: receipts say what was judged, decisions what became of it and what was
 * done by hand, and both lists rise by stamp. An event is told as it was, whatever came later: a
 * claim that was voided since was found all the same. Reading costs what engine_scan.h says. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_EVENTS_H
#define CAIRN_CLUSTER_HUNT_ENGINE_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/hunt/engine.h"
#include "cluster/values/hunt_event.h"

/* An event, and where the engine has it. */
struct engine_event_place {
    uint64_t hlc;
    uint32_t at;
    bool decided; /* among the decisions; else among the receipts */
};

struct engine_events {
    uint16_t hunt;
    uint32_t types;         /* a bit for each */
    uint64_t after, before; /* only those between these stamps */
    uint32_t looks;         /* at so many records, at least 1; fewer are left afterwards */
    uint32_t capacity;      /* at least 1 */
    struct engine_event_place *places; /* the caller's, with that room; by rising stamp */
    uint32_t count;
    uint64_t through; /* up to this stamp none is missing; UINT64_MAX: none is at all */
};

/* The first ones, and the last ones; of the latter none is missing behind the first that is told.
 */
void engine_first_events(const struct engine *engine, struct engine_events *events);
void engine_last_events(const struct engine *engine, struct engine_events *events);

/* Tells one of them. Its texts, where it has any, are written to `texts`. */
void engine_read_event(const struct engine *engine, const struct engine_event_place *place,
                       struct hunt_event_texts *texts, struct hunt_event *ret_event);

#endif
