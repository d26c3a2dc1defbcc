#include "node/base/supervisor.h"

#include <errno.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "node/base/log.h"

/* Returns false with errno set on failure. */
static bool send_to(const char *path, const char *lines)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    const struct timeval timeout = {.tv_sec = 1};
    const size_t length = strlen(path);
    if ((path[0] != '/' && path[0] != '@') || length >= sizeof address.sun_path) {
        errno = EINVAL;
        return false;
    }
    memcpy(address.sun_path, path, length);
    if (path[0] == '@') /* abstract socket: a leading zero, and no terminator */
        address.sun_path[0] = '\0';
    const int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0)
        return false;
    const socklen_t size = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + length);
    const bool sent = setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout) == 0 &&
                      sendto(fd, lines, strlen(lines), MSG_NOSIGNAL,
                             (const struct sockaddr *)&address, size) >= 0;
    const int error = errno;
    (void)close(fd);
    errno = error;
    return sent;
}

void supervisor_notify(const char *lines)
{
    const char *path = getenv("NOTIFY_SOCKET");
    if (path == NULL || path[0] == '\0' || send_to(path, lines))
        return;
    log_write(LOG_LEVEL_WARNING, "cannot notify the service manager",
              LOG_FIELDS(log_text("socket", path), log_text("why", strerror(errno))));
}
