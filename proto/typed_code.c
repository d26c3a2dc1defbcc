#include "proto/typed_code.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cluster/hunt/fold.h"

PRINTF_LIKE(2, 3)
static enum status reject(struct code_fault *fault, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(fault->text, sizeof fault->text, format, arguments);
    va_end(arguments);
    return STATUS_INVALID;
}

static bool is_letter(char folded)
{
    return folded >= 'a' && folded <= 'z';
}

static bool is_allowed(const struct fold_character *character)
{
    for (size_t i = 0; i < character->folded_bytes; i++) {
        const char folded = character->folded[i];
        if (!is_letter(folded) && (folded < '0' || folded > '9'))
            return false;
    }
    return true;
}

/* Says why a text is not a code. It names the code point too, because Cyrillic and Greek have
 * letters that look like Latin ones. */
static enum status explain(struct code_fault *fault, const char *text, size_t bytes)
{
    size_t length = 0;
    for (size_t at = 0; at < bytes;) {
        const struct fold_character character = fold_first(text + at);
        if (!is_allowed(&character))
            return reject(fault, "must have only letters A-Z and digits, not '%.*s' (U+%04X)",
                          (int)character.bytes, text + at, (unsigned)character.point);
        length += character.folded_bytes;
        at += character.bytes;
    }
    if (length == 0)
        return reject(fault, "must have at least one letter or digit");
    return reject(fault, "must have at most %d letters and digits, not %zu", CODE_LENGTH_MAX,
                  length);
}

enum status typed_code_read(struct code *ret_code, const char *text, size_t bytes,
                            struct code_fault *ret_fault)
{
    char folded[CODE_LENGTH_MAX];
    size_t length = 0;
    const enum status status = fold(folded, sizeof folded, &length, text, bytes);
    if (status == STATUS_INVALID)
        return reject(ret_fault, "must be UTF-8");
    if (status != STATUS_OK)
        return explain(ret_fault, text, bytes);
    for (size_t i = 0; i < length; i++) {
        if (is_letter(folded[i]))
            folded[i] = (char)(folded[i] - 'a' + 'A');
    }
    if (code_set(ret_code, folded, length) != STATUS_OK)
        return explain(ret_fault, text, bytes);
    return STATUS_OK;
}

bool typed_code_to_crockford(struct code *code, size_t length)
{
    for (char *at = strpbrk(code->text, "OIL"); at != NULL; at = strpbrk(at, "OIL"))
        *at = *at == 'O' ? '0' : '1';
    return strlen(code->text) == length && strspn(code->text, CROCKFORD_DIGITS) == length;
}
