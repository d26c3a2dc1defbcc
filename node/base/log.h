/* node/base/log.h -- The structured logger: one line per event on stderr, as text or JSON, with an
 * RFC 3339 UTC time, a level, a message and fields.
 *
 *    2026-12-01T18:00:00.123Z info store opened path="run/n1/log" groups=17
 *    {"time":"2026-12-01T18:00:00.123Z","level":"info","message":"store opened","groups":17}
 *
 * Messages are constant, so they can be searched for; variable data goes into fields. One logger
 * per process, usable from any thread. Each line is one write, truncated to LOG_LINE_BYTES. */
#ifndef CAIRN_NODE_BASE_LOG_H
#define CAIRN_NODE_BASE_LOG_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

#define LOG_LINE_BYTES 4096

enum log_level {
    LOG_LEVEL_DEBUG,
    LOG_LEVEL_INFO,
    LOG_LEVEL_WARNING,
    LOG_LEVEL_ERROR,
};

enum log_format {
    LOG_FORMAT_TEXT,
    LOG_FORMAT_JSON,
};

/* The names used in the configuration: "debug", ...; "text", "json". */
const char *log_level_name(enum log_level level);
const char *log_format_name(enum log_format format);
MUST_USE enum status log_level_parse(enum log_level *ret_level, const char *word);
MUST_USE enum status log_format_parse(enum log_format *ret_format, const char *word);

/* Sets the minimum level and the format. The defaults are info and text. */
void log_setup(enum log_level level, enum log_format format);

enum log_field_kind {
    LOG_FIELD_TEXT,
    LOG_FIELD_NUMBER,
    LOG_FIELD_ID, /* 16 hexadecimal digits; too large for a JSON number */
};

struct log_field {
    const char *key; /* snake_case */
    enum log_field_kind kind;
    union {
        const char *text; /* any bytes; see escape.h */
        uint64_t number;
    };
};

struct log_field log_text(const char *key, const char *text);
struct log_field log_number(const char *key, uint64_t number);
struct log_field log_id(const char *key, uint64_t id);

/* A list of fields for log_write. */
#define LOG_FIELDS(...) ((const struct log_field[]){__VA_ARGS__, {.key = NULL}})

/* `fields` is NULL, or ends with a field whose key is NULL. */
void log_write(enum log_level level, const char *message, const struct log_field *fields);

/* Formats a line as log_write would at Unix time `wall_ms`, with a newline and a terminating zero.
 * Returns its length, and prints nothing. */
struct log_line {
    enum log_format format;
    int64_t wall_ms;
    enum log_level level;
    const char *message;
    const struct log_field *fields;
};
size_t log_line_write(char text[LOG_LINE_BYTES], const struct log_line *line);

#endif
