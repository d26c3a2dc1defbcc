/* node/replay/against_program.h -- A program of the user's that gets lines and answers each with
 * one.
 *
 * It is what he typed, for /bin/sh, and belongs to the same terminal: ^C ends it too, and it may
 * ask for a password there. Both of its ends are served at once, so it may answer when it likes.
 * Its stderr is ours. While it is open, SIGPIPE is ignored, and processes whose parents have ended
 * become our children: we have no others. One thread. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_PROGRAM_H
#define CAIRN_NODE_REPLAY_AGAINST_PROGRAM_H

#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "cluster/base/status.h"

#define PROGRAM_LINE_MAX ((size_t)1024) /* of an answer, with its end */
#define PROGRAM_CAPACITY ((size_t)1 << 16)

struct against_program {
    pid_t pid;         /* 0: none */
    int input, output; /* our ends of its stdin and stdout; -1: closed */
    bool last;         /* no more lines come for it */
    size_t to_used, from_first, from_used;
    struct sigaction sigpipe; /* as it was */
    char to[PROGRAM_CAPACITY], from[PROGRAM_CAPACITY + 1];
};

/* STATUS_IO: errno says why. */
MUST_USE enum status against_program_open(struct against_program *program, const char *command);

/* Ends it and all that it has started, if it does not end by itself once it has closed its stdout.
 * Returns how it ended, as waitpid(2) tells; 0 where it was ended here. */
int against_program_close(struct against_program *program);

/* Whether a line of so many bytes can be given to it now. */
static inline bool against_program_has_capacity(const struct against_program *program, size_t bytes)
{
    return PROGRAM_CAPACITY - program->to_used >= bytes;
}

/* Gives it a line, which ends with a line feed; there is room. */
void against_program_put(struct against_program *program, const char *line, size_t bytes);

/* There are no more lines. */
void against_program_finish(struct against_program *program);

/* Waits until it takes or says something, so long at most; -1: for ever. False: it did neither. */
bool against_program_wait(struct against_program *program, int wait_ms);

enum program_news {
    PROGRAM_LINE,  /* the next line, without its end; valid until the next call */
    PROGRAM_QUIET, /* none yet */
    PROGRAM_ENDED, /* none any more */
    PROGRAM_LONG,  /* a line is too long; *ret_line is its beginning */
};
enum program_news against_program_read(struct against_program *program, char **ret_line,
                                       size_t *ret_bytes);

#endif
