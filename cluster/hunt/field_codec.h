/* cluster/hunt/field_codec.h -- The encoding of texts and flags within a definition
 * (definition_codec.c). A text is a u16 length, 0 for none, and its bytes. */
#ifndef CAIRN_CLUSTER_HUNT_FIELD_CODEC_H
#define CAIRN_CLUSTER_HUNT_FIELD_CODEC_H

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/definition.h"

static inline size_t text_length(const char *text)
{
    return text != NULL ? strlen(text) : 0;
}

static inline void put_text(struct writer *writer, const char *text)
{
    const size_t length = text_length(text);
    CHECK(length <= UINT16_MAX);
    put_u16(writer, (uint16_t)length);
    put_bytes(writer, text, length);
}

static inline uint8_t take_flags(struct reader *reader, uint8_t known)
{
    const uint8_t flags = take_u8(reader);
    if ((flags & ~known) != 0)
        reader->failed = true;
    return flags;
}

/* A malformed text fails the reader, and returns STATUS_OK. */
static inline enum status take_text(struct reader *reader, struct definition *definition,
                                    const char **ret_text)
{
    const size_t length = take_u16(reader);
    const uint8_t *bytes = take_bytes(reader, length);
    if (bytes == NULL || length == 0)
        return STATUS_OK;
    if (memchr(bytes, 0, length) != NULL) {
        reader->failed = true;
        return STATUS_OK;
    }
    const char *text = definition_text(definition, (const char *)bytes, length);
    if (text == NULL)
        return STATUS_NO_MEMORY;
    *ret_text = text;
    return STATUS_OK;
}

/* Reads a text that is encoded only if it is present, and so must not be empty. */
static inline enum status take_flagged_text(struct reader *reader, struct definition *definition,
                                            bool present, const char **ret_text)
{
    if (!present)
        return STATUS_OK;
    const enum status status = take_text(reader, definition, ret_text);
    return status == STATUS_OK && *ret_text == NULL ? STATUS_INVALID : status;
}

#endif
