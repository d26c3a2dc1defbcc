/* cluster/values/file.h -- The name and description of a file: a picture that belongs to a hunt
 * (LEVEL_FILES).
 *
 * A description is encoded as the 32 bytes of the hash, u32 size and u8 type. The core trusts the
 * hash and the type, which the node that proposes a file has checked. */
#ifndef CAIRN_CLUSTER_VALUES_FILE_H
#define CAIRN_CLUSTER_VALUES_FILE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bytes.h"

#define FILE_HASH_BYTES      32
#define FILE_HASH_TEXT_BYTES (2 * FILE_HASH_BYTES + 1)
#define FILE_INFO_BYTES      (FILE_HASH_BYTES + 4 + 1)

/* The SHA-256 of a file's content. */
struct file_hash {
    uint8_t bytes[FILE_HASH_BYTES];
};

enum file_type {
    FILE_TYPE_NONE,
    FILE_TYPE_JPEG,
    FILE_TYPE_PNG,
    FILE_TYPE_WEBP,
    FILE_TYPES,
};

struct file_info {
    struct file_hash hash;
    uint32_t bytes; /* 1 to FILE_BYTES_MAX */
    enum file_type type;
};

/* Parses exactly 64 hex digits, in either case. */
bool file_hash_parse(struct file_hash *ret_hash, const char *text);
/* Writes lower-case digits, and returns `text`. */
const char *file_hash_format(const struct file_hash *hash, char text[FILE_HASH_TEXT_BYTES]);
/* Orders hashes like memcmp(). */
int file_hash_compare(const struct file_hash *a, const struct file_hash *b);

/* Recognises a type by its magic bytes, without decoding the image. */
enum file_type file_type_of(const void *content, size_t size);
/* Returns the media type, such as "image/png". Not for FILE_TYPE_NONE. */
const char *file_type_name(enum file_type type);

void file_info_encode(const struct file_info *info, struct writer *writer);
/* Returns false if the input is malformed, or the size or type is out of range. */
bool file_info_decode(struct file_info *ret_info, struct reader *reader);

#endif
