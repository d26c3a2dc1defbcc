#include "node/hunts/hunt_file_section.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/base/suggest.h"
#include "node/hunts/hunt_file_scalar.h"
#include "proto/typed_code.h"

const char *quoted(char text[QUOTED_BYTES], const char *from)
{
    const size_t length = strlen(from);
    const size_t kept = length < QUOTED_BYTES ? length : QUOTED_BYTES - 1;
    const size_t whole = utf8_prefix(from, kept);
    memcpy(text, from, whole);
    text[whole] = '\0';
    for (size_t i = 0; i < whole; i++) {
        if ((unsigned char)text[i] < 0x20 || text[i] == 0x7f)
            text[i] = '?';
    }
    return text;
}

void section_fault(const struct section *section, uint32_t line, const char *key,
                   struct hunt_fault fault)
{
    char shown[QUOTED_BYTES];
    hunt_fault(section->faults, line, fault_field("%s%s", section->path, quoted(shown, key)).text,
               fault);
}

/* --- Commas inside { } ------------------------------------------------------------------------ */

/* YAML ends an unquoted value at a comma, and takes what follows for a key: `{ lat: 43,6942 }` has
 * a key 6942, and `{ hint: Left, then right }` a key "then right". */

#define DIGITS "0123456789"

static bool is_unquoted(const struct tree_node *node)
{
    return node != NULL && node->kind == TREE_SCALAR && node->plain && !tree_is_empty(node);
}

static bool is_prose_key(const char *key)
{
    static const char *const keys[] = {"title",    "hint",  "question", "welcome",
                                       "farewell", "after", "text",     "alt"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (strcmp(key, keys[i]) == 0)
            return true;
    }
    return false;
}

/* Returns true for a free text that may have ended at a comma. */
static bool is_unquoted_prose(const struct section *section, const struct tree_node *node)
{
    return section->map->flow && is_unquoted(node) && is_prose_key(node->key);
}

/* Returns true if the next key continues this number, also in `{ lat: 52,5 lon: 13,4 }`. */
static bool is_cut_number(const struct section *section, const struct tree_node *node)
{
    if (!section->map->flow || !is_unquoted(node) || node->next == NULL ||
        node->next->line != node->line)
        return false;
    const char *whole = node->word + (node->word[0] == '-' || node->word[0] == '+');
    return whole[strspn(whole, DIGITS)] == '\0' && strspn(node->next->key, DIGITS) > 0;
}

/* Returns the next member, skipping the keys that are the rest of this one's value. */
static const struct tree_node *next_member(const struct section *section,
                                           const struct tree_node *node)
{
    const struct tree_node *next = node->next;
    if (is_unquoted_prose(section, node)) {
        while (next != NULL && next->bare)
            next = next->next;
    } else if (is_cut_number(section, node)) {
        do
            next = next->next;
        while (next != NULL && next->bare && strspn(next->key, DIGITS) > 0);
    }
    return next;
}

static void reject_cut_value(const struct section *section, const struct tree_node *node)
{
    char head[QUOTED_BYTES], rest[QUOTED_BYTES];
    (void)quoted(head, node->word);
    (void)quoted(rest, node->next->key);
    if (is_prose_key(node->key)) {
        section_fault(section, node->line, node->key, fault_comma_in_text(rest));
        return;
    }
    rest[strspn(rest, DIGITS)] = '\0';
    if (strcmp(node->key, "lat") == 0 || strcmp(node->key, "lon") == 0 ||
        strcmp(node->key, "tolerance") == 0)
        section_fault(section, node->line, node->key, fault_decimal_comma__cut(head, rest));
    else
        section_fault(section, node->line, node->key, fault_comma_in_number(head, rest));
}

#define COMMA_ADVICE " (or put the text before the comma in quotes)"

/* Returns true if a rejected key may be a part of the text before it, as in
 * `{ hint: Left, then: right }`. */
static bool may_continue(const struct section *section, const struct tree_node *before,
                         const struct tree_node *node)
{
    return is_unquoted_prose(section, before) ||
           (node->bare && is_unquoted(before) && strspn(before->word, DIGITS "+-.") == 0);
}

/* Likewise for a rejected value, as in `{ hint: Look, window: left }`. */
static bool value_may_continue(const struct section *section, const struct tree_node *node)
{
    const struct tree_node *before = section->map->first;
    while (before != NULL && before->next != node)
        before = before->next;
    return is_unquoted_prose(section, before) && is_unquoted(node) &&
           strspn(node->word, DIGITS "+-.") == 0;
}

/* --- Keys ------------------------------------------------------------------------------------- */

