/* Fuzzes the archive file reader. Every failure must have a description. */
#include <stdio.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/hash.h"
#include "node/store/archive_file.h"
#include "tests/fuzz/fuzz_file.h"

/* Uses the input as the entry stream, split into chunks of arbitrary length. */
static void make_with_right_sums(int fd, struct fuzz_input *input)
{
    uint8_t head[ARCHIVE_HEAD_BYTES];
    struct writer bytes;
    struct snapshot_file_writer writer;
    struct snapshot_sum sum;
    writer_init(&bytes, head, sizeof head);
    put_bytes(&bytes, "CairnLog", 8);
    put_u32(&bytes, fuzz_u8(input) % 8 == 7 ? 2 : 1);
    put_u32(&bytes, fuzz_u8(input));
    for (unsigned i = 0; i < 6; i++) /* cluster, node, indexes, terms */
        put_u64(&bytes, fuzz_u8(input));
    put_u64(&bytes, fuzz_u64(input));
    put_u32(&bytes, fuzz_u8(input));
    put_u32(&bytes, fuzz_u8(input) % 8 == 7);
    put_u64(&bytes, hash_bytes(head, bytes.used));
    CHECK(writer_ok(&bytes));
    CHECK(snapshot_file_writer_init_behind(&writer, fd, head, bytes.used, ARCHIVE_CHUNK_BYTES) ==
          STATUS_OK);
    fuzz_write_chunks(&writer, input, &sum);
    snapshot_file_writer_fini(&writer);
}

static void make_by_our_writer(int fd, struct fuzz_input *input)
{
    struct archive_writer writer;
    struct archive_head head = {.cluster = fuzz_u8(input)};
    uint64_t bytes = 0;
    head.first = fuzz_u8(input) + UINT64_C(1);
    head.last = head.first + fuzz_u8(input) % 16;
    head.last_term = fuzz_u8(input);
    CHECK(archive_writer_init(&writer, fd, &head) == STATUS_OK);
    for (uint64_t index = head.first; index <= head.last; index++) {
        size_t used = 0;
        uint8_t *data = fuzz_bytes(input, fuzz_u8(input), &used);
        const struct log_entry entry = {.term = head.last_term,
                                        .type = (enum entry_type)(1 + fuzz_u8(input) % 3),
                                        .data = data,
                                        .bytes = (uint32_t)used};
        CHECK(archive_writer_entry(&writer, &entry) == STATUS_OK);
        free(data);
    }
    CHECK(archive_writer_end(&writer, &bytes) == STATUS_OK);
    CHECK(bytes == (uint64_t)lseek(fd, 0, SEEK_END));
    archive_writer_fini(&writer);
}

static bool read_it(int fd)
{
    char path[64];
    struct archive_reader reader;
    struct log_entry entry;
    uint64_t index = 0;
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    enum status status = archive_reader_open(&reader, path);
    uint64_t expected = reader.head.first;
    while (status == STATUS_OK) {
        status = archive_reader_next(&reader, &index, &entry);
        if (status != STATUS_OK)
            break;
        CHECK(index == expected);
        CHECK(entry.bytes <= ENTRY_BYTES_MAX);
        CHECK((uintptr_t)entry.data % 8 == 0);
        (void)hash_bytes(entry.data, entry.bytes); /* touches every byte */
        expected++;
    }
    CHECK(status == STATUS_NOT_FOUND || reader.fault != NULL);
    CHECK(status != STATUS_NOT_FOUND || expected == reader.head.last + 1);
    struct archive_error error;
    archive_reader_explain(&reader, path, &error);
    archive_reader_close(&reader);
    return status == STATUS_NOT_FOUND;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct fuzz_format format = {make_with_right_sums, make_by_our_writer, read_it};
    fuzz_file(&format, data, size);
    return 0;
}
