/* Validation of single values. */
#include "cluster/hunt/definition_check.h"

#include <string.h>

#include "cluster/hunt/fault_table.h"

/* Detects control characters other than line feed and tab. Texts end up on operators' terminals,
 * which would interpret them. */
static bool has_control(const char *text)
{
    for (const uint8_t *at = (const uint8_t *)text; *at != 0; at++) {
        if ((*at < 0x20 && *at != '\n' && *at != '\t') || *at == 0x7f)
            return true;
        /* U+0080 to U+009F. */
        if (*at == 0xc2 && at[1] >= 0x80 && at[1] < 0xa0)
            return true;
    }
    return false;
}

void fault_at(const struct definition_position *where, const char *field, struct hunt_fault fault)
{
    definition_fault(where->faults, fault_field("%s%s", where->prefix, field).text, fault);
}

void check_text(const struct definition_position *where, const char *field, const char *text,
                size_t bytes_max)
{
    if (text == NULL)
        return;
    const size_t length = strlen(text);
    if (length == 0)
        fault_at(where, field, fault_missing__empty());
    else if (utf8_prefix(text, length) != length)
        fault_at(where, field, fault_invalid_character__encoding());
    else if (has_control(text))
        fault_at(where, field, fault_invalid_character());
    else if (length > bytes_max)
        fault_at(where, field, fault_too_long((int64_t)length, (int64_t)bytes_max));
}

bool check_required_text(const struct definition_position *where, const char *field,
                         const char *text, size_t bytes_max)
{
    const uint32_t before = where->faults->count;
    check_text(where, field, text != NULL ? text : "", bytes_max);
    return where->faults->count == before;
}

bool check_count(const struct definition_position *where, const char *field, uint16_t count,
                 uint16_t max)
{
    if (count > max)
        fault_at(where, field, fault_too_many_items(count, max));
    return count <= max;
}

void check_name(const struct definition_position *where, const char *field, const struct name *name)
{
    struct name same;
    const char *end = memchr(name->text, 0, sizeof name->text);
    if (end == NULL || name_set(&same, name->text, (size_t)(end - name->text)) != STATUS_OK)
        fault_at(where, field, fault_invalid_id(NAME_LENGTH_MAX));
}

void check_range(const struct definition_position *where, const char *field, int64_t value,
                 int64_t low, int64_t high)
{
    if (value < low || value > high)
        fault_at(where, field, fault_out_of_range(low, high));
}

void check_moment(const struct definition_position *where, const char *field, int64_t moment_ms)
{
    if (moment_ms < 0 || moment_ms > MOMENT_MS_MAX)
        fault_at(where, field, fault_invalid_time__year());
}

bool code_is_well_formed(const struct code *code)
{
    struct code same;
    const char *end = memchr(code->text, 0, sizeof code->text);
    return end != NULL && code_set(&same, code->text, (size_t)(end - code->text)) == STATUS_OK &&
           memcmp(&same, code, sizeof same) == 0;
}

static void check_key(const struct definition_position *where, const struct hunt_key *key,
                      const void *owner)
{
    const struct code *code = (const void *)((const char *)owner + key->field.offset);
    if (key->type == KEY_NUMBER) {
        if (strcmp(key->path, "decay.floor") != 0) /* the treasure's points are its bound */
            check_range(where, key->path, hunt_key_load(key->field, owner), key->min, key->max);
    } else if (key->type == KEY_DECIMAL) {
        const int64_t value = hunt_key_load(key->field, owner);
        if (value < 0 || value > key->max)
            fault_at(where, key->path, fault_invalid_decimal(key->max / HUNT_KEY_DECIMAL_UNIT));
    } else if (key->type == KEY_TIME) {
        check_moment(where, key->path, hunt_key_load(key->field, owner));
    } else if (key->type == KEY_WORD) {
        const int64_t which = hunt_key_load(key->field, owner) - key->min;
        if (which < 0 || which >= hunt_key_word_count(key))
            fault_at(where, key->path, hunt_key_word_fault(key));
    } else if (key->type == KEY_TEXT) {
        check_text(where, key->path, hunt_key_text(key, owner), (size_t)key->max);
    } else if (key->type == KEY_CODE && !code_is_well_formed(code)) {
        fault_at(where, key->path,
                 code_given(code) ? fault_invalid_code__form(CODE_LENGTH_MAX) : fault_missing());
    }
}

static bool any_set(const struct hunt_key *key, const void *owner)
{
    while (key != NULL && !hunt_key_is_set(key, owner))
        key = hunt_key_next(key);
    return key != NULL;
}

void check_keys(const struct definition_position *where, const struct hunt_key *first,
                const void *owner)
{
    for (const struct hunt_key *key = first; key != NULL; key = hunt_key_next(key)) {
        if (key->type == KEY_GROUP && any_set(key + 1, owner))
            check_keys(where, key + 1, owner);
        else if (key->field.size > 0 &&
                 (key->required || key->fallback != 0 || hunt_key_is_set(key, owner)))
            check_key(where, key, owner);
    }
}
