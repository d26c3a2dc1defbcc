#include "node/http/http_caller.h"

#include <string.h>

#include <sodium.h>

#define PREFIX_BYTES_V6 8

static_assert(sizeof(struct http_slot_key) == crypto_shorthash_KEYBYTES, "a SipHash key");

struct http_caller http_caller_of(const struct ip_address *address, const struct http_slot_key *key)
{
    const size_t last = (ip_is_v4(address) ? IP_BYTES : PREFIX_BYTES_V6) - 1;
    uint8_t hash[crypto_shorthash_BYTES];
    (void)crypto_shorthash(hash, address->bytes, last, key->bytes);
    const unsigned sum = ((unsigned)hash[1] << 8 | hash[0]) + address->bytes[last];
    return (struct http_caller){.address = *address, .slot = (uint16_t)(sum % HTTP_SLOTS)};
}

void http_caller_warn(struct log_limit *limit, const char *message, struct log_field detail,
                      const struct http_caller *caller, uint64_t now_ms)
{
    char text[IP_TEXT_BYTES];
    const uint64_t count = log_limit_note(limit, 1, HTTP_WARNING_MS, now_ms);
    if (count > 0)
        log_write(LOG_LEVEL_WARNING, message,
                  LOG_FIELDS(detail, log_text("client", ip_text(text, &caller->address)),
                             log_number("count", count)));
}

/* Parses an address, "192.0.2.1:4711", "[2001:db8::1]" or "[2001:db8::1]:4711". */
static enum status parse_entry(struct ip_address *ret_address, const char *text, size_t bytes)
{
    if (ip_parse(ret_address, text, bytes) == STATUS_OK)
        return STATUS_OK;
    size_t port_at = bytes;
    while (port_at > 0 && text[port_at - 1] >= '0' && text[port_at - 1] <= '9')
        port_at--;
    if (port_at > 0 && port_at < bytes && text[port_at - 1] == ':')
        bytes = port_at - 1;
    if (bytes >= 2 && text[0] == '[' && text[bytes - 1] == ']')
        return ip_parse(ret_address, text + 1, bytes - 2);
    return memchr(text, ':', bytes) == NULL ? ip_parse(ret_address, text, bytes) : STATUS_INVALID;
}

static bool is_blank(char byte)
{
    return byte == ' ' || byte == '\t';
}

enum status http_forwarded_for(struct ip_address *ret_address, const char *value,
                               const struct ip_block *proxies, size_t proxies_count)
{
    size_t end = strlen(value);
    for (;;) {
        const char *comma = memrchr(value, ',', end);
        size_t start = comma != NULL ? (size_t)(comma - value) + 1 : 0;
        while (start < end && is_blank(value[start]))
            start++;
        while (end > start && is_blank(value[end - 1]))
            end--;
        struct ip_address address;
        if (parse_entry(&address, value + start, end - start) != STATUS_OK)
            return STATUS_INVALID;
        if (!ip_blocks_contain(proxies, proxies_count, &address)) {
            *ret_address = address;
            return STATUS_OK;
        }
        if (comma == NULL)
            return STATUS_NOT_FOUND;
        end = (size_t)(comma - value);
    }
}
