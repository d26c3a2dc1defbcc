/* tests/fuzz/fuzz_file.h -- The common frame of the targets for files with checksums. The first
 * byte selects how the rest becomes a file: verbatim, with valid checksums around arbitrary
 * content, or through our writer, whose files must be readable. */
#ifndef CAIRN_TESTS_FUZZ_FUZZ_FILE_H
#define CAIRN_TESTS_FUZZ_FUZZ_FILE_H

#include <sys/mman.h>
#include <unistd.h>

#include "node/store/snapshot_file.h"
#include "tests/fuzz/fuzz.h"

struct fuzz_format {
    void (*make_with_right_sums)(int fd, struct fuzz_input *input);
    void (*make_by_our_writer)(int fd, struct fuzz_input *input);
    bool (*read)(int fd); /* true if the file was read to its end */
};

static inline void fuzz_write(int fd, const void *data, size_t bytes)
{
    CHECK(write(fd, data, bytes) == (ssize_t)bytes);
}

/* Writes the rest of the input in chunks of arbitrary length, at least one, and ends the file. */
static inline void fuzz_write_chunks(struct snapshot_file_writer *writer, struct fuzz_input *input,
                                     struct snapshot_sum *ret_sum)
{
    do {
        size_t bytes = 0;
        uint8_t *data = fuzz_bytes(input, (size_t)fuzz_u8(input) + 1, &bytes);
        CHECK(snapshot_file_writer_chunk(writer, bytes > 0 ? data : (const uint8_t *)"x",
                                         bytes > 0 ? (uint32_t)bytes : 1) == STATUS_OK);
        free(data);
    } while (input->left > 0);
    CHECK(snapshot_file_writer_end(writer, ret_sum) == STATUS_OK);
}

static inline void fuzz_file(const struct fuzz_format *format, const uint8_t *data, size_t size)
{
    enum { VERBATIM, WITH_RIGHT_SUMS, BY_OUR_WRITER, WAYS };
    struct fuzz_input input = {data, size};
    const int fd = memfd_create("fuzz", MFD_CLOEXEC);
    CHECK(fd >= 0);
    const int way = fuzz_u8(&input) % WAYS;
    if (way == VERBATIM)
        fuzz_write(fd, input.data, input.left);
    else if (way == WITH_RIGHT_SUMS)
        format->make_with_right_sums(fd, &input);
    else
        format->make_by_our_writer(fd, &input);
    const bool whole = format->read(fd);
    CHECK(whole || way != BY_OUR_WRITER);
    CHECK(close(fd) == 0);
}

#endif
