#include "cluster/values/code.h"

#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"

/* Returns the length of the separator at `text`, or 0. Phones add typographic spaces and dashes. */
static size_t separator_bytes(const char *text, size_t left)
{
    static const char *const separators[] = {
        " ",      "-",      ".",      "_",      "\t",     "\r",     "\n",
        "\u00a0", "\u202f", "\u2010", "\u2011", "\u2012", "\u2013", "\u2014",
    };
    for (size_t i = 0; i < sizeof separators / sizeof separators[0]; i++) {
        const size_t bytes = strlen(separators[i]);
        if (bytes <= left && memcmp(text, separators[i], bytes) == 0)
            return bytes;
    }
    return 0;
}

/* Returns the upper-case character, or 0 if it is not allowed in a code. */
static char character_of(char typed)
{
    if (typed >= 'a' && typed <= 'z')
        return (char)(typed - 'a' + 'A');
    return (typed >= 'A' && typed <= 'Z') || (typed >= '0' && typed <= '9') ? typed : '\0';
}

enum status code_set(struct code *ret_code, const char *text, size_t length)
{
    struct code code = {0};
    size_t count = 0;
    for (size_t at = 0; at < length;) {
        const size_t separator = separator_bytes(text + at, length - at);
        if (separator > 0) {
            at += separator;
            continue;
        }
        const char character = character_of(text[at++]);
        if (character == '\0' || count == CODE_LENGTH_MAX)
            return STATUS_INVALID;
        code.text[count++] = character;
    }
    if (count == 0)
        return STATUS_INVALID;
    *ret_code = code;
    return STATUS_OK;
}

uint64_t code_hash(const struct code *code)
{
    return hash_bytes(code->text, sizeof code->text);
}

size_t code_bytes(const struct code *code)
{
    return 1 + strlen(code->text);
}

void code_encode(const struct code *code, struct writer *writer)
{
    const size_t length = strlen(code->text);
    CHECK(length <= CODE_LENGTH_MAX);
    put_counted(writer, code->text, length);
}

bool code_decode(struct code *ret_code, struct reader *reader)
{
    struct code code;
    const size_t length = take_u8(reader);
    const char *text = (const char *)take_bytes(reader, length);
    if (text == NULL || length > CODE_LENGTH_MAX || code_set(&code, text, length) != STATUS_OK ||
        memcmp(code.text, text, length) != 0) {
        reader->failed = true;
        return false;
    }
    *ret_code = code;
    return true;
}
