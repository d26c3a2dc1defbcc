#include "tests/sim/lib/generate_questions.h"

#include <string.h>

#include "cluster/base/check.h"
#include "proto/answer_code.h"
#include "tests/sim/lib/generate_routes.h"
#include "tests/sim/model/model_questions.h"

/* --- Hunts ------------------------------------------------------------------------------------ */

static struct code code_of(const struct name *id, const char *text)
{
    struct code code;
    CHECK(answer_code(&code, id, text, strlen(text)) == STATUS_OK);
    return code;
}

void generate_answers(struct definition *definition, struct treasure *treasure, uint64_t first,
                      uint16_t count)
{
    treasure->code = (struct code){0};
    treasure->answer_count = count;
    treasure->answers = generate_array(definition, count, sizeof *treasure->answers);
    for (uint16_t i = 0; i < count; i++) {
        const char *text = MODEL_KEY_TABLE[(first + i) % MODEL_KEYS].text;
        treasure->answers[i] = (struct treasure_answer){text, code_of(&treasure->id, text)};
    }
}

static void draw_choices(struct rng *rng, struct definition *definition, struct treasure *treasure,
                         uint64_t first)
{
    treasure->choice_count = (uint16_t)rng_between(rng, CHOICES_MIN, CHOICES_MAX);
    treasure->choices = generate_array(definition, treasure->choice_count, sizeof(const char *));
    for (uint16_t i = 0; i < treasure->choice_count; i++)
        treasure->choices[i] = MODEL_KEY_TABLE[(first + i) % MODEL_KEYS].text;
}

static void draw_question(struct rng *rng, struct definition *definition, struct treasure *treasure)
{
    const uint64_t first = rng_below(rng, MODEL_KEYS);
    generate_answers(definition, treasure, first, (uint16_t)rng_between(rng, 1, 2));
    if (treasure->supply == 0 && rng_chance(rng, 1, 3))
        draw_choices(rng, definition, treasure, first);
    else
        treasure->match = (enum answer_match)rng_between(rng, MATCH_TEXT, MATCH_EXACT);
    if ((treasure->match == MATCH_AUTO || treasure->match == MATCH_TYPOS) &&
        first == MODEL_KEY_NUMBER)
        treasure->tolerance = rng_chance(rng, 1, 2) ? 249999 : 250000;
    if (treasure->supply == 0 && rng_chance(rng, 1, 3))
        treasure->tries = (uint32_t)rng_between(rng, 1, rng_chance(rng, 1, 4) ? TRIES_MAX : 3);
    if (rng_chance(rng, 1, 3))
        treasure->wrong_cost = (uint32_t)rng_between(rng, 1, 30);
}

static void draw_tips(struct rng *rng, struct definition *definition, struct treasure *treasure)
{
    treasure->tip_count = (uint16_t)rng_between(rng, 1, TIPS_MAX);
    treasure->tips = generate_array(definition, treasure->tip_count, sizeof *treasure->tips);
    for (uint16_t i = 0; i < treasure->tip_count; i++) {
        const uint32_t cost = (uint32_t)rng_between(rng, 0, treasure->points / 2);
        treasure->tips[i] = (struct treasure_tip){.text = "Look up", .cost = cost};
    }
}

void generate_questions(struct rng *rng, struct definition *definition)
{
    definition->keep_answers = rng_chance(rng, 1, 2);
    definition->lobby = !definition->has_opens_at && rng_chance(rng, 1, 12);
    if (rng_chance(rng, 7, 8))
        CHECK(code_set(&definition->join.code, "WELCOME", strlen("WELCOME")) == STATUS_OK);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        if (rng_chance(rng, 2, 3))
            draw_question(rng, definition, treasure);
        if (rng_chance(rng, 1, 2))
            draw_tips(rng, definition, treasure);
        treasure->skip = treasure->supply == 0 && rng_chance(rng, 1, 3);
        if (rng_chance(rng, 1, 4))
            treasure->after = "Well done";
    }
    generate_check(definition);
}

