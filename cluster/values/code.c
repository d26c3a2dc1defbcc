#include "cluster/values/code.h"

#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"

enum status code_set(struct code *ret_code, const char *text, size_t length)
{
    if (length == 0 || length > CODE_LENGTH_MAX)
        return STATUS_INVALID;
    struct code code = {0};
    for (size_t i = 0; i < length; i++) {
        if ((text[i] < 'A' || text[i] > 'Z') && (text[i] < '0' || text[i] > '9'))
            return STATUS_INVALID;
        code.text[i] = text[i];
    }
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
    const size_t length = take_u8(reader);
    const char *text = (const char *)take_bytes(reader, length);
    if (text == NULL || code_set(ret_code, text, length) != STATUS_OK) {
        reader->failed = true;
        return false;
    }
    return true;
}
