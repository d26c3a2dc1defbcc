#include "node/base/unfinished.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <signal.h>
#include <stddef.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/base/directory.h"

#define FD_PATH_BYTES 32

/* --- Temporary names -------------------------------------------------------------------------- */

/* Ctrl-C, a supervisor, and a terminal that is closed. */
static const int endings[] = {SIGINT, SIGTERM, SIGHUP};

#define ENDINGS (sizeof endings / sizeof endings[0])

/* The open files that have a temporary name. */
static struct unfinished *volatile named;

/* Removes the files, then lets the signal terminate the program. */
static void on_ending(int ending)
{
    for (const struct unfinished *file = named; file != NULL; file = file->next)
        (void)unlink(file->partial);
    (void)signal(ending, SIG_DFL);
    (void)raise(ending);
}

/* Signals that were ignored still are. */
static void handle(void (*handler)(int))
{
    for (size_t i = 0; i < ENDINGS; i++) {
        struct sigaction action;
        int failure = sigaction(endings[i], NULL, &action);
        if (failure == 0 && action.sa_handler != SIG_IGN) {
            action = (struct sigaction){.sa_handler = handler};
            failure = sigaction(endings[i], &action, NULL);
        }
        CHECK(failure == 0);
    }
}

/* The name differs from run to run, so one that a killed run has left is not in the way. */
static int open_named(struct unfinished *file, const char *path, mode_t mode)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now);
    const int length =
        snprintf(file->partial, sizeof file->partial, "%s.partial-%09ld", path, now.tv_nsec);
    errno = ENAMETOOLONG;
    const int fd = length > 0 && (size_t)length < sizeof file->partial
                       ? open(file->partial, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, mode)
                       : -1;
    if (fd < 0)
        return -1;
    file->next = named;
    named = file;
    handle(on_ending);
    return fd;
}

static void remove_name(struct unfinished *file)
{
    (void)unlink(file->partial);
    if (named == file)
        named = file->next;
    for (struct unfinished *before = named; before != NULL; before = before->next) {
        if (before->next == file)
            before->next = file->next;
    }
    if (named == NULL)
        handle(SIG_DFL);
}

/* A file system without hard links allows only a check that the name is still free. */
static bool link_named(const struct unfinished *file)
{
    if (link(file->partial, file->path) == 0)
        return true;
    if (errno != EEXIST && access(file->path, F_OK) != 0)
        return rename(file->partial, file->path) == 0;
    errno = EEXIST;
    return false;
}

/* --- No name ---------------------------------------------------------------------------------- */

static const char *path_of_fd(int fd, char ret_path[FD_PATH_BYTES])
{
    (void)snprintf(ret_path, FD_PATH_BYTES, "/proc/self/fd/%d", fd);
    return ret_path;
}

static const char *directory_of(const char *path, char ret_copy[PATH_MAX])
{
    (void)snprintf(ret_copy, PATH_MAX, "%s", path);
    return dirname(ret_copy);
}

/* Linking it later needs /proc. */
static int open_nameless(const char *path, mode_t mode)
{
    char copy[PATH_MAX], own[FD_PATH_BYTES];
    const int fd = open(directory_of(path, copy), O_TMPFILE | O_RDWR | O_CLOEXEC, mode);
    if (fd < 0 || access(path_of_fd(fd, own), F_OK) == 0)
        return fd;
    (void)close(fd);
    return -1;
}

static bool link_nameless(const struct unfinished *file)
{
    char own[FD_PATH_BYTES];
    return linkat(AT_FDCWD, path_of_fd(file->fd, own), AT_FDCWD, file->path, AT_SYMLINK_FOLLOW) ==
           0;
}

/* --- Both ------------------------------------------------------------------------------------- */

bool unfinished_open(struct unfinished *file, const char *path, mode_t mode)
{
    struct stat about;
    *file = (struct unfinished){.fd = -1};
    if (lstat(path, &about) == 0)
        errno = EEXIST;
    if (errno != ENOENT)
        return false;
    file->fd = open_nameless(path, mode);
    if (file->fd < 0)
        file->fd = open_named(file, path, mode);
    file->path = file->fd >= 0 ? path : NULL;
    return file->fd >= 0;
}

FILE *unfinished_stream(const struct unfinished *file)
{
    const int fd = fcntl(file->fd, F_DUPFD_CLOEXEC, 0);
    FILE *stream = fd >= 0 ? fdopen(fd, "w") : NULL;
    if (fd >= 0 && stream == NULL)
        (void)close(fd);
    return stream;
}

bool unfinished_publish(struct unfinished *file)
{
    char copy[PATH_MAX];
    if (fsync(file->fd) != 0 ||
        !(file->partial[0] != '\0' ? link_named(file) : link_nameless(file)))
        return false;
    if (directory_sync(directory_of(file->path, copy)) == STATUS_OK)
        return true;
    const int failure = errno;
    (void)unlink(file->path);
    errno = failure;
    return false;
}

void unfinished_close(struct unfinished *file)
{
    if (file->path == NULL)
        return;
    (void)close(file->fd);
    if (file->partial[0] != '\0')
        remove_name(file);
    file->path = NULL;
}
