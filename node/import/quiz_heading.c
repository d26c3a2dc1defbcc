/* The headings of a quiz, such as "Correct answer", "Option B" and "Tip 2 cost". */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/heading.h"
#include "node/import/vocabulary.h"
#include "node/import/words.h"

#define BIT(word) (1u << (word))

struct quiz_scan {
    unsigned words; /* a bit for each enum quiz_word */
    unsigned ordinal;
    bool lettered;
};

/* Returns false if the word does not belong in such a heading. */
static bool scan_word(struct quiz_scan *scan, const char *word, bool last)
{
    const bool letter = last && word[0] >= 'a' && word[0] <= 'h' && word[1] == '\0';
    const bool number = word[0] >= '1' && word[0] <= '9' && strlen(word) <= 2;
    if (letter || number) {
        if (scan->ordinal > 0)
            return false;
        scan->ordinal = letter ? (unsigned)(word[0] - 'a' + 1) : (unsigned)strtoul(word, NULL, 10);
        scan->lettered = letter;
        return true;
    }
    const enum quiz_word meaning = vocabulary_quiz(word);
    if (meaning != QUIZ_FILLER)
        scan->words |= BIT(meaning);
    return meaning != QUIZ_UNKNOWN;
}

static bool scan_text(struct quiz_scan *ret_scan, const char *text, bool camel_case)
{
    struct words words;
    bool known = words_split(&words, text, camel_case);
    *ret_scan = (struct quiz_scan){0};
    for (unsigned i = 0; i < words.count && known; i++)
        known = scan_word(ret_scan, words.list[i], i + 1 == words.count);
    return known;
}

/* Templates explain their columns: "Answer 1 - max 75 characters", "Correct answer (A-D)". A remark
 * of one word is more likely to change the meaning. */
static bool scan_before_remark(struct quiz_scan *ret_scan, const char *text)
{
    char head[QUOTED_BYTES];
    struct words words;
    const char *dash = strstr(text, " - ");
    const char *remark = dash != NULL ? dash : strrchr(text, '(');
    if (remark == NULL || remark - text >= QUOTED_BYTES)
        return false;
    (void)words_split(&words, remark, false);
    (void)snprintf(head, sizeof head, "%.*s", (int)(remark - text), text);
    return words.count > 1 && scan_text(ret_scan, head, false);
}

enum numbering { ANY, NUMBERED, UNNUMBERED };

#define ANSWER_WORDS (BIT(QUIZ_ANSWER) | BIT(QUIZ_SOLUTION) | BIT(QUIZ_CHOICE))

