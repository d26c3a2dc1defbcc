#include "cluster/values/answer_text.h"

#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/utf8.h"

#define FLAG_CUT 128
static_assert(ANSWER_TEXT_BYTES_MAX < FLAG_CUT, "the length shares a byte with the flag");

/* Returns the length of the control character at the start of the text, or 0. */
static size_t control_bytes(const uint8_t *text, size_t left)
{
    if (text[0] < 0x20 || text[0] == 0x7f)
        return 1;
    return text[0] == 0xc2 && left > 1 && text[1] < 0xa0 ? 2 : 0; /* U+0080 to U+009F */
}

void answer_text_set(struct answer_text *ret_answer, const char *text, size_t bytes)
{
    struct answer_text answer = {0};
    size_t length = 0, trimmed = 0; /* with and without the spaces at the end */
    for (size_t at = 0; at < bytes && !answer.cut;) {
        const size_t control = control_bytes((const uint8_t *)text + at, bytes - at);
        const bool space = control > 0 || text[at] == ' ';
        if (length == ANSWER_TEXT_BYTES_MAX)
            answer.cut = !space;
        else if (!space || length > 0)
            answer.text[length++] = (char)(space ? ' ' : text[at]);
        if (!space)
            trimmed = length;
        at += control > 0 ? control : 1;
    }
    *ret_answer = (struct answer_text){.length = (uint8_t)utf8_prefix(answer.text, trimmed),
                                       .cut = answer.cut};
    memcpy(ret_answer->text, answer.text, ret_answer->length);
}

bool answer_text_equal(const struct answer_text *a, const struct answer_text *b)
{
    return a->length == b->length && a->cut == b->cut && memcmp(a->text, b->text, a->length) == 0;
}

void answer_text_encode(const struct answer_text *answer, struct writer *writer)
{
    put_u8(writer, (uint8_t)(answer->length | (answer->cut ? FLAG_CUT : 0)));
    put_bytes(writer, answer->text, answer->length);
}

bool answer_text_decode(struct answer_text *ret_answer, struct reader *reader)
{
    const uint8_t first = take_u8(reader);
    const uint8_t length = first & (FLAG_CUT - 1);
    const uint8_t *text = take_bytes(reader, length);
    if (!reader_ok(reader) || length > ANSWER_TEXT_BYTES_MAX ||
        utf8_prefix((const char *)text, length) != length)
        return false;
    *ret_answer = (struct answer_text){.length = length, .cut = (first & FLAG_CUT) != 0};
    for (size_t at = 0; at < length; at++) {
        if (control_bytes(text + at, length - at) > 0)
            return false;
        ret_answer->text[at] = (char)text[at];
    }
    return true;
}
