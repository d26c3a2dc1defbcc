/* tests/lib/exit_code.h -- Exit codes of programs and tests. */
#ifndef CAIRN_TESTS_LIB_EXIT_CODE_H
#define CAIRN_TESTS_LIB_EXIT_CODE_H

#include "node/base/exit_code.h"

/* Makes ctest report the test as skipped (SKIP_RETURN_CODE). */
#define EXIT_SKIPPED 77

#endif
