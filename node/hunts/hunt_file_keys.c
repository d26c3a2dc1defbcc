#include "node/hunts/hunt_file_keys.h"

#include <string.h>

#include "cluster/base/check.h"

static const struct hunt_key *find_key(const struct section *section, const char *name)
{
    const struct hunt_key *key = section->keys;
    while (key != NULL && strcmp(hunt_key_name(key), name) != 0)
        key = hunt_key_next(key);
    CHECK(key != NULL);
    return key;
}

void section_check_keys(const struct section *section)
{
    const char *known[HUNT_KEYS_MAX] = {0}, **next = known;
    for (const struct hunt_key *key = section->keys; key != NULL; key = hunt_key_next(key))
        *next++ = hunt_key_name(key);
    section_keys(section, known);
}

bool section_enter_group(const struct section *outer, const char *name, struct section *ret_inner)
{
    if (!section_enter(outer, name, ret_inner))
        return false;
    ret_inner->keys = find_key(outer, name) + 1;
    ret_inner->incomplete = false;
    section_check_keys(ret_inner);
    return true;
}

bool section_enter_entry(const struct section *outer, const struct tree_node *list,
                         const struct tree_node *item, uint16_t at, struct section *ret_inner)
{
    if (!section_enter_item(outer, list, item, at, ret_inner))
        return false;
    ret_inner->keys = find_key(outer, list->key) + 1;
    section_check_keys(ret_inner);
    for (const struct hunt_key *key = ret_inner->keys; key != NULL; key = hunt_key_next(key)) {
        if (key->required)
            section_require(ret_inner, hunt_key_name(key));
    }
    return true;
}

void section_clear_keys(const struct section *section)
{
    for (const struct hunt_key *key = section->keys; key != NULL; key = hunt_key_next(key)) {
        memset((char *)section->owner + key->field.offset, 0, key->field.size);
        memset((char *)section->owner + key->marker.offset, 0, key->marker.size);
    }
}

/* Reads a key whose field is a bool, an enum or an integer. */
static enum got read_integer(const struct section *section, const struct hunt_key *key)
{
    const char *name = hunt_key_name(key);
    int64_t value = key->fallback;
    enum got got;
    if (key->type == KEY_FLAG) {
        bool flag = key->fallback;
        got = section_get_flag(section, name, &flag);
        value = flag != key->fallback;
    } else if (key->type == KEY_WORD) {
        unsigned which = 0;
        got = section_get_word(section, key, &which);
        value = key->min + which;
    } else if (key->type == KEY_DECIMAL) {
        got = section_get_decimal(section, name, key->max, &value);
    } else if (key->type == KEY_TIME) {
        got = section_get_time(section, name, &value);
        hunt_key_store(key->marker, section->owner, got == GOT_VALUE);
    } else {
        got = section_get_number(section, name, (struct limits){key->min, key->max}, &value);
    }
    hunt_key_store(key->field, section->owner, value);
    return got;
}

static enum got read_scalar(struct section *section, const struct hunt_key *key)
{
    const char *name = hunt_key_name(key);
    void *field = (char *)section->owner + key->field.offset;
    if (key->required && key->type != KEY_TIME)
        section_require(section, name);
    const enum got got = key->type == KEY_NAME   ? section_get_name(section, name, field)
                         : key->type == KEY_CODE ? section_get_code(section, name, field)
                                                 : read_integer(section, key);
    section->incomplete |= key->required && got != GOT_VALUE;
    return got;
}

enum got section_read_key(struct section *section, const char *name)
{
    return read_scalar(section, find_key(section, name));
}

static enum status read_group(const struct section *outer, const struct hunt_key *group)
{
    struct section section;
    if (!section_enter_group(outer, group->path, &section))
        return STATUS_OK;
    const enum status status = section_read_keys(&section);
    if (section.incomplete)
        section_clear_keys(&section);
    return status;
}

static enum status read_key(struct section *section, const struct hunt_key *key)
{
    for (const struct key_reader *reader = section->readers; reader->path != NULL; reader++) {
        if (strcmp(reader->path, key->path) == 0)
            return reader->read != NULL ? reader->read(section) : STATUS_OK;
    }
    if (key->type == KEY_GROUP && !key->display)
        return read_group(section, key);
    if (key->type == KEY_TEXT && key->field.size > 0)
        return section_get_prose(section, hunt_key_name(key),
                                 (void *)((char *)section->owner + key->field.offset));
    if (key->field.size > 0)
        (void)read_scalar(section, key);
    return STATUS_OK;
}

enum status section_read_keys(struct section *section)
{
    /* A missing time is reported before an invalid one. */
    for (const struct hunt_key *key = section->keys; key != NULL; key = hunt_key_next(key)) {
        if (key->required && key->type == KEY_TIME)
            section_require(section, hunt_key_name(key));
    }
    enum status status = STATUS_OK;
    for (uint8_t pass = 0; pass < HUNT_KEY_PASSES; pass++) {
        for (const struct hunt_key *key = section->keys; key != NULL; key = hunt_key_next(key)) {
            if (key->pass == pass && status == STATUS_OK)
                status = read_key(section, key);
        }
    }
    return status;
}
