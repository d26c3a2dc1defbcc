/* node/ctl/backup_stream.h -- Output of a backup to standard output or a FIFO. Unlike a file, a
 * stream cannot be rewound, and its reader may stall or go away. Single-threaded. */
#ifndef CAIRN_NODE_CTL_BACKUP_STREAM_H
#define CAIRN_NODE_CTL_BACKUP_STREAM_H

#include <stddef.h>

#include "cluster/base/status.h"

struct backup_stream {
    int fd;
    void (*on_stall)(void *context); /* called several times a second while the reader stalls */
    void *context;
};

/* Returns true if `path` is `-`, a link to standard output such as /dev/stdout, or a FIFO. */
bool backup_stream_is_named_by(const char *path);

/* Sets `fd`; for a FIFO, waits for a reader. From then on, SIGPIPE is ignored, and whatever the
 * program prints on stdout goes to stderr. Returns NULL, or why it failed. */
MUST_USE const char *backup_stream_open(struct backup_stream *stream, const char *path);
void backup_stream_close(struct backup_stream *stream);

/* A backup_sink_fn whose context is the stream. errno is EPIPE if the reader has gone. */
MUST_USE enum status backup_stream_write(void *context, const void *data, size_t bytes);

/* Waits until the reader of a pipe has consumed every byte, or syncs a file. Fails like a write. */
MUST_USE enum status backup_stream_finish(const struct backup_stream *stream);

#endif
