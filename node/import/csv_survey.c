#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/import/csv_table.h"
#include "node/import/notation.h"
#include "node/import/plain.h"
#include "node/import/vocabulary.h"
#include "node/import/words.h"

/* --- Headers ---------------------------------------------------------------------------------- */

/* Detects half of a heading such as "Position (lat, lon)", split at the wrong separator. */
static bool is_fragment(const char *cell)
{
    const char *first = strpbrk(cell, "()[]");
    return first != NULL && (*first == ')' || *first == ']') && strpbrk(first, ";|\t") != NULL;
}

/* "Photo" alone is as likely to be the kind of a station. */
static bool is_known(const struct heading *heading)
{
    return heading->field != PLACE_FIELD_NONE &&
           (heading->field != PLACE_FIELD_PHOTO || heading->certainty == HEADING_SURE);
}

static bool gives_answers(enum place_field field)
{
    return field == PLACE_FIELD_ANSWERS || field == PLACE_FIELD_CHOICE;
}

unsigned csv_rate_header(const struct csv_rows *rows)
{
    const unsigned count = csv_rows_filled(rows);
    unsigned known = 0, axes = 0, filled = 0;
    bool has[PLACE_FIELD_CRS + 1] = {false}, compass[UCHAR_MAX + 1] = {false};
    for (unsigned i = 0; i < count; i++) {
        if (rows->cells[i][0] == '\0')
            continue;
        const struct heading heading = heading_read(rows->cells[i]);
        struct angle angle;
        if ((angle_read(rows->cells[i], &angle) == STATUS_OK && angle.decimals > 2) ||
            notation_read(rows->cells[i], NULL).state == POSITION_FOUND)
            return 0;
        filled++;
        if (is_fragment(rows->cells[i]))
            continue;
        known += is_known(&heading);
        axes += heading.certainty == HEADING_AXIS;
        if (heading.certainty == HEADING_AXIS)
            compass[(unsigned char)heading.letters[heading.axis == AXIS_LONGITUDE]] = true;
        has[heading.field] |=
            heading.field != PLACE_FIELD_POSITION || heading.certainty == HEADING_SURE;
    }
    /* North and South, with no other heading, are the choices of a question. */
    if (known == axes && ((compass['N'] && compass['S']) || (compass['E'] && compass['W'])))
        return 0;
    /* A lone "Coordinates" may be a title, or a row that is split at the wrong separator. */
    const bool certain = (has[PLACE_FIELD_LATITUDE] && has[PLACE_FIELD_LONGITUDE]) ||
                         (has[PLACE_FIELD_POSITION] && filled > 1);
    /* One known word among numbers is data, and so is a lone letter such as E. */
    if (!certain && (known == axes || (known == 1 && !csv_is_wordy(rows))))
        return 0;
    const unsigned extra = has[PLACE_FIELD_POSITION] || filled > 1;
    return (certain ? CSV_HEADER_CERTAIN : extra) + 2 * known;
}

bool csv_is_wordy(const struct csv_rows *rows)
{
    const unsigned count = csv_rows_filled(rows);
    for (unsigned i = 0; i < count; i++) {
        if (strspn(rows->cells[i] + strspn(rows->cells[i], "+-("), "0123456789") > 0)
            return false;
    }
    return true;
}

/* Detects data such as "N 52.5", which starts with a letter. */
static bool has_coordinates(const struct csv_rows *rows)
{
    const unsigned count = csv_rows_filled(rows);
    for (unsigned i = 0; i < count; i++) {
        struct angle angle;
        if (strpbrk(rows->cells[i], "0123456789/") != NULL &&
            (angle_read(rows->cells[i], &angle) == STATUS_OK ||
             notation_read(rows->cells[i], NULL).recognised))
            return true;
    }
    return false;
}

/* Detects the header of a table of questions or codes. Without a column of questions, data could
 * resemble one, so every heading must be known. */
static bool is_header_without_positions(const struct csv_rows *rows)
{
    bool has[PLACE_FIELD_CRS + 1] = {false}, asks = false;
    for (unsigned i = 0, count = csv_rows_filled(rows); i < count; i++) {
        struct heading quiz;
        const char *cell = rows->cells[i];
        if (cell[0] == '\0')
            continue;
        const struct heading heading = heading_read(cell);
        if (heading.field == PLACE_FIELD_NAME && strpbrk(cell, "0123456789") != NULL)
            return false;
        has[heading.field] = true;
        asks |= heading.field == PLACE_FIELD_QUESTION && heading_read_quiz(&quiz, cell);
    }
    return (has[PLACE_FIELD_ANSWERS] || has[PLACE_FIELD_CODE]) &&
           (asks || (has[PLACE_FIELD_NAME] && !has[PLACE_FIELD_NONE]));
}

