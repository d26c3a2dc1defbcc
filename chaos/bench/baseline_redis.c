#include "chaos/bench/baseline_redis.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

#define NUMBER_BYTES 24 /* a 64-bit integer with sign and terminator */
#define ELEMENTS     8  /* in the function's reply; the first is the outcome */

static void put_claim(struct writer *out, const struct baseline_claim *claim)
{
    char player[PLAYER_TEXT_LENGTH + 1], seq[16], x[16], y[16], text[512];
    player_id_format(player, &claim->player);
    const int seq_bytes = snprintf(seq, sizeof seq, "%u", claim->seq);
    const int x_bytes = snprintf(x, sizeof x, "%d", claim->place.x);
    const int y_bytes = snprintf(y, sizeof y, "%d", claim->place.y);
    const size_t tag_bytes = strlen(claim->tag);
    const int bytes = snprintf(text, sizeof text,
                               "*10\r\n$5\r\nFCALL\r\n$5\r\nclaim\r\n$1\r\n3\r\n"
                               "$%zu\r\n{%s}:%s\r\n$%zu\r\n{%s}:clock\r\n$%zu\r\n{%s}:board\r\n"
                               "$%d\r\n%s\r\n$%d\r\n%s\r\n$%d\r\n%s\r\n$%d\r\n%s\r\n",
                               tag_bytes + 3 + PLAYER_TEXT_LENGTH, claim->tag, player,
                               tag_bytes + 8, claim->tag, tag_bytes + 8, claim->tag,
                               PLAYER_TEXT_LENGTH, player, seq_bytes, seq, x_bytes, x, y_bytes, y);
    CHECK(bytes > 0 && (size_t)bytes < sizeof text);
    put_bytes(out, text, (size_t)bytes);
}

void baseline_redis_request(struct writer *out, const struct baseline_claim *claims, uint32_t count)
{
    static const char wait[] = "*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$1\r\n0\r\n";
    for (uint32_t i = 0; i < count; i++)
        put_claim(out, &claims[i]);
    put_bytes(out, wait, sizeof wait - 1);
}

void baseline_redis_read(struct writer *out, enum load_read read,
                         const struct baseline_claim *about)
{
    char player[PLAYER_TEXT_LENGTH + 1], text[256];
    player_id_format(player, &about->player);
    const char *function = read == LOAD_READ_PAGE ? "page" : "board";
    const size_t tag_bytes = strlen(about->tag);
    const int bytes =
        snprintf(text, sizeof text,
                 "*6\r\n$8\r\nFCALL_RO\r\n$%zu\r\n%s\r\n$1\r\n2\r\n"
                 "$%zu\r\n{%s}:%s\r\n$%zu\r\n{%s}:board\r\n$%d\r\n%s\r\n",
                 strlen(function), function, tag_bytes + 3 + PLAYER_TEXT_LENGTH, about->tag, player,
                 tag_bytes + 8, about->tag, PLAYER_TEXT_LENGTH, player);
    CHECK(bytes > 0 && (size_t)bytes < sizeof text);
    put_bytes(out, text, (size_t)bytes);
}

/* A RESP value. The elements of an array follow as separate values. */
struct value {
    char kind;
    int64_t number;
    const char *text;
    size_t bytes;
};

