#include "chaos/load/load_spelling.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"

enum spelling { SPELLING_SAME, SPELLING_CAPITALS, SPELLING_WIDE, SPELLING_PUNCTUATED, SPELLINGS };

/* Returns the number of bytes written, at most three. */
static size_t respell(char *ret_text, char byte, enum spelling spelling)
{
    const bool lower = byte >= 'a' && byte <= 'z';
    if (spelling == SPELLING_WIDE && (lower || (byte >= '0' && byte <= '9'))) {
        const unsigned point = 0xff00U + (unsigned)(byte - ' ');
        ret_text[0] = (char)(0xe0 | point >> 12);
        ret_text[1] = (char)(0x80 | (point >> 6 & 0x3f));
        ret_text[2] = (char)(0x80 | (point & 0x3f));
        return 3;
    }
    ret_text[0] = (char)(spelling == SPELLING_CAPITALS && lower ? byte - 'a' + 'A' : byte);
    return 1;
}

void load_spelling(char ret_text[ANSWER_BYTES_MAX + 1], const char *answer, uint32_t variant)
{
    CHECK(strlen(answer) <= ANSWER_BYTES_MAX);
    const enum spelling spelling = (enum spelling)(variant % SPELLINGS);
    char typed[3 * ANSWER_BYTES_MAX + 1];
    size_t bytes = 0;
    for (const char *at = answer; *at != '\0'; at++)
        bytes += respell(&typed[bytes], *at, spelling);
    typed[bytes] = '\0';
    const int length = snprintf(ret_text, ANSWER_BYTES_MAX + 1,
                                spelling == SPELLING_PUNCTUATED ? " « %s » !" : "%s", typed);
    if (length > ANSWER_BYTES_MAX)
        memcpy(ret_text, answer, strlen(answer) + 1);
}
