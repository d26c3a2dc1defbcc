#include "node/hunts/joiners.h"

#include <stddef.h>

#include <utf8proc.h>

#define NON_JOINER 0x200c
#define JOINER     0x200d

#define VIRAMA 9 /* a combining class */

struct span {
    uint16_t first, last;
};

/* Letters of the Arabic script that join the next letter, and those that join the previous one, by
 * Unicode's Joining_Type. */
static const struct span join_next[] = {
    {0x0620, 0x0620}, {0x0626, 0x0626}, {0x0628, 0x0628}, {0x062a, 0x062e}, {0x0633, 0x063f},
    {0x0641, 0x0647}, {0x0649, 0x064a}, {0x066e, 0x066f}, {0x0678, 0x0687}, {0x069a, 0x06bf},
    {0x06c1, 0x06c2}, {0x06cc, 0x06cc}, {0x06ce, 0x06ce}, {0x06d0, 0x06d1}, {0x06fa, 0x06fc},
    {0x06ff, 0x06ff}, {0x0750, 0x0758}, {0x075c, 0x076a}, {0x076d, 0x0770}, {0x0772, 0x0772},
    {0x0775, 0x0777}, {0x077a, 0x077f},
};
static const struct span join_last[] = {
    {0x0620, 0x0620}, {0x0622, 0x063f}, {0x0641, 0x064a}, {0x066e, 0x066f},
    {0x0671, 0x0673}, {0x0675, 0x06d3}, {0x06d5, 0x06d5}, {0x06ee, 0x06ef},
    {0x06fa, 0x06fc}, {0x06ff, 0x06ff}, {0x0750, 0x077f},
};

static bool is_in(const struct span *spans, size_t count, int32_t character)
{
    for (size_t i = 0; i < count; i++) {
        if (character >= spans[i].first && character <= spans[i].last)
            return true;
    }
    return false;
}

static bool is_pictograph(int32_t character)
{
    return utf8proc_get_property(character)->boundclass ==
           UTF8PROC_BOUNDCLASS_EXTENDED_PICTOGRAPHIC;
}

/* Returns true for marks and skin tone modifiers. */
static bool extends(int32_t character)
{
    return !joiner_is(character) &&
           utf8proc_get_property(character)->boundclass == UTF8PROC_BOUNDCLASS_EXTEND;
}

static bool is_letter(int32_t character)
{
    const utf8proc_category_t category = utf8proc_category(character);
    return category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_LO;
}

static bool is_mark(int32_t character)
{
    const utf8proc_category_t category = utf8proc_category(character);
    return category >= UTF8PROC_CATEGORY_MN && category <= UTF8PROC_CATEGORY_ME;
}

/* Returns 0 at the end of the text. */
static int32_t next_of(const char **text)
{
    utf8proc_int32_t character = 0;
    const utf8proc_ssize_t bytes =
        utf8proc_iterate((const utf8proc_uint8_t *)*text, -1, &character);
    if (bytes <= 0)
        return 0;
    *text += bytes;
    return character;
}

void joiner_advance(struct joiner_context *context, int32_t character)
{
    context->virama = utf8proc_get_property(character)->combining_class == VIRAMA;
    if (!extends(character))
        context->base = character;
}

bool joiner_is(int32_t character)
{
    return character == NON_JOINER || character == JOINER;
}

bool joiner_shows(const struct joiner_context *context, int32_t joiner, const char *rest)
{
    int32_t next = next_of(&rest);
    if (context->virama)
        return joiner == JOINER ? !is_mark(next) && !joiner_is(next) : is_letter(next);
    if (joiner == JOINER)
        return is_pictograph(context->base) && is_pictograph(next);
    while (next != 0 && extends(next))
        next = next_of(&rest);
    return is_in(join_next, sizeof join_next / sizeof join_next[0], context->base) &&
           is_in(join_last, sizeof join_last / sizeof join_last[0], next);
}
