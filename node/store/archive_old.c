/* Retention: deletes expired archive files. */
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/store/archive_file.h"
#include "node/store/archive_folder.h"
#include "node/store/archive_parts.h"

#define PARTIAL_ENDING ".partial"

struct scan {
    const struct archive_retention *look;
    bool ours; /* the current folder is this node's */
    bool ended;
    uint32_t removed;
    int why; /* errno of the first failure */
};

static void note_failure(struct scan *scan)
{
    if (scan->why == 0)
        scan->why = errno;
}

static void remove_file(struct scan *scan, const char *path)
{
    if (unlink(path) == 0)
        scan->removed++;
    else if (errno != ENOENT) /* another node deleted it first */
        note_failure(scan);
}

static bool is_expired(const struct scan *scan, uint64_t since_us, uint32_t days)
{
    return since_us + days * ARCHIVE_DAY_US <= scan->look->now_us;
}

/* Uses the time at which the file was created or linked. */
static bool is_made_before(const struct scan *scan, const char *path, uint32_t days)
{
    struct stat about;
    return stat(path, &about) == 0 && about.st_ctim.tv_sec >= 0 &&
           is_expired(scan, (uint64_t)about.st_ctim.tv_sec * 1000000, days);
}

/* The run's first readable log file decides. This node's folder uses the current retention, other
 * folders the one recorded in the file. If no file is readable, the age and the recorded retention
 * are unknown: our own run expires by file time, and other nodes' runs are kept because a newer
 * release may have written them. */
static bool run_is_expired(const struct scan *scan, const struct archive_item *items, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct archive_reader reader;
        if (items[i].name.kind != ARCHIVE_LOG)
            continue;
        const bool read = archive_reader_open(&reader, items[i].path) == STATUS_OK;
        const struct archive_head head = reader.head;
        archive_reader_close(&reader);
        if (read && head.begins_us > 0)
            return is_expired(scan, head.begins_us,
                              scan->ours ? scan->look->keep_days : head.keep_days);
    }
    return scan->ours && is_made_before(scan, items[0].path, scan->look->keep_days);
}

/* A run extends to the next base or the next group. */
static size_t run_length(const struct archive_item *items, size_t count)
{
    size_t length = 1;
    while (length < count && items[length].name.group == items[0].name.group &&
           items[length].name.kind != ARCHIVE_BASE)
        length++;
    return length;
}

static void scan_runs(struct scan *scan, const struct archive_list *list)
{
    const struct archive_retention *look = scan->look;
    size_t length = 0;
    for (size_t i = 0; i < list->count; i += length) {
        scan->ended = look->go_on != NULL && !look->go_on(look->context);
        if (scan->ended)
            return;
        length = run_length(&list->items[i], list->count - i);
        if (!run_is_expired(scan, &list->items[i], length))
            continue;
        for (size_t j = i; j < i + length; j++)
            remove_file(scan, list->items[j].path);
    }
}

/* A partial file that is a day old has been abandoned. */
static void scan_partial(struct scan *scan, const char *folder, const char *name)
{
    char whole[ARCHIVE_NAME_BYTES];
    char path[PATH_MAX];
    struct archive_name parts;
    const size_t length = strlen(name);
    const size_t ending = sizeof PARTIAL_ENDING - 1;
    if (length <= ending || length - ending >= sizeof whole ||
        strcmp(name + length - ending, PARTIAL_ENDING) != 0)
        return;
    memcpy(whole, name, length - ending);
    whole[length - ending] = '\0';
    const int used = snprintf(path, sizeof path, "%s/%s", folder, name);
    if (archive_name_read(whole, &parts) && used > 0 && (size_t)used < sizeof path &&
        is_made_before(scan, path, 1))
        remove_file(scan, path);
}

static void scan_folder(struct scan *scan, const char *path)
{
    struct archive_list list = {0};
    DIR *folder = opendir(path);
    if (folder == NULL || archive_list_add(&list, path, 0) != STATUS_OK) {
        /* A node that runs as another user cleans its own folder. */
        if (errno != EACCES && errno != ENOENT)
            note_failure(scan);
    } else {
        const struct dirent *entry = NULL;
        while ((entry = readdir(folder)) != NULL)
            scan_partial(scan, path, entry->d_name);
        scan_runs(scan, &list);
    }
    if (folder != NULL)
        (void)closedir(folder);
    archive_list_free(&list);
}

enum status archive_remove_old(const struct archive_retention *look, uint32_t *ret_removed)
{
    struct scan scan = {.look = look};
    DIR *folders = opendir(look->directory);
    if (folders == NULL)
        return STATUS_IO;
    const struct dirent *entry = NULL;
    while (!scan.ended && (entry = readdir(folders)) != NULL) {
        char path[PATH_MAX];
        uint64_t cluster = 0;
        uint64_t whose = 0;
        const int used = snprintf(path, sizeof path, "%s/%s", look->directory, entry->d_name);
        if (archive_folder_read(entry->d_name, &cluster, &whose) && used > 0 &&
            (size_t)used < sizeof path) {
            scan.ours = whose == look->node;
            scan_folder(&scan, path);
        }
    }
    (void)closedir(folders);
    *ret_removed = scan.removed;
    errno = scan.why;
    return scan.why == 0 ? STATUS_OK : STATUS_IO;
}
