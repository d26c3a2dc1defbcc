#include "node/store/archive_folder.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"

/* --- Names ------------------------------------------------------------------------------------ */

void archive_name_write(char text[ARCHIVE_NAME_BYTES], const struct archive_name *name)
{
    if (name->kind == ARCHIVE_BASE)
        (void)snprintf(text, ARCHIVE_NAME_BYTES, "%08" PRIx32 "-%016" PRIx64 ".snapshot",
                       name->group, name->last);
    else
        (void)snprintf(text, ARCHIVE_NAME_BYTES, "%08" PRIx32 "-%016" PRIx64 "-%016" PRIx64 ".log",
                       name->group, name->first, name->last);
}

bool archive_name_read(const char *text, struct archive_name *ret_name)
{
    struct archive_name name = {.kind = ARCHIVE_LOG};
    char again[ARCHIVE_NAME_BYTES];
    const int parts =
        sscanf(text, "%8" SCNx32 "-%16" SCNx64 "-%16" SCNx64, &name.group, &name.first, &name.last);
    if (parts == 2) {
        name.kind = ARCHIVE_BASE;
        name.last = name.first;
        name.first++;
    }
    if (parts < 2 || name.first == 0 || name.last == UINT64_MAX ||
        (parts == 3 && name.first > name.last))
        return false;
    archive_name_write(again, &name);
    if (strcmp(text, again) != 0)
        return false;
    *ret_name = name;
    return true;
}

void archive_folder_write(char text[ARCHIVE_NAME_BYTES], uint64_t cluster, uint64_t node)
{
    (void)snprintf(text, ARCHIVE_NAME_BYTES, "%016" PRIx64 "-%016" PRIx64, cluster, node);
}

bool archive_folder_read(const char *text, uint64_t *ret_cluster, uint64_t *ret_node)
{
    uint64_t cluster = 0;
    uint64_t node = 0;
    char again[ARCHIVE_NAME_BYTES];
    if (sscanf(text, "%16" SCNx64 "-%16" SCNx64, &cluster, &node) != 2)
        return false;
    archive_folder_write(again, cluster, node);
    if (strcmp(text, again) != 0)
        return false;
    *ret_cluster = cluster;
    *ret_node = node;
    return true;
}

/* --- Listing ---------------------------------------------------------------------------------- */

static char *join(const char *directory, const char *name)
{
    const size_t bytes = strlen(directory) + strlen(name) + 2;
    char *path = malloc(bytes);
    if (path != NULL)
        (void)snprintf(path, bytes, "%s/%s", directory, name);
    return path;
}

static enum status add(struct archive_list *list, const char *directory, const char *text,
                       const struct archive_name *name)
{
    struct archive_item *items =
        array_reserve(list->items, sizeof *items, list->count, &list->capacity, 64);
    if (items == NULL)
        return STATUS_NO_MEMORY;
    list->items = items;
    char *path = join(directory, text);
    if (path == NULL)
        return STATUS_NO_MEMORY;
    list->items[list->count++] = (struct archive_item){.name = *name, .path = path};
    return STATUS_OK;
}

static enum status add_folder(struct archive_list *list, const char *path)
{
    DIR *folder = opendir(path);
    if (folder == NULL)
        return STATUS_IO;
    enum status status = STATUS_OK;
    const struct dirent *entry = NULL;
    while (status == STATUS_OK && (entry = readdir(folder)) != NULL) {
        struct archive_name name;
        if (archive_name_read(entry->d_name, &name))
            status = add(list, path, entry->d_name, &name);
    }
    (void)closedir(folder);
    return status;
}

static enum status add_nodes(struct archive_list *list, const char *directory, uint64_t cluster)
{
    DIR *folder = opendir(directory);
    if (folder == NULL)
        return STATUS_IO;
    enum status status = STATUS_OK;
    const struct dirent *entry = NULL;
    while (status == STATUS_OK && (entry = readdir(folder)) != NULL) {
        uint64_t whose = 0;
        uint64_t node = 0;
        if (!archive_folder_read(entry->d_name, &whose, &node) || whose != cluster)
            continue;
        char *path = join(directory, entry->d_name);
        status = path != NULL ? add_folder(list, path) : STATUS_NO_MEMORY;
        free(path);
    }
    (void)closedir(folder);
    return status;
}

static int compare(const void *a, const void *b)
{
    const struct archive_name *one = &((const struct archive_item *)a)->name;
    const struct archive_name *other = &((const struct archive_item *)b)->name;
    if (one->group != other->group)
        return one->group < other->group ? -1 : 1;
    if (one->first != other->first)
        return one->first < other->first ? -1 : 1;
    if (one->kind != other->kind)
        return one->kind < other->kind ? -1 : 1;
    return (one->last > other->last) - (one->last < other->last);
}

static void shorten(struct archive_list *list, size_t count)
{
    while (list->count > count)
        free(list->items[--list->count].path);
}

enum status archive_list_add(struct archive_list *list, const char *directory, uint64_t cluster)
{
    const size_t before = list->count;
    enum status status = add_folder(list, directory);
    if (status == STATUS_OK)
        status = add_nodes(list, directory, cluster);
    if (status != STATUS_OK) {
        const int why = errno;
        shorten(list, before);
        errno = why;
        return status;
    }
    if (list->count > 1)
        qsort(list->items, list->count, sizeof *list->items, compare);
    return STATUS_OK;
}

void archive_list_free(struct archive_list *list)
{
    shorten(list, 0);
    free(list->items);
    *list = (struct archive_list){0};
}
