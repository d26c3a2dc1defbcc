/* tests/lib/scratch.h -- A log store in a temporary folder. Any error fails the calling test. */
#ifndef CAIRN_TESTS_LIB_SCRATCH_H
#define CAIRN_TESTS_LIB_SCRATCH_H

#include "node/store/store.h"
#include "tests/lib/folder.h"

struct scratch {
    char folder[FOLDER_BYTES];
    char path[FOLDER_BYTES + 8];
    struct store_settings settings; /* may be changed before opening */
    struct store *store;            /* NULL: closed */
    uint64_t write_seq;
};

/* Makes the folder; the store is not opened. */
void scratch_init(struct scratch *scratch, const char *name);
/* Closes the store and removes the folder. Returns 0 on success, like a cmocka teardown. */
int scratch_fini(struct scratch *scratch);

/* Opens the store, closing it first if it is open. */
void scratch_open(struct scratch *scratch);
void scratch_close(struct scratch *scratch);

/* Submits the current turn and waits until it is durable. */
void scratch_submit(struct scratch *scratch);

/* Returns settings without a completion callback, for tests that use store_drain(). */
struct store_settings scratch_settings(const char *path);

#endif
