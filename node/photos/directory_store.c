/* The photo store's back end for a directory, which nodes may share. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "node/base/directory.h"
#include "node/base/file_write.h"
#include "node/config/config.h"
#include "node/photos/store_backend.h"
#include "node/store/paced.h"

#define FOLDER_BYTES (CONFIG_LOCATION_MAX + 32)
#define PATH_BYTES   (FOLDER_BYTES + 2 * 256)

/* Another thread or node may remove an empty folder between its creation and its use. */
#define CREATE_TRIES 3

struct directory_store {
    struct photo_store store;
    struct write_budget *budget;
    bool create;
    char root[FOLDER_BYTES], folder[FOLDER_BYTES];
};

static struct directory_store *self_of(struct photo_store *store)
{
    return (struct directory_store *)store;
}

static void path_of(char path[PATH_BYTES], const struct directory_store *self, const char *key)
{
    (void)snprintf(path, PATH_BYTES, "%s/%s", self->folder, key);
}

static void folder_of(char path[PATH_BYTES], const struct directory_store *self, const char *key)
{
    (void)snprintf(path, PATH_BYTES, "%s/%.*s", self->folder, (int)strcspn(key, "/"), key);
}

/* Interprets errno. Without the root, a volume may be unmounted: then nothing is known to be
 * absent. */
static enum status fail(const struct directory_store *self, struct photo_error *error)
{
    if (errno != ENOENT)
        return photo_error_set(error, file_write_status(), strerror(errno));
    if (!self->create && access(self->root, F_OK) != 0)
        return photo_error_set(error, STATUS_IO, "its directory does not exist");
    return photo_error_set(error, STATUS_NOT_FOUND, "the file does not exist");
}

/* --- Writing ---------------------------------------------------------------------------------- */

static bool make_folder(const char *path)
{
    return mkdir(path, 0700) == 0 || errno == EEXIST;
}

