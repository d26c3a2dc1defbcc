#include "node/import/decode.h"

#include <iconv.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cluster/hunt/definition.h"
#include "node/import/fault_table.h"

struct encoding {
    const char *name; /* for iconv */
    const char *shown;
    size_t mark;  /* bytes to skip */
    bool guessed; /* the file does not declare it */
};

/* --- Detection -------------------------------------------------------------------------------- */

/* Detects UTF-16 without a byte order mark: in ASCII text, every second byte is zero. */
static const char *guess_wide(const char *bytes, size_t size)
{
    size_t zeros[2] = {0, 0};
    for (size_t i = 0; i < size && i < 1000; i++)
        zeros[i % 2] += bytes[i] == '\0';
    if (zeros[0] == 0 && zeros[1] > 0)
        return "UTF-16LE";
    return zeros[1] == 0 && zeros[0] > 0 ? "UTF-16BE" : NULL;
}

static bool begins(const char *bytes, size_t size, const char *mark)
{
    const size_t length = strlen(mark);
    return size >= length && memcmp(bytes, mark, length) == 0;
}

/* Returns the legacy encoding that an XML declaration names, or NULL. */
static const char *declared(const char *bytes, size_t size)
{
    static const char *const known[] = {"ISO-8859-1",   "ISO-8859-2",   "ISO-8859-15",
                                        "WINDOWS-1250", "WINDOWS-1251", "WINDOWS-1252"};
    for (; size > 0 && strchr(" \t\r\n", bytes[0]) != NULL; size--)
        bytes++;
    const char *end = size > 0 ? memchr(bytes, '>', size) : NULL;
    if (!begins(bytes, size, "<?xml") || end == NULL)
        return NULL;
    const char *word = memmem(bytes, (size_t)(end - bytes), "encoding=", 9);
    for (size_t i = 0; word != NULL && i < sizeof known / sizeof known[0]; i++) {
        const size_t length = strlen(known[i]);
        if ((size_t)(end - word) > length + 10 && strncasecmp(word + 10, known[i], length) == 0 &&
            word[9] == word[10 + length])
            return known[i];
    }
    return NULL;
}

static struct encoding find_encoding(const char *bytes, size_t size)
{
    if (begins(bytes, size, "\xef\xbb\xbf"))
        return (struct encoding){.mark = 3};
    if (begins(bytes, size, "\xff\xfe"))
        return (struct encoding){.name = "UTF-16LE", .shown = "UTF-16", .mark = 2};
    if (begins(bytes, size, "\xfe\xff"))
        return (struct encoding){.name = "UTF-16BE", .shown = "UTF-16", .mark = 2};
    const char *wide = guess_wide(bytes, size);
    if (wide != NULL)
        return (struct encoding){.name = wide, .shown = "UTF-16"};
    if (utf8_prefix(bytes, size) == size)
        return (struct encoding){0};
    const char *name = declared(bytes, size);
    if (name != NULL)
        return (struct encoding){.name = name, .shown = name};
    return (struct encoding){.name = "WINDOWS-1252", .shown = "Windows-1252", .guessed = true};
}

/* --- Checking a guess ------------------------------------------------------------------------- */

static uint32_t line_of(const char *text, size_t at)
{
    uint32_t line = 1;
    for (size_t i = 0; i < at; i++)
        line += text[i] == '\n';
    return line;
}

