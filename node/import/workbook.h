/* node/import/workbook.h -- The state that the readers of Excel and OpenDocument workbooks share.
 * A reader passes in the cells of one visible sheet after another, until one has a table of places.
 * If none has, the errors are those of the first sheet with cells.
 *
 * The first failure is kept in `parser`, and ends the reading, so no function returns one. */
#ifndef CAIRN_NODE_IMPORT_WORKBOOK_H
#define CAIRN_NODE_IMPORT_WORKBOOK_H

#include "node/import/archive.h"
#include "node/import/worksheet.h"
#include "node/import/xml_parser.h"

#define WORKBOOK_SHEETS_MAX 64

/* LibreOffice's largest sheets have this many. */
#define WORKBOOK_ROWS_MAX ((uint32_t)1 << 24)

/* A longer text is cut. It still exceeds the limit of every field, and of a link. */
#define WORKBOOK_TEXT_BYTES 8192

struct workbook {
    struct import_places *places;
    struct import_archive *archive;
    struct xml_parser parser;

    char text[WORKBOOK_TEXT_BYTES]; /* of the current cell; terminated */
    size_t length;
    bool cut;
    char *texts; /* those that were kept; owned */
    size_t texts_bytes;

    struct worksheet sheet; /* the current one */
    unsigned visible;       /* the number of such sheets, which the reader counts */
    bool found;             /* a sheet had places, so the others are not needed */
    bool tried;             /* a sheet had cells */
    struct import_places result;
    char result_name[QUOTED_BYTES];
};

/* `places` must be empty. Returns as the functions of readers.h do. */
MUST_USE enum status workbook_read(struct import_places *places, struct import_archive *archive,
                                   void (*read)(struct workbook *workbook));

/* Returns STATUS_NOT_FOUND for another format. It may unpack files, and fail as a reader does. */
MUST_USE enum status xlsx_detect(struct import_archive *archive,
                                 const struct import_interrupt *interrupt);
void xlsx_read(struct workbook *workbook);
bool ods_detect(const struct import_archive *archive);
void ods_read(struct workbook *workbook);

/* --- For the readers -------------------------------------------------------------------------- */

/* Unpacks a file, which must exist, into archive->bytes. Returns false after a failure. */
bool workbook_unpack(struct workbook *workbook, const char *path);

/* Unpacks and parses a file. Returns false after a failure. */
bool workbook_parse(struct workbook *workbook, const char *path,
                    const struct xml_handlers *handlers, void *context);

/* Returns an attribute's whole number, at most WORKBOOK_ROWS_MAX + 1, or `absent` for "". */
uint32_t workbook_count(struct workbook *workbook, const char *text, uint32_t absent);

void workbook_clear_text(struct workbook *workbook);
void workbook_append(struct workbook *workbook, const char *text, size_t length);
void workbook_set_text(struct workbook *workbook, const char *text);

/* What a cell's format adds to the meaning of its number. */
struct number_format {
    bool date, percent;
    uint8_t digits; /* it is padded with zeros, as in 007 */
};

/* Sets the text to a stored number, with the 15 digits that a spreadsheet keeps, and returns the
 * kind of its cell. `stored` may be the text itself. */
enum cell_kind workbook_set_number(struct workbook *workbook, const char *stored,
                                   struct number_format format);

/* Returns a trimmed copy of the text, which lasts as long as the workbook. */
const char *workbook_keep_text(struct workbook *workbook);

/* Adds the cell to the current sheet, unless its text is empty. */
void workbook_add(struct workbook *workbook, struct worksheet_cell cell);

/* Reads the current sheet's table, and starts another sheet. */
void workbook_end_sheet(struct workbook *workbook, const char *name);

#endif
