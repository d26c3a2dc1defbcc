#include "node/store/disk_space.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>

#include "node/base/worker.h"
#include "node/store/store.h"

#define POLL_INTERVAL_MS 100

struct disk_space {
    char *path;
    struct store *store;

    struct worker worker; /* its mutex guards the fields below */
    uint64_t free_bytes;  /* at the last poll */
    uint64_t submitted;   /* store_submitted_bytes() just before that poll */
    bool gone;
};

bool disk_space_is_full(bool full, uint64_t free_bytes, uint64_t reserve_bytes)
{
    const uint64_t more = full ? reserve_bytes / 4 : 0;
    return free_bytes < reserve_bytes || free_bytes - reserve_bytes < more;
}

/* Returns false if the poll failed. The previous result then stays in use. */
static bool poll_disk(struct disk_space *space)
{
    struct statvfs reported;
    const uint64_t submitted = store_submitted_bytes(space->store);
    if (statvfs(space->path, &reported) != 0) {
        const bool gone = errno == ENOENT;
        worker_lock(&space->worker);
        space->gone |= gone;
        worker_unlock(&space->worker);
        return false;
    }
    const bool limited = reported.f_blocks > 0;
    worker_lock(&space->worker);
    space->free_bytes = limited ? (uint64_t)reported.f_bavail * reported.f_frsize : UINT64_MAX;
    space->submitted = submitted;
    worker_unlock(&space->worker);
    return true;
}

static void watch(void *context)
{
    struct disk_space *space = context;
    worker_lock(&space->worker);
    while (!space->worker.ending) {
        if (worker_sleep_ms(&space->worker, POLL_INTERVAL_MS))
            continue;
        worker_unlock(&space->worker);
        (void)poll_disk(space);
        worker_lock(&space->worker);
    }
    worker_unlock(&space->worker);
}

enum status disk_space_start(struct disk_space **ret_space, const char *path, struct store *store)
{
    struct disk_space *space = calloc(1, sizeof *space);
    if (space == NULL)
        return STATUS_NO_MEMORY;
    worker_init(&space->worker);
    space->store = store;
    space->path = strdup(path);
    enum status status = space->path != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    if (status == STATUS_OK && !poll_disk(space))
        status = STATUS_IO;
    if (status == STATUS_OK)
        status = worker_start(&space->worker, "cairn-space", watch, space);
    if (status != STATUS_OK) {
        disk_space_stop(space);
        return status;
    }
    *ret_space = space;
    return STATUS_OK;
}

void disk_space_stop(struct disk_space *space)
{
    if (space == NULL)
        return;
    worker_stop(&space->worker);
    worker_fini(&space->worker);
    free(space->path);
    free(space);
}

uint64_t disk_space_left(struct disk_space *space)
{
    const uint64_t submitted = store_submitted_bytes(space->store);
    worker_lock(&space->worker);
    const uint64_t reported = space->free_bytes;
    const uint64_t since = submitted - space->submitted;
    worker_unlock(&space->worker);
    if (reported == UINT64_MAX)
        return reported;
    return reported > since ? reported - since : 0;
}

bool disk_space_is_gone(struct disk_space *space)
{
    worker_lock(&space->worker);
    const bool gone = space->gone;
    worker_unlock(&space->worker);
    return gone;
}
