/* OpenDocument spreadsheets. One file has all sheets, after the styles that hide some of them,
 * or raise or strike out text. Another has the named styles, from which those inherit. */
#include <stdlib.h>
#include <string.h>

#include "node/import/ods_styles.h"

#define CONTENT_PATH  "content.xml"
#define STYLES_PATH   "styles.xml"
#define MANIFEST_PATH "META-INF/manifest.xml"

/* document-content, body, spreadsheet, table. Deeper tables are parts of links or of cells. */
#define TABLE_DEPTH 4

/* Spans that are nested more deeply have the effects of their parent. */
#define TEXT_DEPTH_MAX 8

struct ods_reading {
    struct workbook *workbook;
    struct ods_styles styles;
    bool spreadsheet;
    unsigned skipped_depth; /* of the element whose content does not count, or 0 */

    char name[QUOTED_BYTES]; /* of the current sheet */
    uint32_t row_start;      /* the first of the row's cells in the sheet */
    uint32_t rows, columns;  /* how often the row and the cell are repeated */
    struct worksheet_cell cell;
    unsigned cell_depth; /* 0 outside a cell */
    unsigned paragraphs;
    unsigned effects[TEXT_DEPTH_MAX]; /* by depth within the cell */
    unsigned cell_effects;
    uint8_t column_effects[WORKSHEET_COLUMNS_MAX]; /* for cells without a style */
    uint32_t styled_columns;
    bool percent, formula, covered;
    char value[64]; /* a number or a truth value, as it is stored */
};

static bool is(const char *name, const char *wanted)
{
    return strcmp(name, wanted) == 0;
}

static void skip(struct ods_reading *reading)
{
    reading->skipped_depth = reading->workbook->parser.depth;
}

static uint32_t count_of(const struct ods_reading *reading, const char **attributes,
                         const char *name)
{
    const uint32_t count = workbook_count(reading->workbook, xml_attribute(attributes, name), 1);
    return count > 0 ? count : 1;
}

/* Saturates beyond the last row, so that any number of repeats can be added. */
static void advance(uint32_t *position, uint32_t count)
{
    *position = *position + count <= WORKBOOK_ROWS_MAX ? *position + count : WORKBOOK_ROWS_MAX + 1;
}

/* --- Cells ------------------------------------------------------------------------------------ */

/* LibreOffice marks an error in a second attribute of the same name. */
static enum cell_kind read_kind(const char **attributes)
{
    const char *type = xml_attribute(attributes, "value-type");
    if (workbook_formula_is_picture(xml_attribute(attributes, "formula")))
        return CELL_PICTURE;
    for (; attributes[0] != NULL; attributes += 2) {
        if (is(xml_local_name(attributes[0]), "value-type") && is(attributes[1], "error"))
            return CELL_ERROR;
    }
    if (is(type, "float") || is(type, "currency") || is(type, "percentage"))
        return CELL_NUMBER;
    if (is(type, "date") || is(type, "time"))
        return CELL_DATE;
    return is(type, "boolean") ? CELL_BOOLEAN : CELL_TEXT;
}

static void start_cell(struct ods_reading *reading, const char **attributes)
{
    const char *style = xml_attribute(attributes, "style-name");
    const uint32_t column = reading->cell.column;
    const char *type = xml_attribute(attributes, "value-type");
    const char *value = xml_attribute(attributes, is(type, "boolean") ? "boolean-value" : "value");
    reading->cell_depth = reading->workbook->parser.depth;
    reading->columns = count_of(reading, attributes, "number-columns-repeated");
    reading->cell.span = count_of(reading, attributes, "number-rows-spanned");
    reading->cell.display.covered = count_of(reading, attributes, "number-columns-spanned") - 1;
    reading->cell.kind = read_kind(attributes);
    reading->cell_effects = style[0] == '\0' && column < WORKSHEET_COLUMNS_MAX
                                ? reading->column_effects[column]
                                : ods_style_effects(&reading->styles, style);
    reading->percent = is(type, "percentage");
    reading->formula = xml_attribute(attributes, "formula")[0] != '\0' && type[0] == '\0';
    reading->paragraphs = 0;
    (void)snprintf(reading->value, sizeof reading->value, "%s", value);
    workbook_set_text(reading->workbook, xml_attribute(attributes, "string-value"));
}

static void append_spaces(struct workbook *workbook, size_t count)
{
    char spaces[WORKBOOK_TEXT_BYTES];
    count = count < sizeof spaces ? count : sizeof spaces;
    memset(spaces, ' ', count);
    workbook_append(workbook, spaces, count);
}

static bool is_drawing(const char *name)
{
    static const char *const others[] = {"p", "h", "annotation", "detective", "cell-range-source"};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        if (is(name, others[i]))
            return false;
    }
    return true;
}

