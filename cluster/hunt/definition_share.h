/* cluster/hunt/definition_share.h -- Hunt definitions that the ranges of a node share.
 *
 * Each range's log and snapshot contain every definition. A node decodes and validates equal bytes
 * once, for as long as any range holds the result. A shared definition must not be modified, and
 * definition_free() drops one reference. With a NULL pool nothing is shared. Not thread-safe. */
#ifndef CAIRN_CLUSTER_HUNT_DEFINITION_SHARE_H
#define CAIRN_CLUSTER_HUNT_DEFINITION_SHARE_H

#include "cluster/base/intern.h"
#include "cluster/hunt/amendment.h"
#include "cluster/hunt/definition.h"

/* Like definition_decode(). */
MUST_USE enum status definition_decode_shared(struct intern_pool *pool,
                                              struct definition **ret_definition, const void *data,
                                              size_t size);

/* Like definition_resumed(), for a definition from definition_decode_shared() and the same pool. */
struct definition *definition_resumed_shared(struct intern_pool *pool,
                                             const struct definition *definition,
                                             uint64_t start_ms);

/* Like definition_amend(), on the same terms. */
MUST_USE enum status definition_amend_shared(struct intern_pool *pool,
                                             const struct definition *base,
                                             const struct amendment *amendment, uint64_t start_ms,
                                             struct definition **ret_definition);

#endif
