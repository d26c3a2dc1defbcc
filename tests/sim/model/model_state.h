/* tests/sim/model/model_state.h -- The model's state, as plain lists. Private to the model. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_STATE_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_STATE_H

#include "tests/sim/model/model.h"
#include "tests/sim/model/model_photos.h"
#include "tests/sim/model/model_wide.h"

/* What an accepted claim or a repair's find means for its player's timer. */
enum model_role {
    ROLE_NONE,
    ROLE_START,
    ROLE_MAY_START, /* the timer had no start treasure, and the player no finish */
    ROLE_FINISH,
};

/* The times of a finish, or those that a repair has left. 0: none. */
struct model_times {
    int64_t start_ms, finish_ms, paused_ms;
    uint32_t seconds, penalty;
    uint32_t costs; /* of the attempts at the finish */
};

/* An action that took a slot in its player's window, with its result. */
struct judged {
    struct action action;
    struct model_position position;
    enum outcome outcome;
    uint16_t treasure;
    uint32_t points;
    uint32_t version;
    uint64_t final_epoch;
    bool wraps;         /* the seqs wrap around at this action */
    bool voided;        /* by a correction */
    bool moves;         /* the speed of the next claim is measured from this one */
    bool grant;         /* the organiser's; its action has only a seq */
    bool kept_sold_out; /* it takes a row among the attempts, and `as_of` may name it */
    uint64_t as_of;     /* a grant's tie-break stamp, if not 0 */
    enum how how;
    uint64_t made_us; /* of a claim that was accepted under a timer; otherwise 0 */
    enum model_role role;
    struct model_times times; /* ROLE_FINISH */
};

/* A tip that was taken, a wrong or late answer that was stored, or a photo. */
struct tried {
    uint16_t treasure;
    bool is_tip, is_late, is_photo;
    uint32_t photo; /* an index into the model's photos */
    uint32_t cost;
    uint64_t hlc;
    struct answer_text answer;
};

/* A score adjustment that is still in force. */
struct adjustment {
    struct name key;
    int32_t points;
    uint64_t hlc;
};

/* An adjustment, a withdrawal, a void, a grant or a repair that has changed something. */
struct notice {
    struct correction correction;
    uint64_t hlc;
    uint32_t claim; /* that was voided or granted: its index in `judged` plus 1; 0: none */
    struct model_times times; /* of a repair */
};

/* The score from an epoch on. The last entry of an epoch counts. */
struct score_state {
    uint64_t epoch;
    bool banned;
    int64_t score;
    uint64_t score_hlc;
};

/* An unfinished tap pattern, with every tap since it began. */
struct pattern {
    uint16_t treasure;
    uint64_t last_hlc; /* of the last tap; many can share a microsecond */
    uint64_t *clicks_us;
    uint32_t click_count;
};
#define PATTERNS_MAX 4

/* The player's name or division from an epoch on. The last entry counts. */
struct called {
    uint64_t epoch;
    char name[161];
};

struct received {
    struct emoji emoji;
    uint64_t count;
};

/* One player in one hunt. */
struct record {
    struct player_id player;
    struct player_id former; /* the id before erasure; 0: not erased */
    uint64_t erased_in;
    uint16_t hunt;
    uint32_t range;

    struct judged *judged; /* in the order of judging */
    uint32_t judged_count;
    struct tried *tried; /* likewise */
    uint32_t tried_count;
    uint32_t timer_rows;        /* that the timer takes among the attempts */
    uint32_t sold_out_rows;     /* likewise the claims with `kept_sold_out` */
    struct score_state *scores; /* in the order of the log */
    uint32_t score_count;
    struct adjustment adjustments[ADJUSTMENTS_MAX];
    uint32_t adjustment_count;
    struct notice *notices; /* in the order of the log */
    uint32_t notice_count;

    bool bucket_used;
    struct model_wide bucket_units;
    uint64_t bucket_us; /* when it held those units */
    uint64_t place_us;  /* time of the last claim that `moves` */

    struct pattern patterns[PATTERNS_MAX];
    uint32_t pattern_count;

    struct received received[EMOJI_MAX * 4]; /* over all versions of the hunt */
    uint32_t received_count;

    struct called *called;
    uint32_t called_count;
    struct called *divisions;
    uint32_t division_count;

    uint16_t generation; /* of the token; 0: none */
    uint64_t joined;     /* the stamp that created the record */
    bool key_revoked;    /* erased at level 7 or later: `former` cannot join again */
    bool name_locked;
    uint32_t unbans;
    uint32_t misses, wrong_codes;
};

/* A version in one range, with a copy of the definition that has no texts but group names,
 * answers and choices. */
struct version {
    struct model_version what;
    struct definition definition;
    struct name *groups; /* storage for each treasure's `one_of` */
    uint64_t logged;     /* the range's last stamp before it had the version */
    uint64_t purge_from; /* a tombstone: the epochs before this one must be settled first */
    bool replaced;       /* while it waited, so it never became active */
};

