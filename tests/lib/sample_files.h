/* tests/lib/sample_files.h -- Numbered files for tests of the core, which does not check hashes.
 * The content follows from the hash and repeats it, so it can be verified and searched for. */
#ifndef CAIRN_TESTS_LIB_SAMPLE_FILES_H
#define CAIRN_TESTS_LIB_SAMPLE_FILES_H

#include <string.h>

#include "cluster/base/hash.h"
#include "cluster/system/hunt_files.h"

static inline struct file_info sample_file(uint32_t number, uint32_t bytes)
{
    struct file_info info = {.bytes = bytes, .type = (enum file_type)(1 + number % 3)};
    for (uint32_t i = 0; i < FILE_HASH_BYTES; i++)
        info.hash.bytes[i] = (uint8_t)hash_chain(i, &number, sizeof number);
    return info;
}

/* Returns the content, which is valid until the thread's next call. It may be up to one byte too
 * large for a file. */
static inline const uint8_t *sample_content(const struct file_info *info)
{
    static thread_local uint8_t content[FILE_BYTES_MAX + FILE_HASH_BYTES];
    for (uint32_t at = 0; at < info->bytes; at += FILE_HASH_BYTES) {
        memcpy(content + at, info->hash.bytes, FILE_HASH_BYTES);
        memcpy(content + at, &at, sizeof at);
    }
    return content;
}

static inline bool sample_is_intact(const struct stored_file *file)
{
    return file->content != NULL && blob_size(file->content) == file->info.bytes &&
           memcmp(blob_data(file->content), sample_content(&file->info), file->info.bytes) == 0;
}

#endif