/* Returns STATUS_TRUNCATED if the value is incomplete. */
static enum status read_value(struct reader *reader, struct value *ret_value)
{
    const char *line = (const char *)reader->data + reader->at;
    const char *end = memchr(line, '\n', reader_left(reader));
    if (end == NULL)
        return STATUS_TRUNCATED;
    const size_t bytes = (size_t)(end - line);
    if (bytes < 2 || end[-1] != '\r')
        return STATUS_INVALID;
    *ret_value = (struct value){.kind = line[0], .text = line + 1, .bytes = bytes - 2};
    (void)take_bytes(reader, bytes + 1);
    if (line[0] == '+' || line[0] == '-')
        return STATUS_OK;
    if (line[0] != '$' && line[0] != '*' && line[0] != ':')
        return STATUS_INVALID;
    /* strtoll skips whitespace, including line ends, and could run past this line. */
    if (line[1] != '-' && (line[1] < '0' || line[1] > '9'))
        return STATUS_INVALID;
    /* It also needs a terminated string. */
    char digits[NUMBER_BYTES], *rest;
    const size_t length = ret_value->bytes;
    if (length == 0 || length >= sizeof digits)
        return STATUS_INVALID;
    memcpy(digits, line + 1, length);
    digits[length] = '\0';
    ret_value->number = strtoll(digits, &rest, 10);
    if (rest != digits + length)
        return STATUS_INVALID;
    if (line[0] != '$')
        return STATUS_OK;
    if (ret_value->number < 0 || ret_value->number > INT32_MAX)
        return STATUS_INVALID;
    ret_value->bytes = (size_t)ret_value->number;
    if (reader_left(reader) < ret_value->bytes + 2)
        return STATUS_TRUNCATED;
    ret_value->text = (const char *)take_bytes(reader, ret_value->bytes + 2);
    return STATUS_OK;
}

static bool is_text(const struct value *value, const char *text)
{
    return value->kind == '$' && value->bytes == strlen(text) &&
           memcmp(value->text, text, value->bytes) == 0;
}

static enum outcome outcome_of(const struct value *value)
{
    static const enum outcome known[] = {OUTCOME_NOTHING, OUTCOME_ALREADY, OUTCOME_FOUND};
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (is_text(value, outcome_name(known[i])))
            return known[i];
    }
    return OUTCOME_NONE;
}

static void explain(struct baseline_reply *reply, const char *expected, const struct value *value)
{
    const int shown = value->kind == '-' && value->bytes < 120 ? (int)value->bytes : 0;
    (void)snprintf(reply->fault, sizeof reply->fault, "the server returned no %s: %.*s", expected,
                   shown, shown > 0 ? value->text : "");
}

enum status baseline_redis_document(const uint8_t *data, size_t bytes,
                                    struct baseline_reply *ret_reply)
{
    struct reader reader;
    struct value value = {0};
    reader_init(&reader, data, bytes);
    enum status status = read_value(&reader, &value);
    if (status == STATUS_OK && value.kind != '$')
        status = STATUS_INVALID;
    if (status == STATUS_INVALID)
        explain(ret_reply, "document", &value);
    ret_reply->bytes = reader.at;
    ret_reply->outcome = OUTCOME_NONE;
    return status;
}

enum status baseline_redis_reply(const uint8_t *data, size_t bytes, bool is_last,
                                 struct baseline_reply *ret_reply)
{
    struct reader reader;
    struct value value = {0};
    enum outcome outcome = OUTCOME_NONE;
    reader_init(&reader, data, bytes);
    enum status status = read_value(&reader, &value);
    if (status == STATUS_OK && (value.kind != '*' || value.number != ELEMENTS))
        status = STATUS_INVALID;
    for (int i = 0; status == STATUS_OK && i < ELEMENTS; i++) {
        status = read_value(&reader, &value);
        if (i == 0 && status == STATUS_OK)
            outcome = outcome_of(&value);
    }
    if (status == STATUS_OK && is_last) {
        status = read_value(&reader, &value);
        if (status == STATUS_OK && (value.kind != ':' || value.number < 1))
            status = STATUS_INVALID;
    }
    if (status == STATUS_OK && outcome == OUTCOME_NONE)
        status = STATUS_INVALID;
    if (status == STATUS_INVALID)
        explain(ret_reply, "outcome", &value);
    ret_reply->bytes = reader.at;
    ret_reply->outcome = outcome;
    return status;
}

/* CRC-16/XMODEM, as in the Redis Cluster specification. */
uint32_t baseline_redis_slot(const char *tag)
{
    uint32_t crc = 0;
    for (; *tag != '\0'; tag++) {
        crc ^= (uint32_t)(uint8_t)*tag << 8;
        for (int bit = 0; bit < 8; bit++)
            crc = (crc & 0x8000) != 0 ? (crc << 1 ^ 0x1021) & 0xffff : crc << 1 & 0xffff;
    }
    return crc % BASELINE_SLOTS;
}
