/* node/import/number_format.h -- Excel's number format codes, such as `#,##0.00 "km"` (ECMA-376,
 * part 1, 18.8.31). A workbook stores only a cell's value and its code, not the text that it shows.
 * Locales are ignored: the decimal mark is a point, and groups are separated by commas. No I/O. */
#ifndef CAIRN_NODE_IMPORT_NUMBER_FORMAT_H
#define CAIRN_NODE_IMPORT_NUMBER_FORMAT_H

/* Excel's limit. A longer code is not supported. */
#define NUMBER_FORMAT_CODE_MAX 255

#define NUMBER_SHOWN_BYTES 1024

struct number_format {
    const char *code; /* borrowed; NULL for General */
    bool date, percent;
};

struct number_format number_format_read(const char *code);

/* Writes a finite number with the 15 digits that a spreadsheet keeps, and without grouping. */
void number_write(char ret_text[NUMBER_SHOWN_BYTES], double value);

/* Writes a finite number as the code shows it. Returns false for a code with more than digit
 * placeholders, percentages, fractions, literals, currencies and colours. */
bool number_format_show(char ret_text[NUMBER_SHOWN_BYTES], const char *code, double value);

/* Writes a text as a code such as `@" km"` shows it. Returns false if the code adds nothing to
 * texts, or the result does not fit. */
bool number_format_show_text(char ret_text[NUMBER_SHOWN_BYTES], const char *code, const char *text);

#endif
