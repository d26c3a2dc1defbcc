#include "node/ctl/roster.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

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

static const char division_headings[] =
    " division divisions category categories wertungsgruppe wertungsgruppen kategorie kategorien "
    "categorie categoria categorias ";

static const char totals[] = " total totals sum summe gesamt somme suma ";

static const struct import_interrupt never = {0};

/* What the text looks like if it is split at one separator. */
struct roster_layout {
    char separator;
    uint32_t heading_line; /* 0: none */
    bool has_column;       /* otherwise each whole row is a name */
    unsigned column;
    bool has_divisions;
    unsigned division_column;
    unsigned rows;       /* that are not blank */
    unsigned wide_rows;  /* with several filled cells */
    unsigned tight_rows; /* with a separator that no space follows, as spreadsheets write it */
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

#define RANK_NONE 3

/* Folding would turn the two headings "Team,Name" into one. */
static bool has_separator(const char *cell)
{
    return strpbrk(cell, ",;") != NULL;
}

/* Lower is better. "Team #" is the team's number, which will do only if there is no name. */
static unsigned rank_heading(const char *cell)
{
    if (has_separator(cell))
        return RANK_NONE;
    const unsigned rank = is_among(cell, headings[0])   ? 0
                          : is_among(cell, headings[1]) ? 1
                                                        : RANK_NONE;
    const char *sign = strrchr(cell, '#');
    return rank < RANK_NONE && sign != NULL && sign > cell + strspn(cell, " ") ? 2 : rank;
}

/* The exact text is better than the same words. */
static unsigned rank_wanted(const char *cell, const char *wanted)
{
    char a[256], b[256];
    size_t a_bytes = 0, b_bytes = 0;
    if (wanted[0] != '\0' && strcasecmp(cell, wanted) == 0)
        return 0;
    const bool same = !has_separator(cell) &&
                      utf8_prefix(wanted, strlen(wanted)) == strlen(wanted) &&
                      fold(a, sizeof a, &a_bytes, cell, strlen(cell)) == STATUS_OK &&
                      fold(b, sizeof b, &b_bytes, wanted, strlen(wanted)) == STATUS_OK &&
                      a_bytes > 0 && a_bytes == b_bytes && memcmp(a, b, a_bytes) == 0;
    return same ? 1 : RANK_NONE;
}

static void find_heading(struct roster_layout *layout, const struct csv_rows *rows,
                         const char *wanted)
{
    unsigned best = RANK_NONE;
    for (unsigned i = 0, cells = csv_rows_filled(rows); i < cells; i++) {
        const unsigned rank =
            wanted != NULL ? rank_wanted(rows->cells[i], wanted) : rank_heading(rows->cells[i]);
        if (rank < best) {
            best = rank;
            layout->heading_line = rows->line;
            layout->column = i;
        }
    }
    for (unsigned i = csv_rows_filled(rows); best < RANK_NONE && i-- > 0;) {
        if (i != layout->column && is_among(rows->cells[i], division_headings)) {
            layout->has_divisions = true;
            layout->division_column = i;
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

/* `wanted` is the heading to look for, or NULL for the usual ones. */
static enum status survey(struct roster_layout *ret_layout, const char *text, char separator,
                          const char *wanted)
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
            find_heading(&layout, &rows, wanted);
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
static enum status choose_layout(struct roster_layout *ret_layout, const char *text,
                                 const char *column)
{
    const bool letter = column != NULL && isalpha((uint8_t)column[0]) && column[1] == '\0';
    const char *wanted = letter ? NULL : column;
    enum status status = survey(ret_layout, text, '\t', wanted);
    for (const char *separator = ";,";
         status == STATUS_OK && ret_layout->heading_line == 0 && *separator != '\0'; separator++) {
        struct roster_layout layout;
        status = survey(&layout, text, *separator, wanted);
        const bool undecided = ret_layout->separator == '\t' && ret_layout->wide_rows == 0;
        if (layout.heading_line > 0 || (undecided && letter && layout.wide_rows == layout.rows) ||
            (undecided && layout.rows > 1 && layout.tight_rows == layout.rows))
            *ret_layout = layout;
    }
    ret_layout->has_column = letter || ret_layout->heading_line > 0;
    if (letter)
        ret_layout->column = (unsigned)(toupper((uint8_t)column[0]) - 'A');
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
    } else if (layout->has_column) {
        (void)stpcpy(ret_name, csv_rows_cell(rows, layout->column));
    } else {
        for (unsigned i = 0, cells = csv_rows_filled(rows); i < cells; i++)
            ret_name = stpcpy(stpcpy(ret_name, " "), rows->cells[i]);
    }
}

/* A class list has a row for each member of a team. `seen` has the names as its keys. */
static enum status add_name(struct roster *roster, json_t *seen, bool in_table, const char *name)
{
    if (in_table && json_object_get(seen, name) != NULL)
        roster->repeated++;
    else if (json_array_append_new(roster->names, json_string(name)) != 0 ||
             json_object_set_new(seen, name, json_null()) != 0)
        return STATUS_NO_MEMORY;
    return STATUS_OK;
}

static enum status add_division(struct roster *roster, const struct roster_layout *layout,
                                const struct csv_rows *rows, const char *name)
{
    if (layout->heading_line == 0 || !layout->has_divisions ||
        is_blank(csv_rows_cell(rows, layout->division_column)))
        return STATUS_OK;
    json_t *cell =
        json_pack("{s:s, s:s, s:I}", "name", name, "text",
                  csv_rows_cell(rows, layout->division_column), "line", (json_int_t)rows->line);
    return json_array_append_new(roster->divisions, cell) == 0 ? STATUS_OK : STATUS_NO_MEMORY;
}

static enum status check_row(struct roster *roster, const struct roster_layout *layout,
                             const struct csv_rows *rows, const char *name)
{
    const bool several_cells = !layout->has_column && count_filled(rows) > 1;
    if (rows->damaged && layout->wide_rows > 0)
        return refuse(roster, rows->line, "has a quotation mark that does not enclose its cell");
    if (several_cells && layout->separator != '\t')
        return refuse(roster, rows->line,
                      "has several columns, but none has a heading such as Team; add one, choose "
                      "one with --column, or put each name in double quotes");
    if (layout->has_column && layout->wide_rows > 0 && is_among(name, totals))
        return refuse(roster, rows->line, "is a total, not a team; delete it");
    if (roster->guessed_encoding && has_misread_letter(name))
        return refuse(roster, rows->line,
                      "is in neither UTF-8 nor Windows-1252; save the file as UTF-8");
    roster->joined = roster->joined || several_cells;
    return STATUS_OK;
}

static enum status read_names(struct roster *roster, const struct roster_layout *layout,
                              const char *text)
{
    struct csv_rows rows;
    enum status status = csv_rows_open(&rows, text, strlen(text), layout->separator, &never);
    char *name = malloc(strlen(text) + 1);
    json_t *seen = json_object();
    if (name == NULL || seen == NULL)
        status = STATUS_NO_MEMORY;
    for (const char *row = text; status == STATUS_OK; row = rows.text) {
        status = csv_rows_next(&rows);
        if (status != STATUS_OK || rows.line <= layout->heading_line)
            continue;
        write_name(name, layout, &rows, row);
        roster_collapse_spaces(name);
        status = check_row(roster, layout, &rows, name);
        if (status == STATUS_OK && name[0] != '\0')
            status = add_name(roster, seen, layout->has_column, name);
        if (status == STATUS_OK && name[0] != '\0')
            status = add_division(roster, layout, &rows, name);
    }
    csv_rows_close(&rows);
    json_decref(seen);
    free(name);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

static enum status read_text(struct roster *roster, const char *text, const char *column)
{
    if (strncmp(text, "sep=", 4) == 0 && strcspn(text, "\n") == 5) /* Excel's hint */
        text += 5;
    struct roster_layout layout;
    enum status status = choose_layout(&layout, text, column);
    roster->heading_line = layout.heading_line;
    if (status == STATUS_OK && (column == NULL || layout.has_column))
        status = read_names(roster, &layout, text);
    if (status != STATUS_OK || column == NULL || json_array_size(roster->names) > 0)
        return status;
    (void)snprintf(roster->refusal, sizeof roster->refusal,
                   "the column of --column is missing or empty; give its letter, or its heading");
    return STATUS_INVALID;
}

enum status roster_read(struct roster *ret_roster, const char *bytes, size_t size,
                        const char *column)
{
    struct hunt_faults faults = {0};
    struct decoded decoded;
    *ret_roster = (struct roster){.names = json_array(), .divisions = json_array()};
    enum status status = decode(&decoded, bytes, size, &faults);
    hunt_faults_fini(&faults);
    if (status != STATUS_OK) {
        (void)snprintf(ret_roster->refusal, sizeof ret_roster->refusal,
                       "must be text in UTF-8, with one name per line or a column of names");
        return status;
    }
    ret_roster->guessed_encoding =
        decoded.encoding != NULL && strcmp(decoded.encoding, "Windows-1252") == 0;
    status = read_text(ret_roster, decoded.text, column);
    decoded_fini(&decoded);
    return status;
}

void roster_fini(struct roster *roster)
{
    json_decref(roster->names);
    json_decref(roster->divisions);
}
