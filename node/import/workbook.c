#include "node/import/workbook.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/import.h"
#include "node/import/readers.h"
#include "node/import/shown_number.h"

#define SPACES " \t\n"

/* --- Files ------------------------------------------------------------------------------------ */

bool workbook_unpack(struct workbook *workbook, const char *path)
{
    static const struct unpack_faults faults = {.encrypted = fault_password_protected,
                                                .unsupported = fault_damaged__workbook,
                                                .damaged = fault_damaged__workbook,
                                                .too_large = fault_workbook_too_large};
    if (import_is_interrupted(workbook->parser.interrupt))
        xml_fail(&workbook->parser, STATUS_TOO_LARGE);
    if (workbook->parser.status != STATUS_OK)
        return false;
    const size_t file = import_archive_find(workbook->archive, path);
    fault_fn *problem = file < workbook->archive->count
                            ? import_archive_unpack(workbook->archive, file, &faults)
                            : fault_damaged__workbook;
    if (problem != NULL)
        xml_refuse(&workbook->parser, problem);
    return problem == NULL;
}

bool workbook_parse(struct workbook *workbook, const char *path,
                    const struct xml_handlers *handlers, void *context)
{
    return workbook_unpack(workbook, path) &&
           xml_parse(&workbook->parser, handlers, context, workbook->archive->bytes,
                     workbook->archive->size);
}

uint32_t workbook_count(struct workbook *workbook, const char *text, uint32_t absent)
{
    char *end;
    if (text[0] == '\0')
        return absent;
    const unsigned long long count = strtoull(text, &end, 10);
    if (end == text || end[strspn(end, SPACES)] != '\0' || strchr(text, '-') != NULL)
        xml_refuse(&workbook->parser, fault_damaged__workbook);
    return count <= WORKBOOK_ROWS_MAX ? (uint32_t)count : WORKBOOK_ROWS_MAX + 1;
}

/* --- Texts ------------------------------------------------------------------------------------ */

void workbook_clear_text(struct workbook *workbook)
{
    workbook->text[0] = '\0';
    workbook->length = workbook->run = 0;
    workbook->cut = false;
    workbook->effects = workbook->lost = 0;
}

void workbook_append(struct workbook *workbook, const char *text, size_t length)
{
    if (workbook->cut)
        return;
    const size_t space = sizeof workbook->text - sizeof "." - workbook->length;
    workbook->cut = length > space;
    length = workbook->cut ? utf8_prefix(text, space) : length;
    memcpy(workbook->text + workbook->length, text, length);
    workbook->length += length;
    /* Otherwise trimming its spaces could make a cut text short again. */
    if (workbook->cut)
        workbook->text[workbook->length++] = '.';
    workbook->text[workbook->length] = '\0';
}

void workbook_set_text(struct workbook *workbook, const char *text)
{
    workbook_clear_text(workbook);
    workbook_append(workbook, text, strlen(text));
}

/* Replaces the last run with superscripts or subscripts. Returns false if it has other characters.
 */
static bool shift_run(struct workbook *workbook, bool raised)
{
    static const char plain[] = "0123456789+-=() ";
    static const char *const shifted[2][sizeof plain - 1] = {
        {"₀", "₁", "₂", "₃", "₄", "₅", "₆", "₇", "₈", "₉", "₊", "₋", "₌", "₍", "₎", " "},
        {"⁰", "¹", "²", "³", "⁴", "⁵", "⁶", "⁷", "⁸", "⁹", "⁺", "⁻", "⁼", "⁽", "⁾", " "}};
    char run[WORKBOOK_TEXT_BYTES];
    size_t length = 0;
    for (const char *at = workbook->text + workbook->run; *at != '\0'; length++) {
        const bool minus = strncmp(at, "−", strlen("−")) == 0 || strncmp(at, "–", strlen("–")) == 0;
        const char *found = strchr(plain, minus ? '-' : *at);
        if (found == NULL)
            return false;
        run[length] = (char)(found - plain);
        at += minus ? strlen("−") : 1;
    }
    workbook->length = workbook->run;
    for (size_t i = 0; i < length; i++) {
        const char *character = shifted[raised][(size_t)run[i]];
        workbook_append(workbook, character, strlen(character));
    }
    return true;
}

