/* node/import/interrupt.h -- The caller's means to end an import early. A zeroed struct never
 * does. */
#ifndef CAIRN_NODE_IMPORT_INTERRUPT_H
#define CAIRN_NODE_IMPORT_INTERRUPT_H

#include <stddef.h>

/* CSV and XML are parsed in chunks of at most this size. */
#define IMPORT_CHUNK_BYTES ((size_t)64 << 10)

struct import_interrupt {
    /* Polled for each chunk, and for each line of a table. */
    bool (*is_due)(void *context);
    void *context;
};

static inline bool import_is_interrupted(const struct import_interrupt *interrupt)
{
    return interrupt->is_due != NULL && interrupt->is_due(interrupt->context);
}

#endif
