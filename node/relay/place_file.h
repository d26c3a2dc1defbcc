/* node/relay/place_file.h -- A place on disk, for outlets that cannot keep it: what is written
 * there stays, also when the power fails. One process at a time.
 *
 *   {"hunt":"park","cursor":"6f3c0a1e9d2b7710.7362692357835874303","last":{"3":"7362692357835874304"}}
 *
 * Beside it lies FILE.dead, with what a receiver never took: a JSON object on each line. */
#ifndef CAIRN_NODE_RELAY_PLACE_FILE_H
#define CAIRN_NODE_RELAY_PLACE_FILE_H

#include <limits.h>
#include <stdbool.h>

#include "cluster/base/status.h"
#include "node/relay/place.h"

struct place_file {
    const char *path, *hunt;
    char dead_path[PATH_MAX];
    int dead; /* open and locked as long as this process runs */
};

/* STATUS_CONFLICT: another process has it. STATUS_IO: errno says why. */
MUST_USE enum status place_file_open(struct place_file *ret_file, const char *path,
                                     const char *hunt);

/* STATUS_NOT_FOUND: there is none yet. STATUS_INVALID: it is another hunt's, or no such file.
 * STATUS_IO: errno says why. */
MUST_USE enum status place_file_read(const struct place_file *file,
                                     struct relay_position *ret_place);

/* STATUS_IO: errno says why; the old one is there. */
MUST_USE enum status place_file_write(const struct place_file *file,
                                      const struct relay_position *place);

/* Adds an event to what is dead: its id, why, and the JSON that was sent. The same. */
MUST_USE enum status place_file_bury(const struct place_file *file, const char *id, const char *why,
                                     const char *body);

/* The cluster was restored, and tells everything again: what is dead by now stays so. The same. */
MUST_USE enum status place_file_seal(const struct place_file *file, const char *id);

/* Offers all that is dead, the oldest first; what is taken is dead no more. The same. */
enum place_file_taken {
    PLACE_FILE_TAKEN,
    PLACE_FILE_LEFT,
    PLACE_FILE_LEFT_ALL, /* this one, and all behind it, which are not offered */
};
typedef enum place_file_taken place_file_take(void *context, const char *id, char *body);
MUST_USE enum status place_file_raise(struct place_file *file, place_file_take *take,
                                      void *context);

#endif