static struct hunt_fault explain_unknown(const struct section *section, const char *const *known,
                                         const char *key)
{
    char shown[QUOTED_BYTES];
    const char *name = text_invisible(key);
    if (name != NULL)
        return fault_invalid_character__invisible(name);
    struct suggestion suggestion = {.unknown = key, .nearest = ""};
    /* Faults beyond the limit are only counted, so they need no suggestion. */
    for (; *known != NULL && section->faults->count < HUNT_FAULTS_MAX; known++)
        suggestion_offer(&suggestion, *known, strlen(*known));
    return fault_unknown_key(quoted(shown, key), suggestion.nearest);
}

void section_keys(const struct section *section, const char *const *known)
{
    /* Cached, not looked up for each duplicate: a file may repeat a key ten thousand times. */
    const struct tree_node *first[HUNT_KEYS_MAX] = {0};
    const struct tree_node *before = NULL;
    for (const struct tree_node *node = section->map->first; node != NULL;
         before = node, node = next_member(section, node)) {
        size_t i = 0;
        while (known[i] != NULL && strcmp(known[i], node->key) != 0)
            i++;
        CHECK(i < HUNT_KEYS_MAX);
        if (known[i] != NULL && first[i] == NULL) {
            first[i] = node;
        } else {
            struct hunt_fault fault = known[i] == NULL ? explain_unknown(section, known, node->key)
                                                       : fault_duplicate_key(first[i]->line);
            if (may_continue(section, before, node))
                fault_append(&fault, COMMA_ADVICE, NULL);
            section_fault(section, node->line, node->key, fault);
        }
        if (next_member(section, node) != node->next)
            reject_cut_value(section, node);
    }
}

/* --- Values ----------------------------------------------------------------------------------- */

/* Like tree_member, but ignores the rest of a value that was cut at a comma. */
static const struct tree_node *member(const struct section *section, const char *key)
{
    const struct tree_node *node = section->map->first;
    while (node != NULL && strcmp(node->key, key) != 0)
        node = next_member(section, node);
    return node;
}

const struct tree_node *section_find(const struct section *section, const char *key)
{
    const struct tree_node *node = member(section, key);
    return node != NULL && !tree_is_null(node) ? node : NULL;
}

bool section_has(const struct section *section, const char *key)
{
    return section_find(section, key) != NULL;
}

void section_require(const struct section *section, const char *key)
{
    const struct tree_node *node = member(section, key);
    if (node == NULL || tree_is_null(node))
        section_fault(section, node != NULL ? node->line : section->map->line, key,
                      fault_missing());
}

enum got section_reject(const struct section *section, const struct tree_node *node,
                        const char *key, struct hunt_fault fault)
{
    char shown[QUOTED_BYTES];
    const char *name = node->kind == TREE_SCALAR ? text_invisible(node->word) : NULL;
    if (name != NULL) {
        fault = fault_invalid_character__invisible(name);
    } else if (node->kind == TREE_SCALAR && !tree_is_empty(node)) {
        fault_append(&fault, ", got '{got}'", quoted(shown, node->word));
        if (value_may_continue(section, node))
            fault_append(&fault, COMMA_ADVICE, NULL);
    }
    section_fault(section, node->line, key, fault);
    return GOT_FAULT;
}

/* Returns true if the node is a string in this file format. */
static bool is_text(const struct section *section, const struct tree_node *node)
{
    return node->kind == TREE_SCALAR && !tree_is_empty(node) && !tree_is_null(node) &&
           !(section->json && node->plain);
}

const char *section_word(const struct section *section, const struct tree_node *node)
{
    return is_text(section, node) ? node->word : NULL;
}

static bool is_digits(const char *text, size_t length)
{
    return length > 0 && strspn(text, DIGITS) >= length;
}

/* Detects a number with a decimal comma, such as 43,6942. */
static bool has_decimal_comma(const char *text)
{
    text += text[0] == '-' || text[0] == '+';
    const size_t whole = strcspn(text, ",");
    return text[whole] == ',' && is_digits(text, whole) &&
           is_digits(text + whole + 1, strlen(text + whole + 1));
}

enum got section_get_number(const struct section *section, const char *key, struct limits limits,
                            int64_t *ret_value)
{
    const struct tree_node *node = section_find(section, key);
    if (node == NULL)
        return GOT_NOTHING;
    int64_t value = 0;
    if (node->kind == TREE_SCALAR && scalar_whole(node->word, &value) == STATUS_OK &&
        value >= limits.low && value <= limits.high) {
        *ret_value = value;
        return GOT_VALUE;
    }
    return section_reject(section, node, key, fault_out_of_range__whole(limits.low, limits.high));
}

