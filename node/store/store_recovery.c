/* Telling a torn write from corruption.
 *
 * The end of a log can be unreadable for two reasons, which need opposite handling. If the process
 * or the machine crashed during a write, that write was never acknowledged and is discarded. If
 * bytes changed after they were synced and acknowledged, discarding them would lose claims and,
 * worse, make this replica forget a vote or an entry that it confirmed, so the node must not start.
 * RocksDB cannot tell the two apart. A flipped bit in a record's length near the end of the file
 * makes the record look truncated, and all later records vanish silently. Its strictest mode
 * rejects a harmless torn tail, yet misses some corruption, such as a page of zeros in the middle.
 *
 * The writer (store_write.c) guarantees:
 *
 *   1. One write is one log record: all queued turns, then a marker as its last operation.
 *   2. A write starts only after the previous fsync has succeeded, and none starts after a
 *      failure. So only the last write can be incomplete; all earlier ones were acknowledged.
 *   3. Files are not recycled. A byte that did not reach the disk is past the end of the file,
 *      zero, or still fill (store_fill.h).
 *   4. The marker, and so the write, ends with a magic string without zeros. Writes are
 *      numbered, so the markers in a file are consecutive.
 *
 * The check ignores each file's trailing fill and any zeros after it (ext4 may store a file's new
 * length before its data), and parses the rest strictly from the start. What follows the point
 * where parsing stops is a torn tail only if both of these hold:
 *
 * - The data shows that the end of the write is missing: a fragment that is valid at this position
 *   extends past the end of the file, or into zeros that continue to the end of the file; or a
 *   sector is still fill, whatever follows it. A complete fragment with a wrong checksum is
 *   corruption. So is one that seems to extend past the end although a shorter length matches its
 *   checksum, because then the length has changed.
 * - No valid marker follows, in this file or a later one. The marker is written last, so a write
 *   with a marker was complete, and unreadable data before it is corruption. Corruption can hide
 *   record boundaries, so markers are searched for byte by byte, skipping the headers at block
 *   starts. Only a write that lacks a sector may have its own marker, as the last thing in the
 *   file. That marker must have the next number: with a higher one, the missing sectors held
 *   complete, acknowledged writes.
 *
 * Numbers may skip only writes that are in RocksDB's tables, since it deletes flushed logs in any
 * order. Any other gap between two logs means that the older one has lost its end.
 *
 * A torn tail is truncated here. RocksDB then opens in its strictest mode as a second check, and
 * must recover every remaining byte. The third check follows: the newest marker in the database
 * must not be older than the newest one seen here.
 *
 * False positive: after a power loss, a write whose later part reached the disk while an earlier
 * part reads as zeros. That needs a write beyond the synced fill: one of the first two in a file,
 * one of tens of kilobytes, or any before level 5. It costs a rebuild, never a claim.
 *
 * Undetectable here: a newest log that lost its end (truncated, or turned into zeros or fill) or
 * sectors of its last write after they were acknowledged, and an intact older copy of the
 * directory.
 *
 * The manifest lists the live tables and logs. It has the same framing and is parsed the same way,
 * but a torn tail is left to RocksDB, which syncs the manifest before relying on it. A missing
 * CURRENT beside logs or tables is corruption too: RocksDB would create an empty database. */
#include "node/store/store_recovery.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/store/store_fill.h"
#include "node/store/store_format.h"
#include "node/store/store_framing.h"
#include "node/store/store_parts.h"

#define LOG_FILES_MAX   256
#define FILE_NAME_MAX   64
#define EMPTY_BATCH     12 /* size of the empty batch that RocksDB itself writes */
#define BYTES_READ_ONCE (UINT32_C(1) << 20)

static_assert(FRAMING_TAIL_BYTES == STORE_MARKER_BYTES, "a record's tail is its marker");

struct log_file {
    uint64_t number;
    uint64_t size;
    uint64_t whole; /* length to truncate to; equal to `size` if intact */
};

struct verifier {
    const char *path;
    store_flushed_fn *flushed;
    struct store_error *error;
    struct framing_crc crc;
    struct log_file logs[LOG_FILES_MAX];
    size_t logs_count;
    bool tables_found;
    bool current_found;
    bool torn; /* an unfinished write was found in this log or an earlier one */
    uint64_t last_write;
};

struct file_bytes {
    uint8_t *data;
    size_t size;
};

static enum status refuse(struct verifier *verifier, const char *name, size_t at, const char *fault)
{
    store_explain(
        verifier->error,
        "%s/%s is damaged at byte %zu (%s): acknowledged writes may be lost. Do not use "
        "it: rebuild this node from its peers by starting it with an empty data directory.",
        verifier->path, name, at, fault);
    return STATUS_CORRUPT;
}

