/* Excel workbooks (ECMA-376), transitional or strict. The package's relationships name the
 * workbook. That lists its sheets, and its own relationships say which files hold them, the shared
 * strings and the styles. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <utf8proc.h>

#include "node/import/xlsx_styles.h"

#define USUAL_WORKBOOK_PATH "xl/workbook.xml"
#define PATH_BYTES          128

struct xlsx_sheet {
    char name[QUOTED_BYTES];
    char id[PATH_BYTES];
    char path[PATH_BYTES];
};

struct xlsx_string {
    uint32_t offset : 28; /* into the workbook's texts */
    uint32_t lost : 4;    /* see struct workbook */
};

struct xlsx_reading {
    struct workbook *workbook;
    struct xlsx_sheet sheets[WORKBOOK_SHEETS_MAX]; /* the visible ones */
    char workbook_path[PATH_BYTES], strings_path[PATH_BYTES], styles_path[PATH_BYTES];
    struct xlsx_styles styles;
    struct xlsx_string *strings;
    size_t string_count;
    bool uncalculated; /* its writer left the formulas to the next program, and stored 0 for each */

    struct worksheet_cell cell; /* the current one */
    char type[16];
    struct xlsx_style style;
    unsigned effects; /* of the current run */
    bool formula, has_value, picture, rich_value, in_text, in_phonetic;
};

static bool is(const char *name, const char *wanted)
{
    return strcmp(name, wanted) == 0;
}

static bool is_true(const char *value)
{
    return is(value, "1") || is(value, "true");
}

/* --- Finding the parts ------------------------------------------------------------------------ */

/* Returns the length of a path's folder, with its slash. */
static size_t folder_length(const char *path, size_t length)
{
    const char *slash = memrchr(path, '/', length);
    return slash != NULL ? (size_t)(slash + 1 - path) : 0;
}

/* Resolves the target of a relationship of the part `source`. */
static void set_path(char path[PATH_BYTES], const char *source, const char *target)
{
    size_t folder = target[0] == '/' ? 0 : folder_length(source, strlen(source));
    target += target[0] == '/' ? 1 : strncmp(target, "./", 2) == 0 ? 2 : 0;
    for (; strncmp(target, "../", 3) == 0; target += 3)
        folder = folder > 0 ? folder_length(source, folder - 1) : 0;
    (void)snprintf(path, PATH_BYTES, "%.*s%s", (int)folder, source, target);
}

#define RELATIONSHIPS_PATH_BYTES (PATH_BYTES + sizeof "_rels/.rels")

static void set_relationships_path(char path[RELATIONSHIPS_PATH_BYTES], const char *part)
{
    const size_t folder = folder_length(part, strlen(part));
    (void)snprintf(path, RELATIONSHIPS_PATH_BYTES, "%.*s_rels/%s.rels", (int)folder, part,
                   part + folder);
}

/* Returns the last segment of a relationship's type, with its slash, or "" for other elements. */
static const char *relationship_type(const char *name, const char **attributes)
{
    const char *type = strrchr(xml_attribute(attributes, "Type"), '/');
    return is(name, "Relationship") && type != NULL ? type : "";
}

/* Parses a file that may be missing or damaged. Fails only for an interrupt, or without memory. */
static enum status probe(struct import_archive *archive, const struct import_interrupt *interrupt,
                         const char *path, const struct xml_handlers *handlers, void *context)
{
    struct workbook scratch = {.archive = archive, .parser = {.interrupt = interrupt}};
    (void)workbook_parse(&scratch, path, handlers, context);
    return scratch.parser.status == STATUS_INVALID ? STATUS_OK : scratch.parser.status;
}

static void on_package_relationship(void *context, const char *name, const char **attributes)
{
    if (is(relationship_type(name, attributes), "/officeDocument"))
        set_path(context, "", xml_attribute(attributes, "Target"));
}

/* Gives the usual path if the package does not name a file that it has. */
static enum status find_main_part(char ret_path[PATH_BYTES], struct import_archive *archive,
                                  const struct import_interrupt *interrupt)
{
    static const struct xml_handlers handlers = {.start = on_package_relationship};
    ret_path[0] = '\0';
    const enum status status = probe(archive, interrupt, "_rels/.rels", &handlers, ret_path);
    if (ret_path[0] == '\0' || !import_archive_has(archive, ret_path))
        (void)snprintf(ret_path, PATH_BYTES, USUAL_WORKBOOK_PATH);
    return status;
}

