/* tests/sim/model/model_trial.h -- The evaluation of one action. The rules only read state, and
 * changes are applied afterwards in one place, so a borderline geo decision can be tried both ways.
 * Private to the model. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_TRIAL_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_TRIAL_H

#include "tests/sim/model/model_state.h"

/* Most borderline decisions per action. Further ones are taken as computed. */
#define BORDERLINE_MAX 8

/* Inverts the n-th borderline decision if bit n is set. */
struct chooser {
    uint32_t bits;
    uint32_t used;
};

/* An action being judged, and the rules' findings. */
struct trial {
    const struct model *model;
    const struct model_position *position;
    const struct action *action;
    const struct record *record; /* empty for an unknown player */
    bool known;
    const struct version *version; /* NULL: none is active */
    uint64_t epoch;
    uint64_t t_us;
    struct chooser chooser;

    unsigned line; /* the rule that decided */
    enum outcome outcome;
    bool paused;
    const struct judged *stored; /* its receipt is the result */
    bool wraps;                  /* the player's seqs wrap around here */
    bool banned;                 /* rejected because of a ban */
    bool upload;                 /* rejected because of the time of its photo's upload */
    enum why timed_out;          /* rejected by the player's timer */
    bool stranger;               /* an unknown player after the end, who stays unknown */
    bool late;                   /* it arrived during the grace period of `late_ms` */
    bool made_in_time;           /* set by rule 2: it says that it precedes the closing time */
    enum model_path barred;      /* why a matching treasure was no candidate */
    const struct treasure *treasure;
    uint32_t points;
    enum how how;
    enum model_path named_path; /* what became of a claim that names its treasure */
    enum model_path sold_out;   /* why a `sold_out` claim is kept, or is not */
    bool adds_row;
    bool reserves_row; /* it needs space for one, even if its answer is right */
    struct tried row;
    uint64_t made_us; /* these three are as in struct judged */
    enum model_role role;
    struct model_times times;
};

/* Evaluates the rules in order; the first that applies decides. Fills in `line` and the fields
 * after it. */
void model_try_action(struct trial *trial);

/* Returns the action's time for the speed and rate limits: its arrival time, unless the hunt trusts
 * client times within a claim's lifetime. Never earlier than `counted_us`. */
uint64_t model_made_us(const struct trial *trial, uint64_t counted_us);

/* Returns the cost of one action in the token bucket of rule 3. */
struct model_wide model_bucket_claim_units(const struct trial *trial);

/* Returns the bucket's content at t. A bucket filled under an older version keeps its content, up
 * to the current version's limit. */
struct model_wide model_bucket_units(const struct trial *trial);

/* Returns true if no code matches the treasure, but only an answer that names it. */
bool model_needs_name(const struct treasure *treasure);

/* Returns true if the treasure has the question, tips, skip or photo that the claim is for. */
bool model_offers(const struct trial *trial, const struct treasure *treasure);

/* Judges a claim on a treasure in class 1 that offers it. NONE: it continues with rule 8. */
enum outcome model_judge_named(struct trial *trial, const struct treasure *treasure);

/* Keeps an answer that was made in time and is `ended`, unless the question has such a row. */
void model_keep_late(struct trial *trial, const struct treasure *treasure);

/* Returns true if the range has space for a row that no rule needs. */
bool model_optional_row_fits(const struct trial *trial);

/* Decides whether a `sold_out` claim is kept, as SOLD_OUT_KEPT or SOLD_OUT_ANSWER. */
enum model_path model_sold_out_path(const struct trial *trial);

/* Judges the time of a photo's upload. NONE: the claim continues with rule 2. */
enum outcome model_judge_upload(struct trial *trial);

/* The timer's part of rule 2. NONE: the claim continues with the hunt's opening times. */
enum outcome model_judge_timer(struct trial *trial);

/* Rule 7: returns true if the treasure is a start or a finish that the player cannot claim now. */
bool model_timer_closes(const struct trial *trial, const struct treasure *treasure);

/* Rule 9: times a claim that is being accepted, and takes a finish's penalty from its points.
 * Returns false if there is no space for that. */
bool model_time_claim(struct trial *trial);

/* Returns true if two claims have the same position and picture, whenever it was uploaded. */
bool model_same_photo_claim(const struct action *a, const struct action *b);

/* Appends the photo of a find to the model's. */
void model_add_photo(struct model *model, const struct trial *trial);

enum model_verdict { MODEL_RIGHT, MODEL_WRONG, MODEL_NO_CHOICE, MODEL_NO_NUMBER };
enum model_verdict model_verdict(enum matcher_edition edition, const struct treasure *treasure,
                                 const struct action *action);

/* Returns a text that is the same for all answers with this one's normal form. */
const char *model_form(const struct answer_text *answer);

/* Counts the paths of a judged action. */
void model_paths_count(struct model_paths *paths, const struct trial *trial);
void model_count_timer_paths(uint64_t *counts, const struct trial *trial);

/* Adds the remark that tells a client how to continue after its seq was not accepted. */
void model_remark_fill(const struct trial *trial, struct result *result);

#endif
