/* Fuzzes the parser of another engine's answers. A valid answer must be printable and comparable;
 * anything else must yield an error message. */
#include <string.h>

#include "node/replay/against_answer.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    /* As it lies in memory, with its zero and nothing behind it. */
    char *line = malloc(size + 1);
    CHECK(line != NULL);
    if (size > 0)
        memcpy(line, data, size);
    line[size] = '\0';
    struct against_answer answer;
    const char *fault = against_answer_read(&answer, line, size);
    if (fault != NULL) {
        CHECK(fault[0] != '\0');
    } else {
        CHECK(outcome_name(answer.outcome) != NULL);
        CHECK(answer.outcome != OUTCOME_PENDING);
        CHECK(answer.treasure == NULL ||
              (answer.treasure >= line && answer.treasure < line + size));
        CHECK(answer.treasure == NULL || strlen(answer.treasure) <= AGAINST_TREASURE_MAX);
        CHECK(answer.has_points || answer.points == 0);
    }
    free(line);
    return 0;
}