/* Only a cell's own paragraphs are its text, without their comments, drawings and pronunciations.
 */
static void start_in_cell(struct ods_reading *reading, const char *name, const char **attributes)
{
    struct workbook *workbook = reading->workbook;
    const unsigned depth = workbook->parser.depth - reading->cell_depth;
    const bool child = depth == 1;
    if (child ? is_drawing(name) : is(name, "frame"))
        workbook_note_picture(workbook, reading->cell.row);
    if (depth < TEXT_DEPTH_MAX)
        reading->effects[depth] = reading->effects[depth - 1];
    if (child ? !is(name, "p") && !is(name, "h")
              : is(name, "annotation") || is(name, "frame") || is(name, "ruby-text")) {
        skip(reading);
    } else if (child && reading->paragraphs++ == 0) {
        workbook_clear_text(workbook);
    } else if (child || is(name, "line-break")) {
        workbook_append(workbook, "\n", 1);
    } else if (is(name, "tab")) {
        workbook_append(workbook, "\t", 1);
    } else if (is(name, "s")) {
        append_spaces(workbook, count_of(reading, attributes, "c"));
    } else if (is(name, "span") && depth < TEXT_DEPTH_MAX) {
        reading->effects[depth] |=
            ods_style_effects(&reading->styles, xml_attribute(attributes, "style-name"));
        workbook_set_effects(workbook, reading->effects[depth]);
    }
}

/* Supplies the missing text of a truth value, and returns the kind of a cell that is no number. */
static enum cell_kind take_kind(struct ods_reading *reading)
{
    struct workbook *workbook = reading->workbook;
    const enum cell_kind kind = reading->cell.kind;
    /* The shown word is in the organiser's language. */
    if (kind == CELL_BOOLEAN && workbook->length > 0)
        return CELL_TEXT;
    if (kind == CELL_BOOLEAN)
        workbook_set_text(workbook, is(reading->value, "true") ? "TRUE" : "FALSE");
    return reading->formula && reading->paragraphs == 0 && kind == CELL_TEXT ? CELL_FORMULA : kind;
}

static void end_cell(struct ods_reading *reading)
{
    struct workbook *workbook = reading->workbook;
    struct worksheet_cell cell = reading->cell;
    cell.text = "";
    if (reading->covered) {
        cell.kind = CELL_TEXT;
    } else if (cell.kind == CELL_NUMBER) {
        workbook_set_number(workbook, &cell, reading->value,
                            (struct number_format){.percent = reading->percent});
    } else {
        cell.kind = take_kind(reading);
        cell.text = workbook_keep_text(workbook);
    }
    workbook_doubt_effects(&cell, workbook->lost | reading->cell_effects);
    const bool filled = cell.text[0] != '\0' || !cell_is_readable(cell.kind);
    /* One cell beyond the last column marks the sheet as wide. */
    for (uint32_t i = 0; filled && i < reading->columns && i <= WORKSHEET_COLUMNS_MAX; i++) {
        cell.column = reading->cell.column + i;
        workbook_add(workbook, cell);
        if (cell.span > 1)
            workbook_add(workbook,
                         (struct worksheet_cell){.row = cell.row,
                                                 .column = cell.column,
                                                 .span = cell.span,
                                                 .display.covered = cell.display.covered});
    }
    advance(&reading->cell.column, reading->columns);
    reading->cell_depth = 0;
}

/* --- Rows and sheets -------------------------------------------------------------------------- */

static void start_row(struct ods_reading *reading, const char **attributes)
{
    const char *visibility = xml_attribute(attributes, "visibility");
    reading->rows = count_of(reading, attributes, "number-rows-repeated");
    reading->row_start = reading->workbook->sheet.count;
    reading->cell.column = 0;
    reading->cell.hidden = is(visibility, "collapse") || is(visibility, "filter");
}

static void end_row(struct ods_reading *reading)
{
    struct workbook *workbook = reading->workbook;
    const uint32_t first = reading->row_start, end = workbook->sheet.count;
    for (uint32_t i = 1; first < end && i < reading->rows && workbook->parser.status == STATUS_OK;
         i++) {
        for (uint32_t at = first; at < end; at++) {
            struct worksheet_cell cell = workbook->sheet.cells[at];
            cell.row += i;
            workbook_add(workbook, cell);
        }
    }
    advance(&reading->cell.row, reading->rows);
    reading->row_start = workbook->sheet.count;
}

static void start_column(struct ods_reading *reading, const char **attributes)
{
    const char *style = xml_attribute(attributes, "default-cell-style-name");
    const uint8_t effects = (uint8_t)ods_style_effects(&reading->styles, style);
    for (uint32_t left = count_of(reading, attributes, "number-columns-repeated");
         left > 0 && reading->styled_columns < WORKSHEET_COLUMNS_MAX; left--)
        reading->column_effects[reading->styled_columns++] = effects;
}

