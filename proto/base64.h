/* proto/base64.h -- Base64 decoding of untrusted input. */
#ifndef CAIRN_PROTO_BASE64_H
#define CAIRN_PROTO_BASE64_H

#include <stddef.h>

/* Decodes the whole text, in one of libsodium's variants. Returns false if it is invalid or exceeds
 * `capacity`. Rejects bytes above 127, which libsodium 1.0.18 accepts as digits. */
bool base64_read(void *data, size_t capacity, const char *text, size_t length, int variant,
                 size_t *ret_bytes);

#endif