/* The first row counts whose `needed` words the heading has, with any of its `optional` ones. */
static const struct {
    unsigned needed, optional;
    enum numbering numbering;
    enum place_field field;
    enum answers_role role;
} patterns[] = {
    {BIT(QUIZ_QUESTION), 0, UNNUMBERED, PLACE_FIELD_QUESTION, ANSWERS_PLAIN},
    {BIT(QUIZ_TASK), BIT(QUIZ_QUESTION), UNNUMBERED, PLACE_FIELD_QUESTION, ANSWERS_PLAIN},
    {BIT(QUIZ_ANSWER), 0, UNNUMBERED, PLACE_FIELD_ANSWERS, ANSWERS_PLAIN},
    {BIT(QUIZ_ANSWER), 0, NUMBERED, PLACE_FIELD_ANSWERS, ANSWERS_NUMBERED},
    {BIT(QUIZ_CORRECT), 0, UNNUMBERED, PLACE_FIELD_ANSWERS, ANSWERS_MARK},
    {BIT(QUIZ_CORRECT), 0, NUMBERED, PLACE_FIELD_MARK, ANSWERS_PLAIN},
    {BIT(QUIZ_SOLUTION), BIT(QUIZ_ANSWER) | BIT(QUIZ_CORRECT), ANY, PLACE_FIELD_ANSWERS,
     ANSWERS_SOLUTION},
    {BIT(QUIZ_CORRECT) | BIT(QUIZ_ALTERNATIVE), 0, UNNUMBERED, PLACE_FIELD_ANSWERS,
     ANSWERS_CORRECT},
    {BIT(QUIZ_CORRECT) | BIT(QUIZ_ANSWER), BIT(QUIZ_CHOICE), ANY, PLACE_FIELD_ANSWERS,
     ANSWERS_CORRECT},
    {BIT(QUIZ_CORRECT) | BIT(QUIZ_CHOICE), 0, ANY, PLACE_FIELD_ANSWERS, ANSWERS_CORRECT},
    {BIT(QUIZ_ACCEPTED) | BIT(QUIZ_ANSWER), BIT(QUIZ_CORRECT) | BIT(QUIZ_ALTERNATIVE), ANY,
     PLACE_FIELD_ANSWERS, ANSWERS_FURTHER},
    {BIT(QUIZ_ALTERNATIVE) | BIT(QUIZ_ANSWER), BIT(QUIZ_CORRECT), ANY, PLACE_FIELD_ANSWERS,
     ANSWERS_FURTHER},
    {BIT(QUIZ_ALTERNATIVE) | BIT(QUIZ_SOLUTION), 0, ANY, PLACE_FIELD_ANSWERS, ANSWERS_FURTHER},
    {BIT(QUIZ_CHOICE), BIT(QUIZ_ANSWER), ANY, PLACE_FIELD_CHOICE, ANSWERS_PLAIN},
    {BIT(QUIZ_ALTERNATIVE), 0, NUMBERED, PLACE_FIELD_CHOICE, ANSWERS_PLAIN},
    {BIT(QUIZ_WRONG), ANSWER_WORDS, NUMBERED, PLACE_FIELD_WRONG_ANSWER, ANSWERS_PLAIN},
    {BIT(QUIZ_WRONG) | BIT(QUIZ_ANSWER), 0, ANY, PLACE_FIELD_WRONG_ANSWER, ANSWERS_PLAIN},
    {BIT(QUIZ_TOLERANCE), BIT(QUIZ_ANSWER), UNNUMBERED, PLACE_FIELD_TOLERANCE, ANSWERS_PLAIN},
    {BIT(QUIZ_TIP), 0, ANY, PLACE_FIELD_TIP, ANSWERS_PLAIN},
    {BIT(QUIZ_HINT), 0, NUMBERED, PLACE_FIELD_TIP, ANSWERS_PLAIN},
    {BIT(QUIZ_COST) | BIT(QUIZ_TIP), 0, ANY, PLACE_FIELD_TIP_COST, ANSWERS_PLAIN},
    {BIT(QUIZ_COST) | BIT(QUIZ_HINT), 0, ANY, PLACE_FIELD_TIP_COST, ANSWERS_PLAIN},
    {BIT(QUIZ_AFTER), BIT(QUIZ_ANSWER), UNNUMBERED, PLACE_FIELD_AFTER, ANSWERS_PLAIN},
    {BIT(QUIZ_TRIES), BIT(QUIZ_AMOUNT), UNNUMBERED, PLACE_FIELD_TRIES, ANSWERS_PLAIN},
    {BIT(QUIZ_PHOTO), BIT(QUIZ_TASK), UNNUMBERED, PLACE_FIELD_PHOTO, ANSWERS_PLAIN},
    {BIT(QUIZ_PHOTO_TASK), 0, UNNUMBERED, PLACE_FIELD_PHOTO, ANSWERS_PLAIN},
};

bool heading_read_quiz(struct heading *ret_heading, const char *text)
{
    struct quiz_scan scan;
    if (!scan_text(&scan, text, false) && !scan_text(&scan, text, true) &&
        !scan_before_remark(&scan, text))
        return false;
    for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++) {
        if ((scan.words & ~patterns[i].optional) != patterns[i].needed ||
            patterns[i].numbering == (scan.ordinal > 0 ? UNNUMBERED : NUMBERED))
            continue;
        /* "Photo" alone heads the names of files as well. */
        const bool counts = patterns[i].field == PLACE_FIELD_TRIES;
        const bool weak = counts || scan.words == BIT(QUIZ_PHOTO);
        *ret_heading = (struct heading){.field = patterns[i].field,
                                        .certainty = weak ? HEADING_WEAK : HEADING_SURE,
                                        .counts = counts,
                                        .rank = UINT32_MAX,
                                        .role = patterns[i].role,
                                        .ordinal = scan.ordinal,
                                        .lettered = scan.lettered};
        (void)quoted(ret_heading->text, text);
        return true;
    }
    return false;
}
