#include "node/import/workbook.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/import.h"
#include "node/import/readers.h"

#define SIGNIFICANT_DIGITS 15
#define SPACES             " \t\n"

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
    workbook->length = 0;
    workbook->cut = false;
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

/* Avoids an exponent, except for extremes that nobody types as digits. */
static void write_number(char *text, size_t size, double value, unsigned digits)
{
    const double magnitude = fabs(value);
    if (magnitude == 0 || (value == floor(value) && magnitude < 1e20)) {
        (void)snprintf(text, size, "%s%0*.0f", value < 0 ? "-" : "", (int)digits, magnitude);
    } else if (magnitude >= 1e-4 || magnitude < 1e-20) {
        (void)snprintf(text, size, "%.*g", SIGNIFICANT_DIGITS, value);
    } else {
        const int decimals = SIGNIFICANT_DIGITS - 1 - (int)floor(log10(magnitude));
        for (int end = snprintf(text, size, "%.*f", decimals, value); text[end - 1] == '0'; end--)
            text[end - 1] = '\0';
    }
}

enum cell_kind workbook_set_number(struct workbook *workbook, const char *stored,
                                   struct number_format format)
{
    char text[64], *end;
    const double value = strtod(stored, &end) * (format.percent ? 100 : 1);
    if (end == stored || end[strspn(end, SPACES)] != '\0' || !isfinite(value))
        return CELL_ERROR;
    if (format.date)
        return CELL_DATE;
    write_number(text, sizeof text, value, format.digits);
    workbook_set_text(workbook, text);
    if (format.percent)
        workbook_append(workbook, "%", 1);
    return CELL_NUMBER;
}

const char *workbook_keep_text(struct workbook *workbook)
{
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

static void try_sheet(struct workbook *workbook, const char *name)
{
    struct import_places trial = *workbook->places;
    xml_fail(&workbook->parser, csv_read_sheet(&trial, &workbook->sheet));
    workbook->found = trial.seen > 0;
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
        hunt_fault(&places->faults, 0, "", fault_no_places__workbook());
    } else {
        *places = workbook->result;
        workbook->result = (struct import_places){0};
        if (workbook->visible > 1)
            hunt_fault(&places->notes, 0, "", fault_several_sheets(workbook->result_name));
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
    free(workbook.texts);
    return status;
}
