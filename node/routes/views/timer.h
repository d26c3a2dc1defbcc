/* node/routes/views/timer.h -- Members of responses about timers and divisions. Each is written
 * into an open object, and omitted where it does not apply. Any thread. */
#ifndef CAIRN_NODE_ROUTES_VIEWS_TIMER_H
#define CAIRN_NODE_ROUTES_VIEWS_TIMER_H

#include "cluster/hunt/engine_audit.h"
#include "node/base/json_text.h"

/* Writes the number unless it is 0. */
void routes_write_nonzero(struct json_text *text, const char *key, int64_t value);

/* These write `timer`: a player's, and the settings of a hunt's. */
void routes_write_timer(struct json_text *text, const struct engine_timer *timer);
void routes_write_timer_rules(struct json_text *text, const struct definition *definition);

/* Writes the `start_ms` and `finish_ms` that a repair has left. */
void routes_write_repair(struct json_text *text, const struct engine_audit *correction);

/* Writes `division` and `division_rank`. `id` may be NULL. */
void routes_write_division(struct json_text *text, const char *id, uint32_t rank);

#endif
