/* cluster/hunt/fault.h -- An error or a warning ("fault") about a hunt or an import: a stable code
 * and its arguments for programs, and an English message for people. Responses carry them as
 * `code`, `args` and `detail`, and the pages translate by code. Any thread.
 *
 * Every message is a row of fault_table.h, or of the importer's table. The row
 *
 *   FAULT_2(too_long, number, number, "has {bytes} bytes; at most {max}")
 *
 * defines fault_too_long(int64_t, int64_t), which returns the fault. The placeholders name the
 * arguments, in order. A part in < > is left out if its argument is 0 or "". The code is the row's
 * name up to any "__", so that one fault can have several wordings. */
#ifndef CAIRN_CLUSTER_HUNT_FAULT_H
#define CAIRN_CLUSTER_HUNT_FAULT_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

#define FAULT_ARGUMENTS_MAX 4

struct fault_argument {
    const char *name; /* static; ends at a } */
    int64_t number;
    bool is_text;
    uint8_t start, length; /* of the text, in the fault's `detail` */
};

/* It owns no memory, and may be copied. */
struct hunt_fault {
    const char *row;  /* the name of its row; static */
    uint32_t line;    /* from 1; 0 if there is no line */
    char field[80];   /* "treasures[3].radius"; "" for the whole file */
    char detail[160]; /* the message, in UTF-8 */
    bool truncated;   /* the message did not fit */
    uint8_t argument_count;
    struct fault_argument arguments[FAULT_ARGUMENTS_MAX];
};

/* A row without arguments. */
typedef struct hunt_fault fault_fn(void);

/* Returns the length of the code, with which `row` begins. */
size_t fault_code_length(const struct hunt_fault *fault);

/* Continues the message. If `clause` has a placeholder, `text` becomes a further argument. */
void fault_append(struct hunt_fault *fault, const char *clause, const char *text);

/* A formatted `field`. Like any value that a function returns, it lasts for the expression. */
struct fault_field {
    char text[sizeof((struct hunt_fault *)0)->field];
};
PRINTF_LIKE(1, 2) struct fault_field fault_field(const char *format, ...);
#define TREASURE_FIELD(index, key) fault_field("treasures[%u].%s", (unsigned)(index), key).text

/* --- For the tables --------------------------------------------------------------------------- */

struct fault_value {
    int64_t number;
    const char *text; /* NULL for a number */
};

struct hunt_fault fault_make(const char *row, const char *message,
                             const struct fault_value values[FAULT_ARGUMENTS_MAX]);

#define FAULT_number int64_t
#define FAULT_text   const char *
#define FAULT_ROW(row, message, parameters, ...)                                                   \
    static inline struct hunt_fault fault_##row parameters {                                       \
        return fault_make(#row, message, (struct fault_value[FAULT_ARGUMENTS_MAX]){__VA_ARGS__});  \
    }
#define FAULT_0(row, message)    FAULT_ROW(row, message, (void), {0})
#define FAULT_1(row, A, message) FAULT_ROW(row, message, (FAULT_##A a), {.A = a})
#define FAULT_2(row, A, B, message)                                                                \
    FAULT_ROW(row, message, (FAULT_##A a, FAULT_##B b), {.A = a}, {.B = b})
#define FAULT_3(row, A, B, C, message)                                                             \
    FAULT_ROW(row, message, (FAULT_##A a, FAULT_##B b, FAULT_##C c), {.A = a}, {.B = b}, {.C = c})
#define FAULT_4(row, A, B, C, D, message)                                                          \
    FAULT_ROW(row, message, (FAULT_##A a, FAULT_##B b, FAULT_##C c, FAULT_##D d), {.A = a},        \
              {.B = b}, {.C = c}, {.D = d})

#endif
