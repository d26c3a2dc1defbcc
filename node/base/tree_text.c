/* Conversion of a file to UTF-8. A byte order mark is honoured. Other encodings are never guessed,
 * since a wrong guess would silently change names. */
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/definition.h"
#include "node/base/tree_parts.h"

/* --- Invisible characters --------------------------------------------------------------------- */

/* Characters that come with text pasted from word processors, chats and web pages. The joiners and
 * selectors of emoji are excluded. */
static const struct {
    uint32_t first, last;
    const char *name;
} invisible[] = {
    {0x00a0, 0x00a0, "a no-break space"},        {0x00ad, 0x00ad, "a soft hyphen"},
    {0x061c, 0x061c, "a direction mark"},        {0x1680, 0x1680, "an unusual space"},
    {0x2000, 0x200a, "a typographic space"},     {0x200b, 0x200b, "a zero-width space"},
    {0x200e, 0x200f, "a direction mark"},        {0x202a, 0x202e, "a direction mark"},
    {0x202f, 0x202f, "a narrow no-break space"}, {0x205f, 0x205f, "a typographic space"},
    {0x2060, 0x2064, "a word joiner"},           {0x2066, 0x2069, "a direction mark"},
    {0x3000, 0x3000, "a full-width space"},      {0xfeff, 0xfeff, "a byte order mark"},
};

/* Decodes a two- or three-byte UTF-8 character, or returns 0. */
static uint32_t decode(const char *text, size_t left, size_t *ret_bytes)
{
    const unsigned char *byte = (const unsigned char *)text;
    if (left >= 2 && (byte[0] & 0xe0) == 0xc0) {
        *ret_bytes = 2;
        return (byte[0] & 0x1fu) << 6 | (byte[1] & 0x3fu);
    }
    if (left >= 3 && (byte[0] & 0xf0) == 0xe0) {
        *ret_bytes = 3;
        return (byte[0] & 0x0fu) << 12 | (byte[1] & 0x3fu) << 6 | (byte[2] & 0x3fu);
    }
    return 0;
}

const char *invisible_at(const char *text, size_t left, size_t *ret_bytes)
{
    size_t bytes;
    const uint32_t character = decode(text, left, &bytes);
    for (size_t i = 0; character != 0 && i < sizeof invisible / sizeof invisible[0]; i++) {
        if (character >= invisible[i].first && character <= invisible[i].last) {
            *ret_bytes = bytes;
            return invisible[i].name;
        }
    }
    return NULL;
}

const char *text_invisible(const char *text)
{
    size_t bytes;
    for (size_t left = strlen(text); left > 0; left--, text++) {
        const char *name = invisible_at(text, left, &bytes);
        if (name != NULL)
            return name;
    }
    return NULL;
}

/* Returns the size of the space of any kind that starts here, or 0. */
static size_t space_bytes(const char *text, size_t left)
{
    size_t bytes;
    if (left > 0 && strchr(" \t\r\n", *text) != NULL && *text != '\0')
        return 1;
    return invisible_at(text, left, &bytes) != NULL ? bytes : 0;
}

/* The same for a space that ends here. */
static size_t space_bytes_before(const char *start, const char *end)
{
    for (size_t bytes = 1; bytes <= 3 && bytes <= (size_t)(end - start); bytes++) {
        if (space_bytes(end - bytes, bytes) == bytes)
            return bytes;
    }
    return 0;
}

void text_trim(const char **text, size_t *length)
{
    const char *start = *text;
    const char *end = start + *length;
    for (size_t bytes; (bytes = space_bytes(start, (size_t)(end - start))) > 0;)
        start += bytes;
    for (size_t bytes; (bytes = space_bytes_before(start, end)) > 0;)
        end -= bytes;
    *text = start;
    *length = (size_t)(end - start);
}

/* --- Encodings -------------------------------------------------------------------------------- */

/* Returns the line of an offset, from 1. Lines end with LF, CR LF or CR. */
static uint32_t text_line(const char *text, size_t at)
{
    uint32_t line = 1;
    for (size_t i = 0; i < at; i++)
        line += text[i] == '\n' || (text[i] == '\r' && (i + 1 == at || text[i + 1] != '\n'));
    return line;
}

