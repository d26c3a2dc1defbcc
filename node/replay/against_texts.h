/* node/replay/against_texts.h -- String interning for `cairn-replay --against`, which compares
 * Cairn's results with those of an external rules program. Millions of queued claims refer to hunt
 * and treasure ids by an index into this table. Not thread-safe. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_TEXTS_H
#define CAIRN_NODE_REPLAY_AGAINST_TEXTS_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/base/table.h"

/* HUNTS_MAX * TREASURE_NUMBERS_MAX, doubled because the program may answer with other names. */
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

/* Returns the text's index, adding it if it is new. STATUS_FULL; STATUS_NO_MEMORY. */
MUST_USE enum status against_texts_add(struct against_texts *texts, const char *text,
                                       uint32_t *ret_number);

static inline const char *against_text(const struct against_texts *texts, uint32_t number)
{
    return texts->list[number];
}

#endif
