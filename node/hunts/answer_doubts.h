/* node/hunts/answer_doubts.h -- Signs that an accepted answer is not what the organiser meant. The
 * dry run and the importer both warn of them. Texts are valid UTF-8. Any thread. */
#ifndef CAIRN_NODE_HUNTS_ANSWER_DOUBTS_H
#define CAIRN_NODE_HUNTS_ANSWER_DOUBTS_H

#include "cluster/hunt/definition.h"

/* Returns true if the text looks like several answers: `8, eight`, `oak / oak tree`, `oak or elm`
 * or `12 (twelve)`, but not `1,000`, `1/2` or `AC/DC`. */
bool answer_has_alternatives(const char *text);

/* Returns the value of a word such as "three" or "Zwölf", up to twenty; otherwise -1. */
int answer_number_word(const char *text);

/* Returns true if the treasure, which must be valid, would accept the text as an answer. So its
 * title or id gives the answer away. Accepts NULL. */
bool answer_is_accepted(enum matcher_edition edition, const struct treasure *treasure,
                        const char *text);

#endif
