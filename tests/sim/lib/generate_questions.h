/* tests/sim/lib/generate_questions.h -- Generator of the hunt keys that need level 12 (kinds of
 * question, tips, skips, `keep_answers` and `lobby`), and of claims that name their treasure. Keys
 * and typed texts come from the model's table (model_questions.h). Single-threaded; aborts when out
 * of memory. */
#ifndef CAIRN_TESTS_SIM_LIB_GENERATE_QUESTIONS_H
#define CAIRN_TESTS_SIM_LIB_GENERATE_QUESTIONS_H

#include "tests/sim/lib/generate.h"

/* Adds some of the keys to a finished hunt, and usually `join`, which grants need. Call it after
 * generate_routes. */
void generate_questions(struct rng *rng, struct definition *definition);

/* Turns most claims on a question into named answers, right or wrong, and some claims on any
 * treasure into tips and skips. It generates those only if the hunt needs level 12. */
void generate_request(const struct definition *definition, const struct treasure *treasure,
                      struct rng *rng, struct action *action);

/* Returns the whole text of an answer that generate_request made for this treasure. */
const char *generate_typed_text(const struct name *id, const struct action *action);

/* Makes the treasure accept `count` consecutive keys of the model's table. */
void generate_answers(struct definition *definition, struct treasure *treasure, uint64_t first,
                      uint16_t count);
/* Makes the claim an answer to the treasure with this id. */
void generate_answer(const struct name *id, const char *text, struct action *action);

#endif
