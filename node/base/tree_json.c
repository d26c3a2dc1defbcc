/* A JSON parser (RFC 8259) that records lines. jansson reports lines only for syntax errors and
 * drops duplicate keys, so the structure is parsed here and jansson decodes the scalars. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "cluster/base/check.h"
#include "node/base/json_syntax.h"
#include "node/base/tree_parts.h"

struct json_reading {
    struct tree *tree;
    struct tree_fault *fault;
    const char *at;
    const char *end;
    uint32_t line;
};

static enum status refuse(struct json_reading *reading, const char *detail)
{
    tree_fault_set(reading->fault, reading->line, "%s", detail);
    return STATUS_INVALID;
}

static void skip_space(struct json_reading *reading)
{
    for (; reading->at < reading->end; reading->at++) {
        if (*reading->at == '\n')
            reading->line++;
        else if (*reading->at != ' ' && *reading->at != '\t' && *reading->at != '\r')
            break;
    }
}

/* Explains common mistakes, and otherwise reports `expected`. */
static enum status refuse_unexpected(struct json_reading *reading, const char *expected)
{
    const size_t left = (size_t)(reading->end - reading->at);
    size_t bytes;
    const char *name = invisible_at(reading->at, left, &bytes);
    if (left == 0)
        return refuse(reading, "the file ends too early");
    if (name != NULL)
        tree_fault_set(reading->fault, reading->line, "found %s: delete it", name);
    else if (*reading->at == '#' || *reading->at == '/')
        tree_fault_set(reading->fault, reading->line, "JSON has no comments: delete it");
    else if (*reading->at == '`')
        tree_fault_set(reading->fault, reading->line, "``` is a Markdown code fence: delete it");
    else if (left >= 3 && (memcmp(reading->at, "\xe2\x80\x9c", 3) == 0 ||
                           memcmp(reading->at, "\xe2\x80\x9d", 3) == 0))
        tree_fault_set(reading->fault, reading->line, "quotes must be straight, as \"");
    else
        tree_fault_set(reading->fault, reading->line, "%s", expected);
    return STATUS_INVALID;
}

/* Returns the next non-space character, or zero at the end. Zero bytes were rejected earlier. */
static char peek(struct json_reading *reading)
{
    skip_space(reading);
    return reading->at < reading->end ? *reading->at : '\0';
}

/* Returns the length of the string or word here; 0 if it is unterminated or missing. */
static size_t lexeme_length(const struct json_reading *reading)
{
    const size_t left = (size_t)(reading->end - reading->at);
    const char *text = reading->at;
    size_t length = 0;
    if (left == 0)
        return 0;
    if (text[0] != '"') {
        while (length < left && strchr(" \t\r\n,:[]{}\"", text[length]) == NULL)
            length++;
        return length;
    }
    for (length = 1; length < left && text[length] != '"'; length++) {
        if (text[length] == '\\')
            length++;
    }
    return length < left ? length + 1 : 0;
}

/* Reads a scalar: strings are unescaped, and anything else is kept as written. */
static enum status take_scalar(struct json_reading *reading, char **ret_text)
{
    const size_t length = lexeme_length(reading);
    if (length == 0 && reading->at < reading->end && *reading->at == '"')
        return refuse(reading, "unterminated string");
    if (length == 0)
        return refuse_unexpected(reading, "a value is missing");
    json_error_t error;
    /* Only a number's text is used, so it may exceed any integer type. */
    json_t *value =
        json_loadb(reading->at, length, JSON_DECODE_ANY | JSON_DECODE_INT_AS_REAL, &error);
    if (value == NULL) {
        if (json_error_code(&error) == json_error_out_of_memory)
            return STATUS_NO_MEMORY;
        char detail[JSON_SYNTAX_BYTES];
        return refuse_unexpected(reading, json_syntax_describe(detail, &error));
    }
    char *text = json_is_string(value)
                     ? tree_copy_text(json_string_value(value), json_string_length(value))
                     : tree_copy_text(reading->at, length);
    json_decref(value);
    if (text == NULL)
        return STATUS_NO_MEMORY;
    reading->at += length;
    *ret_text = text;
    return STATUS_OK;
}

