#include "node/base/json_text.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

#define FIRST_CAPACITY 512

void json_text_fini(struct json_text *text)
{
    free(text->data);
    *text = (struct json_text){0};
}

bool json_text_ok(const struct json_text *text)
{
    return !text->failed;
}

static char *grow(struct json_text *text, size_t bytes)
{
    if (text->failed)
        return NULL;
    size_t capacity = text->capacity > 0 ? text->capacity : FIRST_CAPACITY;
    while (capacity - text->used < bytes)
        capacity *= 2;
    char *data = realloc(text->data, capacity);
    if (data == NULL) {
        text->failed = true;
        return NULL;
    }
    text->data = data;
    text->capacity = capacity;
    return data + text->used;
}

/* Returns space for `bytes` more, or NULL. */
static inline char *ensure_capacity(struct json_text *text, size_t bytes)
{
    return bytes <= text->capacity - text->used ? text->data + text->used : grow(text, bytes);
}

static inline void put(struct json_text *text, const char *bytes, size_t count)
{
    char *space = ensure_capacity(text, count);
    if (space == NULL)
        return;
    memcpy(space, bytes, count);
    text->used += count;
}

static void put_char(struct json_text *text, char byte)
{
    put(text, &byte, 1);
}

/* Reserves space for a key or value of at most `bytes`, and returns where it starts, or NULL. It is
 * preceded by a comma unless the previous byte is an opening bracket or a colon. No value ends in
 * one of those, since strings end with a quote. */
static inline char *begin_item(struct json_text *text, size_t bytes)
{
    char *at = ensure_capacity(text, bytes + 1);
    if (at != NULL && text->used > 0 && at[-1] != '{' && at[-1] != '[' && at[-1] != ':')
        *at++ = ',';
    return at;
}

static void end_item(struct json_text *text, const char *end)
{
    text->used = (size_t)(end - text->data);
}

static inline void put_item(struct json_text *text, const char *bytes, size_t count)
{
    char *at = begin_item(text, count);
    if (at != NULL)
        end_item(text, mempcpy(at, bytes, count));
}

/* Writes bytes that need no escaping in quotes, and a colon after a key. */
static inline void put_quoted(struct json_text *text, const char *bytes, size_t count, bool is_key)
{
    char *at = begin_item(text, count + 3);
    if (at == NULL)
        return;
    *at++ = '"';
    at = mempcpy(at, bytes, count);
    *at++ = '"';
    if (is_key)
        *at++ = ':';
    end_item(text, at);
}

void json_text_object(struct json_text *text)
{
    put_item(text, "{", 1);
}

void json_text_object_end(struct json_text *text)
{
    put_char(text, '}');
}

void json_text_array(struct json_text *text)
{
    put_item(text, "[", 1);
}

void json_text_array_end(struct json_text *text)
{
    put_char(text, ']');
}

void json_text_key(struct json_text *text, const char *key)
{
    put_quoted(text, key, strlen(key), true);
}

static void put_escape(struct json_text *text, unsigned char byte)
{
    static const char digits[] = "0123456789abcdef";
    if (byte == '"' || byte == '\\') {
        put(text, (const char[]){'\\', (char)byte}, 2);
        return;
    }
    const char escape[6] = {'\\', 'u', '0', '0', digits[byte >> 4], digits[byte & 15]};
    put(text, escape, sizeof escape);
}

static bool needs_escape(unsigned char byte)
{
    return byte < 0x20 || byte == '"' || byte == '\\';
}

/* Returns how many leading bytes need no escaping. The terminator ends them too. */
static size_t plain_bytes(const char *value)
{
    size_t count = 0;
    while (!needs_escape((unsigned char)value[count]))
        count++;
    return count;
}

void json_text_string(struct json_text *text, const char *value)
{
    size_t plain = plain_bytes(value);
    if (value[plain] == '\0') {
        put_quoted(text, value, plain, false);
        return;
    }
    put_item(text, "\"", 1);
    for (; value[plain] != '\0'; plain = plain_bytes(value)) {
        put(text, value, plain);
        put_escape(text, (unsigned char)value[plain]);
        value += plain + 1;
    }
    put(text, value, plain);
    put_char(text, '"');
}

void json_text_key_text(struct json_text *text, const char *key)
{
    json_text_string(text, key);
    put_char(text, ':');
}

void json_text_bool(struct json_text *text, bool value)
{
    if (value)
        put_item(text, "true", 4);
    else
        put_item(text, "false", 5);
}

/* "-9223372036854775808", and 2^64 - 1 has as many digits. */
#define NUMBER_BYTES 20

