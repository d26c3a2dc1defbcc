/* The `codes` command: lists a hunt's codes, generates new ones into a hunt file, or prints cards.
 * The file and the cards go to stdout, and messages to stderr. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/base/plural.h"
#include "node/ctl/code_sheet.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"

static int fail(const struct ctl *ctl, const char *detail)
{
    const struct ctl_answer answer = ctl_problem(detail);
    ctl_print_error(ctl, &answer, NULL);
    json_decref(answer.json);
    return 1;
}

/* Returns true if `id` is in a list such as "gate,frog". NULL matches every id. */
static bool is_named(const char *names, const char *id)
{
    const size_t length = strlen(id);
    while (names != NULL && *names != '\0') {
        const size_t next = strcspn(names, ",");
        if (next == length && memcmp(names, id, length) == 0)
            return true;
        names += next + (names[next] == ',');
    }
    return names == NULL;
}

static size_t count_coded(const json_t *hunt)
{
    const json_t *treasures = json_object_get(hunt, "treasures");
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(treasures); i++)
        count += json_object_get(json_array_get(treasures, i), "code") != NULL;
    return count;
}

/* --- New codes -------------------------------------------------------------------------------- */

/* Returns the first name in a list such as "gate,frog" that is no treasure's id, or NULL. The name
 * ends at the next comma. */
static const char *first_unknown(const json_t *hunt, const char *names)
{
    const json_t *treasures = json_object_get(hunt, "treasures");
    while (names != NULL && *names != '\0') {
        const size_t length = strcspn(names, ",");
        bool known = false;
        for (size_t i = 0; i < json_array_size(treasures) && !known; i++) {
            const char *id = print_text(json_array_get(treasures, i), "id");
            known = strlen(id) == length && memcmp(names, id, length) == 0;
        }
        if (!known)
            return names;
        names += length + (names[length] == ',');
    }
    return NULL;
}

static int fail_unknown(const struct ctl *ctl, const char *name)
{
    json_t *detail = json_sprintf("the hunt has no treasure `%.*s`", (int)strcspn(name, ","), name);
    const int code =
        fail(ctl, detail != NULL ? json_string_value(detail) : "the hunt has no such treasure");
    json_decref(detail);
    return code;
}

/* Generates codes for the named treasures that have no code, answers or photo task. Returns false
 * if out of memory. */
static bool draw_codes(json_t *hunt, const char *names, unsigned *ret_drawn)
{
    json_t *treasures = json_object_get(hunt, "treasures");
    for (size_t i = 0; i < json_array_size(treasures); i++) {
        json_t *treasure = json_array_get(treasures, i);
        char code[DRAWN_CODE_LENGTH + 1];
        const char *id = print_text(treasure, "id");
        if (!is_named(names, id))
            continue;
        const char *why = json_object_get(treasure, "code") != NULL          ? "has one already"
                          : json_object_get(treasure, "answers") != NULL     ? "has answers already"
                          : json_is_true(json_object_get(treasure, "photo")) ? "asks for a photo"
                                                                             : NULL;
        if (why != NULL) {
            if (names != NULL) {
                print_clean(stderr, id);
                (void)fprintf(stderr, " gets no new code, because it %s.\n", why);
            }
            continue;
        }
        code_generate(code);
        if (json_object_set_new(treasure, "code", json_string(code)) != 0)
            return false;
        (*ret_drawn)++;
    }
    return true;
}

/* Prints the hunt as a file, without the members that only a response has. */
static int write_file(const struct ctl *ctl, json_t *hunt, const char *names)
{
    static const char *const answered[] = {"version", "active_from_epoch", "play",
                                           "paused_since_ms", "message"};
    const char *unknown = first_unknown(hunt, names);
    if (unknown != NULL)
        return fail_unknown(ctl, unknown);
    unsigned drawn = 0;
    if (!draw_codes(hunt, names, &drawn))
        return fail(ctl, "out of memory");
    for (size_t i = 0; i < sizeof answered / sizeof answered[0]; i++)
        (void)json_object_del(hunt, answered[i]);
    (void)fprintf(stderr,
                  "%u new code%s. Review the file, then run: cairnctl hunts put FILE.json\n", drawn,
                  PLURAL(drawn));
    if (ctl->json) {
        print_json(hunt);
        return 0;
    }
    print_hunt_file(hunt);
    return 0;
}

