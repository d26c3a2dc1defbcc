#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "cluster/raft/group.h"
#include "node/replay/joined_parts.h"

/* Consumer of a snapshot's chunks. */
struct base_reading {
    struct snapshot_reader reader; /* reads the metadata ... */
    struct snapshot_info *info;
    struct state_reader *state; /* ... or the whole state */
    bool done;
};

static enum status take_info(struct base_reading *reading, const uint8_t *data, uint32_t bytes)
{
    struct snapshot_item item;
    const enum status status = snapshot_read_chunk(&reading->reader, data, bytes, &item);
    if (status != STATUS_OK || !item.whole)
        return status;
    reading->done = snapshot_info_read(reading->info, &item);
    return reading->done ? STATUS_OK : STATUS_CORRUPT;
}

/* STATUS_TRUNCATED stops early: the rest of the snapshot is not needed. */
static enum status take_chunk(struct base_reading *reading, const uint8_t *data, uint32_t bytes)
{
    if (reading->state != NULL)
        return state_reader_feed(reading->state, data, bytes, &reading->done);
    const enum status status = take_info(reading, data, bytes);
    return status == STATUS_OK && reading->done ? STATUS_TRUNCATED : status;
}

static enum status read_chunks(struct snapshot_file_reader *file, struct base_reading *reading)
{
    enum status status = STATUS_OK;
    while (status == STATUS_OK && file->chunk < file->sum.chunks) {
        const uint8_t *data = NULL;
        uint32_t bytes = 0;
        status = snapshot_file_reader_next(file, &data, &bytes);
        if (status == STATUS_OK)
            status = take_chunk(reading, data, bytes);
    }
    return status;
}

static enum status open_file(const struct joined_base *base, int *ret_fd, const char **ret_fault)
{
    const int fd = open(base->path, O_RDONLY | O_CLOEXEC);
    if (fd >= 0) {
        *ret_fd = fd;
        return STATUS_OK;
    }
    *ret_fault = strerror(errno);
    return STATUS_IO;
}

/* Reads as much of the snapshot as is needed. *ret_content is the digest of its chunks. */
static enum status read_base(const struct joined *joined, const struct joined_base *base,
                             struct base_reading *reading, uint64_t *ret_content,
                             const char **ret_fault)
{
    struct snapshot_file_reader file = {.fd = joined->file.fd};
    const bool is_part = base->bytes > 0;
    enum status status = is_part ? STATUS_OK : open_file(base, &file.fd, ret_fault);
    if (status != STATUS_OK)
        return status;
    const int fd = file.fd;
    status = is_part ? snapshot_file_reader_init_in(&file, fd, base->at, base->bytes, &base->id)
                     : snapshot_file_reader_init(&file, fd, &base->id);
    if (status == STATUS_OK)
        status = read_chunks(&file, reading);
    if (status == STATUS_TRUNCATED)
        status = STATUS_OK;
    if (status == STATUS_OK && !reading->done)
        status = STATUS_CORRUPT;
    *ret_content = file.sum.digest;
    *ret_fault = file.fault != NULL         ? file.fault
                 : status == STATUS_CORRUPT ? "it is not a snapshot of this group"
                                            : status_name(status);
    snapshot_file_reader_fini(&file);
    if (!is_part)
        (void)close(fd);
    return status;
}

enum status joined_base_read_info(const struct joined *joined, struct joined_base *base,
                                  const char **ret_fault)
{
    struct base_reading reading = {.info = &base->info};
    if (base->bytes == 0) {
        int fd = -1;
        enum status status = open_file(base, &fd, ret_fault);
        if (status != STATUS_OK)
            return status;
        status = snapshot_file_owner(fd, &base->id, ret_fault);
        (void)close(fd);
        if (status != STATUS_OK || base->id.cluster != joined->file.head.cluster)
            return status;
    }
    snapshot_reader_init(&reading.reader);
    const enum status status = read_base(joined, base, &reading, &base->content, ret_fault);
    snapshot_reader_fini(&reading.reader);
    return status;
}

enum status joined_base_state(const struct joined *joined, const struct joined_base *base,
                              struct read_state *ret_state, const char **ret_fault)
{
    struct state_reader reader = {0};
    struct base_reading reading = {.state = &reader};
    uint64_t content;
    *ret_fault = status_name(STATUS_NO_MEMORY);
    enum status status = state_reader_begin(&reader, base->id.group, joined->index_secret, NULL);
    if (status == STATUS_OK)
        status = read_base(joined, base, &reading, &content, ret_fault);
    if (status == STATUS_OK)
        state_reader_finish(&reader, ret_state);
    else
        state_reader_end(&reader);
    return status;
}

enum status joined_state_new(const struct joined *joined, uint32_t group,
                             struct read_state *ret_state)
{
    struct read_state state = {.settings = joined->settings};
    if (group == GROUP_SYSTEM)
        state.system = system_state_new();
    else
        state.range = range_state_new(&joined->settings, group, joined->index_secret);
    if (state.system == NULL && state.range == NULL)
        return STATUS_NO_MEMORY;
    *ret_state = state;
    return STATUS_OK;
}
