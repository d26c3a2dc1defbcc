/* node/ctl/amend.h -- A small change to a published hunt. It publishes the current version with the
 * change, on condition that nobody else has changed the hunt meanwhile, and retries otherwise. It
 * goes ahead while a range is unavailable. */
#ifndef CAIRN_NODE_CTL_AMEND_H
#define CAIRN_NODE_CTL_AMEND_H

#include "node/ctl/client.h"

/* Changes the definition in place, once for each try. Returns NULL, or why it is impossible. */
typedef const char *ctl_change(json_t *definition, const void *context);

/* Returns the response to the publication. */
struct ctl_answer ctl_amend(struct ctl *ctl, const char *hunt, ctl_change *change,
                            const void *context);

#endif
