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
    csv_name(&csv, text);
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

TEST(names_that_would_become_other_numbers_are_escaped)
{
    assert_written("007", "\"'007\"");
    assert_written("3E5", "\"'3E5\"");
    assert_written("1/2", "\"'1/2\"");
    assert_written("1,50", "\"'1,50\"");
    assert_written("1234567890123456", "\"'1234567890123456\"");
    assert_written("123456789012345", "\"123456789012345\"");
    assert_written("5a", "\"5a\"");
    assert_written("E", "\"E\"");
}
