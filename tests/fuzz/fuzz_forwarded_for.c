/* Fuzzes the parsers of X-Forwarded-For and of CIDR blocks. The input is a block, a newline and a
 * header value. Nothing that a client puts in front of a proxy's entry may change the result. */
#include <stdio.h>

#include "node/http/http_caller.h"
#include "tests/fuzz/fuzz.h"

static void check_round_trip(const struct ip_address *address)
{
    char text[IP_TEXT_BYTES];
    struct ip_address again;
    (void)ip_text(text, address);
    CHECK(ip_parse(&again, text, strlen(text)) == STATUS_OK);
    CHECK(memcmp(&again, address, sizeof again) == 0);
}

static void check_block(const struct ip_block *block)
{
    CHECK(block->bits <= 8 * IP_BYTES);
    check_round_trip(&block->first);
    for (unsigned bit = 0; bit < 8 * IP_BYTES; bit++) {
        struct ip_address other = block->first;
        other.bytes[bit / 8] ^= (uint8_t)(0x80U >> bit % 8);
        CHECK(ip_blocks_contain(block, 1, &other) == (bit >= block->bits));
    }
}

/* The value is what the client sent, and the proxy appends the client's address. */
static void check_forgery(const char *value, const struct ip_block *proxies, size_t count)
{
    static const char real[] = "192.0.2.1";
    struct ip_address sender;
    struct ip_address found;
    char *appended = NULL;
    CHECK(ip_parse(&sender, real, sizeof real - 1) == STATUS_OK);
    if (ip_blocks_contain(proxies, count, &sender))
        return;
    CHECK(asprintf(&appended, "%s, %s", value, real) > 0);
    CHECK(http_forwarded_for(&found, appended, proxies, count) == STATUS_OK);
    CHECK(memcmp(&found, &sender, sizeof found) == 0);
    free(appended);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = fuzz_text(data, size);
    char *value = text;
    struct ip_block block = {.bits = 0};
    const size_t count = ip_block_parse(&block, strsep(&value, "\n")) == STATUS_OK ? 1 : 0;
    if (count > 0)
        check_block(&block);
    struct ip_address address;
    if (value != NULL && http_forwarded_for(&address, value, &block, count) == STATUS_OK) {
        CHECK(!ip_blocks_contain(&block, count, &address));
        CHECK(http_caller_of(&address, &(struct http_slot_key){{0}}).slot < HTTP_SLOTS);
        check_round_trip(&address);
    }
    if (value != NULL)
        check_forgery(value, &block, count);
    free(text);
    return 0;
}
