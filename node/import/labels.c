#include "node/import/labels.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/vocabulary.h"
#include "node/import/words.h"

static bool add_word(struct labels *labels, const char *word)
{
    const enum quiz_word meaning = vocabulary_quiz(word);
    if (word[0] >= 'a' && word[0] <= 'h' && word[1] == '\0')
        labels->letters |= 1u << (word[0] - 'a' + 1);
    else if (isdigit((unsigned char)word[0]) && (word[0] != '0' || word[1] == '\0') &&
             strtoul(word, NULL, 10) <= LABEL_MAX)
        labels->numbers |= 1u << strtoul(word, NULL, 10);
    else
        return words_lists(" and or und oder et ou y o ", word) || meaning == QUIZ_ANSWER ||
               meaning == QUIZ_CHOICE || meaning == QUIZ_ALTERNATIVE;
    return true;
}

/* Splitting into words would turn -2, 2%, 2.5 and 2:1 into labels. */
static bool has_meaningful_sign(const char *text)
{
    for (const char *at = text; *at != '\0'; at++) {
        if (strchr("-%#/*", *at) != NULL || (strchr(".:", *at) && isdigit((unsigned char)at[1])))
            return true;
    }
    return words_have_symbol(text);
}

struct labels labels_read(const char *text)
{
    struct labels labels = {0};
    struct words words;
    bool valid = !has_meaningful_sign(text) && words_split(&words, text, false);
    for (unsigned i = 0; valid && i < words.count; i++)
        valid = add_word(&labels, words.list[i]);
    return valid ? labels : (struct labels){0};
}

enum mark_meaning labels_read_mark(const char *text)
{
    struct words words;
    const bool word = !has_meaningful_sign(text) && words_split(&words, text, false);
    const char *mark = word && words.count == 1 ? words.list[0] : text;
    if (words_lists(" x 1 ✓ ✔ ✔\ufe0f ☑ ✅ yes true ja wahr oui vrai si verdadero ", mark))
        return MARK_RIGHT;
    return words_lists(" 0 ☐ no false nein falsch non faux falso ", mark) ? MARK_WRONG
                                                                          : MARK_INVALID;
}

bool labels_is_photo(const char *text)
{
    struct words words;
    return words_split(&words, text, false) && words.count == 1 &&
           words_lists(" photo foto ", words.list[0]);
}
