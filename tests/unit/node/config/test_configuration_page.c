/* tests/unit/node/config/test_configuration_page.c -- docs/configuration.md has a row for each key
 * of the configuration, in its order, with its default and its bounds:
 *
 *     | `cluster.ranges` | `16` | 1 to 1024 | what it means |
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/config/config_parts.h"
#include "tests/lib/test.h"

#define PAGE       "docs/configuration.md"
#define LINE_BYTES 1024
#define CELL_BYTES 128
#define CELLS      4

struct row {
    char cells[CELLS][CELL_BYTES];
};

/* Splits a row into trimmed cells. Returns false if the line does not describe a key. */
static bool read_row(char line[LINE_BYTES], struct row *ret_row)
{
    if (strncmp(line, "| `", 3) != 0 || strncmp(line, "| `CAIRN_", 9) == 0)
        return false;
    char *at = line + 2;
    for (int cell = 0; cell < CELLS; cell++) {
        char *end = at + strcspn(at, "|");
        if (*end != '|')
            fail_msg("a row with fewer than %d cells: %s", CELLS, line);
        char *next = end + 1;
        at += strspn(at, " ");
        while (end > at && end[-1] == ' ')
            end--;
        *end = '\0';
        (void)snprintf(ret_row->cells[cell], CELL_BYTES, "%s", at);
        at = next;
    }
    return true;
}

static void write_default(const struct config_field *field, char text[CELL_BYTES])
{
    if (field->default_value == NULL)
        (void)snprintf(text, CELL_BYTES, "required");
    else if (field->default_value[0] == '\0')
        (void)snprintf(text, CELL_BYTES, "none");
    else
        (void)snprintf(text, CELL_BYTES, "`%s`", field->default_value);
}

static void compare(const struct row *row, const struct config_field *field)
{
    char expected[CELL_BYTES];
    (void)snprintf(expected, sizeof expected, "`%s.%s`", field->section, field->key);
    assert_string_equal(row->cells[0], expected);
    write_default(field, expected);
    assert_string_equal(row->cells[1], expected);
    if (field->max > 0) {
        (void)snprintf(expected, sizeof expected, "%s%" PRIu64 " to %" PRIu64,
                       field->kind == CONFIG_NUMBER_OR_AUTO ? "`auto`, or " : "", field->min,
                       field->max);
        assert_string_equal(row->cells[2], expected);
    }
    assert_true(row->cells[3][0] != '\0');
}

TEST(every_key_has_its_row)
{
    char path[LINE_BYTES];
    char line[LINE_BYTES];
    struct row row;
    size_t at = 0;
    const char *source = getenv("CAIRN_SOURCE");
    (void)snprintf(path, sizeof path, "%s/" PAGE, source != NULL ? source : ".");
    FILE *file = fopen(path, "re");
    assert_non_null(file);
    while (fgets(line, sizeof line, file) != NULL) {
        if (!read_row(line, &row))
            continue;
        if (at == CONFIG_FIELDS)
            fail_msg(PAGE " has a row for %s, which is no key", row.cells[0]);
        compare(&row, &config_fields[at++]);
    }
    (void)fclose(file);
    if (at < CONFIG_FIELDS)
        fail_msg(PAGE " lacks %s.%s", config_fields[at].section, config_fields[at].key);
}
