/* node/base/json_text.h -- A streaming JSON writer with a growing buffer.
 *
 * Commas are inserted automatically. An allocation failure is sticky, so one json_text_ok at the
 * end suffices. Strings must be UTF-8. A zeroed struct is empty. Not thread-safe. */
#ifndef CAIRN_NODE_BASE_JSON_TEXT_H
#define CAIRN_NODE_BASE_JSON_TEXT_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/ids.h"

struct json_text {
    char *data; /* owned; not zero-terminated */
    size_t used;
    size_t capacity;
    bool failed;
};

void json_text_fini(struct json_text *text);

/* Returns false if memory ran out, which makes the text unusable. */
bool json_text_ok(const struct json_text *text);

void json_text_object(struct json_text *text);
void json_text_object_end(struct json_text *text);
void json_text_array(struct json_text *text);
void json_text_array_end(struct json_text *text);

/* Writes a member's name, which must need no escaping. */
void json_text_key(struct json_text *text, const char *key);

/* The same, with escaping. */
void json_text_key_text(struct json_text *text, const char *key);

void json_text_string(struct json_text *text, const char *value);
void json_text_bool(struct json_text *text, bool value);
void json_text_number(struct json_text *text, uint64_t value);
void json_text_signed(struct json_text *text, int64_t value);
/* Writes a number as a string, for values beyond the precision of JSON parsers. */
void json_text_quoted(struct json_text *text, uint64_t value);
void json_text_quoted_signed(struct json_text *text, int64_t value);
/* 16 hexadecimal digits in quotes: ids and digests. */
void json_text_hex(struct json_text *text, uint64_t value);
void json_text_player(struct json_text *text, const struct player_id *player);
/* 1e-7 degrees as degrees, exactly: 436942000 is 43.6942. */
void json_text_degrees(struct json_text *text, int32_t value);
/* Writes already encoded JSON. */
void json_text_json(struct json_text *text, const char *value);

/* Each writes a member: json_text_key, then the value or the opening bracket. */
void json_text_add_string(struct json_text *text, const char *key, const char *value);
void json_text_add_bool(struct json_text *text, const char *key, bool value);
void json_text_add_number(struct json_text *text, const char *key, uint64_t value);
void json_text_add_signed(struct json_text *text, const char *key, int64_t value);
void json_text_add_quoted(struct json_text *text, const char *key, uint64_t value);
void json_text_add_quoted_signed(struct json_text *text, const char *key, int64_t value);
void json_text_add_hex(struct json_text *text, const char *key, uint64_t value);
void json_text_add_player(struct json_text *text, const char *key, const struct player_id *value);
void json_text_add_degrees(struct json_text *text, const char *key, int32_t value);
void json_text_add_object(struct json_text *text, const char *key);
void json_text_add_array(struct json_text *text, const char *key);

#endif
