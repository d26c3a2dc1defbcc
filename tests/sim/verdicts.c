/* tests/sim/verdicts.c -- Judges typed answers as a node does, from the cut to the comparison, for
 * a matcher in another language to check (tests/chaos/test_matcher.py).
 *
 * It reads records of five texts, each followed by a zero: the edition from 1, `match` as a number,
 * the tolerance in millionths, the key and the typed answer. It prints one letter for each: `r` for
 * right, `w` for wrong, `n` for not a number, or `-` if a node would reject either text. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/question.h"
#include "proto/answer_code.h"

enum { EDITION, MATCH, TOLERANCE, KEY, TYPED, FIELDS };

static char judge(char *const fields[FIELDS])
{
    struct treasure_answer key = {.text = fields[KEY]};
    const struct treasure treasure = {.id = {"quiz"},
                                      .match = (enum answer_match)strtol(fields[MATCH], NULL, 10),
                                      .tolerance = strtoll(fields[TOLERANCE], NULL, 10),
                                      .answers = &key,
                                      .answer_count = 1};
    struct action claim = {.kind = ACTION_CLAIM, .request = REQUEST_ANSWER};
    if (answer_code(&key.code, &treasure.id, key.text, strlen(key.text)) != STATUS_OK ||
        answer_code(&claim.code, &treasure.id, fields[TYPED], strlen(fields[TYPED])) != STATUS_OK)
        return '-';
    answer_text_set(&claim.answer, fields[TYPED], strlen(fields[TYPED]));
    const enum matcher_edition edition = (enum matcher_edition)(fields[EDITION][0] - '1');
    static const char letters[] = {
        [ANSWER_RIGHT] = 'r', [ANSWER_WRONG] = 'w', [ANSWER_NO_NUMBER] = 'n'};
    return letters[question_judge(edition, &treasure, &claim)];
}

int main(void)
{
    char *fields[FIELDS] = {0};
    size_t capacities[FIELDS] = {0};
    for (size_t at = 0; getdelim(&fields[at], &capacities[at], '\0', stdin) > 0;
         at = (at + 1) % FIELDS) {
        if (at == TYPED)
            (void)putchar(judge(fields));
    }
    for (size_t at = 0; at < FIELDS; at++)
        free(fields[at]);
    return 0;
}