void workbook_set_effects(struct workbook *workbook, unsigned effects)
{
    const char *run = workbook->text + workbook->run;
    const unsigned shift = workbook->effects & (EFFECT_RAISED | EFFECT_LOWERED);
    if (effects == workbook->effects)
        return;
    if (run[strspn(run, SPACES)] != '\0') {
        workbook->lost |= workbook->effects & EFFECT_STRUCK;
        if (shift != 0 && !shift_run(workbook, shift == EFFECT_RAISED))
            workbook->lost |= shift;
    }
    workbook->effects = effects;
    workbook->run = workbook->length;
}

const char *workbook_keep_text(struct workbook *workbook)
{
    workbook_set_effects(workbook, 0);
    if (workbook->length >= IMPORT_TEXT_BYTES_MAX - workbook->texts_bytes) {
        xml_refuse(&workbook->parser, fault_workbook_too_large);
        return "";
    }
    char *kept = workbook->texts + workbook->texts_bytes, *out = kept;
    for (const char *at = workbook->text + strspn(workbook->text, SPACES "\r"); *at != '\0'; at++) {
        if (*at != '\r' || at[1] != '\n')
            *out++ = (char)(*at == '\r' ? '\n' : *at);
    }
    while (out > kept && strchr(SPACES, out[-1]) != NULL)
        out--;
    *out = '\0';
    workbook->texts_bytes += (size_t)(out - kept) + 1;
    return kept;
}

/* --- Cells ------------------------------------------------------------------------------------ */

void workbook_set_number(struct workbook *workbook, struct worksheet_cell *cell, const char *stored,
                         struct number_format format)
{
    char text[NUMBER_SHOWN_BYTES], shown[NUMBER_SHOWN_BYTES] = "", *end;
    const double number = strtod(stored, &end), value = number * (format.percent ? 100 : 1);
    const bool valid = end != stored && end[strspn(end, SPACES)] == '\0' && isfinite(value);
    cell->kind = !valid ? CELL_ERROR : format.date ? CELL_DATE : CELL_NUMBER;
    if (cell->kind != CELL_NUMBER)
        return;
    bool known = true;
    if (format.code != NULL)
        known = number_format_show(shown, format.code, number);
    else if (stored != workbook->text)
        memcpy(shown, workbook->text, strnlen(workbook->text, sizeof shown - 1));
    number_write(text, value);
    workbook_set_text(workbook, text);
    if (format.percent)
        workbook_append(workbook, "%", 1);
    cell->text = workbook_keep_text(workbook);
    if (!known || !shown_number_simplify(shown, value)) {
        cell->display.doubt = fault_unknown_number_format;
    } else if (shown[0] != '\0' && strcmp(shown, cell->text) != 0) {
        workbook_set_text(workbook, shown);
        cell->display.shown = workbook_keep_text(workbook);
    }
}

void workbook_doubt_effects(struct worksheet_cell *cell, unsigned lost)
{
    if (lost != 0)
        cell->display.doubt = (lost & EFFECT_STRUCK) != 0 ? fault_struck_text : fault_raised_text;
}

/* The second is the function of WPS Office. */
bool workbook_formula_is_picture(const char *formula)
{
    return strcasestr(formula, "IMAGE(") != NULL || strstr(formula, "DISPIMG(") != NULL;
}

/* --- Sheets ----------------------------------------------------------------------------------- */

static void check_sheet(struct workbook *workbook, enum status status)
{
    if (status == STATUS_TOO_LARGE)
        xml_refuse(&workbook->parser, fault_workbook_too_large);
    xml_fail(&workbook->parser, status);
}