static void on_main_part(void *context, const char *name, const char **attributes)
{
    bool *is_workbook = context;
    (void)attributes;
    *is_workbook |= is(name, "workbook");
}

/* Documents and presentations have a main part too. */
enum status xlsx_detect(struct import_archive *archive, const struct import_interrupt *interrupt)
{
    static const struct xml_handlers handlers = {.start = on_main_part};
    char path[PATH_BYTES];
    bool is_workbook = false;
    if (import_archive_has(archive, USUAL_WORKBOOK_PATH))
        return STATUS_OK;
    enum status status = find_main_part(path, archive, interrupt);
    if (status == STATUS_OK)
        status = probe(archive, interrupt, path, &handlers, &is_workbook);
    return status == STATUS_OK && !is_workbook ? STATUS_NOT_FOUND : status;
}

/* --- The list of sheets ----------------------------------------------------------------------- */

static void on_workbook(void *context, const char *name, const char **attributes)
{
    struct xlsx_reading *reading = context;
    struct workbook *workbook = reading->workbook;
    const char *state = xml_attribute(attributes, "state");
    if (is(name, "calcPr"))
        reading->uncalculated = is_true(xml_attribute(attributes, "fullCalcOnLoad"));
    if (!is(name, "sheet") || is(state, "hidden") || is(state, "veryHidden"))
        return;
    if (workbook->visible == WORKBOOK_SHEETS_MAX) {
        xml_refuse(&workbook->parser, fault_workbook_too_large);
        return;
    }
    struct xlsx_sheet *sheet = &reading->sheets[workbook->visible++];
    (void)quoted(sheet->name, xml_attribute(attributes, "name"));
    (void)snprintf(sheet->id, sizeof sheet->id, "%s", xml_attribute(attributes, "id"));
}

static void on_relationship(void *context, const char *name, const char **attributes)
{
    struct xlsx_reading *reading = context;
    const char *type = relationship_type(name, attributes);
    const char *target = xml_attribute(attributes, "Target");
    const char *id = xml_attribute(attributes, "Id");
    if (type[0] == '\0')
        return;
    if (is(type, "/sharedStrings"))
        set_path(reading->strings_path, reading->workbook_path, target);
    if (is(type, "/styles"))
        set_path(reading->styles_path, reading->workbook_path, target);
    for (unsigned i = 0; i < reading->workbook->visible; i++) {
        if (is(reading->sheets[i].id, id))
            set_path(reading->sheets[i].path, reading->workbook_path, target);
    }
}

/* --- Strings ---------------------------------------------------------------------------------- */

#define ESCAPE_BYTES 7

/* Returns the UTF-16 unit of an escape such as _x000D_, or -1. */
static int32_t read_escape(const char *text)
{
    if (text[0] != '_' || text[1] != 'x')
        return -1;
    for (unsigned i = 2; i < ESCAPE_BYTES - 1; i++) {
        if (!isxdigit((unsigned char)text[i]))
            return -1;
    }
    return text[ESCAPE_BYTES - 1] == '_' ? (int32_t)strtol(text + 2, NULL, 16) : -1;
}

/* Replaces the escapes in the current text, and keeps it. */
static const char *keep_string(struct workbook *workbook)
{
    char *out = workbook->text;
    workbook_set_effects(workbook, 0);
    for (const char *at = workbook->text; *at != '\0';) {
        int32_t point = read_escape(at);
        if (point < 0) {
            *out++ = *at++;
            continue;
        }
        at += ESCAPE_BYTES;
        const int32_t low = read_escape(at);
        if (point >= 0xd800 && point < 0xdc00 && low >= 0xdc00 && low < 0xe000) {
            point = 0x10000 + (point - 0xd800) * 0x400 + (low - 0xdc00);
            at += ESCAPE_BYTES;
        }
        const bool valid = point != 0 && utf8proc_codepoint_valid(point);
        out += utf8proc_encode_char(valid ? point : ' ', (utf8proc_uint8_t *)out);
    }
    *out = '\0';
    return workbook_keep_text(workbook);
}

