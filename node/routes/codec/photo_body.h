/* node/routes/codec/photo_body.h -- The body of a photo upload, which is also the stored object: a
 * JPEG, its thumbnail, and the thumbnail's length (big-endian u16).
 *
 * No node decodes a picture. Only the headers are read, so the work is bounded. Any thread. */
#ifndef CAIRN_NODE_ROUTES_CODEC_PHOTO_BODY_H
#define CAIRN_NODE_ROUTES_CODEC_PHOTO_BODY_H

#include <stddef.h>
#include <stdint.h>

#define PHOTO_PIXELS_MAX       2048               /* on each side */
#define PHOTO_HEADER_BYTES_MAX ((size_t)32 << 10) /* of a JPEG, before its first scan */

/* The parts point into the body. */
struct photo_body {
    struct jpeg {
        const uint8_t *data;
        size_t bytes;
    } photo, thumbnail;
};

/* Returns false if the body is too short for the length at its end. */
bool photo_body_split(struct photo_body *ret_body, const void *data, size_t bytes);

/* Returns NULL if the JPEG is complete, within the limits and without EXIF data. Otherwise returns
 * what is wrong, as the rest of a sentence about it. */
const char *photo_body_check(const struct jpeg *jpeg);

#endif
