/* Fuzzes cairn-rival's reply parser. The first byte says whether a reply ends a request. A reply
 * must lie within the input, and a truncated one must wait for more. */
#include "chaos/bench/baseline_redis.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    const bool is_last = (fuzz_u8(&input) & 2) != 0;
    size_t bytes;
    uint8_t *replies = fuzz_bytes(&input, SIZE_MAX, &bytes);
    struct baseline_reply reply, part;
    for (size_t at = 0;
         baseline_redis_reply(replies + at, bytes - at, is_last, &reply) == STATUS_OK;
         at += reply.bytes) {
        CHECK(reply.bytes > 0 && reply.bytes <= bytes - at);
        CHECK(baseline_redis_reply(replies + at, reply.bytes - 1, is_last, &part) ==
              STATUS_TRUNCATED);
    }
    if (baseline_redis_document(replies, bytes, &reply) == STATUS_OK)
        CHECK(reply.bytes > 0 && reply.bytes <= bytes);
    free(replies);
    return 0;
}
