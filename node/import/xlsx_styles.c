#include "node/import/xlsx_styles.h"

#include <stdlib.h>
#include <string.h>

/* Longer than any code that a number can hold. */
#define PADDING_DIGITS_MAX 24

struct styles_reading {
    struct workbook *workbook;
    struct xlsx_styles *styles;
    bool in_formats, in_styles;                    /* other lists have the same elements */
    struct number_format formats[XLSX_STYLES_MAX]; /* by id */
};

/* The formats that a workbook need not define (ECMA-376, part 1, 18.8.30). */
static void add_built_in(struct number_format *formats)
{
    static const struct {
        unsigned first, last;
        struct number_format format;
    } ranges[] = {{9, 10, {.percent = true}}, {14, 22, {.date = true}}, {27, 36, {.date = true}},
                  {45, 47, {.date = true}},   {50, 58, {.date = true}}, {67, 68, {.percent = true}},
                  {71, 81, {.date = true}}};
    for (size_t i = 0; i < sizeof ranges / sizeof ranges[0]; i++) {
        for (unsigned id = ranges[i].first; id <= ranges[i].last; id++)
            formats[id] = ranges[i].format;
    }
}

/* Returns the length of a format code's next part: a literal text, a colour, a locale, or else one
 * character. The brackets of a duration, as in [h]:mm, do not hide their letters. */
static size_t part_length(const char *code)
{
    const char *end = code;
    if (*code == '"')
        end = strchrnul(code + 1, '"');
    else if (*code == '[' && code[1 + strspn(code + 1, "hmsHMS")] != ']')
        end = strchrnul(code, ']');
    else if (*code == '\\' || *code == '_' || *code == '*')
        end = code + 1;
    return (size_t)(end - code) + (*end != '\0');
}

static struct number_format read_code(const char *code)
{
    struct number_format format = {0};
    const size_t zeros = strspn(code, "0");
    if (code[zeros] == '\0' && zeros <= PADDING_DIGITS_MAX)
        format.digits = (uint8_t)zeros;
    for (; *code != '\0'; code += part_length(code)) {
        format.date |= strchr("dmyhsDMYHS", *code) != NULL;
        format.percent |= *code == '%';
    }
    return format;
}

static void on_start(void *context, const char *name, const char **attributes)
{
    struct styles_reading *reading = context;
    struct xlsx_styles *styles = reading->styles;
    struct xml_parser *parser = &reading->workbook->parser;
    if (parser->depth == 2) {
        reading->in_formats = strcmp(name, "numFmts") == 0;
        reading->in_styles = strcmp(name, "cellXfs") == 0;
    }
    const bool format = reading->in_formats && strcmp(name, "numFmt") == 0;
    if (!format && !(reading->in_styles && strcmp(name, "xf") == 0))
        return;
    const uint32_t id = workbook_count(reading->workbook, xml_attribute(attributes, "numFmtId"), 0);
    if (id >= XLSX_STYLES_MAX || styles->count == XLSX_STYLES_MAX)
        xml_refuse(parser, fault_workbook_too_large);
    else if (format)
        reading->formats[id] = read_code(xml_attribute(attributes, "formatCode"));
    else
        styles->list[styles->count++] = reading->formats[id];
}

void xlsx_styles_read(struct xlsx_styles *styles, struct workbook *workbook, const char *path)
{
    static const struct xml_handlers handlers = {.start = on_start};
    struct styles_reading *reading = calloc(1, sizeof *reading);
    if (reading == NULL) {
        xml_fail(&workbook->parser, STATUS_NO_MEMORY);
        return;
    }
    reading->workbook = workbook;
    reading->styles = styles;
    add_built_in(reading->formats);
    (void)workbook_parse(workbook, path, &handlers, reading);
    free(reading);
}
