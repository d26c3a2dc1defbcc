/* node/replay/against_answer.h -- Answer parser of `cairn-replay --against`, which compares Cairn's
 * results with those of an external rules program. The program answers each claim with one line:
 * outcome, treasure and points, separated by tabs. `-` means no opinion. No I/O. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_ANSWER_H
#define CAIRN_NODE_REPLAY_AGAINST_ANSWER_H

#include <stddef.h>

#include "cluster/values/action.h"

#define AGAINST_TREASURE_MAX 200

struct against_answer {
    enum outcome outcome; /* NONE: no opinion */
    const char *treasure; /* points into the line; NULL: no opinion */
    bool has_points;
    double points; /* any value: a program that divides by zero reports infinity */
};

/* Parses `line` in place. It must be zero-terminated at `bytes`, without a line feed. Returns NULL
 * on success, otherwise an error message. */
const char *against_answer_read(struct against_answer *ret_answer, char *line, size_t bytes);

#endif