static enum status io_failure(struct verifier *verifier, const char *name)
{
    store_explain(verifier->error, "%s/%s: %s", verifier->path, name, strerror(errno));
    return STATUS_IO;
}

static bool file_path(char path[PATH_MAX], const struct verifier *verifier, const char *name)
{
    const int length = snprintf(path, PATH_MAX, "%s/%s", verifier->path, name);
    return length > 0 && length < PATH_MAX;
}

static void log_name(char name[FILE_NAME_MAX], uint64_t number)
{
    (void)snprintf(name, FILE_NAME_MAX, "%06" PRIu64 ".log", number);
}

static bool read_all(int fd, struct file_bytes *bytes)
{
    size_t at = 0;
    while (at < bytes->size) {
        const size_t left = bytes->size - at;
        const ssize_t got =
            read(fd, bytes->data + at, left < BYTES_READ_ONCE ? left : BYTES_READ_ONCE);
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return false;
        if (got == 0)
            break;
        at += (size_t)got;
    }
    bytes->size = at;
    return true;
}

/* The caller frees the data. */
static enum status file_read(struct verifier *verifier, const char *name,
                             struct file_bytes *ret_bytes)
{
    char path[PATH_MAX];
    if (!file_path(path, verifier, name))
        return STATUS_TOO_LARGE;
    enum status status = STATUS_OK;
    struct file_bytes bytes = {0};
    struct stat about;
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &about) != 0) {
        status = io_failure(verifier, name);
        goto out;
    }
    bytes.size = (size_t)about.st_size;
    bytes.data = malloc(bytes.size + 1);
    if (bytes.data == NULL) {
        status = STATUS_NO_MEMORY;
        goto out;
    }
    if (!read_all(fd, &bytes)) {
        status = io_failure(verifier, name);
        goto out;
    }
    *ret_bytes = bytes;
    bytes.data = NULL;
out:
    free(bytes.data);
    if (fd >= 0)
        (void)close(fd);
    return status;
}

/* Copies the rest of a file without the headers at block starts, so that data which spans blocks is
 * contiguous. Of a multi-fragment record, this removes every header but the first. */
static size_t join_blocks(uint8_t *joined, const struct file_bytes *bytes, size_t from)
{
    size_t used = 0;
    while (from < bytes->size) {
        size_t block_end = from - from % FRAMING_BLOCK_BYTES + FRAMING_BLOCK_BYTES;
        if (block_end > bytes->size)
            block_end = bytes->size;
        if (from % FRAMING_BLOCK_BYTES == 0)
            from += FRAMING_HEADER_BYTES;
        if (from < block_end) {
            memcpy(joined + used, bytes->data + from, block_end - from);
            used += block_end - from;
        }
        from = block_end;
    }
    return used;
}

/* The first valid marker after `from`. */
struct found_marker {
    uint64_t number;
    bool last; /* only zeros follow it */
};

/* STATUS_NOT_FOUND: there is none; STATUS_NO_MEMORY. */
static enum status marker_find(const struct file_bytes *bytes, size_t from,
                               struct found_marker *ret_marker)
{
    const size_t word = strlen(STORE_MARKER_WORD);
    uint8_t *joined = malloc(bytes->size - from + 1);
    if (joined == NULL)
        return STATUS_NO_MEMORY;
    const uint8_t *at = joined;
    const uint8_t *end = joined + join_blocks(joined, bytes, from);
    while (end > joined && end[-1] == 0)
        end--;
    enum status status = STATUS_NOT_FOUND;
    while (status == STATUS_NOT_FOUND) {
        at = memmem(at, (size_t)(end - at), STORE_MARKER_WORD, word);
        if (at == NULL)
            break;
        at += word;
        ret_marker->last = at == end;
        if (at - joined >= STORE_MARKER_BYTES &&
            store_marker_read(&ret_marker->number, at - STORE_MARKER_BYTES) == STATUS_OK)
            status = STATUS_OK;
    }
    free(joined);
    return status;
}

/* Fails unless every write before this one is in the logs read so far, or in the tables. */
static enum status check_gap(struct verifier *verifier, const char *name, size_t at,
                             uint64_t number)
{
    uint64_t flushed = 0;
    if (number <= verifier->last_write + 1)
        return STATUS_OK;
    const enum status status = verifier->flushed(verifier->path, &flushed, verifier->error);
    if (status != STATUS_OK || number <= flushed + 1)
        return status;
    return refuse(verifier, name, at, "complete writes are missing here");
}

