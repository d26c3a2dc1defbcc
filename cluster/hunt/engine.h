/* cluster/hunt/engine.h -- The game engine of one range: its players, their finds, receipts and
 * boards, and the judging of actions. ranges/range_state.h drives it from the range's log.
 *
 * Everything here is replicated state: it depends only on the sequence of calls, and uses integer
 * arithmetic. Capacities are limits that can rise (engine_capacity.h); memory is allocated as it is
 * needed (list.h). Not thread-safe.
 *
 * A uint16_t `hunt` or `treasure` is a number that the system group assigned to that name. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_H
#define CAIRN_CLUSTER_HUNT_ENGINE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/intern.h"
#include "cluster/base/status.h"
#include "cluster/hunt/board.h"
#include "cluster/hunt/definition.h"
#include "cluster/hunt/timer.h"
#include "cluster/values/action.h"
#include "cluster/values/correction.h"
#include "cluster/values/join_report.h"
#include "cluster/values/result.h"

struct engine_config {
    uint32_t range;
    uint32_t players_max;  /* (hunt, player) pairs that this range may hold */
    uint32_t receipts_max; /* accepted claims that this range may hold */
    uint32_t epoch_ms;
    uint64_t index_secret; /* per-process hash key (players.h); not replicated */
};

struct engine;

/* Returns NULL if out of memory. */
struct engine *engine_new(const struct engine_config *config);
void engine_free(struct engine *engine);

/* Makes the hunts that are learned from now on share their immutable data through this pool. */
void engine_share(struct engine *engine, struct intern_pool *pool);

/* Registers the names and numbers of a new version's treasures, so that receipts can always name
 * them. The definition is not retained. Returns STATUS_INVALID if `hunt` is not below HUNTS_MAX or
 * a treasure number is too high or duplicated, STATUS_CONFLICT if a number belongs to another name,
 * or STATUS_NO_MEMORY. Nothing changes on failure. */
MUST_USE enum status engine_learn(struct engine *engine, uint16_t hunt,
                                  const struct definition *definition);

/* Activates this version from the start of `epoch`, learning it first if necessary. The caller owns
 * the definition, and must keep it alive while it is active. Fails like engine_learn, and with
 * STATUS_INVALID for version 0 or epoch UINT64_MAX; the previous version then stays active. */
MUST_USE enum status engine_activate(struct engine *engine, uint16_t hunt, uint32_t version,
                                     const struct definition *definition, uint64_t epoch);

/* Records the first epoch of each of a learned definition's treasures, in its order, unless an
 * earlier one is known. They must be below UINT64_MAX. Can return STATUS_NO_MEMORY. */
MUST_USE enum status engine_date_treasures(struct engine *engine, uint16_t hunt,
                                           const struct definition *definition,
                                           const uint64_t *first_epochs);

/* Returns true if activating the definition would change or remove a supply. */
bool engine_changes_supply(const struct engine *engine, uint16_t hunt,
                           const struct definition *definition);

/* Ends the hunt permanently: it has no active version from here on. */
void engine_end(struct engine *engine, uint16_t hunt);

/* Frees everything except the names that the engine has returned. Only engine_free may follow. */
void engine_strip(struct engine *engine);

/* Raises the engine's level (values/record.h). On reaching LEVEL_DECISIONS, earlier settlements are
 * added as decisions, with stamps after `last_hlc`. Returns the last stamp used. */
uint64_t engine_raise(struct engine *engine, uint32_t level, uint64_t last_hlc, uint64_t log_index);

/* The time and log position of an action. */
struct moment {
    uint64_t hlc;
    uint64_t epoch;
    uint64_t log_index;
    uint32_t uncertainty_us;
    uint32_t level;  /* the level at which it is judged (values/record.h) */
    uint64_t paused; /* bit mask of paused hunts */
    /* From LEVEL_PROMPT_CLOSING, by hunt: the newest version that is logged but not active yet,
     * whose closing time applies already. The list and its elements may be NULL. */
    const struct definition *const *waiting;
    int64_t paused_at_ms; /* for a correction or a page: when its hunt's pause began; 0: none */
    bool roster_closed;   /* for a player command: its hunt has ended (LEVEL_CLOSED_ROSTER) */
};
static_assert(HUNTS_MAX <= 64, "a bit for each hunt");

