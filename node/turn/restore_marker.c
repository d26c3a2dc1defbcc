#include "node/turn/restore_marker.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "node/base/directory.h"

#define NAME       "/restore-incomplete"
#define PATH_BYTES (PATH_MAX + sizeof NAME)

static const char *path_in(const char *data, char ret_path[PATH_BYTES])
{
    (void)snprintf(ret_path, PATH_BYTES, "%s" NAME, data);
    return ret_path;
}

enum status restore_marker_set(const char *data)
{
    char path[PATH_BYTES];
    const int fd = open(path_in(data, path), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0)
        return STATUS_IO;
    (void)close(fd);
    return directory_sync(data);
}

bool restore_marker_is_set(const char *data)
{
    char path[PATH_BYTES];
    return access(path_in(data, path), F_OK) == 0;
}

void restore_marker_clear(const char *data)
{
    char path[PATH_BYTES];
    (void)unlink(path_in(data, path));
}
