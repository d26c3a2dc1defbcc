#include "node/ctl/csv_file.h"

#include <inttypes.h>
#include <string.h>

#define DIGITS       "0123456789"
#define EXACT_DIGITS 15 /* that a spreadsheet keeps of a number */

static void begin_cell(struct csv_file *csv)
{
    if (csv->inside)
        (void)fputc(csv->separator, csv->stream);
    csv->inside = true;
}

void csv_begin(struct csv_file *csv, FILE *stream, char separator, const char *const *heads)
{
    *csv = (struct csv_file){.stream = stream, .separator = separator};
    (void)fputs("\xef\xbb\xbf", stream);
    for (; *heads != NULL; heads++)
        csv_text(csv, *heads);
    csv_end_row(csv);
}

static void put_quoted(struct csv_file *csv, const char *text, bool literal)
{
    begin_cell(csv);
    (void)fputc('"', csv->stream);
    if (literal || (text[0] != '\0' && strchr("=+-@\t\r", text[0]) != NULL))
        (void)fputc('\'', csv->stream);
    for (; *text != '\0'; text++) {
        if (*text == '"')
            (void)fputc('"', csv->stream);
        (void)fputc(*text, csv->stream);
    }
    (void)fputc('"', csv->stream);
}

void csv_text(struct csv_file *csv, const char *text)
{
    put_quoted(csv, text, false);
}

void csv_name(struct csv_file *csv, const char *text)
{
    const size_t length = strlen(text);
    const bool numeric =
        strpbrk(text, DIGITS) != NULL && strspn(text, DIGITS " .,:/%()eE+-") == length;
    const bool survives =
        text[0] != '0' && strspn(text, DIGITS) == length && length <= EXACT_DIGITS;
    put_quoted(csv, text, numeric && !survives);
}

void csv_number(struct csv_file *csv, int64_t number)
{
    begin_cell(csv);
    (void)fprintf(csv->stream, "%" PRId64, number);
}

void csv_end_row(struct csv_file *csv)
{
    (void)fputs("\r\n", csv->stream);
    csv->inside = false;
}