static inline bool moment_pauses(const struct moment *moment, uint16_t hunt)
{
    return (moment->paused >> hunt & 1) != 0;
}

static inline const struct definition *moment_waiting(const struct moment *moment, uint16_t hunt)
{
    return moment->waiting != NULL ? moment->waiting[hunt] : NULL;
}

/* Judges the actions of one log entry in order (docs/hunts.md#how-an-action-is-judged), updates the
 * state, and fills `results` completely. The n-th action is stamped moment->hlc + n, all in the
 * same epoch; hlc must increase between calls. If the range has no capacity for another player,
 * receipt or attempt, the outcome is `full`. If a reaction does not fit into the open epoch's
 * ledger, it is `unavailable`. Neither changes any state.
 *
 * Cases that the manual does not cover: when a version changes the rate, a player keeps their
 * bucket's units, up to the new maximum; taps in the same microsecond are ordered by hlc; and a
 * treasure's tap pattern is also cleared when the player gets it in another way. */
void engine_judge_all(struct engine *engine, const struct action *actions, uint32_t count,
                      const struct moment *moment, struct result *results);

/* Returns true if the action's seq is too high to be used yet (window_guards) and has no receipt.
 * The leader checks this before proposing, because logged actions are never rejected for it.
 * *ret_result is then `stale`, or `not_open` if no version is active. `moment` is the position up
 * to which the log has been applied. */
MUST_USE bool engine_guards_seq(const struct engine *engine, const struct action *action,
                                const struct moment *moment, struct result *ret_result);

/* Returns the stored result of a judged action, marked as replayed and with the current score.
 * STATUS_NOT_FOUND: it was never judged here. STATUS_TRUNCATED: it may have been judged, but its
 * result has been evicted. */
MUST_USE enum status engine_receipt(const struct engine *engine, uint16_t hunt,
                                    const struct player_id *player, uint32_t seq,
                                    struct result *ret_result);

/* ---- Corrections (LEVEL_CORRECTIONS). */

/* A player's timer, as the API reports it; all zeros if no claim or repair has set it. */
struct engine_timer {
    struct timer_result times; /* while it runs: the start, and the pauses that have ended since */
    uint32_t lag_ms;
    bool known;
    bool cut_off; /* the time has run out before a finish */
};

/* Why a grant, a void or a repair is INVALID. */
enum grant_refusal {
    GRANT_ALLOWED,
    GRANT_NO_JOIN,          /* a back end owns its players' seqs, and can claim for them */
    GRANT_UNKNOWN_TREASURE, /* in the active version */
    GRANT_LIMITED,          /* a prize needs `as_of` or `award` */
    GRANT_UNLIMITED,        /* `award` needs a prize */
    GRANT_NOT_ASSIGNED,     /* the player has, or was assigned, another member of its group */
    GRANT_UNKNOWN_ATTEMPT,  /* `as_of` names nothing to which this grant can be backdated */
    GRANT_BANNED,           /* a prize does not go to a banned or erased player */
    GRANT_SOLD_OUT,         /* no unit is free, as far as this range has settled */
    GRANT_TIMED,            /* a grant of the start or the finish, or a void of the start */
    GRANT_NO_TIMER,         /* a repair, if the active version has none */
    GRANT_FUTURE_TIME,      /* a repair with a time after its own */
    GRANT_REVERSED_TIMES,   /* a repair that leaves the finish before the start */
};