struct treasure_date {
    uint16_t hunt, treasure;
    uint64_t epoch;
};

struct awarded {
    uint32_t range;
    uint16_t hunt;
    uint16_t treasure;
    uint32_t count, returned;
};

struct range_log {
    uint64_t last_hlc;
    uint32_t level;
    uint64_t announces_plus_1; /* model_announce_from(); 0: not yet */
    bool settled_any;
    uint64_t settled_through;
    uint32_t returned_slots[HUNTS_MAX];
};

struct model {
    uint32_t ranges;
    uint32_t epoch_ms;
    uint32_t players_max;
    struct range_log *logs;
    struct version *versions;
    uint32_t version_count;
    struct treasure_date *dates; /* the last entry counts */
    uint32_t date_count;
    struct record *records;
    uint32_t record_count;
    struct awarded *awarded;
    uint32_t awarded_count;
    struct model_version *pauses; /* `version` is the pause's number */
    uint32_t pause_count;
    struct model_photo *photos;
    uint32_t photo_count;
    struct model_paths paths;
};

/* Grows a list of `count` elements of `size` bytes to hold one more. */
void *model_list_grow(void *list, uint32_t count, size_t size);

void model_record_fini(struct record *record);

/* model_notices.c. `claim` is the one that was voided or granted, or NULL. */
struct engine;
void model_notify(struct record *record, const struct correction *correction,
                  const struct judged *claim, uint64_t hlc);
bool model_same_notices(const struct record *record, const struct engine *engine);
bool model_same_audit(const struct record *record, const struct engine *engine);
bool model_same_earned(const struct record *record, const struct engine *engine);

/* Appends a judged action or a grant. An accepted one clears its treasure's tap pattern. */
void model_record_add(struct record *record, const struct judged *judged);

/* Returns the number of players that a range holds at most, after model_limit_players. */
uint64_t model_range_capacity(const struct model *model, uint32_t range);

/* Returns NULL if there is no such record. */
struct record *model_record_find(const struct model *model, uint16_t hunt,
                                 const struct player_id *player);
/* Returns the latest action with this seq, whether or not its receipt is kept. */
const struct judged *model_judged_find(const struct record *record, uint32_t seq);
const struct version *model_version_active(const struct model *model, uint32_t range, uint16_t hunt,
                                           uint64_t epoch);

/* From level 13 on: returns the newest version that the range has logged for an epoch after this
 * one, or NULL. Tombstones do not count. */
const struct version *model_version_waiting(const struct model *model, uint32_t range,
                                            uint16_t hunt, uint64_t epoch);

/* Returns the epoch that model_date_treasures() gave, or UINT64_MAX. */
uint64_t model_first_epoch(const struct model *model, uint16_t hunt, uint16_t treasure);

/* Returns true if the range's log has the hunt paused in an epoch (model_pause.c). */
bool model_paused(const struct model *model, uint32_t range, uint16_t hunt, uint64_t epoch,
                  uint64_t now_us);

/* Returns the start of the last pause that the range has logged, if no version has ended it by that
 * epoch. Otherwise INT64_MAX. */
int64_t model_paused_since_ms(const struct model *model, uint32_t range, uint16_t hunt,
                              uint64_t epoch);

/* Returns the name of a treasure from any version of its hunt. */
const char *model_treasure_name(const struct model *model, uint16_t hunt, uint16_t number);

/* Returns NULL if the treasure was never awarded. */
const struct awarded *model_awarded_so_far(const struct model *model, uint32_t range, uint16_t hunt,
                                           uint16_t treasure);

/* Return the name or the division at the end of the epoch, or "" if there was none. */
const char *model_called_at(const struct record *record, uint64_t epoch);
const char *model_division_at(const struct record *record, uint64_t epoch);

/* Sorts the entries, and lists the best with their ranks. */
void model_rank_entries(struct model_board_entry *all, uint32_t count, bool shares_ties,
                        struct model_board *board);

/* Get the current score, and append one that is recomputed from the record. */
const struct score_state *model_score_current(const struct record *record);
void model_score_append(struct record *record, uint64_t epoch, bool banned);
/* Returns the score with `points` added. */
int64_t model_score_with(const struct record *record, uint32_t points);

/* ---- The conditions of rule 7 (model_lines.c, model_route.c). */

/* A player under one version of a hunt. */
struct viewer {
    const struct definition *hunt;
    const struct player_id *player;
    const struct record *record; /* empty for an unknown player */
};

/* A player holds what they have found or won, and awaits a treasure with a pending claim. */
bool model_holds(const struct record *record, uint16_t treasure);
bool model_holds_or_awaits(const struct record *record, uint16_t treasure);

bool model_requires_met(const struct viewer *viewer, const struct treasure *treasure);
bool model_window_ended(const struct treasure *treasure, uint64_t t_us);
bool model_unlocked(const struct record *record, const struct treasure *treasure);
bool model_sold_out(const struct model *model, uint32_t range, uint16_t hunt,
                    const struct treasure *treasure);

