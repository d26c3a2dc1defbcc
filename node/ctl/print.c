#include "node/ctl/print.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "node/base/escape.h"
#include "node/base/json_text.h"
#include "node/hunts/hunt_json.h"

const char *print_text(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != NULL ? text : "";
}

const char *print_outcome(const json_t *object, const char *key)
{
    return print_text(object, json_is_string(json_object_get(object, "how")) ? "how" : key);
}

long long print_integer(const json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

double print_number(const json_t *object, const char *key)
{
    return json_number_value(json_object_get(object, key));
}

void print_clean(FILE *file, const char *text)
{
    while (*text != '\0') {
        const struct escaped_character next = escape_next(&text);
        (void)fputs(next.text, file);
    }
}

/* Formats the value into a new string. Returns NULL if out of memory. */
static char *show(const json_t *value);

static char *show_list(const json_t *list)
{
    char *all = NULL;
    size_t bytes = 0;
    FILE *file = open_memstream(&all, &bytes);
    if (file == NULL)
        return NULL;
    print_list(file, list);
    if (fclose(file) == 0)
        return all;
    free(all);
    return NULL;
}

static char *show(const json_t *value)
{
    char number[32];
    if (json_is_string(value))
        return strdup(json_string_value(value));
    if (json_is_array(value))
        return show_list(value);
    if (json_is_integer(value))
        (void)snprintf(number, sizeof number, "%lld", (long long)json_integer_value(value));
    else if (json_is_real(value))
        (void)snprintf(number, sizeof number, "%.*g", HUNT_JSON_DIGITS, json_real_value(value));
    else if (json_is_boolean(value))
        (void)snprintf(number, sizeof number, "%s", json_is_true(value) ? "yes" : "no");
    else
        (void)snprintf(number, sizeof number, "-");
    return strdup(number);
}

void print_treasure(FILE *file, const json_t *object)
{
    print_clean(file, print_text(object, "treasure"));
    if (json_object_get(object, "title") == NULL)
        return;
    (void)fputs(" (", file);
    print_clean(file, print_text(object, "title"));
    (void)fputc(')', file);
}

void print_list(FILE *file, const json_t *list)
{
    const size_t count = json_array_size(list);
    for (size_t i = 0; i < count; i++) {
        const json_t *item = json_array_get(list, i);
        char *text = json_is_array(item) ? NULL : show(item);
        (void)fputs(i > 0 ? ", " : "", file);
        print_clean(file, text != NULL ? text : "?");
        free(text);
    }
    if (count == 0)
        (void)fputc('-', file);
}

const char *duration_text(char ret_text[DURATION_TEXT_BYTES], long long duration_ms)
{
    const long long seconds = duration_ms / 1000;
    if (seconds < 3600)
        (void)snprintf(ret_text, DURATION_TEXT_BYTES, "%lld:%02lld", seconds / 60, seconds % 60);
    else
        (void)snprintf(ret_text, DURATION_TEXT_BYTES, "%lld:%02lld:%02lld", seconds / 3600,
                       seconds / 60 % 60, seconds % 60);
    return ret_text;
}

bool print_any_has(const json_t *list, const char *key)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (json_object_get(json_array_get(list, i), key) != NULL)
            return true;
    }
    return false;
}

/* Writes the value and a newline to the file, or with NULL only measures them. Returns the number
 * of bytes. jansson escapes only the C0 controls, so a raw line feed is part of its layout. */
