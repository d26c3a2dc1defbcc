/* tests/lib/environment.h -- Test settings, such as seeds and rounds, from the environment. */
#ifndef CAIRN_TESTS_LIB_ENVIRONMENT_H
#define CAIRN_TESTS_LIB_ENVIRONMENT_H

#include <stdint.h>
#include <stdlib.h>

/* Returns `otherwise` if the variable is unset or empty. */
static inline uint64_t environment_number(const char *variable, uint64_t otherwise)
{
    const char *text = getenv(variable);
    return text != NULL && *text != '\0' ? strtoull(text, NULL, 10) : otherwise;
}

#endif
