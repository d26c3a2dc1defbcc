/* node/routes/request/join_budget.h -- Rate limits on joining: they slow the guessing of join
 * codes, and keep one client from using up a node's capacity for joins.
 *
 * A wrong code is charged to two token buckets: its sender's slot (http_caller.h) and the node.
 * While either is empty, joins are rejected before their code is compared, since a guesser would
 * otherwise still learn which code is right. A code of JOIN_CODE_SAFE_LENGTH or more cannot be
 * guessed, so its hunt neither charges nor obeys these buckets.
 *
 * Typed team codes are long enough to be delayed instead: beyond the slot's bucket, they are
 * compared at a rate that all slots share (SHARE_CODES), so one player cannot lock out their
 * neighbours.
 *
 * Accepted joins are limited only once the node is busy, and then only for the slots that have
 * contributed most. Event loop only; times are monotonic. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_JOIN_BUDGET_H
#define CAIRN_NODE_ROUTES_REQUEST_JOIN_BUDGET_H

#include <stdint.h>

#include "node/http/http_caller.h"

/* Wrong codes. The burst covers the typing errors of a school behind one address. */
#define JOIN_WRONG_SLOT_BURST 300
#define JOIN_WRONG_SLOT_PER_S 1
#define JOIN_WRONG_NODE_PER_S 500

/* Beyond JOIN_ACCEPTED_NODE_PER_S in one second, a slot gets only JOIN_ACCEPTED_SLOT_PER_S. */
#define JOIN_ACCEPTED_NODE_PER_S 500
#define JOIN_ACCEPTED_SLOT_PER_S 10

struct join_budget;

struct join_attempt {
    struct http_caller caller;
    bool privileged; /* it is neither limited nor charged */
    bool guessable;  /* the hunt's code is short */
    bool delayed;    /* it acquires SHARE_CODES, and so obeys only the node's bucket */
    const char *hunt;
    uint64_t now_us;
};

enum join_verdict {
    JOIN_ADMITTED,
    JOIN_TOO_MANY_WRONG,
    JOIN_TOO_MANY_ACCEPTED,
};

/* Returns NULL if out of memory. Release it with free(). */
struct join_budget *join_budget_new(void);

/* Returns true if the attempt is beyond its slot's bucket. */
bool join_budget_slot_spent(const struct join_budget *budget, const struct join_attempt *attempt);

/* Decides whether the attempt's code may be compared. Counts and logs a rejection. */
enum join_verdict join_budget_admit(struct join_budget *budget, const struct join_attempt *attempt);
/* Record the result of the comparison. Many wrong codes are logged, whatever the code's length. */
void join_budget_note_wrong(struct join_budget *budget, const struct join_attempt *attempt);
void join_budget_note_right(struct join_budget *budget, const struct join_attempt *attempt);

struct join_measures {
    uint64_t wrong_codes, throttled;
};
struct join_measures join_budget_measure(const struct join_budget *budget);

#endif
