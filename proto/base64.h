/* proto/base64.h -- Base64 that was typed, copied or sent by somebody. */
#ifndef CAIRN_PROTO_BASE64_H
#define CAIRN_PROTO_BASE64_H

#include <stdbool.h>
#include <stddef.h>

/* All of the text, in one of libsodium's variants, to at most `room` bytes. False: it is none, or
 * longer. libsodium 1.0.18 takes bytes above 127 for digits; here they are none. */
bool base64_read(void *data, size_t capacity, const char *text, size_t length, int variant,
                 size_t *ret_bytes);

#endif
