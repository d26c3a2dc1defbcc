/* tests/sim/model/model_questions.h -- The model's view of questions: what a treasure offers a
 * player, the wrong answers that are kept, and the texts whose verdicts the model knows. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_QUESTIONS_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_QUESTIONS_H

#include "tests/sim/model/model.h"

struct engine;

/* Returns true if the engine agrees on how the player came to hold their finds, on the value, tips
 * and tries of each treasure that is open on `page`, and on the player's points, decisions, wrong
 * answers and photos. Otherwise `why` names a difference. */
bool model_compare_attempts(const struct model *model, const struct model_reading *reading,
                            const struct engine *engine, const struct player_page *page, char *why,
                            size_t size);

/* The model does not compare texts itself; chaos/rig/judge/matcher.py does. It has a table of keys,
 * each with texts that players type for it. No text matches another key. */
#define MODEL_KEYS       7
#define MODEL_KEY_NUMBER 0 /* the only key that has a tolerance */
#define MODEL_TYPED      8

struct model_key {
    const char *text;
    bool words; /* it is compared as words */
    struct model_typed {
        const char *text;
        unsigned matches;  /* a bit for each enum answer_match that accepts it, unless it is cut */
        int64_t tolerance; /* the least that it needs, in millionths */
        enum { IN_BOTH, IN_FIRST, IN_SECOND } editions; /* in which `matches` holds */
        bool number;                                    /* the second edition reads it as one */
        const char *form; /* an earlier text with the same normal form; NULL: none */
    } typed[MODEL_TYPED];
};
extern const struct model_key MODEL_KEY_TABLE[MODEL_KEYS];

#endif