struct engine_corrected {
    /* OK: the correction is in effect, possibly from an earlier request. NOT_FOUND: the player is
     * unknown in the hunt, or never used the seq. TRUNCATED: the action was not accepted, and its
     * result has been evicted. CONFLICT: the key has different points, or the claim gained nothing
     * that could be voided, or a find is granted for a skipped or failed treasure. FULL: the range
     * is full, or the player has ADJUSTMENTS_MAX. TOO_LARGE: an unban needs a join slot, and the
     * quota is used up. Nothing changes on failure. */
    enum status status;
    bool known;            /* the player exists */
    bool range_full;       /* FULL: the range's limit, rather than the player's */
    uint64_t since;        /* BAN: the stamp at which the ban began */
    int64_t score;         /* the current score */
    struct result receipt; /* VOID, GRANT, TIME: the find's current result; outcome NONE: none */
    struct engine_timer timer; /* TIME */
    enum grant_refusal refusal;
};

/* Applies a correction logged at `moment`, which uses correction_stamps() stamps of one epoch. */
void engine_correct(struct engine *engine, const struct correction *correction,
                    const struct moment *moment, struct engine_corrected *ret_corrected);

/* Consumes the seq that a grant would use, without a find, so that an action with that seq is a
 * conflict. It is for the what-if analysis, and not part of any log. */
void engine_reserve_seq(struct engine *engine, uint16_t hunt, const struct player_id *player,
                        const struct moment *moment);

/* Returns the stamp that the attempt named by a grant's `as_of` in `from` has in `to`, or `as_of`
 * if it has none. It is for the what-if analysis, in which the stamps can differ slightly. */
uint64_t engine_translate_as_of(const struct engine *from, const struct engine *to,
                                const struct correction *grant);

/* Returns true if the correction may add a pending claim, and so add to a ledger. */
bool engine_grant_needs_settling(const struct engine *engine, const struct correction *grant);

/* Returns true if the correction is in effect already, so that applying it would store nothing. */
bool engine_correction_in_effect(const struct engine *engine, const struct correction *correction);

/* Returns the stamp of the player's adjustment with this key, or 0 if none is in effect. */
uint64_t engine_adjusted_at(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player, const struct name *key);

/* Bans up to BAN_JOINED_BATCH players, with consecutive stamps from the moment's. It visits a
 * bounded number of records, so the caller repeats it from `next`. */
struct engine_banned {
    enum status status; /* NOT_FOUND: no such hunt. FULL: it stopped, as no correction fits */
    uint32_t count;     /* players who were not banned before */
    uint64_t next;      /* `from` of the next batch; 0: done */
};
struct engine_banned engine_ban_joined(struct engine *engine, uint16_t hunt,
                                       const struct ban_joined *ban, const struct moment *moment);

/* engine_returned counts the awards voided in the open epoch `epoch`, per treasure, sorted by
 * (hunt, treasure), and returns the number of treasures. If `capacity` is less than the number of
 * voided awards, it returns that number instead, and the list is unusable. */
struct engine_returned {
    uint16_t hunt, treasure;
    uint32_t count;
};
uint32_t engine_returned(const struct engine *engine, uint64_t epoch, struct engine_returned *list,
                         uint32_t capacity);

/* ---- Settlement.
 *
 * A claim on a limited treasure is pending, and a reaction undelivered, until its epoch is settled.
 * When an epoch closes, the caller collects the range's ledger (engine_candidates, engine_given)
 * and calls engine_close_epoch, before activating another version. engine_settle later applies the
 * cluster-wide result. */

/* A pending claim that may win. */
struct engine_claim {
    uint16_t hunt, treasure;
    uint32_t supply; /* of the treasure in this epoch */
    struct player_id player;
    uint32_t seq;
    uint32_t uncertainty_us; /* of the clock that stamped it */
    uint64_t hlc;
    uint64_t log_index;
};

/* Lists the open epoch's pending claims that may win, sorted by (hunt, treasure, hlc). For each
 * treasure these are the first `supply - awarded` claims in log order, as far as this range knows;
 * later ones cannot win. From LEVEL_CORRECTIONS they are the first `supply`, because the range may
 * learn late of voided awards, and from LEVEL_SUPPLY_TABLES all, because it may learn late of a
 * higher supply. Returns their number; writes nothing if it exceeds `capacity`. Linear in the
 * number of pending claims. */
