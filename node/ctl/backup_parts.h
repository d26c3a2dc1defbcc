/* node/ctl/backup_parts.h -- The state of a download, private to backup_sources.c, which chooses
 * what to copy, and backup_download.c, which copies it. */
#ifndef CAIRN_NODE_CTL_BACKUP_PARTS_H
#define CAIRN_NODE_CTL_BACKUP_PARTS_H

#include <string.h>
#include <time.h>

#include "node/ctl/backup_download.h"
#include "node/ctl/backup_stream.h"
#include "node/ctl/print.h"

/* The interval for polling the end of the epoch, and for retrying a busy node. */
#define RETRY_NS 200000000L

/* Attempts to get the inventory of a busy node. */
#define BUSY_MAX 50

/* How long nodes may be unreachable or lagging after the epoch has ended. */
#define TIMEOUT_S 60

/* The replica from which a group is copied. */
struct backup_source {
    const char *node; /* NULL if no node has the whole group yet */
    uint64_t id;
    bool leads, connected;
    uint64_t snapshot, term, snapshot_bytes; /* 0 if there is no snapshot */
    uint64_t through;
    uint64_t boards;
    bool purge_pending; /* it still has data that the backup must not contain */
};

struct backup_download {
    struct ctl *ctl;
    const struct ctl_arguments *arguments;
    json_t *cluster;         /* the response to GET /v1/cluster */
    bool pinned[NODES_MAX];  /* the node has pinned its data for this epoch */
    json_t *info[NODES_MAX]; /* each node's last response; owns the node names */
    uint64_t pinned_us;      /* when the pins were last renewed */
    uint64_t pin_us;         /* how long a pin lasts */
    uint64_t purge_epoch;    /* the removals through this epoch must be purged; 0: not set yet */
    uint64_t purge_until_us; /* the deadline for that; 0: there was no need to wait */
    bool awaits_purge;
    bool awaited_deletion;
    bool saw_purge; /* some purge was pending, perhaps of a later removal */
    bool overtaken; /* its snapshots may have replaced the state of the backup's epoch */
    struct backup_head head;
    struct backup_source sources[RANGES_MAX + 1]; /* the system group comes last */
    const struct backup_target *target;
    struct backup_stream stream; /* if the target is one */
    struct backup_writer file;
    char *chunk; /* the chunk being written */
    uint64_t began_us;
    bool shows_progress;       /* progress, if on a terminal */
    struct ctl_answer failure; /* the last error */
    char why[400];
};

/* Fills in `head` and `sources`, waiting for the epoch and for purges. Returns false on failure. */
bool backup_sources_choose(struct backup_download *backup);
/* Call often while copying. It sends requests only when the pins are due. */
void backup_sources_renew_pins(struct backup_download *backup);

/* Queries the connected node for its warning with this cause. Returns the text, which the caller
 * releases, or NULL. */
json_t *backup_sources_warning(struct ctl *ctl, const char *cause);

static inline void sleep_before_retry(void)
{
    (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_NS}, NULL);
}

/* Records the error, taking ownership of it. Always returns false. */
static inline bool fail(struct backup_download *backup, struct ctl_answer answer)
{
    json_decref(backup->failure.json);
    backup->failure = answer;
    return false;
}

static inline bool give_up(struct backup_download *backup, const char *why)
{
    return fail(backup, ctl_problem(why));
}

/* Returns true if the connected node reports that the target node is unreachable. */
static inline bool is_unreachable(const struct ctl_answer *answer)
{
    return answer->status == 503 && strcmp(print_text(answer->json, "code"), "no_leader") == 0;
}

#endif
