/* Fuzzes the snapshot file reader. Content that is read must match the trailer. */
#include "cluster/base/bytes.h"
#include "cluster/base/hash.h"
#include "cluster/values/effects.h"
#include "node/store/snapshot_file.h"
#include "proto/frame_lz4.h"
#include "tests/fuzz/fuzz_file.h"

static const struct snapshot_id id = {.cluster = 1, .node = 2, .group = 3, .index = 4, .term = 5};

/* Writes a chunk with an arbitrary header and a possibly invalid frame. Returns its checksum. */
static uint64_t put_chunk(int fd, struct fuzz_input *input, uint64_t check)
{
    uint8_t head[SNAPSHOT_FILE_CHUNK_BYTES];
    struct writer writer;
    size_t bytes = 0;
    writer_init(&writer, head, sizeof head);
    put_u32(&writer, fuzz_u8(input));
    const uint32_t content_bytes = fuzz_u16(input);
    put_u32(&writer, content_bytes << (fuzz_u8(input) % 17));
    const uint32_t claimed = fuzz_u16(input);
    uint8_t *data = fuzz_bytes(input, claimed, &bytes);
    put_u32(&writer, claimed);
    put_u32(&writer, 0);
    check = hash_chain(hash_chain(check, head, 16), data, bytes);
    put_u64(&writer, check);
    fuzz_write(fd, head, sizeof head);
    fuzz_write(fd, data, bytes);
    free(data);
    return check;
}

/* Reads the header's checksum back from the file, to seed the others. */
static void make_with_right_sums(int fd, struct fuzz_input *input)
{
    struct snapshot_file_writer writer;
    uint8_t end[SNAPSHOT_FILE_END_BYTES];
    struct writer bytes;
    CHECK(snapshot_file_writer_init(&writer, fd, &id) == STATUS_OK);
    const uint64_t head_check = writer.head_check;
    snapshot_file_writer_fini(&writer);
    const uint8_t chunks = fuzz_u8(input);
    const uint64_t content = fuzz_u16(input);
    const uint64_t digest = fuzz_u64(input);
    uint64_t check = head_check;
    while (input->left > 0)
        check = put_chunk(fd, input, check);
    writer_init(&bytes, end, sizeof end);
    put_u32(&bytes, chunks);
    put_u32(&bytes, 0);
    put_u64(&bytes, content);
    put_u64(&bytes, digest);
    put_u64(&bytes, hash_chain(head_check, end, 24));
    put_bytes(&bytes, "CairnEnd", 8);
    fuzz_write(fd, end, sizeof end);
}

static void make_by_our_writer(int fd, struct fuzz_input *input)
{
    struct snapshot_file_writer writer;
    struct snapshot_sum sum;
    CHECK(snapshot_file_writer_init(&writer, fd, &id) == STATUS_OK);
    fuzz_write_chunks(&writer, input, &sum);
    CHECK(sum.file_bytes == (uint64_t)lseek(fd, 0, SEEK_END));
    snapshot_file_writer_fini(&writer);
}

static bool read_it(int fd)
{
    struct snapshot_file_reader reader;
    enum status status = snapshot_file_reader_init(&reader, fd, &id);
    uint64_t content = 0;
    uint64_t digest = 0;
    while (status == STATUS_OK && reader.chunk < reader.sum.chunks) {
        const uint8_t *data = NULL;
        uint32_t bytes = 0;
        status = snapshot_file_reader_next(&reader, &data, &bytes);
        if (status != STATUS_OK)
            break;
        CHECK(bytes > 0);
        CHECK(bytes <= SNAPSHOT_CHUNK_BYTES_MAX);
        content += bytes;
        digest = hash_chain(digest, data, bytes);
    }
    if (status == STATUS_OK) {
        CHECK(content == reader.sum.content_bytes);
        CHECK(digest == reader.sum.digest);
    } else {
        CHECK(status == STATUS_CORRUPT);
        CHECK(reader.fault != NULL);
    }
    snapshot_file_reader_fini(&reader);
    return status == STATUS_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct fuzz_format format = {make_with_right_sums, make_by_our_writer, read_it};
    fuzz_file(&format, data, size);
    return 0;
}