static size_t put_utf8(char *out, uint32_t character)
{
    if (character < 0x80) {
        out[0] = (char)character;
        return 1;
    }
    const size_t bytes = character < 0x800 ? 2 : character < 0x10000 ? 3 : 4;
    static const unsigned char first[] = {0, 0, 0xc0, 0xe0, 0xf0};
    for (size_t i = bytes - 1; i > 0; i--, character >>= 6)
        out[i] = (char)(0x80u | (character & 0x3fu));
    out[0] = (char)(first[bytes] | character);
    return bytes;
}

static uint32_t unit_at(const unsigned char *bytes, bool big)
{
    return big ? (uint32_t)bytes[0] << 8 | bytes[1] : (uint32_t)bytes[1] << 8 | bytes[0];
}

/* Converts UTF-16 (RFC 2781). An unpaired surrogate becomes invalid UTF-8, which is then reported
 * with its line. */
static size_t from_utf16(char *out, const unsigned char *bytes, size_t size, bool big)
{
    size_t used = 0;
    for (size_t at = 0; at < size; at += 2) {
        uint32_t unit = size - at >= 2 ? unit_at(bytes + at, big) : 0xd800;
        const uint32_t next = size - at >= 4 ? unit_at(bytes + at + 2, big) : 0;
        if (unit >= 0xd800 && unit < 0xdc00 && next >= 0xdc00 && next < 0xe000) {
            unit = 0x10000 + ((unit - 0xd800) << 10) + (next - 0xdc00);
            at += 2;
        }
        used += put_utf8(out + used, unit);
    }
    return used;
}

/* In UTF-16, every second byte of ASCII text is zero. */
static const char *encoding_fault(const unsigned char *bytes, size_t size)
{
    if (size >= 2 && (bytes[0] == 0) != (bytes[1] == 0))
        return "the file is UTF-16 without a byte order mark: save it as UTF-8";
    return "the file holds a zero byte";
}

static enum status check(const struct tree_text *text, struct tree_fault *ret_fault)
{
    const size_t good = utf8_prefix(text->text, text->size);
    const char *zero = text->size > 0 ? memchr(text->text, 0, text->size) : NULL;
    if (zero != NULL && (size_t)(zero - text->text) < good) {
        tree_fault_set(ret_fault, text_line(text->text, (size_t)(zero - text->text)), "%s",
                       encoding_fault((const unsigned char *)text->text, text->size));
        return STATUS_INVALID;
    }
    if (good == text->size)
        return STATUS_OK;
    if (text->owned != NULL)
        tree_fault_set(ret_fault, text_line(text->text, good), "the file's UTF-16 is damaged here");
    else
        tree_fault_set(
            ret_fault, text_line(text->text, good),
            "byte %02X is not valid UTF-8 (the file may be Windows-1252): save the file as UTF-8",
            (unsigned char)text->text[good]);
    return STATUS_INVALID;
}

enum status tree_text_open(struct tree_text *ret_text, const char *bytes, size_t size,
                           struct tree_fault *ret_fault)
{
    struct tree_text text = {.text = bytes, .size = size};
    const bool little = size >= 2 && memcmp(bytes, "\xff\xfe", 2) == 0;
    if (little || (size >= 2 && memcmp(bytes, "\xfe\xff", 2) == 0)) {
        /* Two bytes become at most three. */
        text.owned = calloc(size / 2 + 1, 3);
        if (text.owned == NULL)
            return STATUS_NO_MEMORY;
        text.text = text.owned;
        text.size = from_utf16(text.owned, (const unsigned char *)bytes + 2, size - 2, !little);
    } else if (size >= 3 && memcmp(bytes, "\xef\xbb\xbf", 3) == 0) {
        text.text += 3;
        text.size -= 3;
    }
    const enum status status = check(&text, ret_fault);
    if (status != STATUS_OK) {
        tree_text_close(&text);
        return status;
    }
    *ret_text = text;
    return STATUS_OK;
}

void tree_text_close(struct tree_text *text)
{
    free(text->owned);
    text->owned = NULL;
}
