/* cluster/hunt/engine.h -- The hunts as one range sees them: its players, what they found, their
 * receipts and boards, and the judging of one action.
 *
 * Everything here is replicated state: it follows from the sequence of calls alone, in integer
 * arithmetic. Capacities are fixed when it is made; memory is touched as it fills. Judging
 * allocates nothing. One thread. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_H
#define CAIRN_CLUSTER_HUNT_ENGINE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/hunt/board.h"
#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"
#include "cluster/values/correction.h"
#include "cluster/values/result.h"

struct engine_config {
    uint32_t range;
    uint32_t players_max;  /* (hunt, player) pairs that this range may hold */
    uint32_t receipts_max; /* accepted claims that this range may hold */
    uint32_t epoch_ms;
    uint64_t index_secret; /* of this process (players.h); no replicated state */
};

struct engine;

/* NULL: no memory. */
struct engine *engine_new(const struct engine_config *config);
void engine_free(struct engine *engine);

/* A version of a hunt has become known: the names and numbers of its treasures are entered, so that
 * receipts can always name them. The definition stays the caller's and is only read here.
 * STATUS_INVALID: the hunt is no number below HUNTS_MAX, or a treasure's number is too high or
 * given twice; STATUS_CONFLICT: a number belongs to another name; STATUS_NO_MEMORY. Nothing has
 * changed then. */
MUST_USE enum status engine_learn(struct engine *engine, uint16_t hunt,
                                  const struct definition *definition);

/* From now on (the start of `epoch`) this version judges the hunt's actions; it is learned too, if
 * it has not been. The definition stays the caller's and must outlive its being active. Fails as
 * engine_learn does, and with STATUS_INVALID for version 0 and epoch UINT64_MAX; what was active
 * stays so then. */
MUST_USE enum status engine_activate(struct engine *engine, uint16_t hunt, uint32_t version,
                                     const struct definition *definition, uint64_t epoch);

/* The hunt is over for good: no version of it judges from now on. */
void engine_end(struct engine *engine, uint16_t hunt);

/* All that the engine has but what is of these hunts (a bit for each), in a new one. The old one is
 * good for a snapshot that is being taken, for names that it gave out, and for engine_free. NULL:
 * no memory, and neither is of any use. */
struct engine *engine_delete_hunt(struct engine *engine, uint64_t hunts);

/* Nothing is left of the engine but names that it gave out: it is good for engine_free only. */
void engine_strip(struct engine *engine);

/* The log has come to these rules (values/record.h). What was settled before rules 3 is entered as
 * decisions then, each stamped after `last_hlc`. Returns the last stamp. */
uint64_t engine_raise(struct engine *engine, uint32_t rules, uint64_t last_hlc, uint64_t log_index);

/* When and where an action stands in the log. */
struct moment {
    uint64_t hlc;
    uint64_t epoch;
    uint64_t log_index;
    uint32_t uncertainty_us;
    uint32_t rules;  /* by which it is judged (values/record.h) */
    uint64_t paused; /* a bit for each hunt that is */
};
_Static_assert(HUNTS_MAX <= 64, "a bit for each hunt");

static inline bool moment_pauses(const struct moment *moment, uint16_t hunt)
{
    return (moment->paused >> hunt & 1) != 0;
}

/* Judges the actions of one entry, one after the other, as docs/hunts.md says ("How an action is
 * judged") and changes the state accordingly. The n-th is stamped moment->hlc + n, in the same
 * epoch; calls come with rising hlc. Fills `results` completely. Where the range has no room for
 * one more player, or receipt, the outcome is `full` and nothing changes; where a reaction finds no
 * room in the open epoch's ledger it is `unavailable`, and nothing changes either.
 *
 * Where that is silent: when a version changes the rate, a player's units stay, up to what
 * is full by then; clicks in the same microsecond are ordered by their hlc; the click patterns of a
 * treasure that is his in another way are forgotten too. */
void engine_judge_all(struct engine *engine, const struct action *actions, uint32_t count,
                      const struct moment *moment, struct result *results);

