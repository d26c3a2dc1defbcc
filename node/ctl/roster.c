#include "node/ctl/roster.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/utf8.h"
#include "cluster/hunt/fold.h"
#include "node/import/csv_rows.h"
#include "node/import/decode.h"

/* A title may precede the heading. */
#define HEADING_ROWS_MAX 3

/* As folded. Beside a column of teams, one of names lists their members, so it ranks lower. */
static const char *const headings[] = {
    " team teams teamname teamnames nameofteam group groups groupname gruppe gruppen gruppenname "
    "mannschaft mannschaften equipe equipes nomdequipe nomdelequipe groupe groupes equipo equipos "
    "nombredelequipo grupo grupos ",
    " name names namen nom noms nombre nombres ",
};

static const char totals[] = " total totals sum summe gesamt somme suma ";

static const struct import_interrupt never = {0};

/* What the text looks like if it is split at one separator. */
struct roster_layout {
    char separator;
    uint32_t heading_line; /* 0: none */
    unsigned column;       /* of the heading */
    unsigned rows;         /* that are not blank */
    unsigned wide_rows;    /* with several filled cells */
    unsigned tight_rows;   /* with a separator that no space follows, as spreadsheets write it */
};

/* --- Spaces ----------------------------------------------------------------------------------- */

static bool is_space(uint32_t point)
{
    return point == ' ' || point == '\t' || point == '\n' || point == '\r' || point == 0xa0 ||
           point == 0x1680 || (point >= 0x2000 && point <= 0x200a) || point == 0x2028 ||
           point == 0x2029 || point == 0x202f || point == 0x205f || point == 0x3000;
}

void roster_collapse_spaces(char *text)
{
    if (utf8_prefix(text, strlen(text)) != strlen(text))
        return;
    size_t used = 0;
    bool gap = false;
    for (const char *at = text; *at != '\0';) {
        const struct fold_character character = fold_first(at);
        if (!is_space(character.point)) {
            if (gap && used > 0)
                text[used++] = ' ';
            memmove(text + used, at, character.bytes);
            used += character.bytes;
        }
        gap = is_space(character.point);
        at += character.bytes;
    }
    text[used] = '\0';
}

static bool is_blank(const char *text)
{
    while (*text != '\0' && is_space(fold_first(text).point))
        text += fold_first(text).bytes;
    return *text == '\0';
}

/* --- The layout ------------------------------------------------------------------------------- */

static unsigned count_filled(const struct csv_rows *rows)
{
    const unsigned cells = csv_rows_filled(rows);
    unsigned count = 0;
    for (unsigned i = 0; i < cells; i++)
        count += !is_blank(rows->cells[i]);
    return count;
}

static bool is_among(const char *cell, const char *words)
{
    char word[32] = " ";
    size_t bytes = 0;
    if (fold(word + 1, sizeof word - 3, &bytes, cell, strlen(cell)) != STATUS_OK)
        return false;
    word[bytes + 1] = ' ';
    return strstr(words, word) != NULL;
}

static void find_heading(struct roster_layout *layout, const struct csv_rows *rows)
{
    for (size_t rank = 0; rank < sizeof headings / sizeof headings[0]; rank++) {
        for (unsigned i = 0; i < csv_rows_filled(rows); i++) {
            if (is_among(rows->cells[i], headings[rank])) {
                layout->heading_line = rows->line;
                layout->column = i;
                return;
            }
        }
    }
}

static bool is_tight(const char *row, const char *end, char separator)
{
    for (; row < end; row++) {
        if (row[0] == separator && row[1] != ' ')
            return true;
    }
    return false;
}

static enum status survey(struct roster_layout *ret_layout, const char *text, char separator)
{
    struct roster_layout layout = {.separator = separator};
    struct csv_rows rows;
    enum status status = csv_rows_open(&rows, text, strlen(text), separator, &never);
    for (const char *row = text; status == STATUS_OK; row = rows.text) {
        status = csv_rows_next(&rows);
        const unsigned filled = status == STATUS_OK ? count_filled(&rows) : 0;
        if (status != STATUS_OK || (filled == 0 && !rows.damaged))
            continue;
        layout.rows++;
        layout.wide_rows += filled > 1;
        layout.tight_rows += rows.count > 1 && is_tight(row, rows.text, separator);
        if (layout.heading_line == 0 && layout.rows <= (filled > 1 ? HEADING_ROWS_MAX : 1))
            find_heading(&layout, &rows);
    }
    csv_rows_close(&rows);
    if (layout.rows == 1 && layout.wide_rows == 0)
        layout.heading_line = 0; /* the only team is called Team */
    if (separator != '\t' && layout.wide_rows == 1 && layout.tight_rows == 0)
        layout.heading_line = 0; /* one team of a list is called "Go, Team!" */
    *ret_layout = layout;
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

/* A comma or a semicolon may be part of a name, so it separates only what is clearly a table. */
static enum status choose_layout(struct roster_layout *ret_layout, const char *text)
{
    enum status status = survey(ret_layout, text, '\t');
    for (const char *separator = ";,";
         status == STATUS_OK && ret_layout->heading_line == 0 && *separator != '\0'; separator++) {
        struct roster_layout layout;
        status = survey(&layout, text, *separator);
        const bool undecided = ret_layout->separator == '\t' && ret_layout->wide_rows == 0;
        if (layout.heading_line > 0 ||
            (undecided && layout.rows > 1 && layout.tight_rows == layout.rows))
            *ret_layout = layout;
    }
    return status;
}

/* --- Names ------------------------------------------------------------------------------------ */

static enum status refuse(struct roster *roster, uint32_t line, const char *reason)
{
    (void)snprintf(roster->refusal, sizeof roster->refusal, "line %u %s", line, reason);
    return STATUS_INVALID;
}

/* Windows-1252 shows the Polish letters Ł, ł, Ą, ą and Ż, and the Slovak Ľ and ľ, as signs. */
static bool has_misread_letter(const char *name)
{
    static const char *const signs[] = {"£", "³", "¥", "¹", "¯", "¼", "¾"};
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        for (const char *at = strstr(name, signs[i]); at != NULL; at = strstr(at + 2, signs[i])) {
            if (isalpha((uint8_t)at[2]) || (uint8_t)at[2] >= 0x80 ||
                (at > name && isalpha((uint8_t)at[-1])))
                return true;
        }
    }
    return false;
}