enum got section_get_decimal(const struct section *section, const char *key, int64_t max,
                             int64_t *ret_value)
{
    const struct tree_node *node = section_find(section, key);
    if (node == NULL)
        return GOT_NOTHING;
    const char *text = node->kind == TREE_SCALAR ? node->word : "";
    int64_t value = 0;
    if (has_decimal_comma(text))
        return section_reject(section, node, key, fault_decimal_comma());
    if (scalar_millionths(text, max, &value) != STATUS_OK || value < 0)
        return section_reject(section, node, key,
                              fault_invalid_decimal(max / HUNT_KEY_DECIMAL_UNIT));
    *ret_value = value;
    return GOT_VALUE;
}

static void get_coordinate(const struct section *section, const char *key, int32_t *ret_value)
{
    int64_t value = 0;
    section_require(section, key);
    if (section_get_number(section, key, (struct limits){-COORDINATE_MAX, COORDINATE_MAX},
                           &value) == GOT_VALUE)
        *ret_value = (int32_t)value;
}

static void get_degrees(const struct section *section, const char *key, int32_t limit,
                        int32_t *ret_value)
{
    section_require(section, key);
    const struct tree_node *node = section_find(section, key);
    if (node == NULL)
        return;
    const int degrees = (int)(limit / 10000000);
    if (node->kind == TREE_SCALAR && has_decimal_comma(node->word))
        (void)section_reject(section, node, key, fault_decimal_comma());
    else if (node->kind != TREE_SCALAR || scalar_degrees(node->word, limit, ret_value) != STATUS_OK)
        (void)section_reject(section, node, key, fault_invalid_degrees__file(-degrees, degrees));
}

bool section_get_position(const struct section *section, int32_t *ret_x, int32_t *ret_y)
{
    static const char *const flat[] = {"x", "y", NULL};
    static const char *const geo[] = {"lat", "lon", NULL};
    const uint32_t faults_before = section->faults->count;
    if (!section->plane_known)
        return false;
    if (section->definition->plane == PLANE_FLAT) {
        section_keys(section, flat);
        get_coordinate(section, "x", ret_x);
        get_coordinate(section, "y", ret_y);
    } else {
        section_keys(section, geo);
        get_degrees(section, "lat", LATITUDE_MAX, ret_y);
        get_degrees(section, "lon", LONGITUDE_MAX, ret_x);
    }
    return section->faults->count == faults_before;
}

enum got section_get_time(const struct section *section, const char *key, int64_t *ret_time_ms)
{
    const struct tree_node *node = section_find(section, key);
    if (node == NULL)
        return GOT_NOTHING;
    /* No unquoted JSON value can look like a time, so the format need not be checked. */
    switch (scalar_time(node->kind == TREE_SCALAR ? node->word : "", ret_time_ms)) {
    case STATUS_OK:
        return GOT_VALUE;
    case STATUS_TOO_LARGE:
        return section_reject(section, node, key, fault_invalid_time__year());
    case STATUS_TRUNCATED:
        return section_reject(section, node, key, fault_time_zone_missing());
    default:
        return section_reject(section, node, key, fault_invalid_time());
    }
}

enum got section_get_flag(const struct section *section, const char *key, bool *ret_flag)
{
    const struct tree_node *node = section_find(section, key);
    if (node == NULL)
        return GOT_NOTHING;
    if (node->kind == TREE_SCALAR && word_parse_bool(node->word, ret_flag))
        return GOT_VALUE;
    return section_reject(section, node, key, fault_not_boolean());
}

enum got section_get_word(const struct section *section, const struct hunt_key *key,
                          unsigned *ret_which)
{
    const struct tree_node *node = section_find(section, hunt_key_name(key));
    if (node == NULL)
        return GOT_NOTHING;
    for (unsigned i = 0; is_text(section, node) && i < hunt_key_word_count(key); i++) {
        if (strcmp(node->word, key->words[i]) == 0) {
            *ret_which = i;
            return GOT_VALUE;
        }
    }
    return section_reject(section, node, hunt_key_name(key), hunt_key_word_fault(key));
}

bool section_parse_name(const struct section *section, const struct tree_node *node,
                        const char *key, struct name *ret_name)
{
    if (!is_text(section, node))
        (void)section_reject(section, node, key, fault_not_string());
    else if (name_set(ret_name, node->word, strlen(node->word)) != STATUS_OK)
        (void)section_reject(section, node, key, fault_invalid_id(NAME_LENGTH_MAX));
    else
        return true;
    return false;
}

enum got section_get_name(const struct section *section, const char *key, struct name *ret_name)
{
    const struct tree_node *node = section_find(section, key);
    if (node == NULL)
        return GOT_NOTHING;
    return section_parse_name(section, node, key, ret_name) ? GOT_VALUE : GOT_FAULT;
}

