#include "node/ctl/backup_rotation.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "node/backup/backup_file.h"
#include "node/base/directory.h"

#define NAME_FORMAT     "cairn-%Y%m%dT%H%M%SZ.cairn"
#define DIGITS_3        "[0-9][0-9][0-9]"
#define NAME_PATTERN    "cairn-[0-9][0-9]" DIGITS_3 DIGITS_3 "T" DIGITS_3 DIGITS_3 "Z.cairn"
#define PARTIAL_PATTERN NAME_PATTERN ".partial-" DIGITS_3 DIGITS_3 DIGITS_3

#define ABANDONED_S (24 * 3600)

static bool name_after(struct backup_rotation *rotation, time_t seconds)
{
    struct tm utc;
    errno = EOVERFLOW;
    if (gmtime_r(&seconds, &utc) == NULL ||
        strftime(rotation->name, sizeof rotation->name, NAME_FORMAT, &utc) == 0)
        return false;
    errno = ENAMETOOLONG;
    return (size_t)snprintf(rotation->path, sizeof rotation->path, "%s/%s", rotation->directory,
                            rotation->name) < sizeof rotation->path;
}

bool backup_rotation_init(struct backup_rotation *rotation, const char *directory)
{
    *rotation = (struct backup_rotation){.directory = directory};
    if (access(directory, F_OK) != 0 && directory_make(directory) != STATUS_OK)
        return false;
    /* The previous command may have begun in the same second. */
    while (name_after(rotation, time(NULL))) {
        if (access(rotation->path, F_OK) != 0)
            return true;
        (void)nanosleep(&(struct timespec){.tv_nsec = 100000000}, NULL);
    }
    return false;
}

static bool is_backup_of(int directory, const char *name, uint64_t cluster)
{
    struct backup_reader reader;
    const int fd = openat(directory, name, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    const bool matches =
        backup_reader_init(&reader, fd) == STATUS_OK && reader.head.cluster == cluster;
    (void)close(fd);
    return matches;
}

/* Must see the names newest first. *spare is the number of backups that may still be kept. */
static bool is_expired(int directory, const char *name, uint64_t cluster, uint32_t *spare)
{
    struct stat about;
    if (fstatat(directory, name, &about, AT_SYMLINK_NOFOLLOW) != 0 || !S_ISREG(about.st_mode))
        return false;
    if (fnmatch(PARTIAL_PATTERN, name, 0) == 0)
        return time(NULL) - about.st_mtime > ABANDONED_S;
    if (fnmatch(NAME_PATTERN, name, 0) != 0 || !is_backup_of(directory, name, cluster))
        return false;
    if (*spare == 0)
        return true;
    (*spare)--;
    return false;
}

static int newest_first(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*b)->d_name, (*a)->d_name);
}

bool backup_rotation_prune(const struct backup_rotation *rotation, uint64_t cluster, uint32_t keep,
                           json_t *deleted)
{
    struct dirent **entries = NULL;
    const int directory = open(rotation->directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0)
        return false;
    const int count = scandirat(directory, ".", &entries, NULL, newest_first);
    int failure = count < 0 ? errno : 0;
    uint32_t spare = keep - 1;
    for (int i = 0; i < count; i++) {
        const char *name = entries[i]->d_name;
        if (strcmp(name, rotation->name) < 0 && is_expired(directory, name, cluster, &spare)) {
            if (unlinkat(directory, name, 0) == 0)
                (void)json_array_append_new(deleted, json_string(name));
            else if (errno != ENOENT)
                failure = errno;
        }
        free(entries[i]);
    }
    free((void *)entries);
    (void)close(directory);
    errno = failure;
    return failure == 0;
}