uint32_t engine_candidates(const struct engine *engine, uint64_t epoch, struct engine_claim *claims,
                           uint32_t capacity);

/* Gets the pending claim with this stamp. Returns false if there is none. */
bool engine_find_pending(const struct engine *engine, uint64_t hlc, struct engine_claim *ret_claim);

/* The total of one emoji for one recipient. */
struct engine_reaction {
    uint16_t hunt;
    struct player_id to;
    struct emoji emoji;
    uint32_t count;
};

/* Lists the reactions given in the open epoch, sorted by (hunt, recipient, emoji). Returns their
 * number; writes nothing if it exceeds `capacity`. */
uint32_t engine_given(const struct engine *engine, struct engine_reaction *reactions,
                      uint32_t capacity);

/* Whether the action may add to a ledger: a reaction, or a claim at a limited treasure, that is not
 * a retry of one with a stored result. */
bool engine_needs_settling(const struct engine *engine, const struct action *action);

/* Closes the open epoch: further reactions belong to a later one. */
void engine_close_epoch(struct engine *engine);

struct engine_awarded {
    uint16_t hunt, treasure;
    uint32_t awarded;  /* cluster-wide total */
    uint32_t returned; /* of these, voided and available again */
};

/* A claim of this range that has won. */
struct engine_winner {
    uint16_t hunt, treasure;
    uint32_t rank; /* from 1, cluster-wide */
    struct player_id player;
    uint32_t seq;
    uint32_t uncertainty_us;
};

/* This range's share of the settlement of all epochs up to `through`. */
struct engine_settlement {
    uint64_t through;
    uint64_t final_epoch; /* the range's open epoch, from which boards count the awards */
    uint32_t awarded_count, winner_count, reaction_count;
    const struct engine_awarded *awarded;
    const struct engine_winner *winners;
    const struct engine_reaction *reactions; /* for players of this range */
    uint64_t settled_digest;
    /* From LEVEL_DECISIONS, each decided claim uses one stamp, starting at `hlc`. */
    uint64_t hlc, log_index;
};

/* Returns the number of claims that a settlement up to `through` would decide. */
uint32_t engine_undecided(const struct engine *engine, uint64_t through);

/* Applies a settlement. The listed claims win, and score the points computed when they were judged.
 * All other pending claims up to `through` lose, and their players may try again. Reactions are
 * delivered to known players, and dropped otherwise. Items that match no hunt, treasure or pending
 * claim of this range, or whose `awarded` is below the known value, are only counted in the tally.
 * Returns STATUS_INVALID, changing nothing, if `through` is already settled or still open. */
MUST_USE enum status engine_settle(struct engine *engine,
                                   const struct engine_settlement *settlement);

/* Returns false if no epoch is settled; otherwise sets *ret_epoch to the last settled one. */
bool engine_settled_through(const struct engine *engine, uint64_t *ret_epoch);
uint64_t engine_settled_digest(const struct engine *engine);

/* For a treasure number: the units awarded cluster-wide in settled epochs, the active version's
 * supply, and the remainder. 0 if it is unlimited or not in that version. */
uint32_t engine_awarded(const struct engine *engine, uint16_t hunt, uint16_t treasure);
uint32_t engine_supply(const struct engine *engine, uint16_t hunt, uint16_t treasure);
uint32_t engine_left(const struct engine *engine, uint16_t hunt, uint16_t treasure);

/* Returns how many of a treasure's awards were voided in settled epochs, cluster-wide. */
uint32_t engine_voided(const struct engine *engine, uint16_t hunt, uint16_t treasure);

/* Lists all treasures with awards in settled epochs, sorted by (hunt, treasure). Returns their
 * number; writes nothing if it exceeds `capacity`. */
uint32_t engine_awarded_list(const struct engine *engine, struct engine_awarded *list,
                             uint32_t capacity);

/* Caps the count of a treasure's returned awards, for a recovery that has lost voids. */
void engine_limit_returned(struct engine *engine, uint16_t hunt, uint16_t treasure,
                           uint32_t returned);

