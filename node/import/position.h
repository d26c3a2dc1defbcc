/* node/import/position.h -- The position of one imported place, or the reason why it has none.
 * Combines angles with what headings and other columns say about their order and hemispheres. */
#ifndef CAIRN_NODE_IMPORT_POSITION_H
#define CAIRN_NODE_IMPORT_POSITION_H

#include <stdint.h>

#include "node/import/angle.h"
#include "node/import/fault_table.h"

enum position_state {
    POSITION_ABSENT,
    POSITION_FOUND,
    POSITION_SHAPE, /* a line or an area */
    POSITION_INVALID,
};

/* A zeroed struct is absent. */
struct position {
    enum position_state state;
    int32_t latitude, longitude; /* 1e-7 degrees */
    unsigned decimals;           /* of the more precise angle */
    bool comma;                  /* it was written with a decimal comma */
    bool recognised;             /* the text is meant as a position, valid or not */
    bool link;                   /* it is from a map link */
    bool too_large;              /* it is invalid because its numbers cannot be degrees */
    bool zero;                   /* it is invalid because it is 0, 0 */
    fault_fn *remark;            /* a warning about a found position, or NULL */
    struct hunt_fault problem;
};

/* In position_context.column: the cell is empty, or may not be a hemisphere at all. */
#define HEMISPHERE_MISSING '-'
#define HEMISPHERE_UNSURE  '!'

/* Facts from outside the cell. The arrays hold the latitude's letter, then the longitude's. */
struct position_context {
    char heading[2];   /* the hemispheres of unsigned numbers, or 0 */
    char column[2];    /* the row's hemispheres, or 0 */
    char letter_o;     /* 'E' or 'W' if it is known what O means */
    enum axis first;   /* of a pair; unknown means latitude */
    bool order_needed; /* unknown means that a bare pair is ambiguous */
};

struct position position_invalid(struct hunt_fault problem);

/* Reads separate angles. Compass letters override the order. `context` may be NULL. */
struct position position_read_angles(const char *latitude, const char *longitude,
                                     const struct position_context *context);

/* Reads two angles from one text. `context` may be NULL. */
struct position position_read_pair(const char *text, const struct position_context *context);

/* Reads "52.5163,13.3777" from the start of a machine-written text, with any one of `separators`
 * between the numbers. Returns an absent position if the text does not start like that. */
struct position position_read_numbers(const char *text, const char *separators, enum axis first);

#endif
