/* node/routes/codec/cursor.h -- Opaque pagination cursors.
 *
 * A cursor names the hunt and pins the epoch, so that all pages come from the same board or the
 * same set of awards. */
#ifndef CAIRN_NODE_ROUTES_CODEC_CURSOR_H
#define CAIRN_NODE_ROUTES_CODEC_CURSOR_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/query.h"

/* A cursor into a board. */
struct cursor {
    uint16_t hunt;
    uint64_t epoch;
    uint32_t offset; /* of the next entry; 1 to BOARD_TOP */
};

/* The encoded struct and a NUL. */
#define CURSOR_BYTES 21

void cursor_format(char text[CURSOR_BYTES], const struct cursor *cursor);

/* Returns STATUS_INVALID if cursor_format() cannot have written the text. */
MUST_USE enum status cursor_parse(struct cursor *ret_cursor, const char *text);

/* A cursor into the awards. */
struct award_cursor {
    uint16_t hunt;
    uint64_t epoch; /* the last epoch whose claims are listed */
    uint16_t treasure;
    uint32_t rank; /* of the last winner returned; 1 is the treasure's first winner */
};

/* The encoded struct and a NUL. */
#define AWARD_CURSOR_BYTES 25

void award_cursor_format(char text[AWARD_CURSOR_BYTES], const struct award_cursor *cursor);
MUST_USE enum status award_cursor_parse(struct award_cursor *ret_cursor, const char *text);

/* A cursor into a list that is sorted by stamp. */
struct list_cursor {
    uint16_t hunt;
    uint16_t treasure;             /* whose finders are listed, or one of the values below */
    uint64_t epoch;                /* of the board that players' scores and ranks come from */
    struct list_position position; /* position in the list: stamp and range */
};

#define LIST_CURSOR_PLAYERS       UINT16_MAX
#define LIST_CURSOR_WRONG_ANSWERS (UINT16_MAX - 1)
#define LIST_CURSOR_PHOTOS        (UINT16_MAX - 2)

/* The encoded struct and a NUL. */
#define LIST_CURSOR_BYTES 33

void list_cursor_format(char text[LIST_CURSOR_BYTES], const struct list_cursor *cursor);
MUST_USE enum status list_cursor_parse(struct list_cursor *ret_cursor, const char *text);

#endif
