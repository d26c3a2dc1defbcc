#include "tests/sim/checker/checker.h"

#include <stdarg.h>
#include <stdio.h>

#include "tests/sim/checker/checker_internal.h"

void checker_reject(struct checker_verdict *verdict, enum checker_guarantee guarantee,
                    const char *format, ...)
{
    static const char *const names[CHECKER_GUARANTEES] = {"G3 (supply)", "G3 (order)", "G4 (final)",
                                                          "G4 (closing)", "G11"};
    char *text = verdict->violations[guarantee];
    if (text[0] != '\0')
        return;
    const size_t used =
        (size_t)snprintf(text, sizeof verdict->violations[0], "%s: ", names[guarantee]);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text + used, sizeof verdict->violations[0] - used, format, arguments);
    va_end(arguments);
}

void checker_check(const struct checker_history *history, struct checker_verdict *ret_verdict)
{
    *ret_verdict = (struct checker_verdict){0};
    checker_check_prizes(history, ret_verdict);
    checker_check_final(history, ret_verdict);
    checker_check_closing(history, ret_verdict);
}