/* A string is the sum of its runs. A phonetic run only spells out how to pronounce it. */
static void start_run(struct xlsx_reading *reading, const char *name, const char **attributes)
{
    struct workbook *workbook = reading->workbook;
    if (is(name, "strike") || is(name, "vertAlign"))
        reading->effects |= xlsx_font_effects(name, attributes);
    else if (is(name, "t"))
        workbook_set_effects(workbook, reading->effects);
    reading->in_phonetic |= is(name, "rPh");
    reading->in_text = is(name, "t") && !reading->in_phonetic;
}

static void end_run(struct xlsx_reading *reading, const char *name)
{
    if (is(name, "r"))
        reading->effects = 0;
    reading->in_phonetic &= !is(name, "rPh");
    reading->in_text = false;
}

static void on_text(void *context, const char *text, size_t length)
{
    const struct xlsx_reading *reading = context;
    if (reading->in_text)
        workbook_append(reading->workbook, text, length);
}

static void on_strings_start(void *context, const char *name, const char **attributes)
{
    struct xlsx_reading *reading = context;
    if (is(name, "si"))
        workbook_clear_text(reading->workbook);
    start_run(reading, name, attributes);
}

static void on_strings_end(void *context, const char *name)
{
    struct xlsx_reading *reading = context;
    end_run(reading, name);
    if (!is(name, "si"))
        return;
    struct xlsx_string *string = &reading->strings[reading->string_count++];
    string->offset = reading->workbook->texts_bytes & 0xfffffff;
    (void)keep_string(reading->workbook);
    string->lost = reading->workbook->lost & 0xf;
    workbook_clear_text(reading->workbook);
}

static void read_strings(struct xlsx_reading *reading)
{
    static const struct xml_handlers handlers = {on_strings_start, on_text, on_strings_end};
    struct workbook *workbook = reading->workbook;
    const struct import_archive *archive = workbook->archive;
    if (!workbook_unpack(workbook, reading->strings_path))
        return;
    reading->strings = calloc(archive->size / strlen("<si/>") + 1, sizeof *reading->strings);
    if (reading->strings == NULL)
        xml_fail(&workbook->parser, STATUS_NO_MEMORY);
    else
        (void)xml_parse(&workbook->parser, &handlers, reading, archive->bytes, archive->size);
}

/* --- Cells ------------------------------------------------------------------------------------ */

/* Reads a reference such as AB12 into the cell's position. */
static void read_reference(struct workbook *workbook, const char *text, struct worksheet_cell *cell)
{
    uint32_t column = 0;
    for (; isalpha((unsigned char)*text); text++) {
        if (column <= WORKSHEET_COLUMNS_MAX)
            column = column * 26 + (uint32_t)(toupper((unsigned char)*text) - 'A' + 1);
    }
    cell->row = workbook_count(workbook, text, 0);
    cell->column = column - 1;
    if (column == 0 || cell->row == 0)
        xml_refuse(&workbook->parser, fault_damaged__workbook);
}

/* A cell without a reference follows the previous one. */
static void start_cell(struct xlsx_reading *reading, const char **attributes)
{
    struct workbook *workbook = reading->workbook;
    const char *reference = xml_attribute(attributes, "r");
    const uint32_t style = workbook_count(workbook, xml_attribute(attributes, "s"), 0);
    if (reference[0] != '\0')
        read_reference(workbook, reference, &reading->cell);
    else if (reading->cell.row == 0)
        xml_refuse(&workbook->parser, fault_damaged__workbook);
    (void)snprintf(reading->type, sizeof reading->type, "%s", xml_attribute(attributes, "t"));
    reading->style =
        style < reading->styles.count ? reading->styles.list[style] : (struct xlsx_style){0};
    reading->formula = reading->has_value = reading->picture = false;
    reading->effects = 0;
    reading->rich_value = xml_attribute(attributes, "vm")[0] != '\0';
    workbook_clear_text(workbook);
}

static const char *shared_string(const struct xlsx_reading *reading)
{
    struct workbook *workbook = reading->workbook;
    const uint32_t index = workbook_count(workbook, workbook->text, 0);
    if (index < reading->string_count) {
        workbook->lost = reading->strings[index].lost;
        return workbook->texts + reading->strings[index].offset;
    }
    xml_refuse(&workbook->parser, fault_damaged__workbook);
    return "";
}

/* A formula's result may be an empty text, but not a missing one. */
static bool lacks_result(const struct xlsx_reading *reading)
{
    const char *value = reading->workbook->text;
    if (value[0] != '\0')
        return reading->uncalculated && is(value, "0") && !is(reading->type, "str");
    return !reading->has_value || reading->uncalculated ||
           !(is(reading->type, "str") || is(reading->type, "inlineStr"));
}

