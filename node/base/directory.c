#include "node/base/directory.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PATH_BYTES 4096

/* Tolerates file systems that cannot fsync a directory (EINVAL), and unreadable directories. */
enum status directory_sync(const char *path)
{
    const int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0)
        return errno == EACCES ? STATUS_OK : STATUS_IO;
    const int failure = fsync(fd) == 0 ? 0 : errno;
    (void)close(fd);
    errno = failure;
    return failure == 0 || failure == EINVAL ? STATUS_OK : STATUS_IO;
}

/* A new directory is durable only once its parent is fsynced. */
static bool sync_above(const char *path)
{
    char above[PATH_BYTES + 4];
    (void)snprintf(above, sizeof above, "%s/..", path);
    return directory_sync(above) == STATUS_OK;
}

/* The parent is fsynced even if the directory exists, since its creator may have crashed first. */
enum status directory_make(const char *path)
{
    char part[PATH_BYTES];
    const size_t length = strlen(path);
    if (length >= sizeof part) {
        errno = ENAMETOOLONG;
        return STATUS_IO;
    }
    for (size_t i = 1; i <= length; i++) {
        if (path[i] != '/' && path[i] != '\0')
            continue;
        memcpy(part, path, i);
        part[i] = '\0';
        const bool made = mkdir(part, 0700) == 0;
        if (!made && errno != EEXIST)
            return STATUS_IO;
        if ((made || i == length) && !sync_above(part))
            return STATUS_IO;
    }
    return STATUS_OK;
}