static size_t dump(FILE *file, const json_t *value, size_t layout)
{
    char *text = json_dumps(value, layout | JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
    size_t bytes = 1;
    if (text == NULL && value != NULL)
        (void)fprintf(stderr, "%s: out of memory\n", program_invocation_short_name);
    for (const char *at = text; at != NULL && *at != '\0';) {
        const bool layout_break = *at == '\n';
        const struct escaped_character next = escape_next(&at);
        const char *written = layout_break ? "\n" : next.text;
        bytes += strlen(written);
        if (file != NULL)
            (void)fputs(written, file);
    }
    if (file != NULL)
        (void)fputc('\n', file);
    free(text);
    return bytes;
}

void print_json(const json_t *object)
{
    (void)dump(stdout, object, JSON_COMPACT);
    (void)fflush(stdout);
}

bool print_json_text(struct json_text *text)
{
    const bool ok = json_text_ok(text);
    if (ok)
        (void)printf("%.*s\n", (int)text->used, text->data);
    json_text_fini(text);
    return ok;
}

void print_hunt_file(const json_t *hunt)
{
    const bool indents = dump(NULL, hunt, JSON_INDENT(2)) <= HUNT_FILE_BYTES_MAX;
    if (dump(stdout, hunt, indents ? JSON_INDENT(2) : JSON_COMPACT) > HUNT_FILE_BYTES_MAX)
        (void)fputs("warning: as JSON this hunt exceeds 1 MiB, the limit of `hunts put`: edit the "
                    "file that it was uploaded from, or shorten it\n",
                    stderr);
}

/* Sheets. */

void sheet_init(struct sheet *sheet, const char *const *heads)
{
    *sheet = (struct sheet){.heads = heads};
    while (heads[sheet->columns] != NULL)
        sheet->columns++;
    CHECK(sheet->columns > 0 && sheet->columns <= SHEET_COLUMNS_MAX);
}

/* Takes ownership of the text. NULL means that its allocation failed. */
static void append(struct sheet *sheet, char *text)
{
    if (text != NULL && sheet->cells_count == sheet->capacity) {
        const size_t capacity = sheet->capacity > 0 ? 2 * sheet->capacity : 64;
        char **cells = realloc(sheet->cells, capacity * sizeof *cells);
        if (cells == NULL) {
            free(text);
            text = NULL;
        } else {
            sheet->cells = cells;
            sheet->capacity = capacity;
        }
    }
    if (text == NULL)
        sheet->failed = true;
    else
        sheet->cells[sheet->cells_count++] = text;
}

void sheet_text(struct sheet *sheet, const char *text)
{
    append(sheet, strdup(text));
}

void sheet_member(struct sheet *sheet, const json_t *object, const char *key)
{
    append(sheet, show(json_object_get(object, key)));
}

/* Returns the columns that print_clean takes, assuming one for each code point. */
static size_t width_of(const char *text)
{
    size_t width = 0;
    while (*text != '\0') {
        const struct escaped_character next = escape_next(&text);
        width += next.escaped ? strlen(next.text) : 1;
    }
    return width;
}

static void print_cell(const char *text, size_t width, bool right, bool last)
{
    const size_t own = width_of(text);
    const int padding = own < width ? (int)(width - own) : 0;
    if (right)
        (void)printf("%*s", padding, "");
    print_clean(stdout, text);
    if (!right && !last)
        (void)printf("%*s", padding, "");
    (void)fputs(last ? "\n" : "  ", stdout);
}

static bool is_right(const char *head)
{
    return head[0] == '>';
}

static const char *head_text(const char *head)
{
    return is_right(head) ? head + 1 : head;
}

static void print_rows(const struct sheet *sheet)
{
    size_t widths[SHEET_COLUMNS_MAX] = {0};
    CHECK(sheet->columns > 0 && sheet->columns <= SHEET_COLUMNS_MAX);
    for (size_t i = 0; i < sheet->columns; i++)
        widths[i] = width_of(head_text(sheet->heads[i]));
    for (size_t i = 0; i < sheet->cells_count; i++) {
        const size_t width = width_of(sheet->cells[i]);
        if (width > widths[i % sheet->columns])
            widths[i % sheet->columns] = width;
    }
    for (size_t i = 0; i < sheet->columns; i++)
        print_cell(head_text(sheet->heads[i]), widths[i], is_right(sheet->heads[i]),
                   i + 1 == sheet->columns);
    for (size_t i = 0; i < sheet->cells_count; i++) {
        const size_t column = i % sheet->columns;
        print_cell(sheet->cells[i], widths[column], is_right(sheet->heads[column]),
                   column + 1 == sheet->columns);
    }
}

void sheet_print(struct sheet *sheet)
{
    if (sheet->failed)
        (void)fprintf(stderr, "%s: out of memory\n", program_invocation_short_name);
    else
        print_rows(sheet);
    sheet_fini(sheet);
}

void sheet_fini(struct sheet *sheet)
{
    for (size_t i = 0; i < sheet->cells_count; i++)
        free(sheet->cells[i]);
    free(sheet->cells);
    *sheet = (struct sheet){0};
}

void print_table(const json_t *list, const char *const *heads, const char *const *keys)
{
    const char *shown_heads[SHEET_COLUMNS_MAX + 1] = {0}, *shown_keys[SHEET_COLUMNS_MAX] = {0};
    for (size_t i = 0, columns = 0; heads[i] != NULL; i++) {
        const bool optional = heads[i][0] == '?';
        if (optional && !print_any_has(list, keys[i]))
            continue;
        CHECK(columns < SHEET_COLUMNS_MAX);
        shown_heads[columns] = heads[i] + optional;
        shown_keys[columns++] = keys[i];
    }
    struct sheet sheet;
    sheet_init(&sheet, shown_heads);
    for (size_t i = 0; i < json_array_size(list); i++) {
        for (size_t j = 0; j < sheet.columns; j++)
            sheet_member(&sheet, json_array_get(list, i), shown_keys[j]);
    }
    sheet_print(&sheet);
}

void print_members(const json_t *members, const char *const *heads, const char *const *keys)
{
    const char *all_heads[SHEET_COLUMNS_MAX + 1] = {0}, *all_keys[SHEET_COLUMNS_MAX] = {0};
    size_t columns = 0;
    for (; heads[columns] != NULL; columns++) {
        CHECK(columns + 1 < SHEET_COLUMNS_MAX);
        all_heads[columns] = heads[columns];
        all_keys[columns] = keys[columns];
    }
    all_keys[columns] = "zone";
    for (size_t i = 0; i < json_array_size(members); i++) {
        if (print_text(json_array_get(members, i), "zone")[0] != '\0')
            all_heads[columns] = "ZONE";
    }
    print_table(members, all_heads, all_keys);
}