static void end_cell(struct xlsx_reading *reading)
{
    struct workbook *workbook = reading->workbook;
    struct worksheet_cell cell = reading->cell;
    const struct number_format *format = &reading->style.format;
    const char *type = reading->type;
    char shown[NUMBER_SHOWN_BYTES];
    cell.text = "";
    /* Excel stores a picture as a rich value, with this error for older programs. */
    if (reading->picture || (reading->rich_value && is(workbook->text, "#VALUE!"))) {
        cell.kind = CELL_PICTURE;
    } else if (reading->formula && lacks_result(reading)) {
        cell.kind = CELL_FORMULA;
    } else if (is(type, "str") || is(type, "inlineStr") || workbook->length == 0) {
        cell.text = workbook->length > 0 ? keep_string(workbook) : "";
    } else if (is(type, "s")) {
        cell.text = shared_string(reading);
    } else if (is(type, "b")) {
        cell.kind = CELL_BOOLEAN;
        cell.text = is_true(workbook->text) ? "TRUE" : "FALSE";
    } else if (is(type, "d") || is(type, "e")) {
        cell.kind = is(type, "d") ? CELL_DATE : CELL_ERROR;
    } else {
        workbook_set_number(workbook, &cell, workbook->text, *format);
    }
    workbook_doubt_effects(&cell, workbook->lost | reading->style.effects);
    if (cell.kind == CELL_TEXT && cell.text[0] != '\0' && format->code != NULL &&
        number_format_show_text(shown, format->code, cell.text)) {
        workbook_set_text(workbook, shown);
        cell.display.shown = workbook_keep_text(workbook);
    }
    workbook_add(workbook, cell);
    workbook_clear_text(workbook);
    reading->cell.column++;
}

/* Spreadsheet programs ignore a range of whole columns or rows, such as A:B or 2:3, too. */
static void add_merged(struct workbook *workbook, const char *range)
{
    char first[16];
    struct worksheet_cell mark = {0}, last = {0};
    const char *colon = strchr(range, ':');
    if (colon == NULL || !isalpha((unsigned char)range[0]) || !isdigit((unsigned char)colon[-1]))
        return;
    (void)snprintf(first, sizeof first, "%.*s", (int)(colon - range), range);
    read_reference(workbook, first, &mark);
    read_reference(workbook, colon + 1, &last);
    mark.span = last.row - mark.row + 1;
    mark.display.covered = last.column > mark.column ? last.column - mark.column : 0;
    if (last.row >= mark.row)
        workbook_add(workbook, mark);
}

/* Extensions, further down, reuse the names of these elements. */
#define ROW_DEPTH  3
#define CELL_DEPTH 4

static void on_sheet_start(void *context, const char *name, const char **attributes)
{
    struct xlsx_reading *reading = context;
    struct workbook *workbook = reading->workbook;
    const unsigned depth = workbook->parser.depth;
    start_run(reading, name, attributes);
    if (depth == ROW_DEPTH && is(name, "row")) {
        reading->cell = (struct worksheet_cell){
            .row = workbook_count(workbook, xml_attribute(attributes, "r"), reading->cell.row + 1),
            .hidden = is_true(xml_attribute(attributes, "hidden"))};
    } else if (depth == ROW_DEPTH && is(name, "mergeCell")) {
        add_merged(workbook, xml_attribute(attributes, "ref"));
    } else if (depth == CELL_DEPTH && is(name, "c")) {
        start_cell(reading, attributes);
    } else if (depth == CELL_DEPTH + 1) {
        /* Some programs write an inline string's text as a value too. */
        if (is(name, "is"))
            workbook_clear_text(workbook);
        reading->formula |= is(name, "f");
        reading->has_value |= is(name, "v") || is(name, "is");
        reading->in_text = (is(name, "v") || is(name, "f")) && workbook->length == 0;
    }
}

static void on_sheet_end(void *context, const char *name)
{
    struct xlsx_reading *reading = context;
    if (reading->in_text && is(name, "f")) {
        reading->picture = workbook_formula_is_picture(reading->workbook->text);
        workbook_clear_text(reading->workbook);
    }
    end_run(reading, name);
    if (reading->workbook->parser.depth == CELL_DEPTH && is(name, "c"))
        end_cell(reading);
}

/* --- Pictures --------------------------------------------------------------------------------- */

