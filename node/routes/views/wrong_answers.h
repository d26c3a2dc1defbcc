/* node/routes/views/wrong_answers.h -- The JSON of a page of wrong answers, each judged again by
 * the hunt's newest version. That is too slow for the event loop, so it works on a copy. */
#ifndef CAIRN_NODE_ROUTES_VIEWS_WRONG_ANSWERS_H
#define CAIRN_NODE_ROUTES_VIEWS_WRONG_ANSWERS_H

#include "cluster/query.h"
#include "cluster/system/system_state.h"
#include "node/base/json_text.h"

struct wrong_answers;

/* Copies what it needs, on the event loop. Returns NULL if out of memory. */
struct wrong_answers *wrong_answers_new(const struct hunt *hunt, const struct query_reply *reply);
/* Accepts NULL. */
void wrong_answers_free(struct wrong_answers *page);

/* Writes the whole response, on any thread. A page of answers that are costly to judge ends early,
 * with a cursor. `text` fails if memory runs out. */
void wrong_answers_write(struct json_text *text, const struct wrong_answers *page);

#endif
