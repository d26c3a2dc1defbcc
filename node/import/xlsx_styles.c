#include "node/import/xlsx_styles.h"

#include <stdlib.h>
#include <string.h>

struct styles_reading {
    struct workbook *workbook;
    struct xlsx_styles *styles;
    bool in_formats, in_fonts, in_styles;          /* other lists have the same elements */
    struct number_format formats[XLSX_STYLES_MAX]; /* by id */
    uint8_t fonts[XLSX_STYLES_MAX];                /* their effects */
    uint32_t font_count;
};

/* The formats that a workbook need not define (ECMA-376, part 1, 18.8.30). Any date stands for the
 * others. The currency is that of the reader's computer, so it cannot be shown. */
static void add_built_in(struct number_format *formats)
{
    static const struct {
        unsigned first, last;
        const char *code;
    } ranges[] = {
        {1, 1, "0"},          {2, 2, "0.00"},       {3, 3, "#,##0"},        {4, 4, "#,##0.00"},
        {5, 8, "[currency]"}, {9, 9, "0%"},         {10, 10, "0.00%"},      {11, 11, "0.00E+00"},
        {12, 12, "# ?/?"},    {13, 13, "# ?\?/??"}, {14, 22, "d"},          {27, 36, "d"},
        {37, 38, "#,##0"},    {39, 40, "#,##0.00"}, {41, 44, "[currency]"}, {45, 47, "d"},
        {48, 48, "##0.0E+0"}, {50, 58, "d"},        {59, 62, "t0"},         {67, 68, "t0%"},
        {69, 70, "t# ?/?"},   {71, 81, "d"}};
    for (size_t i = 0; i < sizeof ranges / sizeof ranges[0]; i++) {
        for (unsigned id = ranges[i].first; id <= ranges[i].last; id++)
            formats[id] = number_format_read(ranges[i].code);
    }
}

unsigned xlsx_font_effects(const char *name, const char **attributes)
{
    const char *value = xml_attribute(attributes, "val");
    if (strcmp(name, "strike") == 0)
        return strcmp(value, "0") == 0 || strcmp(value, "false") == 0 ? 0 : EFFECT_STRUCK;
    if (strcmp(value, "superscript") == 0)
        return EFFECT_RAISED;
    return strcmp(value, "subscript") == 0 ? EFFECT_LOWERED : 0;
}

static void start_in_fonts(struct styles_reading *reading, const char *name,
                           const char **attributes)
{
    if (strcmp(name, "font") == 0 && ++reading->font_count > XLSX_STYLES_MAX)
        xml_refuse(&reading->workbook->parser, fault_workbook_too_large);
    else if (reading->font_count > 0)
        reading->fonts[reading->font_count - 1] |= (uint8_t)xlsx_font_effects(name, attributes);
}

static void on_start(void *context, const char *name, const char **attributes)
{
    struct styles_reading *reading = context;
    struct xlsx_styles *styles = reading->styles;
    struct workbook *workbook = reading->workbook;
    if (workbook->parser.depth == 2) {
        reading->in_formats = strcmp(name, "numFmts") == 0;
        reading->in_fonts = strcmp(name, "fonts") == 0;
        reading->in_styles = strcmp(name, "cellXfs") == 0;
    }
    if (reading->in_fonts)
        start_in_fonts(reading, name, attributes);
    const bool format = reading->in_formats && strcmp(name, "numFmt") == 0;
    if (!format && !(reading->in_styles && strcmp(name, "xf") == 0))
        return;
    const uint32_t id = workbook_count(workbook, xml_attribute(attributes, "numFmtId"), 0);
    const uint32_t font = workbook_count(workbook, xml_attribute(attributes, "fontId"), 0);
    if (id >= XLSX_STYLES_MAX || styles->count == XLSX_STYLES_MAX) {
        xml_refuse(&workbook->parser, fault_workbook_too_large);
    } else if (format) {
        workbook_set_text(workbook, xml_attribute(attributes, "formatCode"));
        reading->formats[id] = number_format_read(workbook_keep_text(workbook));
    } else {
        styles->list[styles->count++] = (struct xlsx_style){
            reading->formats[id], font < reading->font_count ? reading->fonts[font] : 0};
    }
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
