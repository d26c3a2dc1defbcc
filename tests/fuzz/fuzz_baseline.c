/* Fuzzes cairn-rival's reply parsers. The first byte selects Redis or etcd, the number of
 * replicas and the batch size. A reply must lie within the input, and a truncated one must wait for
 * more. */
#include "chaos/bench/baseline_protocol.h"
#include "tests/fuzz/fuzz.h"

#define CAPACITY ((size_t)1 << 16)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static uint8_t capacity[CAPACITY];
    struct fuzz_input input = {data, size};
    const uint8_t choice = fuzz_u8(&input);
    const struct baseline_protocol *protocol = (choice & 1) != 0 ? &baseline_etcd : &baseline_redis;
    struct baseline_driver driver = {.copies = choice >> 1 & 1, .batch = 1 + (choice >> 2 & 3)};
    struct baseline_reply heard = {.news = BASELINE_NOTHING};
    struct writer out;
    writer_init(&out, capacity, sizeof capacity);
    protocol->greet(&driver, &out);
    while (heard.news != BASELINE_PART && heard.news != BASELINE_FAULT) {
        size_t bytes;
        uint8_t *left = fuzz_bytes(&input, SIZE_MAX, &bytes);
        struct baseline_driver other = driver;
        heard = protocol->hear(&driver, left, bytes, &out);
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