/* Returns the first epoch in which the hunt had an active version here, or UINT64_MAX. */
uint64_t engine_first_epoch(const struct engine *engine, uint16_t hunt);

/* Returns the first epoch in which a treasure was active, as far as this range knows, or 0. */
uint64_t engine_treasure_first_epoch(const struct engine *engine, uint16_t hunt, uint16_t treasure);

uint32_t engine_pending(const struct engine *engine);
/* Returns true if the hunt has a pending claim that was made in this epoch. */
bool engine_has_pending(const struct engine *engine, uint16_t hunt, uint64_t epoch);

/* Settlement counters since this process created the engine. For metrics; not replicated. */
struct engine_tally {
    uint64_t won, lost;
    uint64_t reactions_delivered, reactions_dropped;
    uint64_t ignored; /* winners and award counts that match nothing here */
};
const struct engine_tally *engine_tally(const struct engine *engine);

/* ---- Names. */

/* Sets a player's name at the stamp `hlc`; "" removes it. Naming an unknown player creates them
 * with score 0. STATUS_NOT_FOUND: no such hunt. STATUS_FULL: no capacity for another player.
 * STATUS_INVALID: the player was erased. From LEVEL_FAIR_PLAY, removing a name locks it against
 * engine_name_self, and setting one unlocks it. */
MUST_USE enum status engine_name_player(struct engine *engine, uint16_t hunt,
                                        const struct player_id *player,
                                        const struct player_name *name, uint64_t hlc);

/* A player sets their own name (LEVEL_FAIR_PLAY). STATUS_CONFLICT: there is no such player any
 * more. STATUS_FORBIDDEN: they are banned. STATUS_LOCKED: the name is locked. STATUS_INVALID: as
 * above. */
MUST_USE enum status engine_name_self(struct engine *engine, uint16_t hunt,
                                      const struct player_id *player,
                                      const struct player_name *name);

/* Returns false, and sets *ret_name to "", if the player has no name. */
bool engine_name(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                 struct player_name *ret_name);

/* The number of this range's players who have a name, and a name by player slot. */
uint32_t engine_named(const struct engine *engine);
bool engine_name_at(const struct engine *engine, uint32_t slot, struct player_name *ret_name);

/* ---- Divisions (LEVEL_DIVISIONS). The engine stores a division's id like a name, and does not
 * know which ones the hunt has. "" is none. */

/* STATUS_NOT_FOUND: no such player. */
MUST_USE enum status engine_set_division(struct engine *engine, uint16_t hunt,
                                         const struct player_id *player,
                                         const struct name *division, uint64_t hlc);

/* Returns true if any player of this range has one. */
bool engine_has_divisions(const struct engine *engine);
struct name engine_division_at(const struct engine *engine, uint32_t slot);
struct name engine_division(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player);

/* ---- Player tokens (LEVEL_TOKENS; proto/player_token.h). A player joins ("enters") with a random
 * key from their phone, and gets a first token. Replacing it also invalidates the key. */

struct engine_entry {
    struct player_name name; /* used if the player has none, and may set one; "": none */
    struct name division;    /* used at the first join only; "": none */
    bool own;                /* the player has requested it, and so chosen the name */
    bool closed;             /* only a player who has joined gets their token, and no name is set */
    uint32_t slots;          /* the limit on engine_join_slots_used() */
    uint16_t first_generation; /* of the token that the key gives; 0 means 1 */
    uint64_t hlc;
};

/* Idempotent. STATUS_CONFLICT: the key has been invalidated, by a new token or an erasure.
 * STATUS_TOO_LARGE: the quota is used up. STATUS_FULL: no capacity for another player.
 * STATUS_ENDED: it is `closed`. STATUS_NOT_FOUND: no such hunt. */
MUST_USE enum status engine_enter_player(struct engine *engine, uint16_t hunt,
                                         const struct player_id *player,
                                         const struct engine_entry *entry);

/* Returns the generation at which keys join a run, from LEVEL_FIRST_TOKENS. A key gives the same
 * player in every run, and a team's code depends on nothing else but the generation. So each run
 * begins at one of its own, or replaced codes would work again. */
