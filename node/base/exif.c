#include "node/base/exif.h"

#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/values/file.h"

#define JPEG_APP1          0xe1
#define JPEG_APP13         0xed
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

static bool contains(const void *data, size_t size, const char *text)
{
    return data != NULL && memmem(data, size, text, strlen(text)) != NULL;
}

/* The properties in which cameras, drones and photo libraries record a place. */
static bool has_xmp_location(const void *content, size_t size)
{
    static const char *const properties[] = {
        ":GPSLatitude",          ":GpsLatitude",         "drone-dji:Latitude",
        "Iptc4xmpCore:Location", "Iptc4xmpExt:Location", "photoshop:City",
    };
    for (size_t i = 0; i < sizeof properties / sizeof properties[0]; i++) {
        if (contains(content, size, properties[i]))
            return true;
    }
    return false;
}

/* The tags of the IPTC datasets 2:27 (location name), 2:90 (city) and 2:92 (sublocation). */
static bool has_iptc_location(const uint8_t *data, size_t size)
{
    return contains(data, size, "\x1c\x02\x1b") || contains(data, size, "\x1c\x02\x5a") ||
           contains(data, size, "\x1c\x02\x5c");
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
        if ((marker == JPEG_APP1 && starts_with(data, length - 2, "Exif")) ||
            (marker == JPEG_APP13 && has_iptc_location(data, length - 2)))
            return true;
    }
    return false;
}

/* ImageMagick keeps metadata in text chunks, in hex, and XMP may be compressed. Neither is unpacked
 * here, so both count whatever they hold. */
static bool is_packed_metadata(const uint8_t *data, size_t size)
{
    static const char compressed_xmp[] = "XML:com.adobe.xmp\0\1";
    static const char *const profiles[] = {"Raw profile type exif", "Raw profile type APP1",
                                           "Raw profile type iptc", "Raw profile type 8bim",
                                           "Raw profile type xmp"};
    for (size_t i = 0; i < sizeof profiles / sizeof profiles[0]; i++) {
        if (starts_with(data, size, profiles[i]))
            return true;
    }
    return data != NULL && size >= sizeof compressed_xmp - 1 &&
           memcmp(data, compressed_xmp, sizeof compressed_xmp - 1) == 0;
}

/* A chunk has a length, a type, data and a checksum. */
static bool in_png(struct reader *reader)
{
    (void)take_bytes(reader, 8);
    while (reader_ok(reader)) {
        const uint32_t length = take_big_endian(reader, 4);
        const uint8_t *type = take_bytes(reader, 4);
        const uint8_t *data = take_bytes(reader, length);
        if (starts_with(type, 4, "eXIf") || is_packed_metadata(data, length))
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
    const enum file_type type = file_type_of(content, size);
    struct reader reader;
    reader_init(&reader, content, size);
    if (type == FILE_TYPE_NONE)
        return false;
    if (has_xmp_location(content, size))
        return true;
    if (type == FILE_TYPE_JPEG)
        return in_jpeg(&reader);
    return type == FILE_TYPE_PNG ? in_png(&reader) : in_webp(&reader);
}
