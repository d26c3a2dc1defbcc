#include "node/routes/codec/photo_body.h"

#include "cluster/base/bytes.h"
#include "cluster/values/file.h"
#include "node/base/exif.h"

/* Markers (ITU-T T.81, table B.1). Browsers decode only the first three kinds of frame. */
#define BASELINE_FRAME    0xc0
#define PROGRESSIVE_FRAME 0xc2
#define HUFFMAN_TABLES    0xc4
#define START_OF_SCAN     0xda
#define END_OF_IMAGE      0xd9

static size_t big_endian(const uint8_t *data)
{
    return (size_t)data[0] << 8 | data[1];
}

bool photo_body_split(struct photo_body *ret_body, const void *data, size_t bytes)
{
    const uint8_t *body = data;
    if (bytes < 2 || big_endian(body + bytes - 2) > bytes - 2)
        return false;
    const size_t thumbnail = big_endian(body + bytes - 2), photo = bytes - 2 - thumbnail;
    *ret_body = (struct photo_body){{body, photo}, {body + photo, thumbnail}};
    return true;
}

static bool is_valid_side(const uint8_t *data)
{
    return big_endian(data) >= 1 && big_endian(data) <= PHOTO_PIXELS_MAX;
}

/* Reads the segments up to the first scan. Markers without a length are rejected, because a decoder
 * would find other segments behind them than this does. */
static const char *check_segments(struct reader *reader)
{
    static const char malformed[] = "has a malformed JPEG header, or one of more than 32 KiB";
    bool has_frame = false;
    (void)take_bytes(reader, 2);
    while (take_u8(reader) == 0xff) {
        const uint8_t *head = take_bytes(reader, 3);
        const size_t length = head != NULL ? big_endian(head + 1) : 0;
        const uint8_t *data = length >= 2 ? take_bytes(reader, length - 2) : NULL;
        if (data == NULL)
            return malformed;
        const uint8_t marker = head[0];
        if (marker == START_OF_SCAN)
            return has_frame ? NULL : malformed;
        if (marker == HUFFMAN_TABLES || (marker > START_OF_SCAN && marker != 0xff))
            continue;
        if (marker < BASELINE_FRAME || marker > PROGRESSIVE_FRAME || length < 8)
            return malformed;
        if (!is_valid_side(data + 1) || !is_valid_side(data + 3))
            return "must have 1 to 2048 pixels on each side";
        has_frame = true;
    }
    return malformed;
}

const char *photo_body_check(const struct jpeg *jpeg)
{
    if (file_type_of(jpeg->data, jpeg->bytes) != FILE_TYPE_JPEG)
        return "is not a JPEG";
    if (jpeg->data[jpeg->bytes - 2] != 0xff || jpeg->data[jpeg->bytes - 1] != END_OF_IMAGE)
        return "is truncated, or has data after its end";
    const size_t bytes =
        jpeg->bytes < PHOTO_HEADER_BYTES_MAX ? jpeg->bytes : PHOTO_HEADER_BYTES_MAX;
    struct reader reader;
    reader_init(&reader, jpeg->data, bytes);
    const char *fault = check_segments(&reader);
    if (fault == NULL && exif_present(jpeg->data, bytes))
        return "has EXIF data or a location; remove its metadata";
    return fault;
}
