/* tests/sim/model/model.h -- The reference model: an independent, deliberately simple
 * implementation of the hunt rules, against which the engine and whole clusters are checked.
 *
 * It is fed each range's committed log in order (ranges may be interleaved freely), and judges
 * every action by docs/hunts.md ("How an action is judged"): nine rules, of which the first that
 * applies decides. It shares no code with the engine, and uses growing lists, linear searches,
 * qsort and wide integers. Every judged action is kept. It is meant for tens of thousands of
 * actions, not for speed, and aborts when out of memory.
 *
 * A geo distance may be off by 0.5 % of the radius. Within that tolerance several results are
 * valid, and the model continues from the engine's if it is one of them. Flat hunts are exact.
 *
 * The model does not choose the winners of limited treasures. The model_settle_* functions apply
 * the contents of a SETTLE.
 *
 * Single-threaded and deterministic. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"
#include "cluster/values/correction.h"
#include "cluster/values/result.h"
#include "tests/sim/model/model_paths.h"

struct global_entry;
struct global_hunt;
struct model;
struct player_page;

struct model *model_new(uint32_t ranges, uint32_t epoch_ms);
void model_free(struct model *model);

/* Makes a range answer `full` once it holds its share of `players`. Off (0) by default, because
 * `full` is not logged. Call it again to raise the limit. */
void model_limit_players(struct model *model, uint32_t players);

/* ---- Time: stamps are 52 bits of microseconds and 12 of counter. */

uint64_t model_epoch_of(uint64_t hlc, uint32_t epoch_ms);

/* Returns the hlc of the first action in an entry of `actions` (at least 1). Action i has base +
 * i. */
uint64_t model_base(uint64_t stamp, uint64_t last_hlc, uint32_t actions, uint32_t epoch_ms);

/* Applies a log entry with `actions` actions: advances the range's last hlc and returns the base.
 * Any other entry (0 actions) takes one stamp. */
uint64_t model_entry(struct model *model, uint32_t range, uint64_t stamp, uint32_t actions);

/* Applies a CLOSE of all epochs up to `epoch`: advances the last hlc at least to the first stamp
 * after them. */
void model_close(struct model *model, uint32_t range, uint64_t stamp, uint64_t epoch);

/* Applies a record's level, which governs that record and all later ones. The level never
 * decreases. */
void model_level(struct model *model, uint32_t range, uint32_t level);

uint64_t model_last_hlc(const struct model *model, uint32_t range);

/* ---- Hunts. */

struct model_version {
    uint32_t range;
    uint16_t hunt;
    uint32_t version;
    uint64_t active_from_epoch;
    bool late;         /* that epoch had already opened in the range */
    uint64_t since_us; /* of a pause */
};

/* Activates a version in a range from the given epoch, until a higher one is active. The definition
 * is copied; its treasures must be numbered. */
void model_version(struct model *model, const struct model_version *version,
                   const struct definition *definition);

/* Applies a logged pause; pauses are numbered. Returns false if it has no effect, because a later
 * pause was already logged or a version that resumes the hunt is active in the range's open
 * epoch. Sets `late` if the hunt has ended since the pause began, and moves its start. */
bool model_pause(struct model *model, struct model_version *pause, uint64_t stamp);

/* Extends a hunt by a pause, according to the phase in which that began (LEVEL_EXTEND_PHASE). */
void model_extend(struct definition *definition, int64_t paused_at_ms, int64_t resumed_ms);
/* Below that level: shifts the times of a version that resumes a hunt, if it says so. */
void model_resume(struct definition *definition, uint64_t active_from_epoch, uint32_t epoch_ms);

/* Returns true if a deleted hunt has been purged from a range. Call model_forget after a settlement
 * to purge it. */
bool model_forgotten(const struct model *model, uint32_t range, uint16_t hunt);
void model_forget(struct model *model, uint32_t range);

/* ---- Actions. */

/* The position of an action in the logs. */
struct model_position {
    uint32_t range;
    uint64_t log_index;
    uint32_t at; /* in its entry, from 0 */
    uint64_t hlc;
    uint64_t uncertainty_us;
};

/* Judges a range's next action. `actual` is the engine's result, or NULL; it only chooses between
 * several valid results (geo). Returns true if there were several, in which case the state may
 * diverge from the engine's unless `actual` was given. The model owns ret_expected's
 * treasure_id. */
bool model_judge(struct model *model, const struct model_position *position,
                 const struct action *action, const struct result *actual,
                 struct result *ret_expected);

