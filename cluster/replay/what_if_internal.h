/* cluster/replay/what_if_internal.h -- The parts of a replay by other rules. Only for its own
 * files.
 *
 *   what_if.c          the ranges side by side
 *   what_if_lane.c     one entry, applied to both states
 *   what_if_begin.c    a hunt that the ranges know already
 *   what_if_text.c     the text that takes the place of the hunt's versions
 *   what_if_settle.c   who wins by it
 *   what_if_hand.c     what was done by hand and must wait
 *   what_if_answers.c  which answers are others
 *   what_if_report.c   places and winners, before and after
 */
#ifndef CAIRN_CLUSTER_REPLAY_WHAT_IF_INTERNAL_H
#define CAIRN_CLUSTER_REPLAY_WHAT_IF_INTERNAL_H

#include "cluster/base/table.h"
#include "cluster/epochs/ledgers.h"
#include "cluster/ranges/settling.h"
#include "cluster/replay/what_if.h"

/* A claim that is pending in both states. */
struct waiting_claim {
    struct player_id player;
    uint32_t seq;
};

/* A record that found a claim pending, to be applied again. */
struct waiting_record {
    uint8_t *data;
    uint32_t bytes;
};

/* One range. */
struct what_if_lane {
    uint32_t range;
    struct range_state *played, *changed;
    struct log_reader entries;

    /* What comes next. */
    bool read; /* it is here */
    uint64_t index;
    struct log_entry entry;
    bool decoded; /* it is a record: */
    struct record record;
    uint64_t settles_next; /* it settles the epochs before this one; 0: none */

    bool ours;               /* what has the number now is the hunt, not an earlier one */
    bool ended;              /* nothing comes any more */
    bool done;               /* ... that concerns the hunt */
    uint32_t versions_more;  /* the changed state's versions count from so many on: 0 or 1 */
    uint64_t begun_settled;  /* the range begins with the epochs before this one settled; 0: then it
                              * did not know the hunt */
    struct definition *text; /* with its times moved by a pause; NULL: as it was given */
    uint32_t last_version;   /* deletes the hunt; 0: none does */
    uint64_t over_from;      /* the epoch in which it does; 0: none */
    bool over;

    struct settling settling; /* as the log has it */
    struct waiting_claim *claims;
    uint32_t claim_count, claim_capacity;
    struct waiting_record *records;
    uint32_t record_count;
};

struct what_if {
    struct settings settings;
    uint16_t hunt;
    uint32_t first_version;
    struct definition *text;
    bool found;                     /* a log has the hunt; from then on the text has its numbers */
    struct definition_names *names; /* of treasures */
    enum what_if_end end;           /* why it cannot go on */
    uint32_t late;                  /* BEGUN: because of this range */
    void (*answered)(void *context, const struct what_if_answer *answer);
    void *context;

    struct arena arena; /* for one entry */
    struct ledgers *ledgers;
    struct settlement *settlement; /* the last one computed, of this hunt alone */
    uint8_t *body;                 /* SETTLE_PART_BYTES_MAX */

    struct what_if_counts counts;
    struct table moved; /* players with a changed answer */
    struct player_id *moved_list;
    uint32_t moved_capacity;

    struct what_if_lane lanes[];
};

/* what_if_lane.c. Each returns false when what_if->end says why not. */
bool lane_apply(struct what_if *what_if, struct what_if_lane *lane);
/* To one of the states, as the lane's next entry stands in the log. */
bool lane_apply_record(struct what_if *what_if, struct what_if_lane *lane, bool changed,
                       const struct record *record, struct range_applied *ret_applied);
/* In place of a record: the clock goes on by it, and nothing else does. */
bool lane_pass(struct what_if *what_if, struct what_if_lane *lane, bool changed);

/* what_if_begin.c */
bool begin_all(struct what_if *what_if, uint32_t *ret_range);

/* what_if_text.c */
/* Whether a version is the hunt's, and not of an earlier one that had its number. */
bool text_is_ours(const struct what_if *what_if, uint32_t version,
                  const struct definition *definition);
/* The changed state learns a text as the version that the lane's record is. */
bool text_tell(struct what_if *what_if, struct what_if_lane *lane,
               const struct definition *version);
bool text_learn(struct what_if *what_if, struct what_if_lane *lane);
bool text_resolve(struct what_if *what_if, struct what_if_lane *lane);
/* The hunt is over with this entry, where it was deleted. */
bool text_end(struct what_if *what_if, struct what_if_lane *lane);

/* what_if_settle.c */
bool settle_again(struct what_if *what_if, struct what_if_lane *lane);

/* what_if_hand.c */
bool hand_erase(struct what_if *what_if, struct what_if_lane *lane);
bool hand_void(struct what_if *what_if, struct what_if_lane *lane);
/* Claims of the range were decided. */
bool hand_settled(struct what_if *what_if, struct what_if_lane *lane);

/* what_if_answers.c */
bool answers_note(struct what_if *what_if, struct what_if_lane *lane,
                  const struct range_applied *played, const struct range_applied *changed);
bool answers_settled(struct what_if *what_if, struct what_if_lane *lane);

#endif
