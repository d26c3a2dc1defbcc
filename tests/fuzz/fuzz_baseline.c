/* What cairn-rival hears from Redis or etcd: a byte that says from which, and with how many copies,
 * then the bytes. Each piece of news is read off what is there, and what is incomplete waits, also
 * when it is cut. */
#include "chaos/bench/baseline_protocol.h"
#include "tests/fuzz/fuzz.h"

#define CAPACITY ((size_t)1 << 16)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static uint8_t capacity[CAPACITY];
    struct fuzz_input input = {data, size};
    const uint8_t choice = fuzz_u8(&input);
    const struct baseline_protocol *protocol = (choice & 1) != 0 ? &baseline_etcd : &baseline_redis;
    struct baseline_driver speech = {.copies = choice >> 1 & 1};
    struct baseline_reply heard = {.news = BASELINE_NOTHING};
    struct writer out;
    writer_init(&out, capacity, sizeof capacity);
    protocol->greet(&speech, &out);
    while (heard.news != BASELINE_PART && heard.news != BASELINE_FAULT) {
        size_t bytes;
        uint8_t *left = fuzz_bytes(&input, SIZE_MAX, &bytes);
        struct baseline_driver other = speech;
        heard = protocol->hear(&speech, left, bytes, &out);
        CHECK(heard.bytes <= bytes);
        CHECK((heard.bytes > 0) == (heard.news != BASELINE_PART && heard.news != BASELINE_FAULT));
        if (heard.bytes > 0)
            CHECK(protocol->hear(&other, left, heard.bytes - 1, &out).news == BASELINE_PART);
        free(left);
        input.data = data + (size - bytes) + heard.bytes;
        input.left = bytes - heard.bytes;
        out.used = 0;
    }
    return 0;
}
