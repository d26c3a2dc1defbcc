/* tests/sim/lib/game.h -- A differential run: one random hunt on one range, played through both the
 * engine and the model. Every result, receipt, page, board and rank is compared. The first
 * difference is kept in `failure`, and the game can go on. Single-threaded; aborts when out of
 * memory. */
#ifndef CAIRN_TESTS_SIM_LIB_GAME_H
#define CAIRN_TESTS_SIM_LIB_GAME_H

#include "cluster/base/status.h"
#include "cluster/hunt/engine.h"
#include "tests/sim/lib/generate.h"
#include "tests/sim/model/model.h"

#define GAME_START_US     UINT64_C(1790000000000000)
#define GAME_HUNT         3
#define GAME_UPLOADS_MAX  8
#define GAME_VERSIONS_MAX 64 /* with resumes */

/* The grants with `as_of` that added a find, replaced one, or kept a better one. */
struct backdating {
    uint32_t added, replaced, kept;
};

struct game {
    uint64_t seed;
    bool high;                      /* players' seqs reach the end and wrap around */
    bool routed;                    /* the hunt has the keys of generate_routes.h */
    bool questions;                 /* from level 12, also those of generate_questions.h */
    bool photos;                    /* from level 13, also photo treasures */
    bool timed;                     /* from level 14, also those of generate_timer.h */
    bool prizes;                    /* many treasures are prizes, for game_prizes.h */
    uint32_t level;                 /* of the log so far */
    const struct player_id *absent; /* a player who does not act, because they have yet to join */
    struct rng rng;
    uint32_t epoch_ms, players_max;
    struct engine_config config;
    struct engine *engine;
    struct model *model;
    struct generate_players *players;
    struct generate_hunt spec;
    struct definition *versions[GAME_VERSIONS_MAX];
    struct definition *modelled; /* the active version, as the model has derived it */
    uint32_t version_count;
    uint64_t clock_us; /* since GAME_START_US */
    uint64_t last_hlc, log_index, epoch;
    int64_t paused_at_ms; /* 0: no pause is in force */
    uint64_t played, corrected;
    uint64_t shared_times;         /* entries of compared boards that shared a rank by their time */
    struct backdating *backdating; /* NULL: no grant has `as_of` */
    uint32_t returned[TREASURE_NUMBERS_MAX]; /* voided awards */
    uint32_t outcomes[OUTCOME_COUNT];
    char failure[500]; /* "": none */
};

/* The caller sets `seed`, the flags and perhaps `players_max`, and zeroes the rest. */
void game_init(struct game *game);
/* Leaves the counters and `failure`. */
void game_fini(struct game *game);

PRINTF_LIKE(2, 3) void game_fail(struct game *game, const char *format, ...);

void game_raise_level(struct game *game, uint32_t level);

/* Returns the active version, as the engine has it. */
struct definition *game_hunt(const struct game *game);
struct definition *game_draw_version(struct game *game);

/* Activates an upload, which inherits the hunt's pauses. The game takes over the definition. */
void game_activate(struct game *game, struct definition *definition, uint64_t epoch);
/* The same for a version that the engine and the model have each derived in their own way. */
void game_activate_both(struct game *game, struct definition *definition,
                        struct definition *modelled, uint64_t epoch);

/* Begins an entry that takes `stamps` stamps, and returns the first. */
struct moment game_next_moments(struct game *game, uint32_t stamps);

/* Each of these applies one entry. game_play_entry first advances the clock by about `gap_us`, and
 * game_erase returns the id that the player's record then has. */
void game_play_entry(struct game *game, uint64_t gap_us);
void game_claim(struct game *game, const struct action *claim);
void game_play_correction(struct game *game);
void game_correct(struct game *game, struct correction correction);
void game_join(struct game *game, const struct player_id *player, const struct name *division);
struct player_id game_erase(struct game *game, const struct player_id *player);

const struct player_id *game_any_player(struct game *game);

/* These compare what a page says is open and left to find; all that is known of a player; the lists
 * of each prize; the live board; any board of the engine with the model's; and all of these for all
 * players. */
void game_compare_view(struct game *game, const struct player_id *player);
void game_compare_player(struct game *game, const struct player_id *player);
void game_compare_finders(struct game *game);
void game_compare_board(struct game *game);
void game_compare_entries(struct game *game, struct board *board,
                          const struct model_board *expected);
void game_compare_everything(struct game *game);

#endif
