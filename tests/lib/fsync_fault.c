#include "tests/lib/fsync_fault.h"

#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

static thread_local char pattern[PATH_MAX];

void fsync_fault_set(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(pattern, sizeof pattern, format, arguments);
    va_end(arguments);
}

void fsync_fault_clear(void)
{
    pattern[0] = '\0';
}

static int sync_unless_faulty(long call, int fd)
{
    char link[32], path[PATH_MAX] = "";
    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    if (readlink(link, path, sizeof path - 1) <= 0 || fnmatch(pattern, path, FNM_PATHNAME) != 0)
        return (int)syscall(call, fd);
    errno = EIO;
    return -1;
}

int fsync(int fd)
{
    return sync_unless_faulty(SYS_fsync, fd);
}

int fdatasync(int fildes)
{
    return sync_unless_faulty(SYS_fdatasync, fildes);
}
