#include "cluster/hunt/hunt_key.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/fault_table.h"

const char *hunt_key_name(const struct hunt_key *key)
{
    const char *dot = strchr(key->path, '.');
    return dot != NULL ? dot + 1 : key->path;
}

static bool is_member(const struct hunt_key *key)
{
    return key->path != NULL && hunt_key_name(key) != key->path;
}

const struct hunt_key *hunt_key_next(const struct hunt_key *key)
{
    if (is_member(key))
        return is_member(key + 1) ? key + 1 : NULL;
    do
        key++;
    while (is_member(key));
    return key->path != NULL ? key : NULL;
}

union scalar {
    uint8_t u8;
    uint16_t u16;
    uint32_t u32;
    int64_t i64;
};

int64_t hunt_key_load(struct hunt_key_field field, const void *owner)
{
    union scalar scalar = {.i64 = 0};
    CHECK(field.size <= sizeof scalar);
    memcpy(&scalar, (const char *)owner + field.offset, field.size);
    return field.size == 1   ? scalar.u8
           : field.size == 2 ? scalar.u16
           : field.size == 4 ? scalar.u32
                             : scalar.i64;
}

void hunt_key_store(struct hunt_key_field field, void *owner, int64_t value)
{
    const union scalar scalar = field.size == 1   ? (union scalar){.u8 = (uint8_t)value}
                                : field.size == 2 ? (union scalar){.u16 = (uint16_t)value}
                                : field.size == 4 ? (union scalar){.u32 = (uint32_t)value}
                                                  : (union scalar){.i64 = value};
    CHECK(field.size <= sizeof scalar);
    memcpy((char *)owner + field.offset, &scalar, field.size);
}

bool hunt_key_is_set(const struct hunt_key *key, const void *owner)
{
    struct hunt_key_field field = key->marker.size > 0 ? key->marker : key->field;
    if (field.size > sizeof(union scalar))
        field.size = 1; /* the first character of a name or a code */
    return hunt_key_load(field, owner) != 0;
}

const char *hunt_key_text(const struct hunt_key *key, const void *owner)
{
    const void *value = (const char *)owner + key->field.offset;
    if (key->field.size == 0)
        return NULL;
    if (key->type == KEY_WORD)
        return key->words[hunt_key_load(key->field, owner) - key->min];
    if (key->type == KEY_TEXT)
        return *(const char *const *)value;
    return key->type == KEY_NAME || key->type == KEY_CODE ? value : NULL;
}

unsigned hunt_key_word_count(const struct hunt_key *key)
{
    unsigned count = 0;
    while (count < HUNT_KEY_WORDS_MAX && key->words[count] != NULL)
        count++;
    return count;
}

struct hunt_fault hunt_key_word_fault(const struct hunt_key *key)
{
    const unsigned count = hunt_key_word_count(key);
    CHECK(count >= 2);
    char others[64] = "";
    for (unsigned i = 0; i < count - 1; i++) {
        const size_t used = strlen(others);
        (void)snprintf(others + used, sizeof others - used, "%s%s", i > 0 ? ", " : "",
                       key->words[i]);
    }
    return fault_invalid_choice(others, key->words[count - 1]);
}
