#include "cluster/hunt/question.h"

#include <string.h>

#include "cluster/hunt/answer_match.h"

/* Every player's page parses the keys, to see whether a question asks for a number. To bound that
 * work, a question with a longer key never does. */
#define NUMBER_KEY_BYTES_MAX 32

static bool is_logged_as(const char *text, const struct answer_text *answer)
{
    struct answer_text logged;
    answer_text_set(&logged, text, strlen(text));
    return answer_text_equal(&logged, answer);
}

static enum question_verdict judge_choice(const struct treasure *treasure,
                                          const struct answer_text *answer)
{
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        if (is_logged_as(treasure->answers[i].text, answer))
            return ANSWER_RIGHT;
    }
    for (uint16_t i = 0; i < treasure->choice_count; i++) {
        if (is_logged_as(treasure->choices[i], answer))
            return ANSWER_WRONG;
    }
    return ANSWER_NO_CHOICE;
}

static bool matches_by_code(const struct treasure *treasure, const struct answer_rule *rule,
                            const struct code *code)
{
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        const struct treasure_answer *key = &treasure->answers[i];
        if (code_hash(&key->code) == code_hash(code) &&
            (rule->match == MATCH_TEXT || answer_code_decides(rule, key->text)))
            return true;
    }
    return false;
}

/* The conditions of question_is_numeric() that need no parsing of the keys. */
static bool may_be_numeric(enum matcher_edition edition, const struct treasure *treasure)
{
    bool may = edition >= MATCHER_SECOND &&
               (treasure->match == MATCH_AUTO || treasure->match == MATCH_TYPOS);
    for (uint16_t i = 0; may && i < treasure->answer_count; i++)
        may = strlen(treasure->answers[i].text) <= NUMBER_KEY_BYTES_MAX;
    return may;
}

bool question_is_numeric(enum matcher_edition edition, const struct treasure *treasure)
{
    bool numeric = may_be_numeric(edition, treasure);
    for (uint16_t i = 0; numeric && i < treasure->answer_count; i++)
        numeric = answer_read_key_in(edition, treasure->answers[i].text).number;
    return numeric;
}

enum question_verdict question_judge(enum matcher_edition edition, const struct treasure *treasure,
                                     const struct action *claim)
{
    if (treasure->choice_count > 0)
        return judge_choice(treasure, &claim->answer);
    if (claim->answer.cut && question_is_numeric(edition, treasure))
        return ANSWER_NO_NUMBER;
    const struct answer_rule rule = {treasure->match, treasure->tolerance, edition};
    if (rule.match == MATCH_TEXT || claim->answer.cut)
        return matches_by_code(treasure, &rule, &claim->code) ? ANSWER_RIGHT : ANSWER_WRONG;
    struct normal_answer typed;
    answer_normalise(&typed, claim->answer.text);
    bool no_number = true;
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        const enum answer_comparison compared =
            answer_compare(&rule, treasure->answers[i].text, &typed);
        if (compared == COMPARED_RIGHT)
            return ANSWER_RIGHT;
        no_number = no_number && compared == COMPARED_NO_NUMBER;
    }
    return no_number && may_be_numeric(edition, treasure) ? ANSWER_NO_NUMBER : ANSWER_WRONG;
}
