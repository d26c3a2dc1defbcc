#include "node/replay/against_answer.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/definition.h"

/* Returns true for the outcomes that a judged claim can have. */
static bool is_claim_outcome(enum outcome outcome)
{
    return outcome == OUTCOME_REVEALED ||
           (outcome != OUTCOME_NONE && outcome != OUTCOME_PENDING && outcome < OUTCOME_REACTED);
}

static const char *read_outcome(enum outcome *ret_outcome, const char *text)
{
    if (strcmp(text, "-") == 0) {
        *ret_outcome = OUTCOME_NONE;
        return NULL;
    }
    for (enum outcome outcome = OUTCOME_NONE; outcome < OUTCOME_COUNT; outcome++) {
        if (is_claim_outcome(outcome) && strcmp(text, outcome_name(outcome)) == 0) {
            *ret_outcome = outcome;
            return NULL;
        }
    }
    if (strcmp(text, outcome_name(OUTCOME_PENDING)) == 0)
        return "`pending` is not allowed, because final outcomes are compared: use won, lost or -";
    return "the first field is not an outcome of a claim";
}

/* Splits off the next field. Returns NULL if there is none. */
static char *cut_field(char **rest)
{
    char *field = *rest;
    char *tab = field != NULL ? strchr(field, '\t') : NULL;
    if (tab != NULL)
        *tab = '\0';
    *rest = tab != NULL ? tab + 1 : NULL;
    return field;
}

const char *against_answer_read(struct against_answer *ret_answer, char *line, size_t bytes)
{
    if (strlen(line) != bytes)
        return "it contains a NUL byte";
    if (bytes > 0 && line[bytes - 1] == '\r')
        line[bytes - 1] = '\0';
    *ret_answer = (struct against_answer){.outcome = OUTCOME_NONE};
    if (strcmp(line, "-") == 0)
        return NULL;
    char *rest = line;
    const char *outcome = cut_field(&rest), *treasure = cut_field(&rest),
               *points = cut_field(&rest);
    const char *fault = read_outcome(&ret_answer->outcome, outcome);
    if (fault != NULL)
        return fault;
    if (points == NULL || rest != NULL)
        return "expected three tab-separated fields: outcome, treasure, points";
    if (strlen(treasure) > AGAINST_TREASURE_MAX)
        return "the treasure is longer than 200 bytes";
    if (utf8_prefix(treasure, strlen(treasure)) != strlen(treasure))
        return "the treasure is not valid UTF-8";
    if (strcmp(treasure, "-") != 0 && treasure[0] != '\0')
        ret_answer->treasure = treasure;
    if (strcmp(points, "-") == 0)
        return NULL;
    char *end;
    ret_answer->points = strtod(points, &end);
    ret_answer->has_points = true;
    return end == points || *end != '\0' ? "the points are not a number" : NULL;
}