/* Writes the digits up to the end of the buffer; returns where they begin. */
static const char *format_number(char digits[NUMBER_BYTES], uint64_t value, bool negative)
{
    size_t at = NUMBER_BYTES;
    /* Two digits at a time halve the chain of dependent 64-bit divisions. */
    for (; value >= 100; value /= 100) {
        const unsigned pair = (unsigned)(value % 100);
        digits[--at] = (char)('0' + pair % 10);
        digits[--at] = (char)('0' + pair / 10);
    }
    do {
        digits[--at] = (char)('0' + value % 10);
        value /= 10;
    } while (value > 0);
    if (negative)
        digits[--at] = '-';
    return digits + at;
}

static uint64_t magnitude(int64_t value)
{
    return value < 0 ? UINT64_C(0) - (uint64_t)value : (uint64_t)value;
}

static void put_number(struct json_text *text, uint64_t value, bool negative, bool quoted)
{
    char digits[NUMBER_BYTES];
    const char *from = format_number(digits, value, negative);
    const size_t count = (size_t)(digits + NUMBER_BYTES - from);
    if (quoted)
        put_quoted(text, from, count, false);
    else
        put_item(text, from, count);
}

void json_text_number(struct json_text *text, uint64_t value)
{
    put_number(text, value, false, false);
}

void json_text_signed(struct json_text *text, int64_t value)
{
    put_number(text, magnitude(value), value < 0, false);
}

void json_text_quoted(struct json_text *text, uint64_t value)
{
    put_number(text, value, false, true);
}

void json_text_quoted_signed(struct json_text *text, int64_t value)
{
    put_number(text, magnitude(value), value < 0, true);
}

void json_text_hex(struct json_text *text, uint64_t value)
{
    static const char digits[] = "0123456789abcdef";
    char hex[16];
    for (unsigned i = 0; i < sizeof hex; i++)
        hex[i] = digits[value >> (60 - 4 * i) & 15];
    put_quoted(text, hex, sizeof hex, false);
}

void json_text_player(struct json_text *text, const struct player_id *player)
{
    char form[PLAYER_TEXT_LENGTH + 1];
    player_id_format(form, player);
    put_quoted(text, form, PLAYER_TEXT_LENGTH, false);
}

void json_text_degrees(struct json_text *text, int32_t value)
{
    const uint64_t size = magnitude(value);
    uint64_t fraction = size % 10000000;
    put_number(text, size / 10000000, value < 0, false);
    if (fraction == 0)
        return;
    char digits[8] = {'.'};
    size_t used = sizeof digits;
    for (size_t at = sizeof digits - 1; at > 0; at--) {
        digits[at] = (char)('0' + fraction % 10);
        fraction /= 10;
    }
    while (digits[used - 1] == '0')
        used--;
    CHECK(used > 1);
    put(text, digits, used);
}

void json_text_json(struct json_text *text, const char *value)
{
    put_item(text, value, strlen(value));
}

void json_text_add_string(struct json_text *text, const char *key, const char *value)
{
    json_text_key(text, key);
    json_text_string(text, value);
}

void json_text_add_bool(struct json_text *text, const char *key, bool value)
{
    json_text_key(text, key);
    json_text_bool(text, value);
}

void json_text_add_number(struct json_text *text, const char *key, uint64_t value)
{
    json_text_key(text, key);
    json_text_number(text, value);
}

void json_text_add_signed(struct json_text *text, const char *key, int64_t value)
{
    json_text_key(text, key);
    json_text_signed(text, value);
}

void json_text_add_quoted(struct json_text *text, const char *key, uint64_t value)
{
    json_text_key(text, key);
    json_text_quoted(text, value);
}

void json_text_add_quoted_signed(struct json_text *text, const char *key, int64_t value)
{
    json_text_key(text, key);
    json_text_quoted_signed(text, value);
}

void json_text_add_hex(struct json_text *text, const char *key, uint64_t value)
{
    json_text_key(text, key);
    json_text_hex(text, value);
}

void json_text_add_player(struct json_text *text, const char *key, const struct player_id *value)
{
    json_text_key(text, key);
    json_text_player(text, value);
}

void json_text_add_degrees(struct json_text *text, const char *key, int32_t value)
{
    json_text_key(text, key);
    json_text_degrees(text, value);
}

void json_text_add_object(struct json_text *text, const char *key)
{
    json_text_key(text, key);
    json_text_object(text);
}

void json_text_add_array(struct json_text *text, const char *key)
{
    json_text_key(text, key);
    json_text_array(text);
}
