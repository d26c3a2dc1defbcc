/* node/ctl/pages.h -- cairnctl's iteration over a paginated list of the API. Single-threaded. */
#ifndef CAIRN_NODE_CTL_PAGES_H
#define CAIRN_NODE_CTL_PAGES_H

#include "node/ctl/client.h"

/* Receives one page. Returns false to stop. */
typedef bool ctl_page_fn(void *context, const json_t *page);

/* Fetches pages of 1000 entries and passes each to `on_page`. `pattern` and `words` are as in
 * ctl_target. Retries for a while if a range has no leader. Returns the last response, which the
 * caller releases. */
struct ctl_answer ctl_read_pages(struct ctl *ctl, const char *pattern, const char *const *words,
                                 ctl_page_fn *on_page, void *context);

#endif
