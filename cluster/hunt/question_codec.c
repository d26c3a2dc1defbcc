#include "cluster/hunt/question_codec.h"

#include "cluster/hunt/field_codec.h"
#include "cluster/hunt/question.h"

#define QUESTION_FIXED_BYTES (3 + 2 * 4 + 8 + 2 + 1 + 1)

bool question_codec_applies(const struct treasure *treasure)
{
    return question_needs_name(treasure) || treasure->tolerance != 0 || treasure->tip_count > 0 ||
           treasure->skip || treasure->voucher || treasure->after != NULL;
}

size_t question_codec_bytes(const struct treasure *treasure)
{
    size_t size = QUESTION_FIXED_BYTES + text_length(treasure->after);
    for (uint16_t i = 0; i < treasure->choice_count; i++)
        size += 2 + text_length(treasure->choices[i]);
    for (uint16_t i = 0; i < treasure->tip_count; i++)
        size += 2 + text_length(treasure->tips[i].text) + 4;
    return size;
}

void question_codec_encode(struct writer *writer, const struct treasure *treasure)
{
    CHECK(treasure->choice_count <= UINT8_MAX && treasure->tip_count <= UINT8_MAX);
    put_u8(writer, (uint8_t)treasure->match);
    put_u8(writer, treasure->skip);
    put_u8(writer, treasure->voucher);
    put_u32(writer, treasure->tries);
    put_u32(writer, treasure->wrong_cost);
    put_i64(writer, treasure->tolerance);
    put_text(writer, treasure->after);
    put_u8(writer, (uint8_t)treasure->choice_count);
    for (uint16_t i = 0; i < treasure->choice_count; i++)
        put_text(writer, treasure->choices[i]);
    put_u8(writer, (uint8_t)treasure->tip_count);
    for (uint16_t i = 0; i < treasure->tip_count; i++) {
        put_text(writer, treasure->tips[i].text);
        put_u32(writer, treasure->tips[i].cost);
    }
}

static enum status take_choices(struct reader *reader, struct definition *definition,
                                struct treasure *treasure)
{
    const uint8_t count = take_u8(reader);
    if (count == 0 || count > CHOICES_MAX)
        return count == 0 ? STATUS_OK : STATUS_INVALID;
    treasure->choices = (const char **)definition_array(definition, count, sizeof(const char *));
    if (treasure->choices == NULL)
        return STATUS_NO_MEMORY;
    treasure->choice_count = count;
    enum status status = STATUS_OK;
    for (uint16_t i = 0; i < count && status == STATUS_OK; i++)
        status = take_flagged_text(reader, definition, true, &treasure->choices[i]);
    return status;
}

static enum status take_tips(struct reader *reader, struct definition *definition,
                             struct treasure *treasure)
{
    const uint8_t count = take_u8(reader);
    if (count == 0 || count > TIPS_MAX)
        return count == 0 ? STATUS_OK : STATUS_INVALID;
    treasure->tips = definition_array(definition, count, sizeof treasure->tips[0]);
    if (treasure->tips == NULL)
        return STATUS_NO_MEMORY;
    treasure->tip_count = count;
    enum status status = STATUS_OK;
    for (uint16_t i = 0; i < count && status == STATUS_OK; i++) {
        status = take_flagged_text(reader, definition, true, &treasure->tips[i].text);
        treasure->tips[i].cost = take_u32(reader);
    }
    return status;
}

enum status question_codec_decode(struct reader *reader, struct definition *definition,
                                  struct treasure *treasure)
{
    const uint8_t match = take_u8(reader);
    if (match > MATCH_EXACT)
        return STATUS_INVALID;
    treasure->match = (enum answer_match)match;
    treasure->skip = take_flags(reader, 1) != 0;
    treasure->voucher = take_flags(reader, 1) != 0;
    treasure->tries = take_u32(reader);
    treasure->wrong_cost = take_u32(reader);
    treasure->tolerance = take_i64(reader);
    enum status status = take_text(reader, definition, &treasure->after);
    if (status == STATUS_OK)
        status = take_choices(reader, definition, treasure);
    if (status == STATUS_OK)
        status = take_tips(reader, definition, treasure);
    return status == STATUS_OK && !question_codec_applies(treasure) ? STATUS_INVALID : status;
}
