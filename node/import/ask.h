/* node/import/ask.h -- Questions to the organiser, of two kinds.
 *
 * A table with two plausible readings yields no places until its question is answered. Only the
 * first is kept, because the others may depend on its answer. Reading goes on, and ask_finish()
 * discards the places.
 *
 * An unused column or an unplayable station may be intended, so the questions about them are only
 * listed in places->questions, and a program that does not know them still gets its places. */
#ifndef CAIRN_NODE_IMPORT_ASK_H
#define CAIRN_NODE_IMPORT_ASK_H

#include "node/import/places.h"

/* Asks about the current table. `keys` has a bit for each enum plan_key that is an option. */
void ask_key(struct import_places *places, uint32_t line, struct hunt_fault fault, unsigned keys);

/* Each option is an object of role names by column letter. Takes ownership of both. */
void ask_roles(struct import_places *places, uint32_t line, struct hunt_fault fault, json_t *first,
               json_t *second);

#define ASK_COLUMNS_MAX 64

/* Lists a question about this column of the current table, up to ASK_COLUMNS_MAX in a file. */
void ask_about_column(struct import_places *places, uint32_t line, unsigned column,
                      struct hunt_fault fault);

/* Lists the first station of each kind that cannot be played as it stands. */
void ask_about_places(struct import_places *places);

typedef enum status ask_reader(struct import_places *places, const char *bytes, size_t size);

/* Completes each option with its parameters, and with the row that `read` yields for them, starting
 * from the empty `settings`. Leaves the question as the only error. Fails as `read` does. */
MUST_USE enum status ask_finish(struct import_places *places, const struct import_places *settings,
                                ask_reader *read, const char *bytes, size_t size);

#endif
