/* Fuzzes the peer port's stream parser. Any split of the input must yield the same messages, and a
 * partial message may take at most twice the bytes received. */
#include "node/peers/sp.h"
#include "tests/fuzz/fuzz.h"

#define MESSAGE_BYTES_MAX 300

/* A checksum of everything parsed from the input. */
struct received {
    uint32_t greetings, messages;
    uint64_t sum;
    enum sp_next last;
};

static void note(struct received *received, const struct sp_bytes *message)
{
    CHECK(message->bytes <= MESSAGE_BYTES_MAX);
    received->messages++;
    received->sum = received->sum * 31 + message->bytes;
    for (size_t i = 0; i < message->bytes; i++)
        received->sum = received->sum * 31 + message->data[i];
}

static void read_on(struct sp_stream *stream, struct sp_bytes read, struct received *received)
{
    struct sp_bytes message;
    do {
        received->last = sp_next(stream, &read, &message);
        received->greetings += received->last == SP_GREETED;
        if (received->last == SP_MESSAGE)
            note(received, &message);
    } while (received->last == SP_GREETED || received->last == SP_MESSAGE);
    CHECK(received->last == SP_WAITS || received->last == SP_BROKEN);
    CHECK(received->last == SP_BROKEN || read.bytes == 0);
    CHECK(stream->capacity <= 2 * stream->used || stream->capacity <= 256);
}

/* Feeds the input in portions of at most the given size. */
static struct received read_all(const uint8_t *data, size_t bytes, size_t portion)
{
    struct received received = {.last = SP_WAITS};
    struct sp_stream stream = {.socket = SP_PUSH, .message_bytes_max = MESSAGE_BYTES_MAX};
    for (size_t at = 0; at < bytes && received.last == SP_WAITS; at += portion) {
        const size_t left = bytes - at;
        read_on(&stream, (struct sp_bytes){data + at, left < portion ? left : portion}, &received);
    }
    sp_stream_fini(&stream);
    return received;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    const bool greets = fuzz_u8(&input) % 4 != 0;
    const size_t portion = 1 + fuzz_u8(&input);
    size_t bytes;
    uint8_t *rest = fuzz_bytes(&input, SIZE_MAX, &bytes);
    uint8_t *said = malloc(SP_GREETING_BYTES + bytes);
    CHECK(said != NULL);
    const size_t head = greets ? SP_GREETING_BYTES : 0;
    sp_write_greeting(said, SP_PUSH);
    if (bytes > 0)
        memcpy(said + head, rest, bytes);
    const struct received whole = read_all(said, head + bytes, head + bytes + 1);
    const struct received cut = read_all(said, head + bytes, portion);
    CHECK(whole.greetings == cut.greetings);
    CHECK(whole.messages == cut.messages);
    CHECK(whole.sum == cut.sum);
    CHECK(whole.last == cut.last);
    free(said);
    free(rest);
    return 0;
}
