#include "node/relay/position_file.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <jansson.h>

#include "cluster/base/check.h"
#include "node/base/file_write.h"

#define MODE 0600

#define RESTORED "restored-" /* id prefix of `restored` events */

enum status position_file_open(struct position_file *ret_file, const char *path, const char *hunt)
{
    char dead[PATH_MAX];
    if (snprintf(dead, sizeof dead, "%s.dead", path) >= (int)sizeof dead) {
        errno = ENAMETOOLONG;
        return STATUS_IO;
    }
    const int fd = open(dead, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, MODE);
    if (fd < 0)
        return STATUS_IO;
    if (flock(fd, LOCK_EX | LOCK_NB) != 0) {
        const int error = errno;
        (void)close(fd);
        errno = error;
        return error == EWOULDBLOCK ? STATUS_CONFLICT : STATUS_IO;
    }
    *ret_file = (struct position_file){.path = path, .hunt = hunt, .dead = fd};
    memcpy(ret_file->dead_path, dead, sizeof dead);
    return STATUS_OK;
}

static bool read_position(const json_t *value, const char *hunt, struct relay_position *position)
{
    const char *whose = json_string_value(json_object_get(value, "hunt"));
    const char *cursor = json_string_value(json_object_get(value, "cursor"));
    json_t *last = json_object_get(value, "last");
    const char *range;
    json_t *stamp;
    if (whose == NULL || strcmp(whose, hunt) != 0 || cursor == NULL ||
        (cursor[0] != '\0' && !cursor_is_valid(cursor)))
        return false;
    position_set_cursor(position, cursor);
    json_object_foreach(last, range, stamp)
    {
        const unsigned long number = strtoul(range, NULL, 10);
        const char *digits = json_string_value(stamp);
        if (number >= RANGES_MAX || digits == NULL)
            return false;
        position->last[number] = strtoull(digits, NULL, 10);
    }
    return true;
}

enum status position_file_read(const struct position_file *file,
                               struct relay_position *ret_position)
{
    FILE *stream = fopen(file->path, "re");
    if (stream == NULL)
        return errno == ENOENT ? STATUS_NOT_FOUND : STATUS_IO;
    json_t *value = json_loadf(stream, 0, NULL);
    (void)fclose(stream);
    const bool valid = read_position(value, file->hunt, ret_position);
    json_decref(value);
    return valid ? STATUS_OK : STATUS_INVALID;
}

/* Returns NULL if out of memory. */
static char *position_text(const struct position_file *file, const struct relay_position *position)
{
    json_t *last = json_object();
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        char key[16], digits[24];
        if (position->last[range] == 0)
            continue;
        (void)snprintf(key, sizeof key, "%" PRIu32, range);
        (void)snprintf(digits, sizeof digits, "%" PRIu64, position->last[range]);
        (void)json_object_set_new(last, key, json_string(digits));
    }
    json_t *value =
        json_pack("{s:s, s:s, s:o}", "hunt", file->hunt, "cursor", position->cursor, "last", last);
    char *text = json_dumps(value, JSON_COMPACT);
    json_decref(value);
    return text;
}

static bool write_whole(int fd, const char *text)
{
    return file_write_all(fd, text, strlen(text)) == STATUS_OK;
}

/* A rename is durable only after an fsync of the directory. */
static bool sync_folder(const char *path)
{
    char copy[PATH_MAX];
    (void)snprintf(copy, sizeof copy, "%s", path);
    const int fd = open(dirname(copy), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0)
        return false;
    const bool synced = fsync(fd) == 0;
    (void)close(fd);
    return synced;
}

enum status position_file_write(const struct position_file *file,
                                const struct relay_position *position)
{
    char next[PATH_MAX];
    (void)snprintf(next, sizeof next, "%s.new", file->path);
    char *text = position_text(file, position);
    if (text == NULL)
        return STATUS_NO_MEMORY;
    const int fd = open(next, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, MODE);
    bool written = fd >= 0 && write_whole(fd, text) && write_whole(fd, "\n") && fsync(fd) == 0;
    free(text);
    if (fd >= 0 && close(fd) != 0)
        written = false;
    if (written)
        written = rename(next, file->path) == 0 && sync_folder(file->path);
    return written ? STATUS_OK : STATUS_IO;
}

