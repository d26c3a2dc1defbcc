/* tests/sim/checker/checker.h -- A history checker for G3 and G4 (docs/guarantees.md), written from
 * the user's side.
 *
 * A history holds one hunt's requests and responses, with only what the HTTP API shows. The checker
 * includes and links nothing of the product, so it cannot excuse a result by what a node knew.
 *
 * Times are microseconds since 1970, by the true clock. A treasure is any small number. Requests
 * that were refused are left out. Changes of the hunt take effect in the order of their sending, if
 * at all. */
#ifndef CAIRN_TESTS_SIM_CHECKER_CHECKER_H
#define CAIRN_TESTS_SIM_CHECKER_CHECKER_H

#include <stdint.h>

#define CHECKER_NEVER UINT64_MAX

/* A write by an organiser, an administrator or a back end. Each retry is one. */
struct checker_write {
    uint64_t sent_us;
    uint64_t acknowledged_us; /* CHECKER_NEVER: it may take effect at any time */
    uint64_t clock_error_us;  /* the most by which the cluster's clocks were wrong meanwhile */
};

enum checker_change_kind { CHECKER_PUBLISH, CHECKER_PAUSE, CHECKER_RESUME };

struct checker_change {
    enum checker_change_kind kind;
    struct checker_write write;
    bool confirmed;             /* 200, with empty `missing_ranges` */
    uint32_t version;           /* 0: no response has it */
    uint64_t active_from_epoch; /* with `version` */
    uint64_t since_us;          /* of a pause that was acknowledged */
    /* Of a publication. */
    const uint32_t *supplies;    /* by treasure; 0: removed or unlimited */
    uint64_t closes_us, late_us; /* closes_us is CHECKER_NEVER without `closes_at` */
};

enum checker_outcome {
    CHECKER_FOUND,
    CHECKER_PENDING,
    CHECKER_WON,
    CHECKER_LOST,
    CHECKER_VOIDED,
    CHECKER_SOLD_OUT,
    CHECKER_ENDED, /* but not for a ban, or by the player's timer */
};

/* What a response or an event said of a claim, which `hlc` and `range` identify. */
struct checker_receipt {
    enum checker_outcome outcome;
    uint32_t treasure;
    uint64_t hlc;
    uint32_t range;
    uint32_t version;    /* 0: not shown */
    uint64_t sent_us;    /* of the request that was judged; 0: this is a replay or an event */
    uint64_t read_us;    /* when this arrived */
    uint64_t voided_hlc; /* CHECKER_VOIDED */
};

/* A board that is not frozen. */
struct checker_board {
    uint64_t read_us, epoch;
    uint32_t node;
    bool complete, final;
    bool last; /* the node's newest complete one, when the history ends */
    uint64_t players, digest;
};

struct checker_history {
    uint64_t epoch_us;
    uint32_t treasures;
    /* The cluster was left alone until it had settled this epoch, and all events were then read. */
    uint64_t last_epoch;
    const struct checker_change *changes; /* in the order of their sending */
    const struct checker_write
        *writes; /* corrections, repairs, erasures, names, divisions and teams */
    const struct checker_receipt *receipts;
    const struct checker_board *boards;
    uint32_t change_count, write_count, receipt_count, board_count;
};

enum checker_guarantee {
    CHECKER_SUPPLY,
    CHECKER_ORDER,
    CHECKER_FINAL,
    CHECKER_CLOSING,
    CHECKER_PROGRESS,
    CHECKER_GUARANTEES,
};

/* How often a history put the guarantees to the test. */
enum checker_count {
    CHECKER_CLAIMS_SETTLED,
    CHECKER_CLAIMS_OUTDATED, /* of those, accepted under another supply than had to govern them */
    CHECKER_UNITS_FREED,     /* by voids */
    CHECKER_SOLD_OUTS,
    CHECKER_FINAL_BOARDS,
    CHECKER_BOARDS_COMPARED, /* with the final board of an earlier epoch */
    CHECKER_HUNTS_FINISHED,  /* ended, and final on every node */
    CHECKER_CLAIMS_TIMED,    /* against a confirmed closing time */
    CHECKER_CLAIMS_RETIMED,  /* of those, decided by it before its version was active */
    CHECKER_COUNTS,
};

struct checker_verdict {
    char violations[CHECKER_GUARANTEES][240]; /* the first of each guarantee; "": none */
    uint64_t counts[CHECKER_COUNTS];
};

void checker_check(const struct checker_history *history, struct checker_verdict *ret_verdict);

#endif