static bool is_letter(char byte)
{
    return (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z');
}

/* Detects bytes inside a word that are symbols in Windows-1252, but umlauts in the Macintosh and
 * MS-DOS encodings. */
static bool is_foreign(const char *text, size_t size, size_t at)
{
    static const char signs[] = "\x80\x81\x82\x84\x86\x87\x8d\x8f\x90\x94\x98\x9d\x9f\xa7";
    return strchr(signs, text[at]) != NULL && at > 0 && at + 1 < size && is_letter(text[at - 1]) &&
           is_letter(text[at + 1]);
}

/* Detects a word of only accented letters, which is how Windows-1252 shows Cyrillic, Greek, Hebrew
 * and East Asian encodings. */
static bool is_other_script(const char *text, size_t size, size_t at)
{
    size_t length = 0;
    while (length < 4 && at + length < size && (unsigned char)text[at + length] > 0xa0)
        length++;
    return length == 4;
}

/* Rejects input that would silently corrupt names: damaged UTF-8, and other encodings. */
static bool check_guess(const char *bytes, size_t size, struct hunt_faults *faults)
{
    size_t characters = 0; /* valid non-ASCII UTF-8 */
    size_t others = 0;
    size_t first = 0;
    for (size_t at = 0; at < size; at++) {
        const size_t good = utf8_prefix(bytes + at, size - at);
        for (size_t i = at; i < at + good; i++)
            characters += (bytes[i] & 0xc0) == 0xc0;
        at += good;
        if (at < size && (is_foreign(bytes, size, at) || is_other_script(bytes, size, at))) {
            hunt_fault(faults, line_of(bytes, at), "", fault_wrong_encoding__unknown());
            return false;
        }
        first = others == 0 ? at : first;
        others += at < size;
    }
    if (characters <= others)
        return true;
    hunt_fault(faults, line_of(bytes, first), "", fault_wrong_encoding__mixed());
    return false;
}

/* --- Converting ------------------------------------------------------------------------------- */

static enum status convert(struct decoded *decoded, const char *name, const char *bytes,
                           size_t size, struct hunt_faults *faults)
{
    /* In these encodings, one input byte yields at most three bytes of UTF-8. */
    size_t capacity = size * 3;
    char *out = decoded->text;
    char *in = (char *)(uintptr_t)bytes; /* iconv does not write to it */
    const iconv_t converter = iconv_open("UTF-8", name);
    if (converter == (iconv_t)-1) {
        hunt_fault(faults, 0, "", fault_wrong_encoding__unsupported(name));
        return STATUS_INVALID;
    }
    const size_t converted = iconv(converter, &in, &size, &out, &capacity);
    (void)iconv_close(converter);
    decoded->size = (size_t)(out - decoded->text);
    if (converted != (size_t)-1)
        return STATUS_OK;
    hunt_fault(faults, line_of(decoded->text, decoded->size), "",
               fault_wrong_encoding__invalid(name));
    return STATUS_INVALID;
}

/* Converts all line endings to LF, and terminates the last line. */
static void fix_line_endings(struct decoded *decoded)
{
    size_t used = 0;
    for (size_t i = 0; i < decoded->size; i++) {
        const char byte = decoded->text[i];
        if (byte == '\r' && i + 1 < decoded->size && decoded->text[i + 1] == '\n')
            continue;
        decoded->text[used++] = byte;
        if (byte == '\r')
            decoded->text[used - 1] = '\n';
    }
    if (used > 0 && decoded->text[used - 1] != '\n')
        decoded->text[used++] = '\n';
    decoded->size = used;
    decoded->text[used] = '\0';
}

static enum status fill(struct decoded *decoded, const char *bytes, size_t size,
                        struct hunt_faults *faults)
{
    const struct encoding encoding = find_encoding(bytes, size);
    enum status status = STATUS_OK;
    bytes += encoding.mark;
    size -= encoding.mark;
    if (encoding.guessed && !check_guess(bytes, size, faults))
        return STATUS_INVALID;
    if (encoding.name != NULL) {
        status = convert(decoded, encoding.name, bytes, size, faults);
    } else {
        memcpy(decoded->text, bytes, size);
        decoded->size = utf8_prefix(bytes, size);
        if (decoded->size < size) {
            hunt_fault(faults, line_of(bytes, decoded->size), "", fault_wrong_encoding());
            status = STATUS_INVALID;
        }
    }
    if (status != STATUS_OK)
        return status;
    if (memchr(decoded->text, '\0', decoded->size) != NULL) {
        hunt_fault(faults, 0, "", fault_unknown_format());
        return STATUS_INVALID;
    }
    decoded->encoding = encoding.shown;
    fix_line_endings(decoded);
    return STATUS_OK;
}

enum status decode(struct decoded *ret_decoded, const char *bytes, size_t size,
                   struct hunt_faults *faults)
{
    struct decoded decoded = {.text = calloc(size + 1, 3)};
    if (decoded.text == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = fill(&decoded, bytes, size, faults);
    if (status == STATUS_OK)
        *ret_decoded = decoded;
    else
        decoded_fini(&decoded);
    return status;
}

void decoded_fini(struct decoded *decoded)
{
    free(decoded->text);
    *decoded = (struct decoded){0};
}
