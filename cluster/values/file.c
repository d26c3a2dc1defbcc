#include "cluster/values/file.h"

#include <string.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "cluster/base/digits.h"

static const char digits[] = "0123456789abcdef";

bool file_hash_parse(struct file_hash *ret_hash, const char *text)
{
    if (strlen(text) != FILE_HASH_TEXT_BYTES - 1)
        return false;
    for (size_t i = 0; i < FILE_HASH_BYTES; i++) {
        const int high = digits_hex_value(text[2 * i]), low = digits_hex_value(text[2 * i + 1]);
        if (high < 0 || low < 0)
            return false;
        ret_hash->bytes[i] = (uint8_t)(high * 16 + low);
    }
    return true;
}

const char *file_hash_format(const struct file_hash *hash, char text[FILE_HASH_TEXT_BYTES])
{
    for (size_t i = 0; i < FILE_HASH_BYTES; i++) {
        text[2 * i] = digits[hash->bytes[i] / 16];
        text[2 * i + 1] = digits[hash->bytes[i] % 16];
    }
    text[FILE_HASH_TEXT_BYTES - 1] = '\0';
    return text;
}

int file_hash_compare(const struct file_hash *a, const struct file_hash *b)
{
    return memcmp(a->bytes, b->bytes, FILE_HASH_BYTES);
}

/* The patterns are those of the MIME Sniffing standard, 6.1. */
enum file_type file_type_of(const void *content, size_t size)
{
    const uint8_t *bytes = content;
    if (size >= 3 && memcmp(bytes, "\xff\xd8\xff", 3) == 0)
        return FILE_TYPE_JPEG;
    if (size >= 8 && memcmp(bytes, "\x89PNG\r\n\x1a\n", 8) == 0)
        return FILE_TYPE_PNG;
    if (size >= 14 && memcmp(bytes, "RIFF", 4) == 0 && memcmp(bytes + 8, "WEBPVP", 6) == 0)
        return FILE_TYPE_WEBP;
    return FILE_TYPE_NONE;
}

const char *file_type_name(enum file_type type)
{
    static const char *const names[FILE_TYPES] = {
        [FILE_TYPE_JPEG] = "image/jpeg",
        [FILE_TYPE_PNG] = "image/png",
        [FILE_TYPE_WEBP] = "image/webp",
    };
    CHECK(type > FILE_TYPE_NONE && type < FILE_TYPES);
    return names[type];
}

void file_info_encode(const struct file_info *info, struct writer *writer)
{
    put_bytes(writer, info->hash.bytes, FILE_HASH_BYTES);
    put_u32(writer, info->bytes);
    put_u8(writer, (uint8_t)info->type);
}

bool file_info_decode(struct file_info *ret_info, struct reader *reader)
{
    const uint8_t *hash = take_bytes(reader, FILE_HASH_BYTES);
    const uint32_t bytes = take_u32(reader);
    const uint8_t type = take_u8(reader);
    if (!reader_ok(reader) || bytes == 0 || bytes > FILE_BYTES_MAX || type == FILE_TYPE_NONE ||
        type >= FILE_TYPES)
        return false;
    *ret_info = (struct file_info){.bytes = bytes, .type = (enum file_type)type};
    memcpy(ret_info->hash.bytes, hash, FILE_HASH_BYTES);
    return true;
}