uint16_t engine_first_generation(uint64_t instance);

/* Returns true if joining would fail with STATUS_CONFLICT, which is permanent. */
bool engine_key_revoked(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                        uint16_t first_generation);

/* Raises the token's generation to at least `generation`. STATUS_NOT_FOUND: no such player. */
MUST_USE enum status engine_renew_token(struct engine *engine, uint16_t hunt,
                                        const struct player_id *player, uint16_t generation);

/* Returns 0 if the player has no token. */
uint16_t engine_generation(const struct engine *engine, uint16_t hunt,
                           const struct player_id *player);

enum token_state {
    TOKEN_VALID,
    TOKEN_REVOKED,
    TOKEN_UNKNOWN, /* invalid, unless this replica has missed its issue */
};

/* Generation 0 stands for a request without a token, and is valid. */
enum token_state engine_token_state(const struct engine *engine, uint16_t hunt,
                                    const struct player_id *id, uint16_t generation);

/* Notes that the player's own token has read their page, in seconds since 1970. This is local to
 * the replica: it is in no snapshot or digest, and no rule reads it. */
void engine_note_seen(struct engine *engine, uint16_t hunt, const struct player_id *player,
                      uint32_t now_s);

/* This range's use of a hunt's `join.max`. The counts only grow, and `acquired` - `released` is
 * the number of players who have a token and are neither banned nor erased. */
struct engine_join_counts {
    uint32_t entered;  /* players who have, or had, a token */
    uint32_t acquired; /* those, plus one for each unban */
    uint32_t released;
    uint32_t returned; /* unused join slots that the range has given back */
};
struct engine_join_counts engine_join_counts(const struct engine *engine, uint16_t hunt);
struct join_report engine_join_report(const struct engine *engine, uint16_t hunt, bool reuse);

/* Returns the count that the `slots` of a join, an unban and a return are compared with. */
uint32_t engine_join_slots_used(const struct engine *engine, uint16_t hunt);

/* Gives back join slots until `slots` are used, so a repetition changes nothing. */
void engine_return_join_slots(struct engine *engine, uint16_t hunt, uint32_t slots);

/* Returns the seq that the player's next action must exceed. */
uint32_t engine_last_seq(const struct engine *engine, uint16_t hunt,
                         const struct player_id *player);

/* ---- Erasure. */

/* Anonymises a player: replaces their id with `other` and removes their name and the texts of
 * their answers. Their history stays, so no other rank, receipt or award changes. The old id then
 * counts as a new player. `other` is random, so if it already exists, this is a retry and succeeds.
 * STATUS_NOT_FOUND: no such player. STATUS_CONFLICT: the player has a pending claim, which the
 * ledgers list under the old id.
 *
 * From LEVEL_ERASURE_EVENTS it is recorded as an event, with the first 16 bytes of the SHA-256 of
 * the old id's text, in hex. Those who know that id can then find their own copies, and the id
 * cannot join again. STATUS_FULL: it does not fit (corrections.h). */
MUST_USE enum status engine_erase_player(struct engine *engine, uint16_t hunt,
                                         const struct player_id *player,
                                         const struct player_id *other,
                                         const struct moment *moment);

/* Returns true if a player with this id was erased from the hunt at LEVEL_ERASURE_EVENTS. */
bool engine_was_erased(const struct engine *engine, uint16_t hunt, const struct player_id *player);

/* Returns true if this is the id that an erasure gave to a player. */
bool engine_is_replacement(const struct engine *engine, uint16_t hunt,
                           const struct player_id *player);

/* Sets the pseudonym (tag) that an erased player keeps in the proof of winners, whose entries must
 * not change (LEVEL_TOKENS). A tag is permanent, and a tagged player cannot be named again. */
void engine_tag_player(struct engine *engine, uint16_t hunt, const struct player_id *player,
                       const struct player_id *tag);
/* Returns false if the player has no tag. */
bool engine_player_tag(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                       struct player_id *ret_tag);

