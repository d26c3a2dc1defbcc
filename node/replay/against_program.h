/* node/replay/against_program.h -- Child process of `cairn-replay --against`: the external rules
 * program whose results are compared with Cairn's. It answers each input line with one line.
 *
 * The user's command runs under /bin/sh on the same terminal, so ^C stops it too and it can prompt
 * for a password. It shares our stderr. Its stdin and stdout are polled together, so it may buffer
 * as much as it likes. While it is open, SIGPIPE is ignored and this process is a subreaper. The
 * caller must have no other child processes: closing may terminate them all. Not thread-safe. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_PROGRAM_H
#define CAIRN_NODE_REPLAY_AGAINST_PROGRAM_H

#include <signal.h>
#include <stddef.h>
#include <sys/types.h>

#include "cluster/base/status.h"

#define PROGRAM_LINE_MAX ((size_t)1024) /* of an answer, including the line feed */
#define PROGRAM_CAPACITY ((size_t)1 << 16)

struct against_program {
    pid_t pid;         /* 0: none */
    int input, output; /* our ends of its stdin and stdout; -1: closed */
    bool last;         /* no more input will follow */
    /* Bytes queued in `to`; offset and length of the unread bytes in `from`. */
    size_t to_used, from_first, from_used;
    struct sigaction sigpipe;                              /* the previous handler */
    char to[PROGRAM_CAPACITY], from[PROGRAM_CAPACITY + 1]; /* buffers to and from the program */
};

/* Starts the command. Returns STATUS_IO, with errno set, if creating the pipes or fork fails. */
MUST_USE enum status against_program_open(struct against_program *program, const char *command);

/* If the program's output has ended, gives it 5 s to exit and returns its waitpid(2) status.
 * Otherwise, or on timeout, terminates it and its descendants and returns 0. */
int against_program_close(struct against_program *program);

/* Returns true if a line of `bytes` fits in the input buffer. */
static inline bool against_program_has_capacity(const struct against_program *program, size_t bytes)
{
    return PROGRAM_CAPACITY - program->to_used >= bytes;
}

/* Queues a line, which must end with a line feed and fit in the buffer. */
void against_program_put(struct against_program *program, const char *line, size_t bytes);

/* Marks the end of the input. */
void against_program_finish(struct against_program *program);

/* Waits up to `wait_ms` (-1: no limit) for the program to read or write; false if it did not. */
bool against_program_wait(struct against_program *program, int wait_ms);

/* The result of against_program_read, which never blocks. */
enum program_news {
    PROGRAM_LINE,  /* the next line, without the line feed; valid until the next call */
    PROGRAM_QUIET, /* no complete line yet: call against_program_wait */
    PROGRAM_ENDED, /* end of output */
    PROGRAM_LONG,  /* the line is too long; *ret_line is its beginning */
};
enum program_news against_program_read(struct against_program *program, char **ret_line,
                                       size_t *ret_bytes);

#endif
