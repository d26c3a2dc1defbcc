/* cluster/base/utf8.h -- Validation of UTF-8. */
#ifndef CAIRN_CLUSTER_BASE_UTF8_H
#define CAIRN_CLUSTER_BASE_UTF8_H

#include <stddef.h>

/* Returns the length of the longest prefix that is valid UTF-8 (RFC 3629). */
size_t utf8_prefix(const char *text, size_t length);

#endif