void workbook_add(struct workbook *workbook, struct worksheet_cell cell)
{
    /* Such a cell counts as filled, but resembles neither a heading nor a number. */
    if (!cell_is_readable(cell.kind))
        cell.text = "?";
    if (cell.text != NULL && cell.text[0] == '\0')
        return;
    check_sheet(workbook, cell.row <= WORKBOOK_ROWS_MAX ? worksheet_add(&workbook->sheet, cell)
                                                        : STATUS_TOO_LARGE);
}

void workbook_note_picture(struct workbook *workbook, uint32_t row)
{
    struct hunt_faults *pictures = &workbook->pictures;
    for (uint32_t i = 0; i < pictures->listed; i++) {
        if (pictures->list[i].line == row)
            return;
    }
    hunt_fault(pictures, row, "", fault_picture_ignored());
}

static void try_sheet(struct workbook *workbook, const char *name)
{
    struct import_places trial = *workbook->places;
    trial.sheet = ++workbook->filled;
    if (trial.request.sheet > 0 && trial.request.sheet != trial.sheet)
        return;
    xml_fail(&workbook->parser, csv_read_sheet(&trial, &workbook->sheet));
    workbook->found = trial.seen > 0 || trial.request.sheet > 0;
    if (workbook->tried && !workbook->found) {
        places_fini(&trial);
        return;
    }
    places_fini(&workbook->result);
    workbook->result = trial;
    workbook->tried = true;
    (void)quoted(workbook->result_name, name);
}

void workbook_end_sheet(struct workbook *workbook, const char *name)
{
    if (workbook->parser.status == STATUS_OK)
        check_sheet(workbook, worksheet_finish(&workbook->sheet));
    if (workbook->parser.status == STATUS_OK && workbook->sheet.count > 0)
        try_sheet(workbook, name);
    worksheet_fini(&workbook->sheet);
    if (!workbook->found)
        hunt_faults_fini(&workbook->pictures);
}

/* --- The workbook ----------------------------------------------------------------------------- */

static void report(struct workbook *workbook)
{
    struct import_places *places = workbook->places;
    const struct xml_parser *parser = &workbook->parser;
    if (parser->status == STATUS_INVALID) {
        hunt_fault(&places->faults, 0, "",
                   parser->refusal != NULL ? parser->refusal() : fault_damaged__workbook());
    } else if (!workbook->tried) {
        hunt_fault(&places->faults, 0, "",
                   workbook->filled > 0 ? fault_no_places__sheet() : fault_no_places__workbook());
    } else {
        *places = workbook->result;
        workbook->result = (struct import_places){0};
        if (workbook->visible > 1)
            hunt_fault(&places->notes, 0, "", fault_several_sheets(workbook->result_name));
        const struct hunt_faults *pictures = &workbook->pictures;
        for (uint32_t i = 0; i < pictures->count; i++)
            hunt_fault(&places->notes, i < pictures->listed ? pictures->list[i].line : 0, "",
                       fault_picture_ignored());
    }
}

enum status workbook_read(struct import_places *places, struct import_archive *archive,
                          void (*read)(struct workbook *workbook))
{
    struct workbook workbook = {.places = places,
                                .archive = archive,
                                .parser = {.interrupt = &places->interrupt},
                                .texts = malloc(IMPORT_TEXT_BYTES_MAX)};
    if (workbook.texts == NULL)
        return STATUS_NO_MEMORY;
    read(&workbook);
    const enum status status =
        workbook.parser.status == STATUS_INVALID ? STATUS_OK : workbook.parser.status;
    if (status == STATUS_OK)
        report(&workbook);
    places_fini(&workbook.result);
    worksheet_fini(&workbook.sheet);
    hunt_faults_fini(&workbook.pictures);
    free(workbook.texts);
    return status;
}
