#include "node/backup/backup_input.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define COPY_BYTES 65536

static void close_keeping_errno(int fd)
{
    const int failure = errno;
    (void)close(fd);
    errno = failure;
}

/* /dev/stdin is not opened by name, which fails for a socket and for another user's pipe. */
int backup_input_open(const char *path)
{
    if (strcmp(path, "-") == 0 || strcmp(path, "/dev/stdin") == 0)
        return fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0);
    return open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY);
}

int backup_input_open_seekable(const char *path)
{
    struct stat about;
    uint64_t bytes;
    const int fd = backup_input_open(path);
    if (fd < 0 || fstat(fd, &about) != 0 || !(S_ISFIFO(about.st_mode) || S_ISSOCK(about.st_mode)))
        return fd;
    const int copy = backup_input_spool(fd, UINT64_MAX, &bytes);
    close_keeping_errno(fd);
    return copy;
}

ssize_t backup_input_read(int fd, void *data, size_t bytes)
{
    size_t done = 0;
    while (done < bytes) {
        const ssize_t got = read(fd, (uint8_t *)data + done, bytes - done);
        if (got == 0)
            break;
        if (got > 0)
            done += (size_t)got;
        else if (errno == EAGAIN)
            (void)poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, -1);
        else if (errno != EINTR)
            return -1;
    }
    return (ssize_t)done;
}

static bool copy_bytes(int from, int to, uint64_t bytes_max, uint64_t *ret_bytes)
{
    uint8_t data[COPY_BYTES];
    for (*ret_bytes = 0; *ret_bytes < bytes_max;) {
        const uint64_t left = bytes_max - *ret_bytes;
        const ssize_t got = backup_input_read(from, data, left < sizeof data ? left : sizeof data);
        if (got <= 0)
            return got == 0;
        errno = ENOMEM; /* the cause of a short write */
        if (write(to, data, (size_t)got) != got)
            return false;
        *ret_bytes += (uint64_t)got;
    }
    return true;
}

int backup_input_spool(int fd, uint64_t bytes_max, uint64_t *ret_bytes)
{
    const int copy = memfd_create("backup", MFD_CLOEXEC);
    if (copy < 0 || copy_bytes(fd, copy, bytes_max, ret_bytes))
        return copy;
    close_keeping_errno(copy);
    return -1;
}
