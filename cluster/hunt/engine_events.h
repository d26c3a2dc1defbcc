/* cluster/hunt/engine_events.h -- A range's part of a hunt's event feed, in log order, readable
 * from any stamp.
 *
 * Events are not stored separately: they are merged from the receipts and the decisions, which are
 * both sorted by stamp. An event is reported as it happened, so a claim that was voided later still
 * appears as found. The cost of a read is bounded as in engine_scan.h. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_EVENTS_H
#define CAIRN_CLUSTER_HUNT_ENGINE_EVENTS_H

#include <stdint.h>

#include "cluster/hunt/engine.h"
#include "cluster/values/hunt_event.h"

/* An event's stamp and location in the engine. */
struct engine_event_position {
    uint64_t hlc;
    uint32_t at;
    bool decided; /* `at` indexes the decisions; otherwise the receipts */
};

struct engine_events {
    uint16_t hunt;
    uint32_t types;         /* bit mask */
    uint64_t after, before; /* exclusive bounds on the stamps */
    uint32_t looks;         /* budget of records to visit, at least 1; decremented */
    uint32_t capacity;      /* at least 1 */
    struct engine_event_position *positions; /* the caller's `capacity` entries; in stamp order */
    uint32_t count;
    uint64_t through; /* the result is complete up to this stamp; UINT64_MAX: entirely */
};

/* List the earliest or the latest events. The latest are complete from the first one returned. */
void engine_first_events(const struct engine *engine, struct engine_events *events);
void engine_last_events(const struct engine *engine, struct engine_events *events);

/* Reads one event. Its texts, if any, are written to `texts`. */
void engine_read_event(const struct engine *engine, const struct engine_event_position *position,
                       struct hunt_event_texts *texts, struct hunt_event *ret_event);

#endif
