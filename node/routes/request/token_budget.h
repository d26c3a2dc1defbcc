/* node/routes/request/token_budget.h -- The rate limit on wrong admin and back-end tokens.
 *
 * Each wrong token is charged to a token bucket of its sender's slot (http_caller.h). Unlike a join
 * code (join_budget.h), a token is compared first, so that nobody can lock an administrator out. A
 * guesser therefore still learns every result: the limit only makes each guess cost a connection,
 * and shows it in the log. Any thread; times are monotonic. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_TOKEN_BUDGET_H
#define CAIRN_NODE_ROUTES_REQUEST_TOKEN_BUDGET_H

#include <stdint.h>

#include "node/http/http_caller.h"

#define TOKEN_WRONG_SLOT_BURST 100
#define TOKEN_WRONG_SLOT_PER_S 1

struct token_budget;

/* Returns NULL if out of memory. */
struct token_budget *token_budget_new(void);
/* Accepts NULL. */
void token_budget_free(struct token_budget *budget);

struct wrong_token {
    struct http_caller caller;
    const char *path;
    bool may_throttle; /* otherwise it is only counted and logged */
    uint64_t now_us;
};

/* Counts and logs the token. Returns false if its request is over the limit. */
bool token_budget_admit(struct token_budget *budget, const struct wrong_token *wrong);

struct token_measures {
    uint64_t wrong, throttled;
};
struct token_measures token_budget_measure(struct token_budget *budget);

#endif
