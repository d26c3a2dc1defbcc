/* node/base/log_writer.h -- The output of log lines to stderr, which need not block the caller.
 *
 * A pipe, a socket or a terminal blocks its writer once its reader stalls. O_NONBLOCK would affect
 * other processes too, and a terminal that polls as writable may still block. So a thread writes.
 * The caller normally waits for it, so that a crash loses no line. Once a wait has timed out,
 * callers only queue their lines until the thread has caught up, and lines that do not fit are
 * dropped. Any thread. */
#ifndef CAIRN_NODE_BASE_LOG_WRITER_H
#define CAIRN_NODE_BASE_LOG_WRITER_H

#include <stddef.h>
#include <stdint.h>

/* Starts the thread, which lasts as long as the process, unless stderr is a file. Without it, lines
 * are written directly. Call it once, before any other thread logs. */
void log_writer_start(void);

/* Writes a line of at most LOG_LINE_BYTES. Returns false if it was dropped. */
bool log_writer_put(const char *text, size_t bytes);

/* Gives queued lines a last moment to be written. */
void log_writer_flush(void);

uint64_t log_writer_dropped(void);

#endif
