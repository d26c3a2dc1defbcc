/* node/import/workbook.h -- The state that the readers of Excel and OpenDocument workbooks share.
 * A reader passes in the cells of one visible sheet after another, until one has a table of places.
 * If none has, the errors are those of the first sheet with cells.
 *
 * The first failure is kept in `parser`, and ends the reading, so no function returns one. */
#ifndef CAIRN_NODE_IMPORT_WORKBOOK_H
#define CAIRN_NODE_IMPORT_WORKBOOK_H

#include "node/import/archive.h"
#include "node/import/number_format.h"
#include "node/import/worksheet.h"
#include "node/import/xml_parser.h"

#define WORKBOOK_SHEETS_MAX 64

/* LibreOffice's largest sheets have this many. */
#define WORKBOOK_ROWS_MAX ((uint32_t)1 << 24)

/* A longer text is cut. It still exceeds the limit of every field, and of a link. */
#define WORKBOOK_TEXT_BYTES 8192

/* The formats of a text that carry a meaning, as bits. */
enum text_effect {
    EFFECT_RAISED = 1,
    EFFECT_LOWERED = 2,
    EFFECT_STRUCK = 4,
};

struct workbook {
    struct import_places *places;
    struct import_archive *archive;
    struct xml_parser parser;

    char text[WORKBOOK_TEXT_BYTES]; /* of the current cell; terminated */
    size_t length;
    bool cut;
    unsigned effects; /* of its last run, which starts at `run` */
    size_t run;
    unsigned lost; /* the effects that the text does not express */
    char *texts;   /* those that were kept; owned */
    size_t texts_bytes;

    struct worksheet sheet;      /* the current one */
    unsigned visible;            /* the number of such sheets, which the reader counts */
    unsigned filled;             /* those of them with cells, so far */
    bool found;                  /* a sheet had places, so the others are not needed */
    struct hunt_faults pictures; /* warnings about that sheet, or else the current one */
    bool tried;                  /* a sheet had cells */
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

/* Gives the text that is appended next these effects. A run of raised or lowered digits and signs
 * becomes superscripts or subscripts; any other effect is noted in `lost`. */
void workbook_set_effects(struct workbook *workbook, unsigned effects);

/* Sets the cell's kind and texts from a stored number. If `format` has no code, the current text
 * is what the sheet shows, unless it is `stored` itself. */
void workbook_set_number(struct workbook *workbook, struct worksheet_cell *cell, const char *stored,
                         struct number_format format);

/* Returns true if the formula puts a picture into its cell. */
bool workbook_formula_is_picture(const char *formula);

/* Warns of a picture or a shape over the current sheet. The row is 0 if it is unknown. */
void workbook_note_picture(struct workbook *workbook, uint32_t row);

/* Returns a trimmed copy of the text, which lasts as long as the workbook. */
const char *workbook_keep_text(struct workbook *workbook);

/* Adds the cell to the current sheet, unless its text is empty. */
void workbook_add(struct workbook *workbook, struct worksheet_cell cell);

/* Gives the cell a warning about these effects, if there are any. */
void workbook_doubt_effects(struct worksheet_cell *cell, unsigned lost);

/* Reads the current sheet's table, and starts another sheet. */
void workbook_end_sheet(struct workbook *workbook, const char *name);

#endif