enum got section_get_code(const struct section *section, const char *key, struct code *ret_code)
{
    const struct tree_node *node = section_find(section, key);
    if (node == NULL)
        return GOT_NOTHING;
    if (!is_text(section, node))
        return section_reject(section, node, key, fault_not_string());
    struct code_fault fault;
    if (typed_code_read(ret_code, node->word, strlen(node->word), &fault) == STATUS_OK)
        return GOT_VALUE;
    section_fault(section, node->line, key, fault_invalid_code(fault.text));
    return GOT_FAULT;
}

/* Returns the node of a free text, or NULL if it is absent, empty or not a string (an error). */
static const struct tree_node *find_prose(const struct section *section, const char *key)
{
    CHECK(is_prose_key(key));
    const struct tree_node *node = section_find(section, key);
    if (node == NULL || (node->kind == TREE_SCALAR && node->text[0] == '\0'))
        return NULL;
    if (is_text(section, node))
        return node;
    (void)section_reject(section, node, key, fault_not_string__prose());
    return NULL;
}

enum status section_get_prose(const struct section *section, const char *key,
                              const char **ret_prose)
{
    const struct tree_node *node = find_prose(section, key);
    if (node == NULL)
        return STATUS_OK;
    const char *copy = definition_text(section->definition, node->text, strlen(node->text));
    if (copy == NULL)
        return STATUS_NO_MEMORY;
    *ret_prose = copy;
    return STATUS_OK;
}

/* As for `hint`: all of C0 and C1 but line feed and tab, since terminals would interpret them. */
static bool is_control(const char *text)
{
    const uint8_t byte = (uint8_t)text[0];
    return (byte < 0x20 && byte != '\n' && byte != '\t') || byte == 0x7f ||
           (byte == 0xc2 && (uint8_t)text[1] < 0xa0);
}

void section_get_text(const struct section *section, const char *key, char *ret_text,
                      size_t capacity)
{
    static const char spaces[] = " \t\r\n";
    const struct tree_node *node = find_prose(section, key);
    if (node == NULL)
        return;
    const char *from = node->text + strspn(node->text, spaces), *end = from + strlen(from);
    while (end > from && strchr(spaces, end[-1]) != NULL)
        end--;
    size_t bytes = 0;
    bool control = false;
    for (; from < end; from++, bytes++) {
        from += from[0] == '\r' && from[1] == '\n';
        control = control || is_control(from);
        if (bytes < capacity)
            ret_text[bytes] = *from;
    }
    if (control)
        section_fault(section, node->line, key, fault_invalid_character());
    else if (bytes >= capacity)
        section_fault(section, node->line, key,
                      fault_too_long((int64_t)bytes, (int64_t)(capacity - 1)));
    ret_text[control || bytes >= capacity ? 0 : bytes] = '\0';
}

enum status section_copy_text(const struct section *section, const char *key, size_t bytes_max,
                              const char **ret_text)
{
    char text[GREETING_BYTES_MAX + 1] = "";
    CHECK(bytes_max < sizeof text);
    section_get_text(section, key, text, bytes_max + 1);
    if (text[0] == '\0')
        return STATUS_OK;
    *ret_text = definition_text(section->definition, text, strlen(text));
    return *ret_text != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

static struct section descend(const struct section *outer, const struct tree_node *node,
                              const char *key)
{
    struct section inner = *outer;
    inner.map = node;
    const int length = snprintf(inner.path, sizeof inner.path, "%s%s.", outer->path, key);
    CHECK(length > 0 && length < SECTION_PATH_BYTES);
    return inner;
}

bool section_enter(const struct section *outer, const char *key, struct section *ret_inner)
{
    const struct tree_node *node = section_find(outer, key);
    if (node == NULL)
        return false;
    if (node->kind != TREE_MAP) {
        (void)section_reject(outer, node, key, fault_not_mapping());
        return false;
    }
    *ret_inner = descend(outer, node, key);
    return true;
}

bool section_enter_item(const struct section *outer, const struct tree_node *list,
                        const struct tree_node *item, uint16_t at, struct section *ret_inner)
{
    char key[24];
    (void)snprintf(key, sizeof key, "%s[%u]", list->key, (unsigned)at);
    if (item->kind != TREE_MAP) {
        section_fault(outer, item->line, key, fault_not_mapping());
        return false;
    }
    *ret_inner = descend(outer, item, key);
    return true;
}

uint16_t section_count(const struct section *section, const struct tree_node *node, uint16_t max)
{
    const uint32_t count = node != NULL ? tree_length(node) : 0;
    if (count <= max)
        return (uint16_t)count;
    section_fault(section, node->line, node->key, fault_too_many_items__file(count, max));
    return max;
}

const struct tree_node *section_get_list(const struct section *section, const char *key)
{
    const struct tree_node *node = section_find(section, key);
    if (node != NULL && node->kind == TREE_LIST)
        return node;
    if (node != NULL)
        (void)section_reject(section, node, key, fault_not_list());
    return NULL;
}