/* ---- Reading. */

/* A player's progress, as the API reports it. `found`, `pending`, `won` and `lost` hold distinct
 * treasure numbers, ascending. One that was lost but has since become pending or won is not in
 * `lost`. */
struct player_page {
    /* Treasures that the player can still find, now or later; a `one_of` group counts once. Those
     * that would count but are sold out are in `sold_out`. */
    uint16_t remaining, sold_out;
    uint16_t missed; /* unheld, and their windows have ended */
    /* When the next windows open, of unheld treasures whose prerequisites are met; ascending. */
    uint16_t upcoming_count;
    int64_t upcoming_ms[UPCOMING_MAX];
    struct engine_timer timer;
    bool known;
    bool banned;
    int64_t score;
    uint64_t score_hlc; /* as in struct board_entry; 0: none */
    uint32_t last_seq;  /* the player's next seq must be higher */
    uint32_t reactions; /* emoji received and delivered */
    bool corrected;     /* they have had a correction */
    uint16_t found_count, pending_count, won_count, lost_count, open_count, locked_count;
    uint16_t found[TREASURE_NUMBERS_MAX], pending[TREASURE_NUMBERS_MAX];
    uint16_t won[TREASURE_NUMBERS_MAX], lost[TREASURE_NUMBERS_MAX];
    /* Indexes into the active definition, not treasure numbers. A locked treasure would be open,
     * but needs unlock_reactions - reactions more reactions. */
    uint16_t open[TREASURES_MAX], locked[TREASURES_MAX];
    uint8_t how[TREASURE_NUMBERS_MAX]; /* by the number of a found treasure: enum how */
    struct page_treasure {
        uint8_t step; /* its position in the player's route, from 1; 0: not on the route */
        uint8_t tips; /* revealed, if the player holds it */
        bool other;   /* its `one_of` group gives the player another member */
    } treasures[TREASURES_MAX]; /* by index into the active definition */
};

/* Fills the page (43 KB) as of `moment`. While the hunt is open, a treasure is open if its
 * `requires` and `unlock` are met, the player neither holds it nor has a pending claim on it, and
 * its window, if any, is open. With a timer, only the start is open until it is found or closed,
 * and none after the finish or the cut-off. An unknown player gets an empty page with the treasures
 * open to a newcomer. */
void engine_player(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                   const struct moment *moment, struct player_page *ret_page);

/* The points of a find or a win. */
struct engine_earned {
    uint16_t treasure;
    uint32_t points;
};

/* Lists up to `capacity` of the player's finds and wins that have points and are not voided,
 * highest seq first. Returns their number. */
uint32_t engine_earned(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                       struct engine_earned *list, uint32_t capacity);

/* What a treasure offers one player. */
struct engine_offer {
    uint32_t points;      /* after decay and the costs of their attempts */
    uint32_t tips;        /* revealed; an edit may have removed some of them */
    uint32_t tries_left;  /* 0: unlimited, or for a photo treasure none */
    bool rejected;        /* a photo of theirs was rejected, so they may skip it */
    int64_t drop_ms;      /* when `points` next fall, within the window; 0: never */
    uint32_t drop_points; /* by how much */
};

/* Returns the offer, at the stamp `hlc`, of the treasure at `index` in the active definition; all
 * zeros if there is none. */
struct engine_offer engine_offer(const struct engine *engine, uint16_t hunt,
                                 const struct player_id *player, uint16_t index, uint64_t hlc);

/* engine_reactions lists how many of each emoji a player has received, sorted by emoji, and returns
 * the number of kinds. Two cases count only in the player's total: emoji beyond RECEIVED_KINDS_MAX
 * over all of the hunt's versions, and a player's new kinds once the range holds four per player on
 * average or, from LEVEL_HUNT_SHARES, the hunt has its share of those (base/share.h). */
#define RECEIVED_KINDS_MAX 64
struct engine_received {
    struct emoji emoji;
    uint32_t count;
};
uint32_t engine_reactions(const struct engine *engine, uint16_t hunt,
                          const struct player_id *player,
                          struct engine_received list[RECEIVED_KINDS_MAX]);

