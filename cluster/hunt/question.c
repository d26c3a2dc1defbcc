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

static bool accepts(const struct treasure *treasure, const struct treasure_answer *key,
                    const struct action *claim)
{
    const struct answer_rule rule = {.match = treasure->match, .tolerance = treasure->tolerance};
    const bool same_code = code_hash(&key->code) == code_hash(&claim->code);
    if (rule.match == MATCH_TEXT)
        return same_code;
    if (claim->answer.cut)
        return same_code && answer_code_decides(&rule, key->text);
    return answer_matches(&rule, key->text, claim->answer.text);
}

enum question_verdict question_judge(const struct treasure *treasure, const struct action *claim)
{
    if (treasure->choice_count > 0)
        return judge_choice(treasure, &claim->answer);
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        if (accepts(treasure, &treasure->answers[i], claim))
            return ANSWER_RIGHT;
    }
    return ANSWER_WRONG;
}
