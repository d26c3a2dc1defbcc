/* tests/sim/world/world_noisy.h -- A noisy neighbour (G14). world_noisy.c runs the phase and sends
 * the requests, world_greedy.h has the attacks of one hunt on everything that hunts share, and
 * world_noisy_honest.c the operations of another hunt, none of which may fail. */
#ifndef CAIRN_TESTS_SIM_WORLD_WORLD_NOISY_H
#define CAIRN_TESTS_SIM_WORLD_WORLD_NOISY_H

#include "tests/sim/world/world_calls.h"

/* The greedy hunt's players, who fill its quota. */
#define BANNED         2
#define RUSHERS        16
#define GREEDY_PLAYERS (2 + BANNED + RUSHERS)
/* A second greedy hunt, which could fill a range with its players, and with their finds. */
#define HOARDER_PLAYERS   2000
#define HOARDER_TREASURES 400
/* Further greedy organisers, enough to exceed their joint share of requests and of numbers. */
#define ACCOMPLICES 28

/* The kinds of request, each with its own tally. */
enum operation {
    HONEST_PUBLISH,
    HONEST_MESSAGE,
    HONEST_PICTURE,
    HONEST_JOIN,
    HONEST_CLAIM,
    HONEST_PRIZE,
    HONEST_REACT,
    HONEST_BAN,
    HONEST_ADJUST,
    HONEST_ERASE,
    HONEST_QUERY,
    GREEDY,
    OPERATIONS,
};

enum sender { BY_ORGANISER, BY_ADMIN };

struct tally {
    const char *name;
    /* The errors that are allowed, mostly as status_name() or outcome_name() has them; or NULL. */
    const char *refusal;
    uint32_t waiting, accepted, refused;
    enum event_kind kind;    /* of the last request */
    struct action action;    /* likewise */
    uint32_t retry_after_ms; /* of the last refusal */
};

/* The players whom the next honest operations in a range need. */
struct honest_players {
    struct player_id active, banned, erased;
};

struct noisy {
    struct world *world;
    struct rng *rng;
    struct tally tallies[OPERATIONS];
    /* The present attack is on this range, and through this node. */
    uint32_t range;
    struct node *entry;

    struct played_hunt *honest;
    struct honest_players honest_players[WORLD_RANGES_MAX];
    uint32_t serial; /* makes titles, messages and pictures differ */
    char text[16];   /* the last of those */

    struct played_hunt *greedy, *hoarder, *accomplices[ACCOMPLICES];
    uint32_t quota;          /* of `greedy` */
    struct player_id finder; /* alone in their range */
    struct player_id erased, banned[BANNED], rushers[RUSHERS];
    uint32_t seq;

    bool watches_work;
    struct judged_answers {
        uint32_t at_tick, now;
    } judged[WORLD_NODES_MAX];
};

/* These send a request, and do not wait for the reply. As in the routes, a correction goes to the
 * leader of the player's range, and a change of a hunt to that of the system group. */
void noisy_send(struct noisy *noisy, enum operation operation, struct node *node,
                struct cluster_event event);
void noisy_join(struct noisy *noisy, enum operation operation, struct node *node,
                const struct played_hunt *hunt, const struct player_id *player);
/* Returns the id that replaces the player's. */
struct player_id noisy_erase(struct noisy *noisy, enum operation operation, struct node *node,
                             const struct played_hunt *hunt, const struct player_id *player);
void noisy_correct(struct noisy *noisy, enum operation operation, enum sender sender,
                   struct correction correction);
void noisy_list_players(struct noisy *noisy, enum operation operation, struct node *node,
                        const struct played_hunt *hunt);

/* Changes of a hunt. noisy_publish frees the definition. */
void noisy_publish(struct noisy *noisy, enum operation operation, enum sender sender,
                   struct definition *definition);
void noisy_command(struct noisy *noisy, enum operation operation, enum sender sender,
                   struct hunt_command command);
struct hunt_command noisy_new_message(struct noisy *noisy, const struct played_hunt *hunt);
struct hunt_command noisy_new_picture(struct noisy *noisy, const struct played_hunt *hunt,
                                      uint32_t bytes);

/* Advances the world until every request has its reply. */
void noisy_await(struct noisy *noisy);

/* Returns a hunt with a new title that an organiser with this quota may publish. It has reactions,
 * and the treasures of clients_plain_hunt(). */
struct definition *noisy_definition(struct noisy *noisy, const char *name, uint32_t quota,
                                    uint16_t treasures);
struct action noisy_claim(const struct played_hunt *hunt, const struct player_id *player,
                          uint32_t seq, uint16_t treasure);
struct action noisy_reaction(const struct played_hunt *hunt, const struct player_id *player,
                             uint32_t seq, const struct player_id *to);
struct node *noisy_any_node(struct noisy *noisy);
uint32_t noisy_range_of(const struct noisy *noisy, const struct player_id *player);

/* Restarts all nodes, with this cap on the backlog. */
void noisy_restart(struct noisy *noisy, uint32_t backlog_bytes);

/* world_noisy_honest.c */
struct definition *honest_definition(struct noisy *noisy);
void honest_begin(struct noisy *noisy);
/* Send every honest operation at once, to the range and the node that are under attack, and await
 * all replies, the greedy ones included. The hunt is changed by its organiser, or by `sender`. */
void honest_round(struct noisy *noisy);
void honest_round_by(struct noisy *noisy, enum sender sender);
/* Likewise, but only a ban and an erasure, and the joins that replace those players. */
void honest_remove_players(struct noisy *noisy);

/* world_greedy.c */
void greedy_run(struct noisy *noisy);

#endif