/* Writes the name in the current row, whose text begins at `row`. */
static void write_name(char *ret_name, const struct roster_layout *layout,
                       const struct csv_rows *rows, const char *row)
{
    *ret_name = '\0';
    if (rows->damaged) { /* such as "Best" team */
        *(char *)mempcpy(ret_name, row, (size_t)(rows->text - row)) = '\0';
    } else if (layout->heading_line > 0) {
        (void)stpcpy(ret_name, csv_rows_cell(rows, layout->column));
    } else {
        for (unsigned i = 0, cells = csv_rows_filled(rows); i < cells; i++)
            ret_name = stpcpy(stpcpy(ret_name, " "), rows->cells[i]);
    }
}

static enum status take_row(struct roster *roster, const struct roster_layout *layout,
                            const struct csv_rows *rows, const char *name)
{
    const bool several_cells = layout->heading_line == 0 && count_filled(rows) > 1;
    if (rows->damaged && layout->wide_rows > 0)
        return refuse(roster, rows->line, "has a quotation mark that does not enclose its cell");
    if (several_cells && layout->separator != '\t')
        return refuse(roster, rows->line,
                      "has several columns, but none has a heading such as Team; add one, or put "
                      "each name in double quotes");
    if (layout->heading_line > 0 && layout->wide_rows > 0 && is_among(name, totals))
        return refuse(roster, rows->line, "is a total, not a team; delete it");
    if (roster->guessed_encoding && has_misread_letter(name))
        return refuse(roster, rows->line,
                      "is in neither UTF-8 nor Windows-1252; save the file as UTF-8");
    roster->joined = roster->joined || several_cells;
    if (name[0] != '\0' && json_array_append_new(roster->names, json_string(name)) != 0)
        return STATUS_NO_MEMORY;
    return STATUS_OK;
}

static enum status read_names(struct roster *roster, const struct roster_layout *layout,
                              const char *text)
{
    struct csv_rows rows;
    enum status status = csv_rows_open(&rows, text, strlen(text), layout->separator, &never);
    char *name = malloc(strlen(text) + 1);
    if (name == NULL)
        status = STATUS_NO_MEMORY;
    for (const char *row = text; status == STATUS_OK; row = rows.text) {
        status = csv_rows_next(&rows);
        if (status != STATUS_OK || rows.line <= layout->heading_line)
            continue;
        write_name(name, layout, &rows, row);
        roster_collapse_spaces(name);
        status = take_row(roster, layout, &rows, name);
    }
    csv_rows_close(&rows);
    free(name);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

static enum status read_text(struct roster *roster, const char *text)
{
    if (strncmp(text, "sep=", 4) == 0 && strcspn(text, "\n") == 5) /* Excel's hint */
        text += 5;
    struct roster_layout layout;
    const enum status status = choose_layout(&layout, text);
    roster->heading_line = layout.heading_line;
    return status == STATUS_OK ? read_names(roster, &layout, text) : status;
}

enum status roster_read(struct roster *ret_roster, const char *bytes, size_t size)
{
    struct hunt_faults faults = {0};
    struct decoded decoded;
    *ret_roster = (struct roster){.names = json_array()};
    enum status status = decode(&decoded, bytes, size, &faults);
    hunt_faults_fini(&faults);
    if (status != STATUS_OK) {
        (void)snprintf(ret_roster->refusal, sizeof ret_roster->refusal,
                       "must be text in UTF-8, with one name per line or a column of names");
        return status;
    }
    ret_roster->guessed_encoding =
        decoded.encoding != NULL && strcmp(decoded.encoding, "Windows-1252") == 0;
    status = read_text(ret_roster, decoded.text);
    decoded_fini(&decoded);
    return status;
}