static void start_table(struct ods_reading *reading, const char **attributes)
{
    struct workbook *workbook = reading->workbook;
    const bool hidden = ods_style_hides(&reading->styles, xml_attribute(attributes, "style-name"));
    if (!hidden && ++workbook->visible > WORKBOOK_SHEETS_MAX)
        xml_refuse(&workbook->parser, fault_workbook_too_large);
    if (hidden || workbook->found)
        skip(reading);
    (void)quoted(reading->name, xml_attribute(attributes, "name"));
    reading->cell = (struct worksheet_cell){.row = 1};
    reading->styled_columns = 0;
    memset(reading->column_effects, 0, sizeof reading->column_effects);
}

/* --- The document ----------------------------------------------------------------------------- */

static void start_in_spreadsheet(struct ods_reading *reading, const char *name,
                                 const char **attributes)
{
    const unsigned depth = reading->workbook->parser.depth;
    if (depth == TABLE_DEPTH && is(name, "table")) {
        start_table(reading, attributes);
    } else if (depth <= TABLE_DEPTH || is(name, "shapes")) {
        if (depth > TABLE_DEPTH)
            workbook_note_picture(reading->workbook, 0);
        skip(reading);
    } else if (is(name, "table-column")) {
        start_column(reading, attributes);
    } else if (is(name, "table-row")) {
        start_row(reading, attributes);
    } else if (is(name, "table-cell") || is(name, "covered-table-cell")) {
        reading->covered = !is(name, "table-cell");
        start_cell(reading, attributes);
    }
}

static void on_start(void *context, const char *name, const char **attributes)
{
    struct ods_reading *reading = context;
    if (reading->skipped_depth > 0)
        return;
    if (reading->cell_depth > 0)
        start_in_cell(reading, name, attributes);
    else if (reading->spreadsheet)
        start_in_spreadsheet(reading, name, attributes);
    else if (is(name, "spreadsheet"))
        reading->spreadsheet = reading->workbook->parser.depth == TABLE_DEPTH - 1;
    else
        ods_styles_take(&reading->styles, name, attributes);
}

static void on_text(void *context, const char *text, size_t length)
{
    const struct ods_reading *reading = context;
    if (reading->skipped_depth == 0 && reading->cell_depth > 0 &&
        reading->workbook->parser.depth > reading->cell_depth)
        workbook_append(reading->workbook, text, length);
}

static void on_end(void *context, const char *name)
{
    struct ods_reading *reading = context;
    const unsigned depth = reading->workbook->parser.depth;
    if (reading->skipped_depth > 0) {
        if (depth == reading->skipped_depth)
            reading->skipped_depth = 0;
    } else if (reading->cell_depth > 0) {
        if (depth == reading->cell_depth)
            end_cell(reading);
        else if (depth - reading->cell_depth < TEXT_DEPTH_MAX)
            workbook_set_effects(reading->workbook,
                                 reading->effects[depth - reading->cell_depth - 1]);
    } else if (reading->spreadsheet && depth == TABLE_DEPTH) {
        workbook_end_sheet(reading->workbook, reading->name);
    } else if (reading->spreadsheet && is(name, "table-row")) {
        end_row(reading);
    }
}

static bool is_encrypted(struct workbook *workbook)
{
    static const char mark[] = "encryption-data";
    const struct import_archive *archive = workbook->archive;
    return import_archive_has(archive, MANIFEST_PATH) && workbook_unpack(workbook, MANIFEST_PATH) &&
           memmem(archive->bytes, archive->size, mark, strlen(mark)) != NULL;
}

/* With a password, LibreOffice may pack all other files into one. */
bool ods_detect(const struct import_archive *archive)
{
    return import_archive_has(archive, CONTENT_PATH) ||
           import_archive_has(archive, "encrypted-package");
}

void ods_read(struct workbook *workbook)
{
    static const struct xml_handlers handlers = {on_start, on_text, on_end};
    static const struct xml_handlers styles = {.start = ods_styles_take};
    struct ods_reading reading = {.workbook = workbook, .styles = {.parser = &workbook->parser}};
    places_add_form(workbook->places, "ODS");
    if (is_encrypted(workbook))
        xml_refuse(&workbook->parser, fault_password_protected);
    if (import_archive_has(workbook->archive, STYLES_PATH))
        (void)workbook_parse(workbook, STYLES_PATH, &styles, &reading.styles);
    if (workbook_parse(workbook, CONTENT_PATH, &handlers, &reading) && !reading.spreadsheet)
        xml_refuse(&workbook->parser, fault_unknown_format__opendocument);
}
