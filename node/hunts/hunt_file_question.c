#include "node/hunts/hunt_file_question.h"

#include <ctype.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/hunts/hunt_file_keys.h"
#include "proto/answer_code.h"

bool hunt_file_is_split_number(const struct tree_node *item)
{
    const struct tree_node *next = item->next;
    if (item->kind != TREE_SCALAR || next == NULL || next->kind != TREE_SCALAR)
        return false;
    const size_t digits = strspn(item->word, "-0123456789");
    return item->plain && item->word[digits] == '\0' && next->plain && next->line == item->line &&
           next->column == item->column + digits + 1 && isdigit((unsigned char)next->word[0]);
}

/* Any scalar is taken as it is written, even in JSON: 1789, 007 and no are all answers. Returns the
 * text, or NULL after reporting an error. */
static const char *read_answer(const struct section *section, const struct tree_node *item,
                               const char *key, const struct name *id, struct code *ret_code)
{
    if (item->kind != TREE_SCALAR || tree_is_null(item) || (tree_is_empty(item) && item->remark)) {
        section_fault(section, item->line, key, fault_not_string__prose());
        return NULL;
    }
    const size_t bytes = strlen(item->word);
    const enum status status = answer_code(ret_code, id, item->word, bytes);
    if (status == STATUS_TOO_LARGE)
        section_fault(section, item->line, key, fault_too_long((int64_t)bytes, ANSWER_BYTES_MAX));
    else if (status != STATUS_OK)
        section_fault(section, item->line, key, fault_empty_answer());
    return status == STATUS_OK ? item->word : NULL;
}

/* A phone sends its choice as an answer, so each must be valid as one. An invalid one stays NULL.
 */
static enum status read_choices(const struct section *section, struct treasure *treasure)
{
    const struct tree_node *list = section_get_list(section, "choices");
    const uint16_t count = section_count(section, list, CHOICES_MAX);
    if (count == 0)
        return STATUS_OK;
    treasure->choices =
        (const char **)definition_array(section->definition, count, sizeof(const char *));
    if (treasure->choices == NULL)
        return STATUS_NO_MEMORY;
    treasure->choice_count = count;
    const struct tree_node *item = list->first;
    for (unsigned i = 0; i < count; i++, item = item->next) {
        struct code code;
        const char *text =
            read_answer(section, item, fault_field("choices[%u]", i).text, &treasure->id, &code);
        if (text == NULL)
            continue;
        treasure->choices[i] = definition_text(section->definition, text, strlen(text));
        if (treasure->choices[i] == NULL)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

/* Replaces an invalid answer, so that the indexes in definition_check's errors match the file, and
 * it reports nothing twice. So it is a choice, or else a number, which a tolerance needs. */
static struct treasure_answer placeholder(const struct treasure *treasure)
{
    const char *choice = treasure->choice_count > 0 ? treasure->choices[0] : NULL;
    struct treasure_answer answer = {.text = choice != NULL ? choice : "1"};
    const enum status status =
        answer_code(&answer.code, &treasure->id, answer.text, strlen(answer.text));
    CHECK(status == STATUS_OK);
    return answer;
}

/* A single answer needs no list. */
static enum status read_answers(const struct section *section, struct treasure *treasure)
{
    const struct tree_node *node = section_find(section, "answers");
    if (node == NULL && !section_has(section, "choices"))
        return STATUS_OK;
    const bool listed = node != NULL && node->kind == TREE_LIST;
    const struct tree_node *item = listed ? node->first : node;
    const uint16_t count = listed && item != NULL ? section_count(section, node, ANSWERS_MAX) : 1;
    treasure->answers = definition_array(section->definition, count, sizeof *treasure->answers);
    if (treasure->answers == NULL)
        return STATUS_NO_MEMORY;
    treasure->answer_count = count;
    if (item == NULL || tree_is_empty(node)) {
        section_fault(section, (node != NULL ? node : section->map)->line, "answers",
                      node != NULL && node->remark ? fault_no_answers__comment()
                                                   : fault_no_answers());
        treasure->answers[0] = placeholder(treasure);
        return STATUS_OK;
    }
    for (unsigned i = 0; i < count; i++, item = item->next) {
        struct treasure_answer *answer = &treasure->answers[i];
        const struct fault_field key = fault_field("answers[%u]", i);
        const char *text = read_answer(section, item, key.text, &treasure->id, &answer->code);
        /* `[1,000]` would accept 1 and 0. Files without `match` stay valid, and get a warning. */
        if (listed && treasure->match != MATCH_TEXT && hunt_file_is_split_number(item))
            section_fault(section, item->line, key.text, fault_answer_split());
        if (text == NULL)
            *answer = placeholder(treasure);
        else
            answer->text = definition_text(section->definition, text, strlen(text));
        if (answer->text == NULL)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

static enum status read_tips(const struct section *section, struct treasure *treasure)
{
    const struct tree_node *list = section_get_list(section, "tips");
    const uint16_t count = section_count(section, list, TIPS_MAX);
    if (count == 0)
        return STATUS_OK;
    treasure->tips = definition_array(section->definition, count, sizeof *treasure->tips);
    if (treasure->tips == NULL)
        return STATUS_NO_MEMORY;
    treasure->tip_count = count;
    enum status status = STATUS_OK;
    const struct tree_node *item = list->first;
    for (uint16_t i = 0; i < count && status == STATUS_OK; i++, item = item->next) {
        struct section tip;
        int64_t cost = 0, delay_ms = 0;
        if (!section_enter_entry(section, list, item, i, &tip))
            continue;
        status = section_copy_text(&tip, "text", TIP_BYTES_MAX, &treasure->tips[i].text);
        (void)section_get_number(&tip, "cost", (struct limits){0, POINTS_MAX}, &cost);
        (void)section_get_number(&tip, "delay_ms", (struct limits){0, TIP_DELAY_MS_MAX}, &delay_ms);
        /* An invalid window has been reported, and is not missing. */
        if (treasure->has_window || !section_has(section, "window"))
            treasure->tips[i].delay_ms = (uint32_t)delay_ms;
        /* The cost is compared with the points only if those are valid. */
        treasure->tips[i].cost = section->points_known ? (uint32_t)cost : 0;
    }
    return status;
}

enum status hunt_file_read_question(const struct section *section, struct treasure *treasure)
{
    enum status status = read_choices(section, treasure);
    if (status == STATUS_OK)
        status = read_answers(section, treasure);
    return status == STATUS_OK ? read_tips(section, treasure) : status;
}
