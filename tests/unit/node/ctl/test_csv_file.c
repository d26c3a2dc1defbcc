/* tests/unit/node/ctl/test_csv_file.c -- CSV quoting: player names stay plain text in a
 * spreadsheet. */
#include <stdlib.h>

#include "node/ctl/csv_file.h"
#include "tests/lib/test.h"

#define MARK "\xef\xbb\xbf"

static void assert_written(const char *text, const char *expected)
{
    char *data = NULL;
    size_t bytes = 0;
    FILE *stream = open_memstream(&data, &bytes);
    struct csv_file csv;
    assert_non_null(stream);
    csv_begin(&csv, stream, ';', (const char *const[]){"name", "n", NULL});
    csv_text(&csv, text);
    csv_number(&csv, -7);
    csv_end_row(&csv);
    assert_int_equal(fclose(stream), 0);
    char line[200];
    (void)snprintf(line, sizeof line, MARK "\"name\";\"n\"\r\n%s;-7\r\n", expected);
    assert_string_equal(data, line);
    free(data);
}

TEST(texts_are_quoted)
{
    assert_written("Anna", "\"Anna\"");
    assert_written("", "\"\"");
    assert_written("a;b, \"c\"\nd", "\"a;b, \"\"c\"\"\nd\"");
    assert_written("J\xc3\xb6rg", "\"J\xc3\xb6rg\"");
}

TEST(formulas_are_escaped)
{
    assert_written("=HYPERLINK(\"x\")", "\"'=HYPERLINK(\"\"x\"\")\"");
    assert_written("+1", "\"'+1\"");
    assert_written("-1", "\"'-1\"");
    assert_written("@A1", "\"'@A1\"");
    assert_written("\t=1", "\"'\t=1\"");
    assert_written("\r=1", "\"'\r=1\"");
    assert_written("1=1", "\"1=1\"");
}