/* --- Listing and cards ------------------------------------------------------------------------ */

/* Returns true if every player sees the treasure's title from the start. */
static bool is_public(const json_t *hunt, const json_t *treasure)
{
    const json_t *route = json_object_get(hunt, "route"), *id = json_object_get(treasure, "id");
    const json_t *stations = json_object_get(route, "stations");
    for (size_t i = 0; i < json_array_size(stations); i++) {
        if (json_equal(json_array_get(stations, i), id))
            return false;
    }
    return !json_equal(json_object_get(route, "last"), id) &&
           json_object_get(treasure, "one_of") == NULL &&
           json_array_size(json_object_get(treasure, "requires")) == 0;
}

/* Returns "start", "finish" or NULL. */
static const char *timer_role_of(const json_t *hunt, const json_t *treasure)
{
    const json_t *timer = json_object_get(hunt, "timer"), *id = json_object_get(treasure, "id");
    if (json_equal(json_object_get(timer, "start"), id))
        return "start";
    return json_equal(json_object_get(timer, "finish"), id) ? "finish" : NULL;
}

/* Any passer-by can read a card, so cards get only public titles. */
static json_t *list_codes(const json_t *hunt, const char *base, bool for_cards)
{
    const json_t *treasures = json_object_get(hunt, "treasures");
    json_t *list = json_array();
    for (size_t i = 0; i < json_array_size(treasures); i++) {
        const json_t *treasure = json_array_get(treasures, i);
        const char *code = print_text(treasure, "code");
        if (code[0] == '\0')
            continue;
        json_t *line = json_pack("{s:s, s:s, s:s*}", "treasure", print_text(treasure, "id"), "code",
                                 code, "timer", timer_role_of(hunt, treasure));
        json_t *title = json_object_get(treasure, "title");
        if (title != NULL && (!for_cards || is_public(hunt, treasure)))
            (void)json_object_set(line, "title", title);
        char *link = base != NULL ? code_link(base, print_text(hunt, "hunt"), 'c', code) : NULL;
        /* /play then asks before it ends the player's game. */
        const char *flag = strcmp(print_text(line, "timer"), "finish") == 0 ? "&finish=1" : "";
        if (link != NULL)
            (void)json_object_set_new(line, "link", json_pack("s+", link, flag));
        free(link);
        (void)json_array_append_new(list, line);
    }
    return list;
}

static int show_list(const struct ctl *ctl, const json_t *hunt, const char *base)
{
    static const char *const heads[] = {"TREASURE", "CODE", "?TIMER", "?TITLE", NULL};
    static const char *const keys[] = {"treasure", "code", "timer", "title"};
    json_t *list = list_codes(hunt, base, base != NULL && !ctl->json);
    const char *failure = NULL;
    if (ctl->json) {
        json_t *object = json_pack("{s:s, s:O}", "hunt", print_text(hunt, "hunt"), "codes", list);
        print_json(object);
        json_decref(object);
    } else if (base != NULL) {
        failure = code_sheet_print(hunt, list, "treasure");
    } else {
        print_table(list, heads, keys);
    }
    json_decref(list);
    return failure != NULL ? fail(ctl, failure) : 0;
}

static int show(const struct ctl *ctl, json_t *hunt, const struct ctl_arguments *arguments)
{
    char base[CODE_BASE_BYTES];
    if (arguments->new_codes)
        return write_file(ctl, hunt, arguments->words[1]);
    if (arguments->url != NULL && !code_read_base(base, arguments->url))
        return fail(ctl, CODE_BASE_REFUSAL);
    if (count_coded(hunt) == 0)
        return fail(ctl, "no treasure has a code; to generate codes, run: cairnctl codes HUNT "
                         "--new > FILE.json");
    return show_list(ctl, hunt, arguments->url != NULL ? base : NULL);
}

int ctl_codes(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer =
        ctl_get_at(ctl, "/v1/hunts/{}", (const char *const[]){arguments->words[0], NULL});
    if (!answer.ok) {
        ctl_print_error(ctl, &answer, NULL);
        json_decref(answer.json);
        return 1;
    }
    const int code = show(ctl, answer.json, arguments);
    json_decref(answer.json);
    return code;
}