/* Creates a file and the folders above it. A temporary file's `path` is a mkstemp() template. */
static int create_file(const struct directory_store *self, const char *key, bool temporary,
                       char path[PATH_BYTES])
{
    int fd = -1;
    for (int tries = 0; fd < 0 && tries < CREATE_TRIES && (tries == 0 || errno == ENOENT);
         tries++) {
        folder_of(path, self, key);
        if ((self->create && !make_folder(self->root)) || !make_folder(self->folder) ||
            !make_folder(path))
            return -1;
        (void)snprintf(path, PATH_BYTES, "%s/%s%s", self->folder, key,
                       temporary ? ".XXXXXX.tmp" : "");
        fd = temporary ? mkostemps(path, 4, O_CLOEXEC)
                       : open(path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
    }
    return fd;
}

/* Closes the file. */
static bool fill_file(const struct directory_store *self, int fd, const void *data, size_t bytes)
{
    struct paced paced = {.fd = fd, .budget = self->budget};
    const bool filled = file_write_all(fd, data, bytes) == STATUS_OK &&
                        paced_write_out(&paced, bytes) == STATUS_OK && fsync(fd) == 0;
    const int failure = errno;
    const bool closed = close(fd) == 0;
    errno = filled ? errno : failure;
    return filled && closed;
}

/* Folders that existed are fsynced too, since their creator may not have got that far. */
static bool sync_folders(const struct directory_store *self, const char *key)
{
    char folder[PATH_BYTES], above[PATH_BYTES];
    folder_of(folder, self, key);
    (void)snprintf(above, sizeof above, "%s/..", self->root);
    return directory_sync(folder) == STATUS_OK && directory_sync(self->folder) == STATUS_OK &&
           directory_sync(self->root) == STATUS_OK &&
           (!self->create || directory_sync(above) == STATUS_OK);
}

static enum status put(struct photo_store *store, const char *key, const void *data, size_t bytes,
                       struct photo_error *error)
{
    const struct directory_store *self = self_of(store);
    char written[PATH_BYTES], path[PATH_BYTES];
    path_of(path, self, key);
    const int fd = create_file(self, key, bytes > 0, written);
    if (fd >= 0 && (bytes == 0 ? close(fd) == 0
                               : fill_file(self, fd, data, bytes) && rename(written, path) == 0 &&
                                     sync_folders(self, key)))
        return STATUS_OK;
    const enum status status = fail(self, error);
    if (fd >= 0)
        (void)unlink(written);
    return status == STATUS_FULL ? status : STATUS_IO;
}

/* A deletion that a crash undoes is repeated by the collector, so it needs no fsync. */
static enum status remove_file(struct photo_store *store, const char *key,
                               struct photo_error *error)
{
    char path[PATH_BYTES];
    path_of(path, self_of(store), key);
    if (unlink(path) != 0)
        return fail(self_of(store), error);
    folder_of(path, self_of(store), key);
    (void)rmdir(path); /* if it is empty */
    return STATUS_OK;
}

/* --- Reading ---------------------------------------------------------------------------------- */

static enum status get(struct photo_store *store, const char *key, struct photo_content *content,
                       struct photo_error *error)
{
    char path[PATH_BYTES];
    path_of(path, self_of(store), key);
    FILE *file = fopen(path, "rbe");
    if (file == NULL)
        return fail(self_of(store), error);
    content->bytes = fread(content->data, 1, PHOTO_BYTES_MAX + 1, file);
    const enum status status = ferror(file) != 0 ? fail(self_of(store), error) : STATUS_OK;
    (void)fclose(file);
    return status;
}

static int by_name(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

static void free_entries(struct dirent **entries, int count)
{
    for (int i = 0; i < count; i++)
        free(entries[i]);
    free(entries);
}

/* Returns false, with errno set, if the folder exists but cannot be read. */
static bool list_folder(const struct directory_store *self, const char *name,
                        struct photo_listing *listing)
{
    char key[2 * 256], path[PATH_BYTES];
    struct dirent **entries = NULL;
    const size_t length = (size_t)snprintf(key, sizeof key, "%s/", name);
    if (name[0] == '.' || strncmp(key, listing->prefix, strnlen(listing->prefix, length)) != 0)
        return true;
    path_of(path, self, key);
    const int count = scandir(path, &entries, NULL, by_name);
    if (count < 0)
        return errno == ENOENT || errno == ENOTDIR;
    for (int i = 0; i < count; i++) {
        (void)snprintf(key + length, sizeof key - length, "%s", entries[i]->d_name);
        if (entries[i]->d_type != DT_DIR)
            photo_listing_offer(listing, key);
    }
    free_entries(entries, count);
    return true;
}

static enum status list(struct photo_store *store, struct photo_listing *listing,
                        struct photo_error *error)
{
    const struct directory_store *self = self_of(store);
    struct dirent **entries = NULL;
    const int count = scandir(self->folder, &entries, NULL, by_name);
    enum status status = count < 0 ? fail(self, error) : STATUS_OK;
    for (int i = 0; i < count && status == STATUS_OK && !listing->ended; i++) {
        if (!list_folder(self, entries[i]->d_name, listing))
            status = fail(self, error);
    }
    free_entries(entries, count);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

/* Some network file systems report no size. */
static uint64_t free_bytes(const struct photo_store *store)
{
    struct statvfs about;
    if (statvfs(((const struct directory_store *)store)->root, &about) != 0 || about.f_blocks == 0)
        return UINT64_MAX;
    return (uint64_t)about.f_bavail * about.f_frsize;
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

static void destroy(struct photo_store *store)
{
    write_budget_free(self_of(store)->budget);
    free(store);
}

struct photo_store *directory_store_new(const struct photo_store_settings *settings,
                                        const char *folder)
{
    static const struct store_backend backend = {put, get, remove_file, list, free_bytes, destroy};
    struct directory_store *self = calloc(1, sizeof *self);
    if (self == NULL)
        return NULL;
    self->store.backend = &backend;
    self->budget = write_budget_share(settings->budget);
    self->create = settings->create;
    (void)snprintf(self->root, sizeof self->root, "%s", settings->location);
    (void)snprintf(self->folder, sizeof self->folder, "%s", folder);
    return &self->store;
}