/* --- Claims ----------------------------------------------------------------------------------- */

/* Another version may judge the text by another key, and the model knows only its table. */
static const char *if_known(const char *text)
{
    for (uint32_t i = 0; i < MODEL_KEYS * MODEL_TYPED; i++) {
        if (strcmp(MODEL_KEY_TABLE[i / MODEL_TYPED].typed[i % MODEL_TYPED].text, text) == 0)
            return text;
    }
    return NULL;
}

/* Returns NULL if the claim is to have only its code. */
static const char *draw_text(const struct treasure *treasure, struct rng *rng)
{
    if (treasure->choice_count > 0 && rng_chance(rng, 3, 4))
        return treasure->choices[rng_below(rng, treasure->choice_count)];
    /* Two spellings of one form, which players would rarely both draw from the table. */
    if (treasure->tries != 1 && treasure->choice_count == 0 && rng_chance(rng, 1, 3))
        return rng_chance(rng, 1, 2) ? "Gasse" : "GASSE";
    const struct model_key *key = &MODEL_KEY_TABLE[rng_below(rng, MODEL_KEYS)];
    if (treasure->answer_count > 0 && rng_chance(rng, 2, 3)) {
        const char *accepted = treasure->answers[rng_below(rng, treasure->answer_count)].text;
        key = MODEL_KEY_TABLE;
        while (key < MODEL_KEY_TABLE + MODEL_KEYS && strcmp(key->text, accepted) != 0)
            key++;
        if (key == MODEL_KEY_TABLE + MODEL_KEYS)
            return if_known(accepted); /* from generate_routes */
    }
    return key->typed[rng_below(rng, MODEL_TYPED)].text;
}

void generate_answer(const struct name *id, const char *text, struct action *action)
{
    action->request = REQUEST_ANSWER;
    action->treasure = action_name_hash(id);
    action->code = code_of(id, text);
    answer_text_set(&action->answer, text, strlen(text));
}

static void request_help(const struct treasure *treasure, uint8_t tip, struct action *action)
{
    action->request = tip > 0 ? REQUEST_TIP : REQUEST_SKIP;
    action->tip = tip;
    action->treasure = action_name_hash(&treasure->id);
    action->code = (struct code){0};
    action->placeless = true;
    action->x = action->y = 0;
}

void generate_request(const struct definition *definition, const struct treasure *treasure,
                      struct rng *rng, struct action *action)
{
    const uint64_t dice = rng_below(rng, 100);
    const uint64_t in_vain = definition->keep_answers ? 2 : 0;
    const char *text = NULL;
    if (dice < (treasure->tip_count > 0 ? 30 : in_vain))
        request_help(treasure, (uint8_t)rng_between(rng, 1, dice % 2 == 0 ? 1 : TIPS_MAX), action);
    else if (dice >= 100 - (treasure->skip ? 10 : in_vain))
        request_help(treasure, 0, action);
    else if (rng_chance(rng, treasure->answer_count > 0 ? 19 : 1, 20))
        text = draw_text(treasure, rng);
    if (text != NULL)
        generate_answer(&treasure->id, text, action);
}

static bool was_typed(const struct name *id, const char *text, const struct action *action)
{
    struct action typed = {0};
    generate_answer(id, text, &typed);
    return answer_text_equal(&typed.answer, &action->answer) &&
           strcmp(typed.code.text, action->code.text) == 0;
}

const char *generate_typed_text(const struct name *id, const struct action *action)
{
    for (uint32_t i = 0; i < MODEL_KEYS * MODEL_TYPED && action->answer.cut; i++) {
        const char *text = MODEL_KEY_TABLE[i / MODEL_TYPED].typed[i % MODEL_TYPED].text;
        if (was_typed(id, text, action))
            return text;
    }
    CHECK(!action->answer.cut);
    return action->answer.text;
}