/* Returns true if the results are equal; otherwise `why` names the first field that differs. A NULL
 * treasure_id in `actual` is not compared, since it is valid for only one turn. */
bool model_compare_result(const struct result *expected, const struct result *actual, char *why,
                          size_t size);

/* Returns true if the result correctly rejects a seq that the player may not use yet. Such an
 * action is not logged. The logs must have been applied up to the result's hlc. */
bool model_refuses_seq(const struct model *model, const struct action *action,
                       const struct result *given);

const struct model_paths *model_path_counts(const struct model *model);

enum model_receipt {
    MODEL_RECEIPT_NEVER, /* the seq was never judged: 404 */
    MODEL_RECEIPT_KEPT,
    MODEL_RECEIPT_GONE, /* rejected, and has left the window: 410 */
    MODEL_RECEIPT_GAP,  /* never judged, but below a full window: 404 or 410 */
};

/* Looks up the current receipt, as a retry would return it. */
enum model_receipt model_receipt(const struct model *model, uint16_t hunt,
                                 const struct player_id *player, uint32_t seq,
                                 struct result *ret_receipt);

/* ---- Applying the parts of a SETTLE. */

/* Sets the cluster-wide number of awards of a treasure, as known to this range. */
void model_settle_awarded(struct model *model, uint32_t range, uint16_t hunt, uint16_t treasure,
                          uint32_t awarded);

/* Sets the number of voided awards, as known to this range. */
void model_settle_returned(struct model *model, uint32_t range, uint16_t hunt, uint16_t treasure,
                           uint32_t returned);

struct model_ruling {
    uint16_t hunt;
    struct player_id player;
    uint32_t seq; /* of a claim that is pending */
    bool won;
    uint64_t final_epoch;   /* the epoch that settled it */
    uint64_t applied_epoch; /* of the SETTLE; the points count from this epoch */
};
void model_settle_claim(struct model *model, const struct model_ruling *ruling);

/* Returns false, and drops the reactions, if there is no such player. */
bool model_settle_reactions(struct model *model, uint16_t hunt, const struct player_id *player,
                            const struct emoji *emoji, uint32_t count);

/* Marks the reactions sent from this range up to `epoch` as delivered. */
void model_settle_through(struct model *model, uint32_t range, uint64_t epoch);

/* ---- Player commands. Each is logged in the player's range and takes effect from its epoch. */

struct model_player_command {
    uint32_t range;
    uint16_t hunt;
    struct player_id player;
    uint64_t epoch, hlc;
};

/* Sets the player's name, or clears it if `bytes` is 0. Creates the player if necessary. */
void model_name(struct model *model, const struct model_player_command *command, const char *name,
                size_t bytes);

/* Returns true if players can no longer join or name themselves, because the hunt has ended. */
bool model_roster_closed(const struct model *model, const struct model_player_command *command);

/* Sets the name at the player's own request, unless they are banned, the name is locked or the
 * roster is closed. */
void model_name_self(struct model *model, const struct model_player_command *command,
                     const char *name, size_t bytes);

/* Bans the range's players who joined in the period, in order of joining. Returns their number. */
uint32_t model_ban_joined(struct model *model, const struct model_player_command *command,
                          const struct ban_joined *ban);

/* Returns how many of the player's claims with a code, or without one, found nothing. */
uint32_t model_misses(const struct model *model, uint16_t hunt, const struct player_id *player,
                      bool with_code);

/* Gives back the range's unused join slots, up to a quota of `slots`. */
void model_return(struct model *model, uint32_t range, uint16_t hunt, uint32_t slots);
/* Joins the player, unless the range's quota (`slots`) is used up or their key is revoked. A zero
 * byte and a division may follow the name, and then a zero byte and the token's first generation.
 */
void model_enter(struct model *model, const struct model_player_command *command, uint32_t slots,
                 const char *name, size_t bytes);

/* Raises the player's token to this generation, unless it is already later. */
void model_renew(struct model *model, const struct model_player_command *command,
                 uint16_t generation);

/* Returns true if the player had a token of this generation or a later one. */
bool model_had_token(const struct model *model, uint16_t hunt, const struct player_id *player,
                     uint16_t generation);

/* Replaces the player's id with `other`. Does nothing while they have a pending claim. */
void model_erase(struct model *model, const struct model_player_command *command,
                 const struct player_id *other);

/* Return the player's current name ("" if none), and whether they ever had a given name. */
const char *model_called(const struct model *model, uint16_t hunt, const struct player_id *player);
bool model_was_called(const struct model *model, uint16_t hunt, const struct player_id *player,
                      const char *name);