static enum status take_key(struct json_reading *reading, char **ret_key)
{
    const char first = peek(reading);
    if (first == '}')
        return refuse(reading, "trailing comma before }");
    if (first >= '0' && first <= '9')
        return refuse(reading, "a key in quotes is expected; numbers have a decimal point, not a "
                               "comma");
    if (first != '"')
        return refuse_unexpected(reading, "a key in quotes is expected");
    char *text;
    const enum status status = take_scalar(reading, &text);
    if (status != STATUS_OK)
        return status;
    char *key = tree_copy_key(text, strlen(text));
    free(text);
    if (key == NULL)
        return STATUS_NO_MEMORY;
    if (peek(reading) != ':') {
        free(key);
        return refuse_unexpected(reading, "a colon is expected after a key");
    }
    reading->at++;
    *ret_key = key;
    return STATUS_OK;
}

static enum status take_value(struct json_reading *reading, struct tree_node *parent, char *key,
                              struct tree_node **ret_node)
{
    const char first = peek(reading);
    char *text = NULL;
    enum tree_kind kind = first == '{' ? TREE_MAP : first == '[' ? TREE_LIST : TREE_SCALAR;
    if (kind == TREE_SCALAR) {
        const enum status status = take_scalar(reading, &text);
        if (status != STATUS_OK) {
            free(key);
            return status;
        }
    } else {
        reading->at++;
    }
    struct tree_node *node = tree_add(reading->tree, parent, kind, key, text);
    if (node == NULL)
        return refuse(reading, "the file has too many values");
    node->line = reading->line;
    node->plain = kind == TREE_SCALAR && first != '"';
    *ret_node = node;
    return STATUS_OK;
}

/* Takes one member or item of `open`, with its key. */
static enum status take_child(struct json_reading *reading, struct tree_node *open,
                              struct tree_node **ret_node)
{
    char *key = NULL;
    uint32_t line = 0;
    if (open->kind == TREE_MAP) {
        skip_space(reading);
        line = reading->line;
        const enum status status = take_key(reading, &key);
        if (status != STATUS_OK)
            return status;
    }
    const enum status status = take_value(reading, open, key, ret_node);
    if (status == STATUS_OK && line != 0)
        (*ret_node)->line = line;
    return status;
}

/* Continues in `open`. *ret_child is its next child, or NULL at its end. */
static enum status take_next(struct json_reading *reading, struct tree_node *open,
                             struct tree_node **ret_child)
{
    const char close = open->kind == TREE_MAP ? '}' : ']';
    if (peek(reading) == close) {
        reading->at++;
        *ret_child = NULL;
        return STATUS_OK;
    }
    if (open->first != NULL) {
        if (peek(reading) != ',')
            return refuse_unexpected(reading, open->kind == TREE_MAP ? "a comma or } is expected"
                                                                     : "a comma or ] is expected");
        reading->at++;
        if (open->kind == TREE_LIST && peek(reading) == ']')
            return refuse(reading, "trailing comma before ]");
    }
    return take_child(reading, open, ret_child);
}

static enum status read_tree(struct json_reading *reading)
{
    struct tree_node *open[TREE_JSON_DEPTH_MAX];
    unsigned depth = 0;
    struct tree_node *node = NULL;
    enum status status = take_value(reading, NULL, NULL, &node);
    while (status == STATUS_OK) {
        if (node != NULL && node->kind != TREE_SCALAR) {
            if (depth == TREE_JSON_DEPTH_MAX)
                return refuse(reading, "the file is nested too deeply");
            open[depth++] = node;
        } else if (node == NULL) {
            CHECK(depth > 0);
            depth--;
        }
        if (depth == 0)
            break;
        status = take_next(reading, open[depth - 1], &node);
    }
    if (status == STATUS_OK && peek(reading) != '\0')
        return refuse_unexpected(reading, "unexpected text after the end of the document");
    return status;
}

enum status tree_read_json(struct tree *tree, const struct tree_text *text,
                           struct tree_fault *ret_fault)
{
    struct json_reading reading = {.tree = tree,
                                   .fault = ret_fault,
                                   .at = text->text,
                                   .end = text->text + text->size,
                                   .line = 1};
    if (peek(&reading) != '\0')
        return read_tree(&reading);
    (void)refuse(&reading, "the file is empty");
    return STATUS_NOT_FOUND;
}