/* engine_awards lists this range's awards after a position, sorted by (treasure, rank); {0, 0}
 * precedes all. It returns their number, at most `capacity`. Awards are kept permanently. */
struct engine_award {
    uint16_t treasure;
    uint32_t rank;
    struct player_id player;
    uint32_t seq;
    uint32_t uncertainty_us;
    uint64_t hlc;
    uint64_t log_index;
    uint64_t epoch; /* of the claim */
    bool voided;    /* by a correction */
    bool banned;    /* the player is banned */
    bool tagged;    /* the player was erased, and `tag` represents them */
    struct player_id tag;
};
struct engine_award_position {
    uint16_t treasure;
    uint32_t rank;
};
uint32_t engine_awards(const struct engine *engine, uint16_t hunt,
                       struct engine_award_position after, struct engine_award *list,
                       uint32_t capacity);

/* Returns the highest rank of the treasure that this range won with a claim up to the end of
 * `epoch`, or 0. Linear in this range's awards of the treasure. */
uint32_t engine_awarded_through(const struct engine *engine, uint16_t hunt, uint16_t treasure,
                                uint64_t epoch);

/* Returns the player's current board entry; false if they are unknown or banned. */
bool engine_board_entry(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                        struct board_entry *ret_entry);

/* engine_neighbours lists this range's players, with or without points, who rank closest to the
 * entry `centre`, which may be another range's: at most `limit` on each side, in board order. The
 * caller provides both lists, with `limit` entries each. A player exactly at `centre` is in
 * neither. Repeated queries use an index (engine_rank.h), so their cost does not grow with the
 * number of players. */
struct engine_neighbours {
    uint32_t limit;
    uint32_t above_count, below_count;
    struct board_entry *above, *below;
};
void engine_neighbours(const struct engine *engine, uint16_t hunt, const struct board_entry *centre,
                       struct engine_neighbours *neighbours);

/* Returns a player's score as the boards counted it before `before`, the first stamp of an epoch.
 * Awards count from the epoch in which they became final. Returns 0 for an unknown player. */
int64_t engine_score_before(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player, uint64_t before);

/* Returns true if the boards before `before`, the first stamp of an epoch, include the player: one
 * of their actions had been judged, and they were not banned. */
bool engine_known_before(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                         uint64_t before);

/* Fills a player's page as of `before`, the first stamp of an epoch. It lists no open treasure. */
void engine_player_before(const struct engine *engine, uint16_t hunt,
                          const struct player_id *player, uint64_t before,
                          struct player_page *ret_page);

/* Undoes in `receipt` a void made at or after `before`. */
void engine_receipt_before(const struct engine *engine, uint16_t hunt, uint64_t before,
                           struct result *receipt);

/* Returns the active definition and its version, or NULL and 0. */
const struct definition *engine_definition(const struct engine *engine, uint16_t hunt,
                                           uint32_t *ret_version);

/* Returns the name of a treasure in any learned version, or NULL if the number is unknown. */
const char *engine_treasure_id(const struct engine *engine, uint16_t hunt, uint16_t number);

/* Returns the hunt's board, or NULL before its first version is learned. */
struct board *engine_board(struct engine *engine, uint16_t hunt);

/* Returns true if the player is known in this hunt, or there is capacity for another. */
bool engine_has_capacity(const struct engine *engine, uint16_t hunt,
                         const struct player_id *player);

/* Returns the stamp with which the player joined, or UINT64_MAX if they are unknown. */
uint64_t engine_joined(const struct engine *engine, uint16_t hunt, const struct player_id *player);

uint32_t engine_players(const struct engine *engine);
uint32_t engine_players_left(const struct engine *engine);
uint32_t engine_receipts(const struct engine *engine);

/* The current average memory per player, and the memory per accepted claim. Boards, tap patterns,
 * emoji and unsettled data are not included. */
size_t engine_bytes_per_player(const struct engine *engine);
size_t engine_bytes_per_receipt(void);

#endif