/* Whether the action's seq is one that its player must not use yet (window_guards) and that has no
 * receipt. Whoever puts actions into the log asks first, as nothing in the log is refused for it.
 * True: *ret_result is the answer, which is `stale`, or `not_open` where no version is active;
 * `moment` is how far the log was judged. */
MUST_USE bool engine_guards_seq(const struct engine *engine, const struct action *action,
                                const struct moment *moment, struct result *ret_result);

/* The stored result of a judged action, as it stands now: replayed, with the present score.
 * STATUS_NOT_FOUND: never judged here; STATUS_TRUNCATED: was judged or may have been, and its
 * receipt is not kept any more. */
MUST_USE enum status engine_receipt(const struct engine *engine, uint16_t hunt,
                                    const struct player_id *player, uint32_t seq,
                                    struct result *ret_result);

/* ---- What is done by hand, from rules 3 on. */

struct engine_corrected {
    /* OK: it is so now, whether by this or since before. NOT_FOUND: the hunt does not know the
     * player, or he never used the seq; TRUNCATED: it was no find, and is not kept; CONFLICT: the
     * key has other points, or the claim brought nothing that could be voided; FULL: there is no
     * room, or he has ADJUSTMENTS_MAX. Nothing has changed then. */
    enum status status;
    bool known;            /* the player is */
    bool range_full;       /* FULL: the range has no room left; else the player has too many */
    uint64_t since;        /* BAN: the stamp from which on he is banned */
    int64_t score;         /* his present one */
    struct result receipt; /* VOID: the claim as it stands now; outcome NONE: there is none */
};

/* Does it, as an entry of the log that stands at `moment`. */
void engine_correct(struct engine *engine, const struct correction *correction,
                    const struct moment *moment, struct engine_corrected *ret_corrected);

/* Awards that were voided in this epoch, the open one: each treasure once, by rising (hunt,
 * treasure). Returns how many treasures; when `room` is less than the awards, how many these are:
 * the list is of no use then. */
struct engine_returned {
    uint16_t hunt, treasure;
    uint32_t count;
};
uint32_t engine_returned(const struct engine *engine, uint64_t epoch, struct engine_returned *list,
                         uint32_t capacity);

/* ---- Settling.
 *
 * A claim on a limited treasure is pending until its epoch is settled; a reaction travels until
 * then. When an epoch closes, the caller takes from the engine what the range leaves to be settled
 * (engine_candidates, engine_given) and calls engine_close_epoch, before another version is
 * activated. What was decided for the whole cluster comes back by engine_settle. */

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

/* The pending claims of the open epoch that may win: of each treasure the first `left` in the order
 * of the log, where left = supply - awarded as far as this range knows; later ones cannot. From
 * rules 3 on the first `supply`, as the range may hear late of awards that were voided. By
 * rising (hunt, treasure, hlc). Returns how many there are; when `room` is less, nothing is
 * written. Linear in the claims that are pending. */
uint32_t engine_candidates(const struct engine *engine, uint64_t epoch, struct engine_claim *claims,
                           uint32_t capacity);

/* Reactions for one player, added up. */
struct engine_reaction {
    uint16_t hunt;
    struct player_id to;
    struct emoji emoji;
    uint32_t count;
};

/* The reactions given in the open epoch, by rising (hunt, bytes of the receiver, bytes of the
 * emoji). Returns how many there are; when `room` is less, nothing is written. */
uint32_t engine_given(const struct engine *engine, struct engine_reaction *reactions,
                      uint32_t capacity);

/* Whether the open epoch's ledger takes no further reaction (but for ones like those that it has).
 * The leader then refuses reactions before they reach the log. */
bool engine_ledger_full(const struct engine *engine);

/* Whether the action may add to a ledger: a reaction, or a claim at a limited treasure, that is not
 * a retry of one with a stored result. */
bool engine_needs_settling(const struct engine *engine, const struct action *action);

/* The open epoch is closed: the reactions given from now on belong to a later one. */
void engine_close_epoch(struct engine *engine);

