#include "node/base/log.h"

#include <errno.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "cluster/base/check.h"
#include "node/base/escape.h"
#include "node/base/log_writer.h"

static struct {
    pthread_mutex_t mutex;
    enum log_level level;
    enum log_format format;
    uint64_t unreported; /* dropped lines that no line has mentioned yet */
} logger = {
    .mutex = PTHREAD_MUTEX_INITIALIZER,
    .level = LOG_LEVEL_INFO,
    .format = LOG_FORMAT_TEXT,
};

static const char *const level_names[] = {"debug", "info", "warning", "error"};
static const char *const format_names[] = {"text", "json"};

const char *log_level_name(enum log_level level)
{
    CHECK(level <= LOG_LEVEL_ERROR);
    return level_names[level];
}

const char *log_format_name(enum log_format format)
{
    CHECK(format <= LOG_FORMAT_JSON);
    return format_names[format];
}

enum status log_level_parse(enum log_level *ret_level, const char *word)
{
    for (size_t i = 0; i < sizeof level_names / sizeof level_names[0]; i++) {
        if (strcmp(word, level_names[i]) == 0) {
            *ret_level = (enum log_level)i;
            return STATUS_OK;
        }
    }
    return STATUS_INVALID;
}

enum status log_format_parse(enum log_format *ret_format, const char *word)
{
    for (size_t i = 0; i < sizeof format_names / sizeof format_names[0]; i++) {
        if (strcmp(word, format_names[i]) == 0) {
            *ret_format = (enum log_format)i;
            return STATUS_OK;
        }
    }
    return STATUS_INVALID;
}

void log_setup(enum log_level level, enum log_format format)
{
    (void)pthread_mutex_lock(&logger.mutex);
    logger.level = level;
    logger.format = format;
    (void)pthread_mutex_unlock(&logger.mutex);
}

struct log_field log_text(const char *key, const char *text)
{
    return (struct log_field){.key = key, .kind = LOG_FIELD_TEXT, .text = text};
}

struct log_field log_number(const char *key, uint64_t number)
{
    return (struct log_field){.key = key, .kind = LOG_FIELD_NUMBER, .number = number};
}

struct log_field log_id(const char *key, uint64_t id)
{
    return (struct log_field){.key = key, .kind = LOG_FIELD_ID, .number = id};
}

/* Bytes reserved at the end of the buffer for terminating the line. */
#define LINE_TAIL_BYTES 4
struct line {
    char *text;
    size_t used;
    bool full;
};

/* Appends all or nothing, so that no escape is split. */
static void put(struct line *line, const char *bytes, size_t count)
{
    if (line->full || count > LOG_LINE_BYTES - LINE_TAIL_BYTES - line->used) {
        line->full = true;
        return;
    }
    memcpy(line->text + line->used, bytes, count);
    line->used += count;
}

static void put_text(struct line *line, const char *text)
{
    put(line, text, strlen(text));
}

/* Writes the next character, and advances past it. */
static void put_escaped(struct line *line, const char **text)
{
    const struct escaped_character next = escape_next(text);
    put_text(line, next.text);
}

/* Writes a JSON string, truncated to a quarter of the line to leave space for other fields. */
static void put_quoted(struct line *line, const char *text)
{
    const size_t end = line->used + LOG_LINE_BYTES / 4;
    put(line, "\"", 1);
    while (*text != '\0' && line->used < end) {
        if (*text == '"' || *text == '\\')
            put_text(line, *text++ == '"' ? "\\\"" : "\\\\");
        else
            put_escaped(line, &text);
    }
    put(line, "\"", 1);
}

static void put_time(struct line *line, int64_t wall_ms)
{
    int64_t seconds = wall_ms / 1000;
    int64_t ms = wall_ms % 1000;
    if (ms < 0) {
        seconds--;
        ms += 1000;
    }
    const time_t time = (time_t)seconds;
    struct tm parts;
    char text[64];
    if (gmtime_r(&time, &parts) == NULL)
        memset(&parts, 0, sizeof parts);
    const size_t length = strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%S", &parts);
    put(line, text, length);
    const int rest = snprintf(text, sizeof text, ".%03" PRId64 "Z", ms);
    put(line, text, (size_t)rest);
}

static void put_number(struct line *line, uint64_t number)
{
    char text[24];
    const int length = snprintf(text, sizeof text, "%" PRIu64, number);
    put(line, text, (size_t)length);
}