enum status position_file_add_dead_letter(const struct position_file *file, const char *id,
                                          const char *why, const char *body)
{
    json_t *text = json_string(why); /* untrusted text */
    char *quoted = json_dumps(text, JSON_ENCODE_ANY), *line = NULL;
    json_decref(text);
    const int length = asprintf(&line, "{\"id\":\"%s\",\"why\":%s,\"body\":%s}\n", id,
                                quoted != NULL ? quoted : "\"\"", body);
    free(quoted);
    if (length < 0)
        return STATUS_NO_MEMORY;
    const bool written = write_whole(file->dead, line) && fdatasync(file->dead) == 0;
    free(line);
    return written ? STATUS_OK : STATUS_IO;
}

enum status position_file_seal(const struct position_file *file, const char *id)
{
    struct stat about;
    CHECK(strncmp(id, RESTORED, strlen(RESTORED)) == 0);
    if (fstat(file->dead, &about) != 0)
        return STATUS_IO;
    return about.st_size == 0 ? STATUS_OK
                              : position_file_add_dead_letter(
                                    file, id, "all that stands above was told again", "{}");
}

/* Parses a line of the dead-letter file. Returns false if it is malformed. */
static bool read_dead(char *line, char ret_id[EVENT_ID_BYTES], char **ret_body)
{
    static const char before[] = "{\"id\":\"", between[] = ",\"body\":";
    char *body = strstr(line, between), *end = strrchr(line, '}');
    const char *id = line + strlen(before);
    if (strncmp(line, before, strlen(before)) != 0 || body == NULL || end < body ||
        strcspn(id, "\"") >= EVENT_ID_BYTES)
        return false;
    (void)snprintf(ret_id, EVENT_ID_BYTES, "%.*s", (int)strcspn(id, "\""), id);
    *end = '\0';
    *ret_body = body + strlen(between);
    return true;
}

/* Seeks past the last marker written by position_file_seal. */
static bool pass_sealed(FILE *dead)
{
    char *line = NULL, *body;
    size_t capacity = 0;
    long behind = 0;
    while (getline(&line, &capacity, dead) >= 0) {
        char id[EVENT_ID_BYTES];
        if (read_dead(line, id, &body) && strncmp(id, RESTORED, strlen(RESTORED)) == 0)
            behind = ftell(dead);
    }
    free(line);
    return ferror(dead) == 0 && fseek(dead, behind, SEEK_SET) == 0;
}

/* Offers each dead letter, and copies those that are not delivered to `left`. */
static bool offer(FILE *dead, int left, position_file_deliver_fn *deliver, void *context)
{
    char *line = NULL, *copy = NULL, *body;
    size_t capacity = 0;
    bool written = true;
    enum position_file_delivery delivery = POSITION_FILE_LEFT;
    while (written && getline(&line, &capacity, dead) >= 0) {
        char id[EVENT_ID_BYTES];
        free(copy);
        copy = strdup(line);
        written = copy != NULL;
        if (written && delivery != POSITION_FILE_LEFT_ALL)
            delivery = read_dead(line, id, &body) ? deliver(context, id, body) : POSITION_FILE_LEFT;
        if (written && delivery != POSITION_FILE_DELIVERED)
            written = write_whole(left, copy);
    }
    free(line);
    free(copy);
    return written && ferror(dead) == 0;
}

/* The old file stays locked, for any process that has already opened it. */
enum status position_file_redeliver(struct position_file *file, position_file_deliver_fn *deliver,
                                    void *context)
{
    char next[PATH_MAX + 8];
    (void)snprintf(next, sizeof next, "%s.new", file->dead_path);
    FILE *dead = fopen(file->dead_path, "re");
    if (dead == NULL)
        return STATUS_IO;
    const int left = open(next, O_WRONLY | O_APPEND | O_CREAT | O_TRUNC | O_CLOEXEC, MODE);
    const bool written = left >= 0 && flock(left, LOCK_EX | LOCK_NB) == 0 && pass_sealed(dead) &&
                         offer(dead, left, deliver, context) && fsync(left) == 0 &&
                         rename(next, file->dead_path) == 0 && sync_folder(file->dead_path);
    (void)fclose(dead);
    if (written)
        file->dead = left;
    else if (left >= 0)
        (void)close(left);
    return written ? STATUS_OK : STATUS_IO;
}