/* Checks the complete record at `at`, which must end with a marker or be RocksDB's empty batch.
 * *previous is the number of the previous write in this log; 0 if none. */
static enum status check_record(struct verifier *verifier, const struct log_file *log,
                                const struct framing_record *record, size_t at, uint64_t *previous)
{
    char name[FILE_NAME_MAX];
    uint64_t number = 0;
    log_name(name, log->number);
    if (record->bytes == EMPTY_BATCH)
        return STATUS_OK;
    if (record->bytes < STORE_MARKER_BYTES || store_marker_read(&number, record->tail) != STATUS_OK)
        return refuse(verifier, name, at, "a record has no marker");
    if (verifier->torn)
        return refuse(verifier, name, at, "a complete write follows an unfinished one");
    if (number <= verifier->last_write || (*previous != 0 && number != *previous + 1))
        return refuse(verifier, name, at, "writes are missing or out of order");
    const enum status status =
        log > verifier->logs ? check_gap(verifier, name, at, number) : STATUS_OK;
    *previous = number;
    verifier->last_write = number;
    return status;
}

/* Returns true if a sector of the unreadable tail was never written. The first sector may hold so
 * few bytes of the write that they match the fill by chance, so then they must be the only
 * error. */
static bool lacks_sector(const struct file_bytes *written, const struct framing *framing)
{
    const size_t first = store_fill_rest(written->data, framing->at, written->size);
    return store_fill_between(written->data, framing->at, written->size) ||
           (first > 0 && framing_intact_after(framing, first));
}

/* Classifies an unreadable tail. `written` is the file without its trailing fill. */
static enum status check_tail(struct verifier *verifier, struct log_file *log,
                              const struct file_bytes *written, const struct framing *framing,
                              enum framing_end end)
{
    char name[FILE_NAME_MAX];
    log_name(name, log->number);
    const bool unfinished = lacks_sector(written, framing);
    if (!unfinished && end == FRAMING_DAMAGED)
        return refuse(verifier, name, framing->at, framing->fault);
    struct found_marker marker;
    enum status status = marker_find(written, framing->whole, &marker);
    if (status == STATUS_OK && !(unfinished && marker.last))
        return refuse(verifier, name, framing->at, "a complete write follows this position");
    if (status == STATUS_OK)
        status = check_gap(verifier, name, framing->at, marker.number);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND)
        return status;
    verifier->torn = verifier->torn || framing->whole < framing->data_end;
    log->whole = framing->whole;
    return STATUS_OK;
}

/* `bytes` ends with the last sector that was written to. */
static enum status check_log_bytes(struct verifier *verifier, struct log_file *log,
                                   const struct file_bytes *bytes)
{
    struct framing framing;
    framing_init(&framing, &verifier->crc, bytes->data, bytes->size);
    struct framing_record record;
    uint64_t previous = 0;
    enum framing_end end;
    size_t begin = 0;
    while ((end = framing_next(&framing, &record)) == FRAMING_MORE) {
        const enum status status = check_record(verifier, log, &record, begin, &previous);
        if (status != STATUS_OK)
            return status;
        begin = framing.at;
    }
    const struct file_bytes written = {.data = bytes->data,
                                       .size = store_fill_begin(bytes->data, bytes->size)};
    log->whole = end == FRAMING_CLEAN ? bytes->size : framing.whole;
    if (end == FRAMING_CLEAN || written.size <= framing.whole)
        return STATUS_OK;
    return check_tail(verifier, log, &written, &framing, end);
}

static enum status check_log(struct verifier *verifier, struct log_file *log)
{
    char name[FILE_NAME_MAX];
    log_name(name, log->number);
    struct file_bytes bytes = {0};
    enum status status = file_read(verifier, name, &bytes);
    if (status == STATUS_OK) {
        log->size = bytes.size;
        bytes.size = store_fill_sectors(bytes.data, bytes.size);
        status = check_log_bytes(verifier, log, &bytes);
    }
    free(bytes.data);
    return status;
}

static enum status check_manifest(struct verifier *verifier)
{
    struct file_bytes current = {0};
    struct file_bytes manifest = {0};
    char name[FILE_NAME_MAX] = "";
    enum status status = file_read(verifier, "CURRENT", &current);
    if (status != STATUS_OK)
        return status;
    const size_t length = current.size > 0 ? current.size - 1 : 0;
    if (length == 0 || length >= sizeof name || current.data[length] != '\n' ||
        memchr(current.data, '/', length) != NULL) {
        status = refuse(verifier, "CURRENT", 0, "it names no manifest");
        goto out;
    }
    memcpy(name, current.data, length);
    status = file_read(verifier, name, &manifest);
    if (status != STATUS_OK)
        goto out;
    struct framing framing;
    framing_init(&framing, &verifier->crc, manifest.data, manifest.size);
    struct framing_record record;
    enum framing_end end;
    do {
        end = framing_next(&framing, &record);
    } while (end == FRAMING_MORE);
    if (end == FRAMING_DAMAGED)
        status = refuse(verifier, name, framing.at, framing.fault);
out:
    free(manifest.data);
    free(current.data);
    return status;
}

