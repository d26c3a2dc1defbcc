#include "node/base/file_write.h"

#include <errno.h>
#include <unistd.h>

enum status file_write_status(void)
{
    return errno == ENOSPC || errno == EDQUOT ? STATUS_FULL : STATUS_IO;
}

enum status file_write_all(int fd, const void *data, size_t bytes)
{
    const char *at = data;
    while (bytes > 0) {
        const ssize_t written = write(fd, at, bytes);
        if (written < 0 && errno == EINTR)
            continue;
        if (written < 0)
            return file_write_status();
        at += written;
        bytes -= (size_t)written;
    }
    return STATUS_OK;
}
