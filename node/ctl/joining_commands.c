/* The `close-joining` and `reopen-joining` commands, which change `join.closed`. */
#include <stdio.h>

#include "node/ctl/amend.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"

static const char *change_joining(json_t *definition, const void *closed)
{
    json_t *join = json_object_get(definition, "join");
    if (join == NULL)
        return "the hunt has no `join`, so players cannot register for it";
    if (*(const bool *)closed)
        (void)json_object_set_new(join, "closed", json_true());
    else
        (void)json_object_del(join, "closed");
    return NULL;
}

static void show_joining(const json_t *answer)
{
    const bool closed = json_is_true(json_object_get(answer, "join_closed"));
    print_clean(stdout, print_text(answer, "hunt"));
    (void)printf(": joining is %s in version %lld\n", closed ? "closed" : "open",
                 print_integer(answer, "version"));
    if (closed)
        (void)puts("Add `closed: true` to `join` in your hunt file, or publishing it reopens "
                   "joining.");
    ctl_warn_missing(answer);
}

static int set_closed(struct ctl *ctl, const struct ctl_arguments *arguments, bool closed)
{
    struct ctl_answer answer = ctl_amend(ctl, arguments->words[0], change_joining, &closed);
    if (answer.ok) {
        /* The warning that joining reopens is for those who did not mean it. */
        (void)json_object_del(answer.json, "notes");
        (void)json_object_set_new(answer.json, "join_closed", json_boolean(closed));
    }
    return ctl_finish(ctl, &answer, show_joining);
}

int ctl_close_joining(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return set_closed(ctl, arguments, true);
}

int ctl_reopen_joining(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return set_closed(ctl, arguments, false);
}
