#include "node/store/paced.h"

#include <errno.h>
#include <fcntl.h>

#include "node/base/file_write.h"

/* sync_file_range() consumes a writeback error, after which the final fsync would succeed. So its
 * errors are fatal, unless it is unsupported here: then it wrote nothing, and the final fsync does
 * all the work. */
static enum status range_status(int result)
{
    if (result == 0 || errno == ENOSYS || errno == EINVAL || errno == EOPNOTSUPP || errno == ESPIPE)
        return STATUS_OK;
    return file_write_status();
}

enum status paced_write_out(struct paced *paced, uint64_t written)
{
    enum status status = STATUS_OK;
    while (status == STATUS_OK && paced->paid < written) {
        const uint64_t end = paced->started + WRITE_BUDGET_PORTION_BYTES;
        const uint64_t through = written < end ? written : end;
        write_budget_acquire(paced->budget, through - paced->paid, false);
        paced->paid = through;
        if (through < end)
            break; /* the rest waits for more, or for the final fsync */
        status = range_status(sync_file_range(paced->fd, 0, (off_t)end,
                                              SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE));
        paced->started = end;
    }
    return status;
}
