/* node/store/snapshots_parts.h -- Internals of the snapshot store.
 *
 *   snapshots.c         lifecycle, and the caller's side of the queue
 *   snapshots_worker.c  the worker, which executes queued commands
 *   snapshots_files.c   file names, reading and deletion */
#ifndef CAIRN_NODE_STORE_SNAPSHOTS_PARTS_H
#define CAIRN_NODE_STORE_SNAPSHOTS_PARTS_H

#include "cluster/base/bounds.h"
#include "cluster/values/effects.h"
#include "node/base/worker.h"
#include "node/store/paced.h"
#include "node/store/snapshots.h"

#define SNAPSHOT_NAME_BYTES 48

/* The queued chunks, plus one of an aborted snapshot that the worker still holds. */
#define CHUNK_SLOTS (SNAPSHOT_CHUNKS_AHEAD + 1)

/* The queue holds one snapshot's begin, chunks and commit, and one keep per group. An abort removes
 * the snapshot's commands, and is itself queued only if the worker has started on it. */
#define COMMANDS_MAX (RANGES_MAX + 64)

enum snapshot_command_kind {
    COMMAND_BEGIN = 1,
    COMMAND_CHUNK,
    COMMAND_COMMIT,
    COMMAND_ABORT,
    COMMAND_KEEP,
};

struct snapshot_command {
    enum snapshot_command_kind kind;
    uint64_t number;       /* the snapshot's number; unset for KEEP */
    struct snapshot_id id; /* ABORT, KEEP: only group and index */
    uint64_t begun_us;     /* BEGIN */
    uint8_t *data;         /* CHUNK: a slot */
    uint32_t bytes;
    uint64_t through;        /* KEEP */
    struct archive *archive; /* COMMIT; NULL: do not archive */
    uint64_t before, before_term;
};

struct snapshots {
    int directory;
    char *path;
    snapshot_report_fn *report;
    void *context;
    struct write_budget *budget;

    /* Caller's thread: the most recently started snapshot. */
    uint64_t number;
    struct snapshot_id newest;
    bool current; /* it has not been aborted */
    struct archive *archive;
    uint64_t before, before_term;

    /* Worker thread: the snapshot being written. */
    uint64_t writing; /* its number */
    struct snapshot_id id;
    struct snapshot_file_writer writer;
    int fd; /* -1: no open file */
    uint64_t begun_us;
    struct paced paced;
    bool dropped; /* ignore its remaining commands */

    struct worker worker;                           /* its mutex guards the fields below */
    struct snapshot_command commands[COMMANDS_MAX]; /* ring buffer */
    uint32_t first, count;
    uint32_t keeps;              /* queued or running */
    uint8_t *slots[CHUNK_SLOTS]; /* free chunk buffers */
    uint32_t slots_free;
};

/* snapshots_worker.c */
/* The worker's main function. On shutdown, finishes a committed snapshot and discards the rest. */
void snapshots_worker_run(void *context);

/* snapshots_files.c */
void snapshots_name(char name[SNAPSHOT_NAME_BYTES], uint32_t group, uint64_t index);
void snapshots_name_partial(char name[SNAPSHOT_NAME_BYTES], uint32_t group, uint64_t index);

/* Deletes the snapshot files for which `stays` returns false. Returns their number. */
uint32_t snapshots_remove(struct snapshots *snapshots,
                          bool (*stays)(void *context, uint32_t group, uint64_t index,
                                        bool partial),
                          void *context);

#endif
