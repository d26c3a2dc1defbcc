#include "node/import/plan.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define ROLES   (PLACE_FIELD_POSITION + 1)
#define LETTERS 26

static const char *const role_names[ROLES] = {
    [PLACE_FIELD_NONE] = "ignore",         [PLACE_FIELD_NAME] = "name",
    [PLACE_FIELD_RADIUS] = "radius",       [PLACE_FIELD_POINTS] = "points",
    [PLACE_FIELD_SUPPLY] = "supply",       [PLACE_FIELD_CODE] = "code",
    [PLACE_FIELD_HINT] = "hint",           [PLACE_FIELD_QUESTION] = "question",
    [PLACE_FIELD_TOLERANCE] = "tolerance", [PLACE_FIELD_AFTER] = "after",
    [PLACE_FIELD_NOTE] = "description",    [PLACE_FIELD_ANSWERS] = "answer",
    [PLACE_FIELD_CHOICE] = "choice",       [PLACE_FIELD_WRONG_ANSWER] = "wrong",
    [PLACE_FIELD_MARK] = "mark",           [PLACE_FIELD_TIP] = "tip",
    [PLACE_FIELD_TIP_COST] = "tip_cost",   [PLACE_FIELD_LATITUDE] = "lat",
    [PLACE_FIELD_LONGITUDE] = "lon",       [PLACE_FIELD_POSITION] = "position",
    [PLACE_FIELD_TRIES] = "tries",         [PLACE_FIELD_PHOTO] = "photo"};

static const char *const key_names[PLAN_KEYS] = {
    [PLAN_TEXT] = "text",       [PLAN_LETTER] = "letter", [PLAN_NUMBER1] = "number1",
    [PLAN_NUMBER0] = "number0", [PLAN_MARKS] = "marks",   [PLAN_ANY] = "any"};

const char *plan_role_name(enum place_field role)
{
    return role_names[role < ROLES ? role : PLACE_FIELD_NONE];
}

const char *plan_key_name(enum plan_key key)
{
    return key_names[key];
}

struct plan_letter plan_letter(unsigned column)
{
    const char last = (char)('A' + column % LETTERS);
    return column < LETTERS ? (struct plan_letter){{last}}
                            : (struct plan_letter){{(char)('A' + column / LETTERS - 1), last}};
}

/* Returns the index of the name that ends at the next comma, or -1. */
static int find_name(const char *const *names, int count, const char *text)
{
    const size_t length = strcspn(text, ",");
    for (int i = 0; i < count; i++) {
        if (names[i] != NULL && strlen(names[i]) == length && memcmp(names[i], text, length) == 0)
            return i;
    }
    return -1;
}

/* Stores the list's values for this table: roles by column, or else a key in ret_values[0]. Returns
 * false if it is malformed. */
static bool read_list(const char *text, bool roles, unsigned table, int *ret_values)
{
    for (const char *next; text != NULL; text = next != NULL ? next + 1 : NULL) {
        const size_t digits = strspn(text, "0123456789");
        const unsigned long only = digits > 0 ? strtoul(text, NULL, 10) : table;
        unsigned column = roles ? 0 : 1;
        next = strchr(text, ',');
        if (digits > 0 && (only == 0 || text[digits] != '.'))
            return false;
        text += digits + (digits > 0);
        for (; roles && isalpha((unsigned char)*text) && column <= WORKSHEET_COLUMNS_MAX; text++)
            column = column * LETTERS + (unsigned)(toupper((unsigned char)*text) - 'A' + 1);
        if (column == 0 || column > WORKSHEET_COLUMNS_MAX || (roles && *text++ != ':'))
            return false;
        const int value =
            roles ? find_name(role_names, ROLES, text) : find_name(key_names, PLAN_KEYS, text);
        if (value < 0)
            return false;
        if (only == table)
            ret_values[column - 1] = value;
    }
    return true;
}

const char *plan_check_columns(const char *text)
{
    int roles[WORKSHEET_COLUMNS_MAX];
    if (read_list(text, true, 0, roles))
        return NULL;
    return "must be a list such as A:ignore,B:question, with the roles ignore, name, question, "
           "answer, choice, wrong, mark, tolerance, tip, tip_cost, after, hint, description, "
           "points, tries, photo, supply, radius, code, lat, lon or position";
}

const char *plan_check_key(const char *text)
{
    int key;
    return read_list(text, false, 0, &key) ? NULL
                                           : "must be text, letter, number1, number0, marks or any";
}

void plan_requested_roles(const struct plan_request *request, unsigned table,
                          int ret_roles[WORKSHEET_COLUMNS_MAX])
{
    for (unsigned i = 0; i < WORKSHEET_COLUMNS_MAX; i++)
        ret_roles[i] = -1;
    (void)read_list(request->columns, true, table, ret_roles);
}

enum plan_key plan_requested_key(const struct plan_request *request, unsigned table)
{
    int key = PLAN_UNDECIDED;
    (void)read_list(request->key, false, table, &key);
    return (enum plan_key)key;
}