struct engine_awarded {
    uint16_t hunt, treasure;
    uint32_t awarded;  /* in the whole cluster by now */
    uint32_t returned; /* of these, voided since: so many more may win */
};

/* A claim of this range that has won. */
struct engine_winner {
    uint16_t hunt, treasure;
    uint32_t place; /* from 1, in the whole cluster */
    struct player_id player;
    uint32_t seq;
    uint32_t uncertainty_us;
};

/* What is settled of all epochs up to `through`, as this range is to know it. */
struct engine_settlement {
    uint64_t through;
    uint64_t final_epoch; /* the range's open one: boards count the awards from it on */
    uint32_t awarded_count, winner_count, reaction_count;
    const struct engine_awarded *awarded;
    const struct engine_winner *winners;
    const struct engine_reaction *reactions; /* for players of this range */
    uint64_t settled_digest;
    /* From rules 3 on each claim that it decides takes a stamp, from this one up. */
    uint64_t hlc, log_index;
};

/* How many claims a settlement of all epochs up to `through` decides. */
uint32_t engine_undecided(const struct engine *engine, uint64_t through);

/* Settles: claims named have won, and bring the points that they were judged to bring; all other
 * pending ones up to `through` have lost, and their players may try again. Reactions arrive with
 * the players who are known; those for others are dropped. What names no hunt, treasure or pending
 * claim of this range is left out, and an `awarded` below the known one too: tallied, nothing else.
 * STATUS_INVALID: `through` is settled already, or its epoch is not over; nothing has changed. */
MUST_USE enum status engine_settle(struct engine *engine,
                                   const struct engine_settlement *settlement);

/* True, and the epoch through which all are settled; false: none is. */
bool engine_settled_through(const struct engine *engine, uint64_t *ret_epoch);
uint64_t engine_settled_digest(const struct engine *engine);

/* Of a treasure, by number: what settled epochs have awarded in the cluster, what the active
 * version supplies, and what of that is left; 0: it is not limited, or not in that version. */
uint32_t engine_awarded(const struct engine *engine, uint16_t hunt, uint16_t treasure);
uint32_t engine_supply(const struct engine *engine, uint16_t hunt, uint16_t treasure);
uint32_t engine_left(const struct engine *engine, uint16_t hunt, uint16_t treasure);

/* All treasures of which settled epochs have awarded something, by rising (hunt, treasure). Returns
 * how many there are; when `room` is less, nothing is written. */
uint32_t engine_awarded_list(const struct engine *engine, struct engine_awarded *list,
                             uint32_t capacity);

/* For a recovery that has lost voids: only this many of a treasure's awards count as returned. */
void engine_limit_returned(struct engine *engine, uint16_t hunt, uint16_t treasure,
                           uint32_t returned);

/* The first epoch in which a version of the hunt judged here; UINT64_MAX: none has. */
uint64_t engine_first_epoch(const struct engine *engine, uint16_t hunt);

/* Claims that wait for their epoch. */
uint32_t engine_pending(const struct engine *engine);

/* What settling did since this process has the engine; for metrics, no replicated state. */
struct engine_tally {
    uint64_t won, lost;
    uint64_t reactions_delivered, reactions_dropped;
    uint64_t ignored; /* winners and awards that name nothing here */
};
const struct engine_tally *engine_tally(const struct engine *engine);

/* ---- Names. */

/* Names a player from the stamp `hlc` on; "" takes his name away. Who has not played yet is a
 * player by it, with score 0. STATUS_NOT_FOUND: no such hunt; STATUS_FULL: no room for one more
 * player. */
MUST_USE enum status engine_name_player(struct engine *engine, uint16_t hunt,
                                        const struct player_id *player,
                                        const struct player_name *name, uint64_t hlc);

/* False: he has no name, and *ret_name is "". */
bool engine_name(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                 struct player_name *ret_name);

/* How many of this range's players have a name; and the name of one by his number in the range. */
uint32_t engine_named(const struct engine *engine);
bool engine_name_at(const struct engine *engine, uint32_t slot, struct player_name *ret_name);