/* Returns the reason for which a route or group bars a treasure that the player does not hold, or
 * MODEL_PATH_NONE. */
enum model_path model_route_bar(const struct viewer *viewer, const struct treasure *treasure);

/* Returns true if the route lists the treasure or its group. */
bool model_is_station(const struct definition *hunt, const struct treasure *treasure);

/* Returns the treasure's position in the player's route, from 1, or 0 if it is not on it. */
uint32_t model_route_step(const struct viewer *viewer, const struct treasure *treasure);

/* Returns NULL if `starts` does not name the player. */
const struct route_start *model_route_start(const struct hunt_route *route,
                                            const struct player_id *player);

/* ---- A treasure's value (model_lines.c, model_questions.c). */

/* A player's attempts at one treasure: their numbers and their costs. */
struct spent {
    uint32_t tips, wrong;
    uint32_t on_tips, on_wrong;
};
struct spent model_spent(const struct record *record, uint16_t treasure);

/* Returns the points after decay and costs, and at least 0. */
uint32_t model_value(const struct model *model, const struct version *version,
                     const struct treasure *treasure, uint64_t t_us, uint32_t costs);

/* Returns the first time after `t_us` at which the treasure decays, or 0 if it does not. */
int64_t model_next_decay_ms(const struct model *model, const struct version *version,
                            const struct treasure *treasure, uint64_t t_us);

/* Returns true if the range has space for this many more rows that the hunt's rules need. */
bool model_rows_fit(const struct model *model, uint32_t range, uint16_t hunt, uint32_t rows);

/* Returns the stamp of the player's sold-out claim that is kept, or 0 (model_prizes.c). */
uint64_t model_sold_out_at(const struct record *record, uint16_t treasure);

/* ---- The timer (model_timer.c). */

bool model_has_timer(const struct definition *hunt);
bool model_is_start(const struct definition *hunt, const struct treasure *treasure);
bool model_is_finish(const struct definition *hunt, const struct treasure *treasure);

/* Returns the finish that counts, or NULL. */
struct judged *model_finish_of(const struct record *record);

/* Returns the number of rows that a claim or a repair adds for the timer: one for the player's
 * first, and one if it has times to keep. */
uint32_t model_timer_rows(const struct record *record, bool keeps_times);

/* Returns true if the player has yet to find the start, and still can. */
bool model_awaits_start(const struct definition *hunt, const struct record *record, uint64_t t_us);

/* Returns true if the hunt has a timer, and the player has finished or run out of time. */
bool model_play_is_over(const struct model *model, const struct model_reading *reading,
                        const struct viewer *viewer);

/* What a repair would leave. */
struct model_repair {
    bool valid, changes;
    struct model_times times;
    const struct treasure *finish;
    uint32_t points; /* of the finish */
};
/* The version must have a timer. */
struct model_repair model_plan_repair(const struct model *model, const struct record *record,
                                      const struct version *version,
                                      const struct correction *repair, uint64_t hlc);

/* ---- Photos (model_photos.c). */

/* All zeros unless the treasure is a photo task. */
struct photo_tries {
    uint32_t left;
    bool rejected; /* one of the player's photos was */
};
struct photo_tries model_photo_tries(const struct model *model, const struct record *record,
                                     const struct treasure *treasure);

/* Remove the photo of a voided find, if it has one, and all photos of an erased player. */
void model_reject_photo(struct model *model, const struct record *record, const struct judged *find,
                        uint64_t hlc);
void model_erase_photos(struct model *model, const struct record *record, uint64_t hlc);

/* ---- A player's seqs (model_seq.c).
 *
 * Seqs rise to the end of the sequence space. From level 2 on they then wrap around, to above the
 * range that any player may use at once. Only accepted actions are remembered from before the
 * wraparound. */

/* Returns true if fewer than 16 judged seqs are higher, so that `seq` is in the window. After a
 * wraparound, seqs below the restart point or out of reach are never in it. */
bool model_window_holds(const struct record *record, uint32_t seq);

/* Returns the action with this seq if it was accepted or is in the window, or else NULL. */
const struct judged *model_kept(const struct record *record, uint32_t seq);

/* Returns the seq after which the player should continue. */
uint32_t model_last_seq(const struct model *model, const struct record *record);

/* Returns true if an unknown seq makes the player's seqs wrap around. */
bool model_seq_wraps(const struct model *model, const struct record *record, uint32_t seq);

/* Builds the current receipt of a stored action. */
void model_receipt_fill(const struct model *model, const struct record *record,
                        const struct judged *judged, struct result *ret_receipt);

/* Converts milliseconds to microseconds, saturating at +/-2^53 ms, far beyond any stamp. */
int64_t model_us_of_ms(int64_t time_ms);

/* The distance between two positions. */
struct distance {
    enum plane plane;
    struct model_wide squared; /* flat: exact */
    long double metres;        /* geo */
};
struct distance model_distance_between(enum plane plane, int32_t x1, int32_t y1, int32_t x2,
                                       int32_t y2);

#endif
