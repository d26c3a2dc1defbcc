/* node/replay/against_texts.h -- String interning for hunt and treasure names, so that millions of
 * claims can refer to them by number. Not thread-safe. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_TEXTS_H
#define CAIRN_NODE_REPLAY_AGAINST_TEXTS_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/base/table.h"

/* Twice the number of treasures that a cluster's hunts can have. */
#define AGAINST_TEXTS_MAX (UINT32_C(1) << 19)
#define AGAINST_TEXT_NONE UINT32_MAX

struct against_texts {
    char **list;
    uint32_t count, capacity;
    struct table numbers; /* keyed by hash of the text */
};

/* May return STATUS_NO_MEMORY. */
MUST_USE enum status against_texts_init(struct against_texts *texts);
void against_texts_fini(struct against_texts *texts);

/* Returns the text's number, counting from 0. Fails with STATUS_FULL beyond AGAINST_TEXTS_MAX, or
 * STATUS_NO_MEMORY. */
MUST_USE enum status against_texts_add(struct against_texts *texts, const char *text,
                                       uint32_t *ret_number);

static inline const char *against_text(const struct against_texts *texts, uint32_t number)
{
    return texts->list[number];
}

#endif
