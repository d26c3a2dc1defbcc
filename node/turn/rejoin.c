#include "node/turn/rejoin.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static const char *const kept[] = {"log", "snapshots"};

/* Some file systems cannot sync a directory (EINVAL). */
static bool sync_directory(const char *path)
{
    const int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0)
        return false;
    const int failure = fsync(fd) == 0 ? 0 : errno;
    (void)close(fd);
    errno = failure;
    return failure == 0 || failure == EINVAL;
}

static bool move_to(const char *data, const char *name, const char *aside)
{
    char from[REJOIN_PATH_BYTES + 16], to[REJOIN_PATH_BYTES + 16];
    (void)snprintf(from, sizeof from, "%s/%s", data, name);
    (void)snprintf(to, sizeof to, "%s/%s", aside, name);
    return rename(from, to) == 0 || errno == ENOENT;
}

enum status rejoin_set_aside(const char *data, uint64_t now_s, char ret_path[REJOIN_PATH_BYTES])
{
    const time_t seconds = (time_t)now_s;
    char stamp[32];
    struct tm parts;
    if (gmtime_r(&seconds, &parts) == NULL ||
        strftime(stamp, sizeof stamp, "%Y%m%dT%H%M%SZ", &parts) == 0)
        return STATUS_IO;
    const int length = snprintf(ret_path, REJOIN_PATH_BYTES, "%s/old-%s", data, stamp);
    if (length >= REJOIN_PATH_BYTES) {
        errno = ENAMETOOLONG;
        return STATUS_IO;
    }
    if (mkdir(ret_path, 0700) != 0)
        return STATUS_IO;
    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++) {
        if (!move_to(data, kept[i], ret_path))
            return STATUS_IO;
    }
    return sync_directory(ret_path) && sync_directory(data) ? STATUS_OK : STATUS_IO;
}
