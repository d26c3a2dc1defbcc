/* node/import/labels.h -- Parsers of the cells that say which choices are right. No I/O. */
#ifndef CAIRN_NODE_IMPORT_LABELS_H
#define CAIRN_NODE_IMPORT_LABELS_H

#include <stdint.h>

#define LABEL_MAX 30

/* Sets of labels: bit 2 stands for the letter B, and for the number 2. */
struct labels {
    uint32_t letters, numbers;
};

/* Reads a label or a list of them: "2", "b)", "Option B", "A or C". Any other text has none. */
struct labels labels_read(const char *text);

enum mark_meaning {
    MARK_INVALID,
    MARK_WRONG,
    MARK_RIGHT,
};

/* Reads a cell such as "x", "1", "no" or "wahr". */
enum mark_meaning labels_read_mark(const char *text);

/* Returns true for a cell that says only "photo". */
bool labels_is_photo(const char *text);

#endif
