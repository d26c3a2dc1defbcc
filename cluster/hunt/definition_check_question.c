/* Validation of a treasure's question, and of the help that it offers. */
#include "cluster/hunt/definition_check.h"

#include <string.h>

#include "cluster/hunt/answer_match.h"
#include "cluster/hunt/fault_table.h"
#include "cluster/values/answer_text.h"

#define ITEM(format, index) fault_field(format, (unsigned)(index)).text

/* Returns true if the answers are valid, so that other keys can be compared with them. */
static bool check_answers(const struct definition_position *where, const struct treasure *treasure)
{
    const uint32_t before = where->faults->count;
    if (treasure->answer_count > 0 && code_given(&treasure->code))
        fault_at(where, "answers", fault_answers_and_code());
    if (!check_count(where, "answers", treasure->answer_count, ANSWERS_MAX))
        return false;
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        const struct treasure_answer *answer = &treasure->answers[i];
        if (check_required_text(where, ITEM("answers[%u]", i), answer->text, ANSWER_BYTES_MAX) &&
            !code_is_well_formed(&answer->code))
            fault_at(where, ITEM("answers[%u]", i), fault_inconsistent__answer());
    }
    return where->faults->count == before;
}

/* A claim is judged by what the log holds of its choice, so the choices must differ there. */
static void check_choices_distinct(const struct definition_position *where,
                                   const struct treasure *treasure)
{
    struct answer_text logged[CHOICES_MAX];
    for (uint16_t i = 0; i < treasure->choice_count; i++) {
        answer_text_set(&logged[i], treasure->choices[i], strlen(treasure->choices[i]));
        uint16_t first = 0;
        while (first < i && strncmp(logged[first].text, logged[i].text, CHOICE_DISTINCT_BYTES) != 0)
            first++;
        if (first < i)
            fault_at(where, ITEM("choices[%u]", i),
                     fault_duplicate_choice(first, CHOICE_DISTINCT_BYTES));
    }
}

static bool is_choice(const struct treasure *treasure, const char *text)
{
    for (uint16_t i = 0; i < treasure->choice_count; i++) {
        if (strcmp(treasure->choices[i], text) == 0)
            return true;
    }
    return false;
}

static void check_choices(const struct definition_position *where, const struct treasure *treasure,
                          bool answers_valid)
{
    if (treasure->match != MATCH_TEXT)
        fault_at(where, "match", fault_conflicting_key("choices"));
    if (treasure->choice_count < CHOICES_MIN)
        fault_at(where, "choices", fault_too_few_choices(CHOICES_MIN));
    if (!check_count(where, "choices", treasure->choice_count, CHOICES_MAX))
        return;
    bool valid = true;
    for (uint16_t i = 0; i < treasure->choice_count; i++)
        valid &= check_required_text(where, ITEM("choices[%u]", i), treasure->choices[i],
                                     ANSWER_BYTES_MAX);
    if (!valid)
        return;
    check_choices_distinct(where, treasure);
    for (uint16_t i = 0; answers_valid && i < treasure->answer_count; i++) {
        if (!is_choice(treasure, treasure->answers[i].text))
            fault_at(where, ITEM("answers[%u]", i), fault_not_a_choice());
    }
}

static void check_tolerance(const struct definition_position *where,
                            const struct treasure *treasure)
{
    bool has_number = !where->faults->reads_answers;
    for (uint16_t i = 0; i < treasure->answer_count; i++)
        has_number = has_number || answer_read_key(treasure->answers[i].text).number;
    if (!has_number)
        fault_at(where, "tolerance", fault_tolerance_needs_number());
    else if (treasure->match != MATCH_AUTO && treasure->match != MATCH_TYPOS)
        fault_at(where, "tolerance", fault_tolerance_needs_match());
}

static void check_tips(const struct definition_position *where, const struct treasure *treasure)
{
    if (!check_count(where, "tips", treasure->tip_count, TIPS_MAX))
        return;
    for (uint16_t i = 0; i < treasure->tip_count; i++) {
        (void)check_required_text(where, ITEM("tips[%u].text", i), treasure->tips[i].text,
                                  TIP_BYTES_MAX);
        if (treasure->tips[i].cost > treasure->points)
            fault_at(where, ITEM("tips[%u].cost", i), fault_cost_above_points());
        check_range(where, ITEM("tips[%u].delay_ms", i), treasure->tips[i].delay_ms, 0,
                    TIP_DELAY_MS_MAX);
        if (treasure->tips[i].delay_ms != 0 && !treasure->has_window)
            fault_at(where, ITEM("tips[%u].delay_ms", i), fault_needs_key("window"));
    }
}

/* A skipped or failed treasure is held at once, but a prize only after settlement. So a prize
 * cannot have the keys that let a player skip or fail it. */
static void check_combinations(const struct definition_position *where,
                               const struct treasure *treasure)
{
    const struct {
        const char *path;
        bool set, needs_answers, allows_supply;
    } keys[] = {
        {"choices", treasure->choice_count > 0, .needs_answers = true},
        {"match", treasure->match != MATCH_TEXT, .needs_answers = true, .allows_supply = true},
        {"tries", treasure->tries > 0, .needs_answers = !treasure->photo},
        {"wrong_cost", treasure->wrong_cost > 0, .needs_answers = true, .allows_supply = true},
        {"skip", treasure->skip, .needs_answers = false},
    };
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (keys[i].set && keys[i].needs_answers && treasure->answer_count == 0)
            fault_at(where, keys[i].path, fault_needs_key("answers"));
        else if (keys[i].set && !keys[i].allows_supply && treasure->supply > 0)
            fault_at(where, keys[i].path, fault_not_for_prizes());
    }
}

void check_question(const struct definition_position *where, const struct treasure *treasure)
{
    const bool answers_valid = check_answers(where, treasure);
    if (treasure->choice_count > 0)
        check_choices(where, treasure, answers_valid);
    if (treasure->tolerance != 0 && answers_valid)
        check_tolerance(where, treasure);
    check_tips(where, treasure);
    check_combinations(where, treasure);
}
