/* node/hunts/joiners.h -- The invisible characters that are part of a spelling or of an emoji, and
 * that player names therefore keep:
 *
 * - U+200D (zero-width joiner) combines emoji. With U+200C (zero-width non-joiner) it selects the
 *   forms of letters in Arabic, Mongolian, Indic and similar scripts.
 * - U+180E separates a final vowel in Mongolian.
 * - Tag characters turn a black flag into the flag of a region, such as Scotland.
 *
 * See Unicode Standard Annex 31, 2.3, and Technical Standard 51, 1.4.4 and annex C. The rules err
 * towards keeping a joiner, because removing a needed one misspells the name. */
#ifndef CAIRN_NODE_HUNTS_JOINERS_H
#define CAIRN_NODE_HUNTS_JOINERS_H

#include <stdint.h>

bool joiner_is(int32_t character);

/* Removes these characters from valid UTF-8 wherever they have no purpose. Returns true if it
 * removed any. */
bool joiners_prune(char *text);

#endif