bool csv_heads_quiz(const struct csv_rows *rows)
{
    bool answers = false, asks = false;
    for (unsigned i = 0, count = csv_rows_filled(rows); i < count; i++) {
        const enum place_field field = heading_read(rows->cells[i]).field;
        answers |= gives_answers(field);
        asks |= field == PLACE_FIELD_QUESTION || field == PLACE_FIELD_HINT ||
                strcasecmp(rows->cells[i], "B") == 0;
    }
    return answers && asks;
}

/* Choices such as X and Y look like headings. So a quiz ends only at a row that starts with a
 * heading, or at one after an empty line that asks nothing. */
static bool may_end(const struct csv_table *table, const struct csv_rows *rows)
{
    bool quiz = false, asks = false;
    const char *first = "";
    for (unsigned i = 0; i < table->count; i++)
        quiz |= gives_answers(table->columns[i].heading.field);
    for (unsigned i = csv_rows_filled(rows); i-- > 0;) {
        first = rows->cells[i][0] != '\0' ? rows->cells[i] : first;
        asks |= strchr(rows->cells[i], '?') != NULL;
    }
    const struct heading heading = heading_read(first);
    return !quiz || (rows->after_gap && !asks) ||
           (is_known(&heading) && heading.certainty != HEADING_AXIS);
}

bool csv_is_next_header(const struct csv_table *table, const struct csv_rows *rows)
{
    char shown[QUOTED_BYTES];
    bool same = csv_rows_filled(rows) > 0;
    for (unsigned i = 0; i < table->count && same; i++)
        same = table->columns[i].covered ||
               strcmp(table->columns[i].heading.text, quoted(shown, csv_rows_cell(rows, i))) == 0;
    if (same || !csv_is_wordy(rows) || has_coordinates(rows))
        return same;
    /* Two known headings count 4. */
    const unsigned rating = csv_rate_header(rows);
    return (rating >= CSV_HEADER_CERTAIN + 4 ||
            (rating >= 4 && is_header_without_positions(rows))) &&
           may_end(table, rows);
}

/* Returns false for what stands in for a missing coordinate, such as "-", "?" or "n/a". */
static bool may_be_unit(const char *cell)
{
    struct words words;
    return strstr(cell, "°") != NULL ||
           (words_split(&words, cell, false) && words.count > 0 && strcasecmp(cell, "n/a") != 0);
}

/* Merges a second header row, which has units such as "°N" and "°W", into the headings. Returns
 * false if the current row is none. */
static bool merge_units(struct csv_table *table, const struct csv_rows *rows)
{
    struct heading merged[CSV_CELLS_MAX];
    unsigned units = 0;
    if (!csv_is_wordy(rows) || has_coordinates(rows))
        return false;
    for (unsigned i = 0; i < table->count; i++) {
        char text[2 * QUOTED_BYTES];
        const struct heading *heading = &table->columns[i].heading;
        const char *cell = csv_rows_cell(rows, i);
        const bool angle = heading_is_angle(heading) || (heading->field == PLACE_FIELD_POSITION &&
                                                         heading->certainty == HEADING_SURE);
        if (cell[0] != '\0' &&
            (heading->field == PLACE_FIELD_ANSWERS || heading->field == PLACE_FIELD_CODE))
            return false;
        (void)snprintf(text, sizeof text, "%s %s", heading->text, cell);
        merged[i] = cell[0] != '\0' ? heading_read(text) : *heading;
        if (merged[i].field != heading->field && angle)
            return false;
        if (merged[i].field != heading->field)
            merged[i] = *heading;
        units += angle && may_be_unit(cell);
    }
    if (units == 0)
        return false;
    for (unsigned i = 0; i < table->count; i++)
        table->columns[i].heading = merged[i];
    return true;
}

/* Joins the halves of an unquoted heading such as Position (lat, lon), if the current row has the
 * whole position in one cell. */
static void merge_halves(struct csv_table *table, const struct csv_rows *rows)
{
    for (unsigned i = 0; i + 1 < table->count; i++) {
        char text[2 * QUOTED_BYTES];
        struct csv_column *column = &table->columns[i];
        (void)snprintf(text, sizeof text, "%s,%s", column[0].heading.text, column[1].heading.text);
        const struct heading whole = heading_read(text);
        if (strchr(column[0].heading.text, '(') == NULL ||
            strchr(column[0].heading.text, ')') != NULL || whole.axis == AXIS_UNKNOWN ||
            !notation_read(csv_rows_cell(rows, i), NULL).recognised ||
            angle_read(csv_rows_cell(rows, i), &(struct angle){0}) == STATUS_OK)
            continue;
        column->heading = whole;
        memmove(column + 1, column + 2, (--table->count - i - 1) * sizeof *column);
    }
}

/* --- Cells ------------------------------------------------------------------------------------ */