static bool name_ends(const char *name, const char *ending)
{
    const size_t length = strlen(name);
    const size_t ending_length = strlen(ending);
    return length >= ending_length && strcmp(name + length - ending_length, ending) == 0;
}

static enum status note_file(struct verifier *verifier, const char *name)
{
    if (strcmp(name, "CURRENT") == 0)
        verifier->current_found = true;
    if (name_ends(name, ".sst"))
        verifier->tables_found = true;
    char *rest = NULL;
    errno = 0;
    const unsigned long long number = strtoull(name, &rest, 10);
    if (errno != 0 || rest == name || strcmp(rest, ".log") != 0)
        return STATUS_OK;
    if (verifier->logs_count == LOG_FILES_MAX) {
        store_explain(verifier->error, "%s: more than %d log files", verifier->path, LOG_FILES_MAX);
        return STATUS_TOO_LARGE;
    }
    verifier->logs[verifier->logs_count++].number = number;
    return STATUS_OK;
}

static int compare_logs(const void *a, const void *b)
{
    const struct log_file *left = a;
    const struct log_file *right = b;
    return (left->number > right->number) - (left->number < right->number);
}

static enum status list_files(struct verifier *verifier)
{
    DIR *directory = opendir(verifier->path);
    if (directory == NULL)
        return io_failure(verifier, ".");
    enum status status = STATUS_OK;
    const struct dirent *entry = NULL;
    errno = 0;
    while (status == STATUS_OK && (entry = readdir(directory)) != NULL) {
        status = note_file(verifier, entry->d_name);
        errno = 0;
    }
    if (status == STATUS_OK && errno != 0)
        status = io_failure(verifier, ".");
    (void)closedir(directory);
    qsort(verifier->logs, verifier->logs_count, sizeof verifier->logs[0], compare_logs);
    return status;
}

static enum status check_all(struct verifier *verifier)
{
    enum status status = list_files(verifier);
    if (status != STATUS_OK)
        return status;
    if (verifier->current_found)
        status = check_manifest(verifier);
    else if (verifier->tables_found || verifier->logs_count > 0)
        status = refuse(verifier, "CURRENT", 0, "it is missing");
    for (size_t i = 0; status == STATUS_OK && i < verifier->logs_count; i++)
        status = check_log(verifier, &verifier->logs[i]);
    return status;
}

/* Truncates a torn tail, and syncs even if there is none: an earlier run may have crashed between
 * truncating and syncing, and a power loss would then restore the tail before complete writes. */
static enum status truncate_and_sync(struct verifier *verifier, const struct log_file *log)
{
    char name[FILE_NAME_MAX];
    char path[PATH_MAX];
    log_name(name, log->number);
    if (!file_path(path, verifier, name))
        return STATUS_TOO_LARGE;
    const int fd = open(path, O_WRONLY | O_CLOEXEC);
    if (fd < 0)
        return io_failure(verifier, name);
    enum status status = STATUS_OK;
    if (log->whole < log->size && ftruncate(fd, (off_t)log->whole) != 0)
        status = io_failure(verifier, name);
    if (status == STATUS_OK && fsync(fd) != 0)
        status = io_failure(verifier, name);
    (void)close(fd);
    return status;
}

enum status store_recovery_verify(const char *path, bool read_only, store_flushed_fn *flushed,
                                  struct store_verdict *ret_verdict, struct store_error *error)
{
    CHECK(path != NULL);
    struct verifier *verifier = calloc(1, sizeof *verifier);
    if (verifier == NULL)
        return STATUS_NO_MEMORY;
    verifier->path = path;
    verifier->flushed = flushed;
    verifier->error = error;
    framing_crc_init(&verifier->crc);
    enum status status = check_all(verifier);
    const struct store_verdict verdict = {.last_write = verifier->last_write};
    for (size_t i = 0; status == STATUS_OK && !read_only && i < verifier->logs_count; i++)
        status = truncate_and_sync(verifier, &verifier->logs[i]);
    if (status == STATUS_OK)
        *ret_verdict = verdict;
    free(verifier);
    return status;
}
