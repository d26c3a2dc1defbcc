/* tests/unit/node/import/import_checks.h -- Assertions and a zip writer for the importer's tests.
 * Imports have a default radius of 30 and 10 points. */
#ifndef CAIRN_TESTS_UNIT_NODE_IMPORT_IMPORT_CHECKS_H
#define CAIRN_TESTS_UNIT_NODE_IMPORT_IMPORT_CHECKS_H

#include "node/import/import.h"

struct import_places read_bytes(const char *bytes, size_t size);

/* The generated file must be a hunt with the same places, hints and questions. */
void assert_hunt(struct import_places *places);

/* Compares the whole result: a line for each place, the format, the ignored content, the errors
 * ("3 name: detail") and the warnings ("3? detail"). */
void assert_read(const char *text, const char *expected);
void assert_read_bytes(const char *bytes, size_t size, const char *expected);

/* The result, with the summary line in front, must contain this text. */
void assert_says(const char *text, const char *expected);
void assert_says_bytes(const char *bytes, size_t size, const char *expected);

/* There must be no error, and one place at "52.5163 13.3777". */
void assert_at(const char *text, const char *expected);

/* There must be no place, and the first error must contain the reason. */
void assert_rejected(const char *text, const char *reason);

/* Returns `before`, `count` copies of `repeated`, and `after`. The caller frees it. */
char *repeating(const char *before, const char *repeated, size_t count, const char *after);

struct archived {
    const char *name, *bytes;
    size_t size;
    size_t declared; /* a false size, or 0 */
    bool stored;     /* rather than deflated */
    bool encrypted;  /* only sets the flag */
};

struct archived file_of(const char *name, const char *text);

/* Returns a zip archive that the caller frees. */
char *write_zip(const struct archived *entries, unsigned count, size_t *ret_size);

#endif
