#include "node/store/paced.h"

#include <errno.h>
#include <fcntl.h>
#include <time.h>

#include "node/base/clock.h"
#include "node/base/file_write.h"

#define PORTION_BYTES (UINT64_C(1) << 20)
#define REST_MAX_US   20000

static void rest(uint64_t us)
{
    const uint64_t bounded = us < REST_MAX_US ? us : REST_MAX_US;
    const struct timespec time = {.tv_nsec = (long)(bounded * 1000)};
    (void)nanosleep(&time, NULL);
}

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
    if (written - paced->started < PORTION_BYTES)
        return STATUS_OK;
    const uint64_t begun_us = clock_monotonic_us();
    enum status status =
        range_status(sync_file_range(paced->fd, (off_t)paced->started,
                                     (off_t)(written - paced->started), SYNC_FILE_RANGE_WRITE));
    if (status == STATUS_OK && paced->started > 0)
        status = range_status(sync_file_range(paced->fd, 0, (off_t)paced->started,
                                              SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE |
                                                  SYNC_FILE_RANGE_WAIT_AFTER));
    paced->started = written;
    if (status == STATUS_OK)
        rest(clock_monotonic_us() - begun_us);
    return status;
}
