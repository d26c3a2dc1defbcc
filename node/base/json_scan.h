/* node/base/json_scan.h -- A fast JSON parser for small, shallow documents: the C interface to
 * simdjson.
 *
 * It reports no errors. It accepts a subset of what jansson accepts, with the same values, and
 * declines the rest, which the caller parses again with jansson. Duplicate keys are the exception:
 * the caller must detect them.
 *
 * Any thread. Each thread that calls it keeps its own buffers until it exits. They grow with the
 * largest document, to at most 4 MiB. */
#ifndef CAIRN_NODE_BASE_JSON_SCAN_H
#define CAIRN_NODE_BASE_JSON_SCAN_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define JSON_SCAN_BYTES_MAX  ((size_t)256 << 10)
#define JSON_SCAN_VALUES_MAX 14336
#define JSON_SCAN_DEPTH_MAX  3 /* nested objects and arrays */

enum json_kind {
    JSON_KIND_NULL,
    JSON_KIND_BOOL,
    JSON_KIND_INTEGER,
    JSON_KIND_REAL, /* written with a fraction or an exponent */
    JSON_KIND_STRING,
    JSON_KIND_ARRAY,
    JSON_KIND_OBJECT,
};

/* One value. Keys and strings are unescaped, zero-terminated UTF-8 without U+0000. */
struct json_value {
    const char *key; /* NULL unless it is a member of an object */
    enum json_kind kind;
    uint32_t size; /* a string's bytes; an array's or object's children */
    union {
        int64_t integer;
        bool flag;
        double real;
        const char *text;
        const struct json_value *end; /* of an array or object: just past its last descendant */
    };
};

/* Returns the root, followed by all other values in document order. They are valid until this
 * thread's next call. The text needs no padding. Returns NULL if the document is invalid, exceeds a
 * limit or may be read differently by jansson, or if memory ran out. */
const struct json_value *json_scan(const void *text, size_t bytes);

/* Returns true if the text is one valid JSON object, of any depth. It counts as a call of
 * json_scan(), and returns false if memory ran out. */
bool json_scan_is_object(const void *text, size_t bytes);

/* Returns the value's next sibling, or its parent's `end`. */
static inline const struct json_value *json_scan_next(const struct json_value *value)
{
    return value->kind == JSON_KIND_ARRAY || value->kind == JSON_KIND_OBJECT ? value->end
                                                                             : value + 1;
}

#ifdef __cplusplus
}
#endif

#endif