/* ---- Tokens, from rules 4 on. Players let themselves in with a key that their phone drew, and get
 * the first one for it; who is given another one by hand has lost the key too. */

struct engine_entry {
    struct player_name name; /* for one who has none yet; "": nothing */
    uint32_t places;         /* so many may have entered the hunt here */
    uint64_t hlc;
};

/* Twice is the same as once. STATUS_CONFLICT: his key is worth nothing any more; STATUS_TOO_LARGE:
 * so many have entered; STATUS_FULL: no room for one more player; STATUS_NOT_FOUND: no such hunt.
 */
MUST_USE enum status engine_enter_player(struct engine *engine, uint16_t hunt,
                                         const struct player_id *player,
                                         const struct engine_entry *entry);

/* His token has this generation from now on, or a later one. STATUS_NOT_FOUND: no such player. */
MUST_USE enum status engine_renew_token(struct engine *engine, uint16_t hunt,
                                        const struct player_id *player, uint16_t generation);

/* 0: he has no token. */
uint16_t engine_generation(const struct engine *engine, uint16_t hunt,
                           const struct player_id *player);

/* How many have entered the hunt here. */
uint32_t engine_entered(const struct engine *engine, uint16_t hunt);

/* The seq above which he goes on. */
uint32_t engine_last_seq(const struct engine *engine, uint16_t hunt,
                         const struct player_id *player);

/* ---- Erasing. */

/* Forgets who a player is: what he did stays as it was, with another id and without a name, so
 * nobody else's rank, receipt or award changes. Whoever comes with his old id is new. The other id
 * is drawn by chance for this: where somebody has it, it was done before. STATUS_NOT_FOUND: no such
 * player; STATUS_CONFLICT: a claim of his is pending, and what is to be settled knows him by his
 * old id. */
MUST_USE enum status engine_erase_player(struct engine *engine, uint16_t hunt,
                                         const struct player_id *player,
                                         const struct player_id *other);

/* From rules 4 on: what stands for an erased player where the hunt proves who has won, for that
 * must read as it did before. Whoever has one keeps it, and gets no name any more. */
void engine_tag_player(struct engine *engine, uint16_t hunt, const struct player_id *player,
                       const struct player_id *tag);
/* False: he has none. */
bool engine_player_tag(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                       struct player_id *ret_tag);

/* ---- Reading. */

/* What a player's page shows. The first lists hold treasure numbers, which grow over all versions,
 * each once and in order. A treasure that was lost and is pending or won by now is not in `lost`.
 */
struct player_page {
    bool known;
    bool banned;
    int64_t score;
    uint64_t score_hlc; /* of the last claim that brought points; 0: none */
    uint32_t last_seq;  /* he goes on above it */
    uint32_t reactions; /* emoji received and delivered */
    uint16_t found_count, pending_count, won_count, lost_count, open_count, locked_count;
    uint16_t found[TREASURE_NUMBERS_MAX], pending[TREASURE_NUMBERS_MAX];
    uint16_t won[TREASURE_NUMBERS_MAX], lost[TREASURE_NUMBERS_MAX];
    /* Places in the active definition, not numbers. Locked: open but for reactions that are
     * missing, unlock_reactions - reactions of them. */
    uint16_t open[TREASURES_MAX], locked[TREASURES_MAX];
};

/* Fills the page (36 KB) as it is at a moment, of which `hlc` and `rules` count. Open are, while
 * the hunt is, the treasures whose `requires` and `unlock` are fulfilled, that are neither his nor
 * pending, and whose window, where they have one, is now. An unknown player gets an empty page with
 * what is open to a newcomer. */
void engine_player(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                   const struct moment *moment, struct player_page *ret_page);

/* What the treasure at a place in the active definition brings at the moment `hlc`; 0 also where
 * there is none. */
uint32_t engine_points(const struct engine *engine, uint16_t hunt, uint16_t place, uint64_t hlc);

/* How many of each emoji a player has received, by rising bytes of the emoji. Returns how many
 * kinds. Emoji that the hunt has beyond RECEIVED_KINDS_MAX over all its versions, and a player's
 * further kinds once the range holds four per player on average, are in his total only. */
