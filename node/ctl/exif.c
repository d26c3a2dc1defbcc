#include "node/ctl/exif.h"

#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/values/file.h"

#define JPEG_APP1          0xe1
#define JPEG_START_OF_SCAN 0xda

static uint32_t take_big_endian(struct reader *reader, unsigned bytes)
{
    uint32_t value = 0;
    for (unsigned i = 0; i < bytes; i++)
        value = value << 8 | take_u8(reader);
    return value;
}

static bool starts_with(const uint8_t *data, size_t size, const char *prefix)
{
    return data != NULL && size >= strlen(prefix) && memcmp(data, prefix, strlen(prefix)) == 0;
}

/* Metadata segments precede the image data. Each has a marker, and a length that counts itself. */
static bool in_jpeg(struct reader *reader)
{
    (void)take_bytes(reader, 2);
    while (take_u8(reader) == 0xff) {
        uint8_t marker = take_u8(reader);
        while (marker == 0xff)
            marker = take_u8(reader);
        const uint32_t length = take_big_endian(reader, 2);
        if (marker == JPEG_START_OF_SCAN || length < 2)
            return false;
        const uint8_t *data = take_bytes(reader, length - 2);
        if (marker == JPEG_APP1 && starts_with(data, length - 2, "Exif"))
            return true;
    }
    return false;
}

/* A chunk has a length, a type, data and a checksum. ImageMagick keeps EXIF in a text chunk. */
static bool in_png(struct reader *reader)
{
    (void)take_bytes(reader, 8);
    while (reader_ok(reader)) {
        const uint32_t length = take_big_endian(reader, 4);
        const uint8_t *type = take_bytes(reader, 4);
        const uint8_t *data = take_bytes(reader, length);
        if (starts_with(type, 4, "eXIf") || starts_with(data, length, "Raw profile type exif") ||
            starts_with(data, length, "Raw profile type APP1"))
            return true;
        (void)take_bytes(reader, 4);
    }
    return false;
}

/* A chunk has a type, a length and data, padded to an even size. */
static bool in_webp(struct reader *reader)
{
    (void)take_bytes(reader, 12);
    while (reader_ok(reader)) {
        if (starts_with(take_bytes(reader, 4), 4, "EXIF"))
            return true;
        const uint32_t length = take_u32(reader);
        (void)take_bytes(reader, length);
        (void)take_bytes(reader, length % 2);
    }
    return false;
}

bool exif_present(const void *content, size_t size)
{
    static const char xmp_position[] = "exif:GPSLatitude";
    const enum file_type type = file_type_of(content, size);
    struct reader reader;
    reader_init(&reader, content, size);
    if (type == FILE_TYPE_NONE)
        return false;
    if (memmem(content, size, xmp_position, sizeof xmp_position - 1) != NULL)
        return true;
    if (type == FILE_TYPE_JPEG)
        return in_jpeg(&reader);
    return type == FILE_TYPE_PNG ? in_png(&reader) : in_webp(&reader);
}
