#include "cluster/hunt/question.h"

#include <string.h>

#include "cluster/hunt/answer_match.h"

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

enum question_verdict question_judge(const struct treasure *treasure, const struct action *claim)
{
    if (treasure->choice_count > 0)
        return judge_choice(treasure, &claim->answer);
    const struct answer_rule rule = {.match = treasure->match, .tolerance = treasure->tolerance};
    if (rule.match == MATCH_TEXT || claim->answer.cut)
        return matches_by_code(treasure, &rule, &claim->code) ? ANSWER_RIGHT : ANSWER_WRONG;
    struct normal_answer typed;
    answer_normalise(&typed, claim->answer.text);
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        if (answer_matches_normal(&rule, treasure->answers[i].text, &typed))
            return ANSWER_RIGHT;
    }
    return ANSWER_WRONG;
}
