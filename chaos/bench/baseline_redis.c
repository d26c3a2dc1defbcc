/* Redis driver. A request is a pipeline: one FCALL per claim, of the function loaded by
 * tests/bench/rivals.py, followed by one WAIT. Redis responds in request order. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "chaos/bench/baseline_protocol.h"

#define NUMBER_BYTES 24 /* a 64-bit integer with sign and terminator */
#define ELEMENTS     8  /* in the function's reply; the first is the outcome */

static void greet(struct baseline_driver *driver, struct writer *out)
{
    (void)driver;
    (void)out;
}

static bool ask(struct baseline_driver *driver, const struct baseline_claim *claim,
                struct writer *out)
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
    if (bytes < 0 || (size_t)bytes >= sizeof text)
        return false;
    put_bytes(out, text, (size_t)bytes);
    if (++driver->claims_asked < driver->batch)
        return writer_ok(out);
    driver->claims_asked = 0;
    if (driver->copies > 0) {
        const int wait_bytes = snprintf(
            text, sizeof text, "*3\r\n$4\r\nWAIT\r\n$1\r\n%u\r\n$1\r\n0\r\n", driver->copies);
        put_bytes(out, text, (size_t)wait_bytes);
    }
    driver->asked++;
    return writer_ok(out);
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

/* Reads the reply to FCALL, and that to WAIT unless `copies` is 0. On STATUS_INVALID, `ret_odd` is
 * the unexpected value. */
static enum status read_answer(struct reader *reader, uint32_t copies, enum outcome *ret_outcome,
                               struct value *ret_odd)
{
    struct value value;
    enum status status = read_value(reader, &value);
    if (status == STATUS_OK && (value.kind != '*' || value.number != ELEMENTS))
        status = STATUS_INVALID;
    for (int i = 0; status == STATUS_OK && i < ELEMENTS; i++) {
        status = read_value(reader, &value);
        if (i == 0 && status == STATUS_OK)
            *ret_outcome = outcome_of(&value);
    }
    if (status == STATUS_OK && copies > 0) {
        status = read_value(reader, &value);
        if (status == STATUS_OK && (value.kind != ':' || value.number < (int64_t)copies))
            status = STATUS_INVALID;
    }
    if (status == STATUS_INVALID)
        *ret_odd = value;
    return status;
}

static struct baseline_reply hear(struct baseline_driver *driver, const uint8_t *data, size_t bytes,
                                  struct writer *out)
{
    struct reader reader;
    struct value odd = {0};
    enum outcome outcome = OUTCOME_NONE;
    (void)out;
    reader_init(&reader, data, bytes);
    const bool is_last = driver->claims_answered + 1 >= driver->batch;
    const enum status status = read_answer(&reader, is_last ? driver->copies : 0, &outcome, &odd);
    if (status == STATUS_TRUNCATED)
        return (struct baseline_reply){.news = BASELINE_PART};
    if (status != STATUS_OK || outcome == OUTCOME_NONE) {
        const int shown = odd.kind == '-' && odd.bytes < 120 ? (int)odd.bytes : 0;
        (void)snprintf(driver->fault, sizeof driver->fault, "Redis returned no outcome: %.*s",
                       shown, shown > 0 ? odd.text : "");
        return (struct baseline_reply){.news = BASELINE_FAULT};
    }
    const uint32_t number = driver->answered + 1;
    driver->claims_answered = is_last ? 0 : driver->claims_answered + 1;
    if (is_last)
        driver->answered = number;
    return (struct baseline_reply){.news = is_last ? BASELINE_ANSWER : BASELINE_OUTCOME,
                                   .bytes = reader.at,
                                   .number = number,
                                   .outcome = outcome};
}

const struct baseline_protocol baseline_redis = {greet, ask, hear};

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
