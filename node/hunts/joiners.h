/* node/hunts/joiners.h -- The two invisible characters that names may have after all: U+200D makes
 * one emoji of several, and joins letters in scripts of India and Sri Lanka; U+200C keeps letters
 * apart, there and in Persian. Only where what is seen depends on them (Unicode Standard Annex 31,
 * 2.3; Technical Standard 51, 1.4.4): anywhere else they would make two names that look alike. */
#ifndef CAIRN_NODE_HUNTS_JOINERS_H
#define CAIRN_NODE_HUNTS_JOINERS_H

#include <stdbool.h>
#include <stdint.h>

/* What stands before the next character; zeroed at the beginning of a text. */
struct joined_player {
    int32_t base; /* the last character that only marks have followed */
    bool virama;  /* the last one silences a vowel */
};

void joined_pass(struct joined_player *joined, int32_t character);

bool joiner_is(int32_t character);

/* Whether the joiner changes what is seen; `rest` is the text after it, UTF-8 that was checked. */
bool joiner_shows(const struct joined_player *joined, int32_t joiner, const char *rest);

#endif