struct xlsx_drawing {
    struct workbook *workbook;
    const char *sheet_path;
    char path[PATH_BYTES];
    bool in_corner; /* the upper left one */
    uint32_t row;
};

static void on_sheet_relationship(void *context, const char *name, const char **attributes)
{
    struct xlsx_drawing *drawing = context;
    if (is(relationship_type(name, attributes), "/drawing"))
        set_path(drawing->path, drawing->sheet_path, xml_attribute(attributes, "Target"));
}

static void on_drawing_start(void *context, const char *name, const char **attributes)
{
    struct xlsx_drawing *drawing = context;
    (void)attributes;
    drawing->in_corner |= is(name, "from");
    workbook_clear_text(drawing->workbook);
}

static void on_drawing_text(void *context, const char *text, size_t length)
{
    const struct xlsx_drawing *drawing = context;
    workbook_append(drawing->workbook, text, length);
}

static void on_drawing_end(void *context, const char *name)
{
    struct xlsx_drawing *drawing = context;
    drawing->in_corner &= !is(name, "from");
    if (drawing->in_corner && is(name, "row"))
        drawing->row = (uint32_t)(strtoul(drawing->workbook->text, NULL, 10) + 1);
    if (is(name, "twoCellAnchor") || is(name, "oneCellAnchor") || is(name, "absoluteAnchor")) {
        workbook_note_picture(drawing->workbook,
                              drawing->row <= WORKBOOK_ROWS_MAX ? drawing->row : 0);
        drawing->row = 0;
    }
}

/* Google Sheets gives every sheet a drawing, even an empty one. A damaged one costs no places. */
static void note_pictures(struct workbook *workbook, const char *sheet_path)
{
    static const struct xml_handlers relationships = {.start = on_sheet_relationship};
    static const struct xml_handlers anchors = {on_drawing_start, on_drawing_text, on_drawing_end};
    const struct import_interrupt *interrupt = workbook->parser.interrupt;
    struct xlsx_drawing drawing = {.workbook = workbook, .sheet_path = sheet_path};
    char path[RELATIONSHIPS_PATH_BYTES];
    set_relationships_path(path, sheet_path);
    enum status status = probe(workbook->archive, interrupt, path, &relationships, &drawing);
    if (status == STATUS_OK && drawing.path[0] != '\0')
        status = probe(workbook->archive, interrupt, drawing.path, &anchors, &drawing);
    xml_fail(&workbook->parser, status);
}

/* --- The workbook ----------------------------------------------------------------------------- */

static void read_parts(struct xlsx_reading *reading)
{
    static const struct xml_handlers list = {.start = on_workbook};
    static const struct xml_handlers relationships = {.start = on_relationship};
    static const struct xml_handlers cells = {on_sheet_start, on_text, on_sheet_end};
    struct workbook *workbook = reading->workbook;
    char *path = reading->workbook_path;
    char relationships_path[RELATIONSHIPS_PATH_BYTES];
    const enum status status = find_main_part(path, workbook->archive, workbook->parser.interrupt);
    if (status != STATUS_OK)
        xml_fail(&workbook->parser, status);
    set_relationships_path(relationships_path, path);
    if (!workbook_parse(workbook, path, &list, reading) ||
        !workbook_parse(workbook, relationships_path, &relationships, reading))
        return;
    /* Some programs name a file of strings that they do not need, and then omit it. */
    if (import_archive_has(workbook->archive, reading->strings_path))
        read_strings(reading);
    if (reading->styles_path[0] != '\0')
        xlsx_styles_read(&reading->styles, workbook, reading->styles_path);
    for (unsigned i = 0; i < workbook->visible && !workbook->found; i++) {
        reading->cell = (struct worksheet_cell){0};
        if (workbook_parse(workbook, reading->sheets[i].path, &cells, reading))
            workbook_end_sheet(workbook, reading->sheets[i].name);
        if (workbook->found)
            note_pictures(workbook, reading->sheets[i].path);
    }
}

void xlsx_read(struct workbook *workbook)
{
    struct xlsx_reading *reading = calloc(1, sizeof *reading);
    if (reading == NULL) {
        xml_fail(&workbook->parser, STATUS_NO_MEMORY);
        return;
    }
    reading->workbook = workbook;
    places_add_form(workbook->places, "XLSX");
    read_parts(reading);
    free(reading->strings);
    free(reading);
}
