#include "node/routes/views/wrong_answers.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/hunt/answer_normal.h"
#include "cluster/hunt/question.h"
#include "cluster/hunt/work.h"
#include "node/hunts/display_json.h"
#include "node/routes/codec/cursor.h"
#include "node/routes/request/reply.h"
#include "proto/answer_code.h"

/* Other hunts' files, previews and pictures wait for the same thread, so a page ends with the row
 * that reaches this much work, about 80 ms, and its cursor continues from there. */
#define PAGE_WORK_MAX (16 * (uint64_t)WORK_MAX)

struct wrong_answer_row {
    struct list_line line;
    struct name treasure;
};

struct wrong_answers {
    uint32_t version;    /* the newest that is or will be active; 0: none */
    uint8_t *definition; /* its encoding; NULL if there is none, or no row */
    size_t definition_bytes;
    uint64_t behind_since_ms;
    bool full, more;
    struct list_cursor next;
    uint32_t count;
    struct wrong_answer_row rows[];
};

struct wrong_answers *wrong_answers_new(const struct hunt *hunt, const struct query_reply *reply)
{
    const struct list_answer *list = &reply->list;
    struct wrong_answers *page = malloc(sizeof *page + list->count * sizeof page->rows[0]);
    if (page == NULL)
        return NULL;
    *page = (struct wrong_answers){.behind_since_ms = reply->behind_since_ms,
                                   .full = list->full,
                                   .more = list->more,
                                   .next = {.hunt = hunt->number,
                                            .treasure = LIST_CURSOR_WRONG_ANSWERS,
                                            .epoch = list->epoch,
                                            .position = list->next}};
    for (uint32_t i = 0; i < list->count; i++) {
        const struct list_line *line = &list->lines[i];
        /* The ranges can be ahead of this node's view of the system group. */
        if (line->treasure < hunt->names.count)
            page->rows[page->count++] =
                (struct wrong_answer_row){*line, hunt->names.names[line->treasure]};
    }
    const struct hunt_version *version = hunt_newest_active(hunt);
    page->version = version != NULL ? version->version : 0;
    if (version == NULL || version->definition == NULL || page->count == 0)
        return page;
    page->definition = definition_encoded(version->definition, &page->definition_bytes);
    if (page->definition != NULL)
        return page;
    free(page);
    return NULL;
}

void wrong_answers_free(struct wrong_answers *page)
{
    if (page != NULL)
        free(page->definition);
    free(page);
}

/* Returns the work that it took. `definition` may be NULL. */
static uint32_t write_verdict(struct json_text *text, const struct definition *definition,
                              const struct list_line *line)
{
    const struct treasure *treasure = display_treasure(definition, line->treasure);
    if (definition == NULL || treasure == NULL) {
        json_text_add_string(text, "form", line->answer.text);
        return 0;
    }
    struct normal_answer normal;
    answer_normalise(&normal, line->answer.text);
    json_text_add_string(text, "form",
                         treasure->choice_count > 0 ? line->answer.text : normal.text);

    /* The code of a cut answer is not stored. Without one, it can only match a choice. */
    struct action claim = {.kind = ACTION_CLAIM, .request = REQUEST_ANSWER, .answer = line->answer};
    if (claim.answer.cut || answer_code(&claim.code, &treasure->id, claim.answer.text,
                                        claim.answer.length) != STATUS_OK)
        claim.code = (struct code){0};
    routes_write_flag(text, "right",
                      question_judge(definition->matcher, treasure, &claim) == ANSWER_RIGHT);
    return action_work(definition, &claim, 0);
}

/* Returns the work that it took. */
static uint32_t write_row(struct json_text *text, const struct definition *definition,
                          const struct wrong_answer_row *row)
{
    const struct list_line *line = &row->line;
    json_text_object(text);
    json_text_add_player(text, "player", &line->player);
    routes_write_text(text, "name", line->name.text);
    json_text_add_string(text, "treasure", row->treasure.text);
    json_text_add_string(text, "answer", line->answer.text);
    routes_write_flag(text, "cut", line->answer.cut);
    const uint32_t work = write_verdict(text, definition, line);
    json_text_add_number(text, "time_ms", hlc_us(line->position.hlc) / 1000);
    json_text_add_quoted(text, "hlc", line->position.hlc);
    json_text_object_end(text);
    return work;
}

/* Continues after the first `written` rows. */
static void write_next(struct json_text *text, const struct wrong_answers *page, uint32_t written)
{
    struct list_cursor cursor = page->next;
    if (written < page->count)
        cursor.position = page->rows[written - 1].line.position;
    else if (!page->more)
        return;
    char next[LIST_CURSOR_BYTES];
    list_cursor_format(next, &cursor);
    json_text_add_string(text, "next_cursor", next);
}

void wrong_answers_write(struct json_text *text, const struct wrong_answers *page)
{
    struct definition *definition = NULL;
    if (page->definition != NULL && definition_decode_valid(&definition, page->definition,
                                                            page->definition_bytes) != STATUS_OK) {
        text->failed = true;
        return;
    }
    json_text_object(text);
    json_text_add_number(text, "version", page->version);
    routes_write_behind(text, page->behind_since_ms);
    routes_write_flag(text, "full", page->full);
    json_text_add_array(text, "wrong_answers");
    uint32_t written = 0;
    for (uint64_t work = 0; written < page->count && work < PAGE_WORK_MAX; written++)
        work += write_row(text, definition, &page->rows[written]);
    json_text_array_end(text);
    write_next(text, page, written);
    json_text_object_end(text);
    definition_free(definition);
}
