#include "node/base/ip.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <string.h>

#include "cluster/base/check.h"

#define V4_BYTES 4
#define V4_AT    (IP_BYTES - V4_BYTES)

static const struct ip_address v4_prefix = {{[10] = 0xff, [11] = 0xff}};

enum status ip_parse(struct ip_address *ret_address, const char *text, size_t bytes)
{
    char copy[IP_TEXT_BYTES];
    struct ip_address address = v4_prefix;
    if (bytes >= sizeof copy || memchr(text, '\0', bytes) != NULL)
        return STATUS_INVALID;
    memcpy(copy, text, bytes);
    copy[bytes] = '\0';
    if (inet_pton(AF_INET, copy, address.bytes + V4_AT) != 1 &&
        inet_pton(AF_INET6, copy, address.bytes) != 1)
        return STATUS_INVALID;
    *ret_address = address;
    return STATUS_OK;
}

struct ip_address ip_from_socket(const struct sockaddr *address)
{
    struct ip_address ip = v4_prefix;
    const char *bytes = (const char *)address;
    CHECK(address->sa_family == AF_INET || address->sa_family == AF_INET6);
    if (address->sa_family == AF_INET)
        memcpy(ip.bytes + V4_AT, bytes + offsetof(struct sockaddr_in, sin_addr), V4_BYTES);
    else
        memcpy(ip.bytes, bytes + offsetof(struct sockaddr_in6, sin6_addr), IP_BYTES);
    return ip;
}

const char *ip_text(char text[IP_TEXT_BYTES], const struct ip_address *address)
{
    const char *written = ip_is_v4(address)
                              ? inet_ntop(AF_INET, address->bytes + V4_AT, text, IP_TEXT_BYTES)
                              : inet_ntop(AF_INET6, address->bytes, text, IP_TEXT_BYTES);
    CHECK(written != NULL);
    return text;
}

bool ip_is_v4(const struct ip_address *address)
{
    return memcmp(address->bytes, v4_prefix.bytes, V4_AT) == 0;
}

bool ip_is_loopback(const struct ip_address *address)
{
    if (ip_is_v4(address))
        return address->bytes[V4_AT] == IN_LOOPBACKNET;
    return memcmp(address->bytes, &in6addr_loopback, IP_BYTES) == 0;
}

/* Clears all bits after the first `bits`. */
static struct ip_address masked(struct ip_address address, unsigned bits)
{
    for (unsigned i = bits / 8; i < IP_BYTES; i++)
        address.bytes[i] &= (uint8_t)(i == bits / 8 ? 0xff00U >> bits % 8 : 0);
    return address;
}

static bool block_contains(const struct ip_block *block, const struct ip_address *address)
{
    const struct ip_address first = masked(*address, block->bits);
    return memcmp(first.bytes, block->first.bytes, IP_BYTES) == 0;
}

static bool parse_bits(unsigned *ret_bits, const char *text, unsigned bits_max)
{
    const size_t digits = strspn(text, "0123456789");
    unsigned bits = 0;
    if (digits == 0 || digits > 3 || text[digits] != '\0' || (text[0] == '0' && digits > 1))
        return false;
    for (size_t i = 0; i < digits; i++)
        bits = bits * 10 + (unsigned)(text[i] - '0');
    *ret_bits = bits;
    return bits <= bits_max;
}

enum status ip_block_parse(struct ip_block *ret_block, const char *text)
{
    struct ip_block block;
    const size_t bytes = strcspn(text, "/");
    const unsigned bits_max = 8 * (memchr(text, ':', bytes) != NULL ? IP_BYTES : V4_BYTES);
    unsigned bits = bits_max;
    if (ip_parse(&block.first, text, bytes) != STATUS_OK ||
        (text[bytes] == '/' && !parse_bits(&bits, text + bytes + 1, bits_max)))
        return STATUS_INVALID;
    block.bits = (uint8_t)(8 * IP_BYTES - bits_max + bits);
    if (!block_contains(&block, &block.first))
        return STATUS_INVALID;
    *ret_block = block;
    return STATUS_OK;
}

bool ip_blocks_contain(const struct ip_block *blocks, size_t count,
                       const struct ip_address *address)
{
    for (size_t i = 0; i < count; i++) {
        if (block_contains(&blocks[i], address))
            return true;
    }
    return false;
}
