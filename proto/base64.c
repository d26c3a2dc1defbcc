#include "proto/base64.h"

#include <sodium.h>

bool base64_read(void *data, size_t capacity, const char *text, size_t length, int variant,
                 size_t *ret_bytes)
{
    for (size_t i = 0; i < length; i++) {
        if ((unsigned char)text[i] > 127)
            return false;
    }
    return sodium_base642bin(data, capacity, text, length, NULL, ret_bytes, NULL, variant) == 0;
}
