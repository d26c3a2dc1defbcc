/* node/import/ask.h -- The question to the organiser about a table with two plausible readings.
 * Only the first is kept, because the others may depend on its answer. Reading goes on, and
 * ask_finish() discards the places. */
#ifndef CAIRN_NODE_IMPORT_ASK_H
#define CAIRN_NODE_IMPORT_ASK_H

#include "node/import/places.h"

/* Asks about the current table. `keys` has a bit for each enum plan_key that is an option. */
void ask_key(struct import_places *places, uint32_t line, struct hunt_fault fault, unsigned keys);

/* Each option is an object of role names by column letter. Takes both. */
void ask_roles(struct import_places *places, uint32_t line, struct hunt_fault fault, json_t *first,
               json_t *second);

typedef enum status ask_reader(struct import_places *places, const char *bytes, size_t size);

/* Completes each option with its parameters, and with the row that `read` yields for them, starting
 * from the empty `settings`. Leaves the question as the only error. Fails as `read` does. */
MUST_USE enum status ask_finish(struct import_places *places, const struct import_places *settings,
                                ask_reader *read, const char *bytes, size_t size);

#endif
