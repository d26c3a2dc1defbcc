/* node/ctl/team_list.h -- A hunt's teams, and finding one by its name. A team is a player whose
 * token is on several phones, so the list of teams is the list of players. A successful result has
 * no `json`. */
#ifndef CAIRN_NODE_CTL_TEAM_LIST_H
#define CAIRN_NODE_CTL_TEAM_LIST_H

#include "cluster/base/ids.h"
#include "node/ctl/client.h"

struct team_list {
    json_t *definition;
    json_t *players; /* {player, name, own_name, division}, without the banned and the erased */
};

/* Waits for the current epoch's leaderboard. Fails unless the hunt has `join`. The caller zeroes
 * the list first, and releases it in every case. */
struct ctl_answer team_list_read(struct team_list *list, struct ctl *ctl, const char *hunt);
void team_list_fini(struct team_list *list);

/* Anyone can take a name, so one that a player chose does not identify an organiser's team. */
bool team_has_own_name(const json_t *player);
void team_warn_of_own_name(const json_t *player, const char *consequence);

/* Returns how many players have this id, or this name by their own choice or not, and the last. */
size_t team_list_count(const struct team_list *list, const char *name, bool own, json_t **ret_last);

/* The same for at most one player, which is NULL if there is none. Fails if there are several. */
struct ctl_answer team_list_select(const struct team_list *list, const char *name, bool own,
                                   json_t **ret_team);

/* Finds the organiser's team, or else the player who chose the name, with a warning that ends in
 * `consequence`. Fails if there is neither. */
struct ctl_answer team_list_find(const struct team_list *list, const char *name,
                                 const char *consequence, json_t **ret_team);

/* Gives the id that a PLAYER argument stands for: itself, or that of the team with this name. Only
 * a name costs requests. */
struct ctl_answer team_list_resolve(struct ctl *ctl, const char *hunt, const char *word,
                                    char ret_id[PLAYER_TEXT_LENGTH + 1]);

#endif
