#include "node/import/ignored.h"

#include <string.h>

#include "node/import/csv_rows.h"

static const char *const kinds[IGNORED_KINDS][2] = {
    [IGNORED_ROUTE] = {"route", "routes"},
    [IGNORED_TRACK] = {"track", "tracks"},
    [IGNORED_SHAPE] = {"line or shape", "lines or shapes"},
    [IGNORED_OVERLAY] = {"image overlay", "image overlays"},
    [IGNORED_LINK] = {"link to another file", "links to other files"},
    [IGNORED_UNPLACED] = {"entry without a position", "entries without a position"},
    [IGNORED_TITLE_ROW] = {"row above the header", "rows above the header"},
};

bool ignored_has_name(const struct ignored *ignored, const char *name)
{
    for (unsigned i = 0; i < ignored->named; i++) {
        if (strcmp(ignored->names[i], name) == 0)
            return true;
    }
    return false;
}

void ignored_add_name(struct ignored *ignored, const char *name)
{
    char shown[QUOTED_BYTES];
    if (ignored_has_name(ignored, quoted(shown, name[0] != '\0' ? name : "(unnamed)")))
        return;
    if (ignored->named < IGNORED_NAMES_MAX)
        memcpy(ignored->names[ignored->named++], shown, sizeof shown);
    else
        ignored->more = true;
}

bool ignored_any(const struct ignored *ignored)
{
    bool any = ignored->named > 0 || ignored->wide;
    for (unsigned i = 0; i < IGNORED_KINDS; i++)
        any |= ignored->counts[i] > 0;
    return any;
}

void ignored_write(const struct ignored *ignored, FILE *text)
{
    static const char *const nouns[2][2] = {{"property", "properties"}, {"column", "columns"}};
    const char *separator = ignored->named > 0 ? "; " : "";
    if (ignored->named > 0)
        (void)fprintf(text, "the %s", nouns[ignored->table][ignored->named > 1]);
    for (unsigned i = 0; i < ignored->named; i++)
        (void)fprintf(text, "%s %s", i > 0 ? "," : "", ignored->names[i]);
    if (ignored->more)
        (void)fputs(" and more", text);
    if (ignored->wide) {
        (void)fprintf(text, "%sthe columns after the first %d", separator, CSV_CELLS_MAX);
        separator = "; ";
    }
    for (unsigned i = 0; i < IGNORED_KINDS; i++) {
        if (ignored->counts[i] == 0)
            continue;
        (void)fprintf(text, "%s%u %s", separator, ignored->counts[i],
                      kinds[i][ignored->counts[i] > 1]);
        separator = "; ";
    }
}
