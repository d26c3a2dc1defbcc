#include "node/base/suggest.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define DISTANCE_MAX 3

static size_t least(size_t a, size_t b)
{
    return a < b ? a : b;
}

static bool same(char a, char b)
{
    return strncasecmp(&a, &b, 1) == 0;
}

/* The optimal string alignment distance. */
static size_t distance(const char *a, size_t a_length, const char *b, size_t b_length)
{
    size_t cost[SUGGEST_LENGTH_MAX + 1][SUGGEST_LENGTH_MAX + 1]; /* by the lengths of prefixes */
    for (size_t i = 0; i <= a_length; i++) {
        for (size_t j = 0; j <= b_length; j++) {
            cost[i][j] = i + j;
            if (i > 0 && j > 0)
                cost[i][j] = least(least(cost[i - 1][j], cost[i][j - 1]) + 1,
                                   cost[i - 1][j - 1] + !same(a[i - 1], b[j - 1]));
            if (i > 1 && j > 1 && same(a[i - 1], b[j - 2]) && same(a[i - 2], b[j - 1]))
                cost[i][j] = least(cost[i][j], cost[i - 2][j - 2] + 1);
        }
    }
    return cost[a_length][b_length];
}

void suggestion_offer(struct suggestion *suggestion, const char *known, size_t length)
{
    const size_t unknown_length = strnlen(suggestion->unknown, SUGGEST_LENGTH_MAX + 1);
    const size_t longer = length > unknown_length ? length : unknown_length;
    const size_t allowed = least((longer + 1) / 3, DISTANCE_MAX);
    if (longer > SUGGEST_LENGTH_MAX || longer - least(length, unknown_length) > allowed)
        return;
    const size_t found = distance(suggestion->unknown, unknown_length, known, length);
    if (found > allowed || (suggestion->text[0] != '\0' && found >= suggestion->distance))
        return;
    suggestion->nearest = known;
    suggestion->distance = found;
    (void)snprintf(suggestion->text, sizeof suggestion->text, "; did you mean `%.*s`?", (int)length,
                   known);
}
