#include "node/ctl/backup_stream.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/base/file_write.h"

#define STALL_MS 50

static bool is_open_as(const struct stat *file, int fd)
{
    struct stat about;
    return fstat(fd, &about) == 0 && about.st_dev == file->st_dev && about.st_ino == file->st_ino;
}

static bool is_stdout(const char *path)
{
    struct stat about;
    return strcmp(path, "-") == 0 || (lstat(path, &about) == 0 && S_ISLNK(about.st_mode) &&
                                      stat(path, &about) == 0 && is_open_as(&about, STDOUT_FILENO));
}

bool backup_stream_is_named_by(const char *path)
{
    struct stat about;
    return is_stdout(path) || (stat(path, &about) == 0 && S_ISFIFO(about.st_mode));
}

static const char *open_descriptor(struct backup_stream *stream, const char *path)
{
    const bool standard = is_stdout(path);
    /* An inherited descriptor has no flags. Otherwise the program has reused its number. */
    if (standard && fcntl(STDOUT_FILENO, F_GETFD) != 0)
        return "it is closed";
    stream->fd =
        standard ? fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0) : open(path, O_WRONLY | O_CLOEXEC);
    return stream->fd < 0 ? strerror(errno) : NULL;
}

const char *backup_stream_open(struct backup_stream *stream, const char *path)
{
    struct stat about;
    stream->fd = -1;
    const char *why = open_descriptor(stream, path);
    (void)signal(SIGPIPE, SIG_IGN);
    if (why != NULL)
        return why;
    if (dup2(STDERR_FILENO, STDOUT_FILENO) < 0 || fstat(stream->fd, &about) != 0)
        return strerror(errno);
    if (isatty(stream->fd) == 1)
        return "it is a terminal: redirect it to a file or a pipe, and run `kubectl exec`, "
               "`docker exec` or `ssh` without -t";
    if (!S_ISCHR(about.st_mode) && is_open_as(&about, STDERR_FILENO))
        return "messages would corrupt the backup: redirect standard error elsewhere";
    return NULL;
}

void backup_stream_close(struct backup_stream *stream)
{
    if (stream->fd >= 0)
        (void)close(stream->fd);
    stream->fd = -1;
}

/* A writable pipe takes PIPE_BUF bytes without blocking. O_NONBLOCK would allow larger writes, but
 * also affect the other processes that share the descriptor. */
enum status backup_stream_write(void *context, const void *data, size_t bytes)
{
    const struct backup_stream *stream = context;
    const uint8_t *at = data;
    while (bytes > 0) {
        if (poll(&(struct pollfd){.fd = stream->fd, .events = POLLOUT}, 1, 0) <= 0) {
            stream->on_stall(stream->context);
            (void)poll(&(struct pollfd){.fd = stream->fd, .events = POLLOUT}, 1, STALL_MS);
            continue;
        }
        const ssize_t put = write(stream->fd, at, bytes < PIPE_BUF ? bytes : PIPE_BUF);
        if (put < 0 && (errno == EINTR || errno == EAGAIN))
            continue;
        if (put < 0)
            return file_write_status();
        at += put;
        bytes -= (size_t)put;
    }
    return STATUS_OK;
}

/* A small backup fits the pipe's buffer, so its writes succeed even if nobody ever reads it. */
static enum status await_reader(int fd)
{
    for (bool gone = false;;) {
        int unread = 0;
        if (ioctl(fd, FIONREAD, &unread) != 0)
            return STATUS_IO;
        if (unread == 0)
            return STATUS_OK;
        errno = EPIPE;
        if (gone)
            return STATUS_IO;
        gone = poll(&(struct pollfd){.fd = fd}, 1, STALL_MS) > 0;
    }
}

enum status backup_stream_finish(const struct backup_stream *stream)
{
    struct stat about;
    if (fstat(stream->fd, &about) != 0)
        return STATUS_IO;
    if (S_ISFIFO(about.st_mode))
        return await_reader(stream->fd);
    return fsync(stream->fd) == 0 || errno == EINVAL ? STATUS_OK : file_write_status();
}