/* In the text format, simple words need no quotes. */
static bool is_word(const char *text)
{
    if (*text == '\0')
        return false;
    for (; *text != '\0'; text++) {
        const unsigned char c = (unsigned char)*text;
        if (c <= 0x20 || c >= 0x7f || c == '"' || c == '=' || c == '\\')
            return false;
    }
    return true;
}

static void put_value(struct line *line, const struct log_field *field, enum log_format format)
{
    char id[20];
    switch (field->kind) {
    case LOG_FIELD_NUMBER:
        put_number(line, field->number);
        return;
    case LOG_FIELD_ID:
        (void)snprintf(id, sizeof id, "%016" PRIx64, field->number);
        if (format == LOG_FORMAT_JSON)
            put_quoted(line, id);
        else
            put_text(line, id);
        return;
    case LOG_FIELD_TEXT:
        if (format == LOG_FORMAT_TEXT && is_word(field->text))
            put_text(line, field->text);
        else
            put_quoted(line, field->text);
        return;
    }
    UNREACHABLE();
}

/* A message that quotes a library may contain control characters. */
static void put_message(struct line *line, const char *message)
{
    while (*message != '\0') {
        if (*message == '\n' || *message == '\t') {
            put(line, " ", 1);
            message++;
        } else {
            put_escaped(line, &message);
        }
    }
}

static void put_text_line(struct line *line, const struct log_line *what)
{
    put_time(line, what->wall_ms);
    put(line, " ", 1);
    put_text(line, log_level_name(what->level));
    put(line, " ", 1);
    put_message(line, what->message);
    for (const struct log_field *field = what->fields; field != NULL && field->key != NULL;
         field++) {
        put(line, " ", 1);
        put_text(line, field->key);
        put(line, "=", 1);
        put_value(line, field, LOG_FORMAT_TEXT);
    }
    memcpy(line->text + line->used, "\n", 2);
    line->used++;
}

static void put_json_line(struct line *line, const struct log_line *what)
{
    put_text(line, "{\"time\":\"");
    put_time(line, what->wall_ms);
    put_text(line, "\",\"level\":");
    put_quoted(line, log_level_name(what->level));
    put_text(line, ",\"message\":");
    put_quoted(line, what->message);
    for (const struct log_field *field = what->fields; field != NULL && field->key != NULL;
         field++) {
        const size_t before = line->used;
        put(line, ",", 1);
        put_quoted(line, field->key);
        put(line, ":", 1);
        put_value(line, field, LOG_FORMAT_JSON);
        /* Omit a field that does not fit, so that the line stays valid JSON. */
        if (line->full) {
            line->used = before;
            break;
        }
    }
    memcpy(line->text + line->used, "}\n", 3);
    line->used += 2;
}

size_t log_line_write(char text[LOG_LINE_BYTES], const struct log_line *line)
{
    struct line out = {.text = text};
    if (line->format == LOG_FORMAT_JSON)
        put_json_line(&out, line);
    else
        put_text_line(&out, line);
    return out.used;
}

static bool emit(const struct log_line *line)
{
    char text[LOG_LINE_BYTES];
    return log_writer_put(text, log_line_write(text, line));
}

/* Returns false if the line was dropped. Requires the mutex. */
static bool emit_after_gap(const struct log_line *line)
{
    struct log_line gap = *line;
    gap.level = LOG_LEVEL_WARNING;
    gap.message = "log lines were dropped, because standard error was not being read";
    gap.fields = LOG_FIELDS(log_number("count", logger.unreported));
    if (logger.unreported > 0 && !emit(&gap))
        return false;
    logger.unreported = 0;
    return emit(line);
}

void log_write(enum log_level level, const char *message, const struct log_field *fields)
{
    struct timespec wall;
    if (clock_gettime(CLOCK_REALTIME, &wall) != 0)
        memset(&wall, 0, sizeof wall);
    struct log_line line = {
        .wall_ms = (int64_t)wall.tv_sec * 1000 + wall.tv_nsec / 1000000,
        .level = level,
        .message = message,
        .fields = fields,
    };
    /* Preserve the caller's errno. */
    const int error = errno;
    (void)pthread_mutex_lock(&logger.mutex);
    if (level >= logger.level) {
        line.format = logger.format;
        if (!emit_after_gap(&line))
            logger.unreported++;
    }
    (void)pthread_mutex_unlock(&logger.mutex);
    errno = error;
}