#define RECEIVED_KINDS_MAX 64
struct engine_received {
    struct emoji emoji;
    uint32_t count;
};
uint32_t engine_reactions(const struct engine *engine, uint16_t hunt,
                          const struct player_id *player,
                          struct engine_received list[RECEIVED_KINDS_MAX]);

/* The claims of this range that have won, kept for ever, by rising (treasure, place): those after
 * a position, where {0, 0} stands before all. Returns how many were written, at most `room`. */
struct engine_award {
    uint16_t treasure;
    uint32_t place;
    struct player_id player;
    uint32_t seq;
    uint32_t uncertainty_us;
    uint64_t hlc;
    uint64_t log_index;
    uint64_t epoch; /* of the claim */
    bool voided;    /* by hand */
    bool banned;    /* the player is */
    bool tagged;    /* he was erased, and this stands for him: */
    struct player_id tag;
};
struct engine_award_position {
    uint16_t treasure;
    uint32_t place;
};
uint32_t engine_awards(const struct engine *engine, uint16_t hunt,
                       struct engine_award_position after, struct engine_award *list,
                       uint32_t capacity);

/* The highest place that a claim of this range has won of a treasure with claims up to the end of
 * `epoch`; 0: none. Linear in this range's awards of the treasure. */
uint32_t engine_awarded_through(const struct engine *engine, uint16_t hunt, uint16_t treasure,
                                uint64_t epoch);

/* Where a player stands now on the hunt's board; false: unknown, or banned. */
bool engine_place(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                  struct board_entry *ret_place);

/* Those of this range's players, whether they have scored or not, who stand nearest to a place on
 * the hunt's board, which may be another range's player's: at most `limit` before it and as many
 * after it, in the board's order. The lists are the caller's, with room for `limit` each. Whoever
 * stands exactly there is in neither. When somebody asks again and again, what it costs does not
 * grow with the players (engine_rank.h). */
struct engine_neighbours {
    uint32_t limit;
    uint32_t above_count, below_count;
    struct board_entry *above, *below;
};
void engine_neighbours(const struct engine *engine, uint16_t hunt, const struct board_entry *place,
                       struct engine_neighbours *neighbours);

/* The score that a player had before the stamp `before`, an epoch's start: what boards of earlier
 * epochs counted. Awards count from the epoch in which they became final. 0 for an unknown
 * player. */
int64_t engine_score_before(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player, uint64_t before);

/* Whether boards of epochs before the stamp `before`, an epoch's start, count the player: an action
 * of his was judged by then, and he was not banned. */
bool engine_known_before(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                         uint64_t before);

/* A player's page as boards of epochs before the stamp counted him, an epoch's start: what he had
 * by then. Nothing is told to be open. */
void engine_player_before(const struct engine *engine, uint16_t hunt,
                          const struct player_id *player, uint64_t before,
                          struct player_page *ret_page);

/* Takes back what was done by hand to a receipt since. */
void engine_receipt_before(const struct engine *engine, uint16_t hunt, uint64_t before,
                           struct result *receipt);

/* The active version and its definition; NULL and 0 when there is none. */
const struct definition *engine_definition(const struct engine *engine, uint16_t hunt,
                                           uint32_t *ret_version);

/* The name of a treasure that any learned version has; NULL: no such number. */
const char *engine_treasure_id(const struct engine *engine, uint16_t hunt, uint16_t number);

/* The hunt's board; NULL before its first version is learned. */
struct board *engine_board(struct engine *engine, uint16_t hunt);

/* Whether the player can be judged: known in this hunt, or there is room for one more. */
bool engine_has_capacity(const struct engine *engine, uint16_t hunt,
                         const struct player_id *player);

uint32_t engine_players(const struct engine *engine);
uint32_t engine_receipts(const struct engine *engine);

/* What a player, on average at present, and one more accepted claim cost; boards, click patterns,
 * emoji and what waits to be settled aside. */
size_t engine_bytes_per_player(const struct engine *engine);
size_t engine_bytes_per_receipt(void);

#endif
