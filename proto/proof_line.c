#include "proto/proof_line.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "cluster/base/check.h"

#define FIELDS 10

static const char *const words[] = {
    [PROOF_WON] = "won",         [PROOF_VOID] = "void", [PROOF_FOUND] = "found",
    [PROOF_PENDING] = "pending", [PROOF_LOST] = "lost",
};

size_t proof_line_write(char text[PROOF_LINE_BYTES], const struct proof_line *line)
{
    char tag[2 * PROOF_TAG_BYTES + 1];
    (void)sodium_bin2hex(tag, sizeof tag, line->tag, sizeof line->tag);
    const int length = snprintf(
        text, PROOF_LINE_BYTES,
        "%s %s %" PRIu32 " %" PRIu64 " %" PRIu64 " %" PRIu32 " %" PRIu64 " %" PRIu32 " %s %" PRIu32,
        words[line->word], line->treasure.text, line->rank, line->epoch, line->hlc, line->range,
        line->log_index, line->uncertainty_us, tag, line->seq);
    CHECK(length > 0 && length < PROOF_LINE_BYTES);
    return (size_t)length;
}

struct proof_line_field {
    const char *text;
    size_t length;
};

/* An unknown word yields the last value; the caller's round trip rejects it. */
static enum proof_word word_of(const struct proof_line_field *field)
{
    enum proof_word word = PROOF_WON;
    while (word < PROOF_LOST && (strlen(words[word]) != field->length ||
                                 memcmp(words[word], field->text, field->length) != 0))
        word++;
    return word;
}

/* Overlong, zero-padded and out-of-range numbers fail the caller's round trip. */
static uint64_t number(const struct proof_line_field *field)
{
    uint64_t value = 0;
    for (size_t i = 0; i < field->length; i++)
        value = 10 * value + (uint64_t)(field->text[i] - '0');
    return value;
}

static bool split(struct proof_line_field fields[FIELDS], const char *text, size_t length)
{
    size_t at = 0;
    for (size_t i = 0; i < FIELDS; i++) {
        const char *space = memchr(text + at, ' ', length - at);
        const size_t end = i + 1 == FIELDS || space == NULL ? length : (size_t)(space - text);
        fields[i] = (struct proof_line_field){text + at, end - at};
        if (i + 1 < FIELDS && end == length)
            return false;
        at = end + 1;
    }
    return true;
}

/* Parses leniently, then requires that writing the result reproduces the input. */
enum status proof_line_read(struct proof_line *ret_line, const char *text, size_t length)
{
    struct proof_line_field fields[FIELDS];
    if (length >= PROOF_LINE_BYTES || !split(fields, text, length))
        return STATUS_INVALID;
    struct proof_line line = {
        .word = word_of(&fields[0]),
        .rank = (uint32_t)number(&fields[2]),
        .epoch = number(&fields[3]),
        .hlc = number(&fields[4]),
        .range = (uint32_t)number(&fields[5]),
        .log_index = number(&fields[6]),
        .uncertainty_us = (uint32_t)number(&fields[7]),
        .seq = (uint32_t)number(&fields[9]),
    };
    if (name_set(&line.treasure, fields[1].text, fields[1].length) != STATUS_OK)
        return STATUS_INVALID;
    size_t tag_bytes;
    if (sodium_hex2bin(line.tag, sizeof line.tag, fields[8].text, fields[8].length, NULL,
                       &tag_bytes, NULL) != 0 ||
        tag_bytes != sizeof line.tag)
        return STATUS_INVALID;
    char again[PROOF_LINE_BYTES];
    if (proof_line_write(again, &line) != length || memcmp(again, text, length) != 0)
        return STATUS_INVALID;
    *ret_line = line;
    return STATUS_OK;
}
