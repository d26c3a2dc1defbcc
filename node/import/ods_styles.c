#include "node/import/ods_styles.h"

#include <stdlib.h>
#include <string.h>

static struct ods_style find(const struct ods_styles *styles, const char *name)
{
    char key[QUOTED_BYTES];
    (void)quoted(key, name);
    for (unsigned i = 0; name[0] != '\0' && i <= styles->count; i++) {
        if (strcmp(styles->list[i].name, key) == 0)
            return styles->list[i];
    }
    return (struct ods_style){0};
}

unsigned ods_style_effects(const struct ods_styles *styles, const char *name)
{
    return find(styles, name).effects;
}

bool ods_style_hides(const struct ods_styles *styles, const char *name)
{
    return find(styles, name).hides;
}

/* A position starts with "super", "sub" or a percentage. An absent property is inherited. */
static void take_text_properties(struct ods_style *style, const char **attributes)
{
    const char *position = xml_attribute(attributes, "text-position");
    const char *line = xml_attribute(attributes, "text-line-through-style");
    const char *lines = xml_attribute(attributes, "text-line-through-type");
    const long height = strncmp(position, "super", 5) == 0 ? 1
                        : strncmp(position, "sub", 3) == 0 ? -1
                                                           : strtol(position, NULL, 10);
    unsigned shift = style->effects & (EFFECT_RAISED | EFFECT_LOWERED);
    unsigned struck = style->effects & EFFECT_STRUCK;
    if (position[0] != '\0')
        shift = height > 0 ? EFFECT_RAISED : height < 0 ? EFFECT_LOWERED : 0;
    /* LibreOffice may write either without the other. */
    if (line[0] != '\0' || lines[0] != '\0')
        struck = strcmp(line, "none") != 0 && strcmp(lines, "none") != 0 ? EFFECT_STRUCK : 0;
    style->effects = shift | struck;
}

void ods_styles_take(void *context, const char *name, const char **attributes)
{
    struct ods_styles *styles = context;
    struct ods_style *style = &styles->list[styles->count];
    const char *suffix = strrchr(name, '-');
    /* The styles of numbers and lists have text properties too, and so end the previous one. */
    if (strcmp(suffix != NULL ? suffix + 1 : name, "style") == 0) {
        const char *parent = xml_attribute(attributes, "parent-style-name");
        const struct ods_style inherited = {.effects = ods_style_effects(styles, parent)};
        if (style->effects != 0 || style->hides)
            style = &styles->list[++styles->count];
        *style = inherited;
        (void)quoted(style->name, xml_attribute(attributes, "name"));
    } else if (strcmp(name, "text-properties") == 0) {
        take_text_properties(style, attributes);
    } else if (strcmp(name, "table-properties") == 0) {
        style->hides = strcmp(xml_attribute(attributes, "display"), "false") == 0;
    }
    if (styles->count == ODS_STYLES_MAX && (style->effects != 0 || style->hides))
        xml_refuse(styles->parser, fault_workbook_too_large);
}
