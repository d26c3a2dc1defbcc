/* node/import/words.h -- Splitting of a heading or a short cell into words that can be looked up:
 * in lower case, and without Latin and Greek accents. No I/O. */
#ifndef CAIRN_NODE_IMPORT_WORDS_H
#define CAIRN_NODE_IMPORT_WORDS_H

#include <stddef.h>

#define WORDS_MAX  16
#define WORD_BYTES 48

struct words {
    unsigned count;
    char list[WORDS_MAX][WORD_BYTES];
};

/* Splits at spaces and punctuation, and between letters and digits. With `camel_case`, GPSLatitude
 * is two words too. Returns false if a limit is exceeded; the words before it are kept. */
bool words_split(struct words *ret_words, const char *text, bool camel_case);

/* Returns true if the word is in the list, which has a space before and after each. */
bool words_lists(const char *list, const char *word);

/* Returns true for a text with a sign such as +, €, ° or ½, which words_split() would drop. */
bool words_have_symbol(const char *text);

/* Returns the text from its first visible character, and its length up to the last. */
const char *words_visible(const char *text, size_t *ret_length);

#endif
