/* The `teams remove` command. The ban takes a team off the leaderboards, and the erasure removes
 * its name. That comes last, because it changes the id: until then, a failed command can be
 * repeated. */
#include <stdio.h>
#include <string.h>

#include "cluster/hunt/route_starts.h"
#include "node/ctl/amend.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"

static json_t *starts_of(const json_t *definition)
{
    return json_object_get(json_object_get(definition, "route"), "starts");
}

/* Deletes the player's entry, which may be under their hashed id. Returns true if there was one. */
static bool delete_start(json_t *definition, const char *player)
{
    struct player_id id;
    char hashed[PLAYER_TEXT_LENGTH + 1];
    if (player_id_parse(&id, player, strlen(player)) != STATUS_OK)
        return false;
    id = route_starts_hashed_id(&id);
    player_id_format(hashed, &id);
    const bool by_id = json_object_del(starts_of(definition), player) == 0;
    const bool by_hash = json_object_del(starts_of(definition), hashed) == 0;
    if (json_object_size(starts_of(definition)) == 0)
        (void)json_object_del(json_object_get(definition, "route"), "starts");
    return by_id || by_hash;
}

static const char *without_start(json_t *definition, const void *player)
{
    (void)delete_start(definition, player);
    return NULL;
}

/* Publishes a version only if the team has a start. */
static struct ctl_answer drop_start(struct ctl *ctl, const char *hunt, const char *player)
{
    const struct ctl_answer current =
        ctl_get_at(ctl, "/v1/hunts/{}", (const char *const[]){hunt, NULL});
    if (!current.ok || !delete_start(current.json, player))
        return current;
    json_decref(current.json);
    const struct ctl_answer answer = ctl_amend(ctl, hunt, without_start, player);
    if (answer.ok)
        (void)fputs("Published the hunt without the team's entry in route.starts. Remove it from "
                    "your hunt file too.\n",
                    stderr);
    return answer;
}

static void show_removed(const json_t *object)
{
    print_clean(stdout, print_text(object, "player"));
    (void)puts(" is removed");
}

int ctl_remove_team(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const char *hunt = arguments->words[0], *player = arguments->words[1];
    struct ctl_answer answer = ctl_confirm_erasure(ctl, arguments, "Remove this team");
    if (answer.ok)
        answer = ctl_ban_player(ctl, arguments);
    if (!answer.ok)
        return ctl_finish(ctl, &answer, show_removed);
    json_decref(answer.json);
    answer = drop_start(ctl, hunt, player);
    if (answer.ok) {
        json_decref(answer.json);
        answer = ctl_erase_player(ctl, arguments->words);
    }
    const int code = ctl_finish(ctl, &answer, show_removed);
    if (code != 0)
        (void)fprintf(
            stderr, "The team is banned. To finish, repeat the command with its id, %s.\n", player);
    return code;
}