/* Returns the names that the player was given, in order from index 0; NULL after the last. */
const char *model_name_at(const struct model *model, uint16_t hunt, const struct player_id *player,
                          uint32_t index);

/* ---- Corrections. */

struct model_corrected {
    enum status status; /* NOT_FOUND includes a claim that is no longer kept */
    uint16_t returned;  /* the limited treasure whose award can be won again, or TREASURE_NONE */
    uint32_t seq;       /* of the find that a grant or a repair has added or met; 0: none */
    bool granted;       /* it has added one, or a pending claim */
    bool passed_on;     /* as of a lost or a sold-out claim */
    bool replaced;      /* and has voided a find for it */
    bool repaired;      /* a repair has changed something */
};

/* `position` has the first of the correction's stamps. A grant with `as_of` takes two, and a repair
 * three. */
struct model_corrected model_correct(struct model *model, const struct correction *correction,
                                     const struct model_position *position);

/* Uses up the seq that a grant or a repair would take, without a find. For what-if replay. */
void model_reserve_seq(struct model *model, const struct correction *grant,
                       const struct model_position *position);

/* ---- Players. */

/* Treasure numbers, ascending. */
struct model_set {
    uint16_t count;
    uint16_t numbers[TREASURE_NUMBERS_MAX];
};

struct model_page {
    bool banned;
    int64_t score;
    uint64_t score_hlc; /* of the last claim that scored, or a finisher's seconds; 0: none */
    uint32_t range;
    uint32_t last_seq;
    uint16_t generation; /* of the token; 0: none */
    uint64_t reactions;  /* delivered */
    struct model_set found, pending, won, lost;
    struct model_set still_lost; /* and neither found, pending nor won since */
};

/* Returns false if the player has no record in this hunt. */
bool model_player(const struct model *model, uint16_t hunt, const struct player_id *player,
                  struct model_page *ret_page);

/* A read of a player's page, in a range whose open epoch is `epoch`. */
struct model_reading {
    uint32_t range;
    uint16_t hunt;
    struct player_id player;
    uint64_t epoch, t_us;
};

/* Returns true if the page is right about what is open, locked, upcoming, missed and left, and
 * about the timer; otherwise `why` has both versions. The player may be unknown. */
bool model_compare_view(const struct model *model, const struct model_reading *reading,
                        const struct player_page *actual, char *why, size_t size);

/* Return the key by which a player's stations and members are ordered, and the player's order as
 * indexes into the route's stations. */
uint64_t model_route_key(const struct player_id *player, const char *name);
void model_route_order(const struct hunt_route *route, const struct player_id *player,
                       uint32_t ret_order[STATIONS_MAX]);

/* Counts the players whose seqs have wrapped around. */
uint32_t model_wrapped_count(const struct model *model);
uint64_t model_reactions(const struct model *model, uint16_t hunt, const struct player_id *player,
                         const struct emoji *emoji);

/* All player records, numbered from 0 in order of creation. */
uint32_t model_records(const struct model *model);
void model_record_at(const struct model *model, uint32_t at, uint16_t *ret_hunt,
                     struct player_id *ret_player);

/* ---- Boards: as of the end of an epoch that every range's log has passed. */

struct model_board_entry {
    uint64_t rank;
    struct player_id player;
    uint32_t range;
    int64_t score;
    uint64_t hlc;
    const char *name, *division; /* at the end of the epoch; owned by the model */
    uint32_t division_rank;      /* 0 without a division */
};

struct model_board {
    uint64_t epoch;
    uint64_t players; /* with a record, and not banned */
    uint32_t count;
    struct model_board_entry entries[BOARD_TOP];
};

void model_board(const struct model *model, uint16_t hunt, uint64_t epoch,
                 struct model_board *ret_board);

/* Returns true if an entry of a node's board is the expected one in all its fields. */
bool model_same_entry(const struct model_board_entry *expected, const struct global_hunt *hunt,
                      const struct global_entry *actual);

/* Gets the score of a record (model_record_at) on that board. Returns false if the board excludes
 * the player. */
bool model_score_at(const struct model *model, uint32_t at, uint64_t epoch, int64_t *ret_score);

/* Returns 1 + the number of players with a higher score. If ties go to the first to reach a score,
 * the listed players with the same score count too: for a listed player those who were first, and
 * for any other all of them. Returns 0 if the player had no record yet or was banned. */
uint64_t model_rank(const struct model *model, uint16_t hunt, uint64_t epoch,
                    const struct player_id *player);

#endif
