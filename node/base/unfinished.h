/* node/base/unfinished.h -- Output files that get their name only when they are complete, so that a
 * program that is killed leaves nothing that looks like a result or blocks a retry.
 *
 * Until then a file has no name at all (O_TMPFILE). On file systems without that, such as NFS, it
 * is called NAME.partial-NUMBER, and is removed on SIGINT, SIGTERM and SIGHUP. One thread. */
#ifndef CAIRN_NODE_BASE_UNFINISHED_H
#define CAIRN_NODE_BASE_UNFINISHED_H

#include <limits.h>
#include <stdio.h>
#include <sys/types.h>

#include "cluster/base/status.h"

struct unfinished {
    const char *path;       /* the final name, borrowed; NULL: not open */
    int fd;                 /* for reading and writing */
    char partial[PATH_MAX]; /* its temporary name; "": it has none */
    struct unfinished *next;
};

/* The struct must not move while it is open. False: errno says why; EEXIST: `path` is taken. */
MUST_USE bool unfinished_open(struct unfinished *file, const char *path, mode_t mode);

/* A stream for writing, which the caller closes before unfinished_publish. NULL: errno says why. */
FILE *unfinished_stream(const struct unfinished *file);

/* Syncs the file and gives it its name, durably. Never replaces another file. False: errno says
 * why, and it has not got the name. */
MUST_USE bool unfinished_publish(struct unfinished *file);

/* Discards the file unless it was published. Accepts a zeroed struct. */
void unfinished_close(struct unfinished *file);

#endif