static bool add_letter(char letters[2], char letter, enum axis axis)
{
    const enum axis own = angle_axis(letter);
    char *slot = &letters[(own != AXIS_UNKNOWN ? own : axis) == AXIS_LATITUDE ? 0 : 1];
    if (letter == '\0' || *slot != '\0')
        return false;
    *slot = letter;
    return true;
}

bool csv_read_hemispheres(const char *cell, enum axis axis, char ret_letters[2])
{
    struct words words;
    char letters[2] = {0};
    if (!words_split(&words, cell, false) || words.count == 0)
        return false;
    for (unsigned i = 0; i < words.count; i++) {
        const char *word = words.list[i];
        const enum term term = vocabulary_find(word).term;
        if (words.count > 1 &&
            (term == TERM_HEMISPHERE || strcmp(word, "ш") == 0 || strcmp(word, "д") == 0))
            continue;
        const bool both = strlen(word) == 2 && strchr("ns", word[0]) && strchr("ewo", word[1]);
        if (both && !add_letter(letters, word[0] == 'n' ? 'N' : 'S', axis))
            return false;
        if (!add_letter(letters, vocabulary_compass(word + both), axis))
            return false;
    }
    memcpy(ret_letters, letters, sizeof letters);
    return letters[0] != '\0' || letters[1] != '\0';
}

static void count_angle(struct csv_column *column, const struct angle *angle)
{
    if (column->angles++ == 0)
        column->low = column->high = angle->value;
    column->low = angle->value < column->low ? angle->value : column->low;
    column->high = angle->value > column->high ? angle->value : column->high;
    column->decimals = angle->decimals > column->decimals ? angle->decimals : column->decimals;
}

static void count_position(struct csv_column *column, const struct position *position)
{
    column->recognised += position->recognised;
    column->valid += position->recognised && position->state == POSITION_FOUND;
    column->links += position->recognised && position->link;
    column->found += position->recognised && position->state == POSITION_FOUND && !position->link;
    if (position->decimals > column->decimals)
        column->decimals = position->decimals;
}

static void survey_cell(struct csv_column *column, const char *cell)
{
    char letters[2];
    struct angle angle;
    if (plain_is_blank(cell))
        return;
    column->filled++;
    column->serial += strtoul(cell, NULL, 10) == column->filled;
    proposal_tally(&column->cells, cell);
    const enum status status = angle_read(cell, &angle);
    if (status == STATUS_OK) {
        count_angle(column, &angle);
    } else if (status == STATUS_TOO_LARGE) {
        column->too_large++;
    } else if (csv_read_hemispheres(cell, column->heading.axis, letters)) {
        column->letters[0] += letters[0] != '\0';
        column->letters[1] += letters[1] != '\0';
        column->negative +=
            (letters[0] != '\0' && letters[0] != 'N') || (letters[1] != '\0' && letters[1] != 'E');
    } else {
        const struct position_context context = {.first = column->heading.axis};
        const struct position position = notation_read(cell, &context);
        count_position(column, &position);
    }
}

static void read_headings(struct csv_table *table, const struct csv_rows *rows)
{
    uint32_t covered = 0;
    table->line = rows->line;
    table->count = rows->count < CSV_CELLS_MAX ? rows->count : CSV_CELLS_MAX;
    for (unsigned i = 0; i < table->count; i++) {
        struct csv_column *column = &table->columns[i];
        *column = (struct csv_column){.covered = covered > 0 && rows->cells[i][0] == '\0'};
        column->heading = column->covered ? column[-1].heading : heading_read(rows->cells[i]);
        covered = column->covered ? covered - 1 : rows->displays[i].covered;
        table->samples[i][0] = '\0';
    }
}

enum status csv_survey(struct csv_table *table, struct csv_rows *rows)
{
    struct csv_mark first = csv_rows_mark(rows);
    read_headings(table, rows);
    enum status status = STATUS_OK;
    for (unsigned surveyed = 0; surveyed < CSV_SURVEY_ROWS_MAX;) {
        status = csv_rows_next(rows);
        if (status != STATUS_OK)
            break;
        if (csv_rows_filled(rows) == 0)
            continue;
        if (surveyed++ == 0 && merge_units(table, rows)) {
            first = csv_rows_mark(rows);
            continue;
        }
        if (csv_is_next_header(table, rows))
            break;
        if (surveyed == 1)
            merge_halves(table, rows);
        if (csv_rows_filled(rows) > table->count)
            continue;
        for (unsigned i = 0; i < csv_rows_filled(rows); i++) {
            const char *shown = rows->displays[i].shown;
            if (table->columns[i].filled == 0)
                (void)quoted(table->samples[i], shown != NULL ? shown : rows->cells[i]);
            survey_cell(&table->columns[i], rows->cells[i]);
        }
    }
    csv_rows_rewind(rows, first);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}
