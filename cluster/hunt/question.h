/* cluster/hunt/question.h -- A treasure's question: the verdict on a typed answer or a choice, and
 * the tries that a player has. The engine compares answers itself, so that it can count tries. */
#ifndef CAIRN_CLUSTER_HUNT_QUESTION_H
#define CAIRN_CLUSTER_HUNT_QUESTION_H

#include <stdint.h>

#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"

/* Returns true if only a named claim can answer the question. A code must not, because a client
 * could compute the code of each guess, and try them all for free. */
static inline bool question_needs_name(const struct treasure *treasure)
{
    return treasure->match != MATCH_TEXT || treasure->choice_count > 0 || treasure->tries > 0 ||
           treasure->wrong_cost > 0;
}

/* Returns the number of tries; 0: unlimited. */
static inline uint32_t question_tries(const struct treasure *treasure)
{
    const bool single = treasure->choice_count > 0 && treasure->wrong_cost == 0;
    return treasure->tries > 0 ? treasure->tries : single;
}

/* The same, after `wrong` wrong answers. An open question always has one left, also after a void or
 * an edit. */
static inline uint32_t question_tries_left(const struct treasure *treasure, uint32_t wrong)
{
    const uint32_t tries = question_tries(treasure);
    return wrong < tries ? tries - wrong : tries > 0;
}

/* Returns true if its wrong answers are stored. */
static inline bool question_keeps_wrong(const struct definition *definition,
                                        const struct treasure *treasure)
{
    return definition->keep_answers || question_tries(treasure) > 0 || treasure->wrong_cost > 0;
}

/* Returns true if the question asks for a number, so that any other answer is ANSWER_NO_NUMBER. */
bool question_is_numeric(enum matcher_edition edition, const struct treasure *treasure);

enum question_verdict {
    ANSWER_RIGHT,
    ANSWER_WRONG,
    ANSWER_NO_CHOICE, /* from an old page, or queued before an edit: it costs nothing */
    ANSWER_NO_NUMBER, /* it costs nothing either, and cannot be right whatever the keys are */
};

/* The claim must be a REQUEST_ANSWER that names the treasure. */
enum question_verdict question_judge(enum matcher_edition edition, const struct treasure *treasure,
                                     const struct action *claim);

#endif
