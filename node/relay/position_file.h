/* node/relay/position_file.h -- State file: the relay's position in the event feed, for
 * sinks that cannot store it. Writes are durable. One process at a time may use it.
 *
 *   {"hunt":"park","cursor":"6f3c0a1e9d2b7710.7362692357835874303","last":{"3":"7362692357835874304"}}
 *
 * The dead-letter file, FILE.dead, holds undeliverable events, one JSON object per line. */
#ifndef CAIRN_NODE_RELAY_POSITION_FILE_H
#define CAIRN_NODE_RELAY_POSITION_FILE_H

#include <limits.h>

#include "cluster/base/status.h"
#include "node/relay/position.h"

struct position_file {
    const char *path, *hunt;
    char dead_path[PATH_MAX];
    int dead; /* held open and locked for the life of the process */
};

/* Returns STATUS_CONFLICT if another process holds the lock, or STATUS_IO with errno set. */
MUST_USE enum status position_file_open(struct position_file *ret_file, const char *path,
                                        const char *hunt);

/* Returns STATUS_NOT_FOUND if the file does not exist yet, STATUS_INVALID if it is malformed or
 * belongs to another hunt, or STATUS_IO with errno set. */
MUST_USE enum status position_file_read(const struct position_file *file,
                                        struct relay_position *ret_position);

/* Replaces the file atomically. Returns STATUS_IO with errno set; the old content then remains. */
MUST_USE enum status position_file_write(const struct position_file *file,
                                         const struct relay_position *position);

/* Appends an event's id, the reason and the sent body to the dead-letter file. STATUS_IO: errno. */
MUST_USE enum status position_file_add_dead_letter(const struct position_file *file, const char *id,
                                                   const char *why, const char *body);

/* Marks the existing dead letters as obsolete, because a restored cluster repeats its events.
 * Returns STATUS_IO with errno set. */
MUST_USE enum status position_file_seal(const struct position_file *file, const char *id);

/* Offers the dead letters for redelivery, oldest first, and removes those that are delivered.
 * Returns STATUS_IO with errno set. */
enum position_file_delivery {
    POSITION_FILE_DELIVERED,
    POSITION_FILE_LEFT,
    POSITION_FILE_LEFT_ALL, /* keep this one and all later ones, without offering them */
};
typedef enum position_file_delivery position_file_deliver_fn(void *context, const char *id,
                                                             char *body);
MUST_USE enum status position_file_redeliver(struct position_file *file,
                                             position_file_deliver_fn *deliver, void *context);

#endif
