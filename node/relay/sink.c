#include "node/relay/sink.h"

#include <stdio.h>

void sink_fault_set(struct sink_fault *fault, const char *begin, const char *text)
{
    const int length = snprintf(fault->text, sizeof fault->text, "%s%s", begin, text);
    size_t end = length < 0 ? 0 : (size_t)length;
    if (end >= sizeof fault->text)
        end = sizeof fault->text - 1;
    for (size_t i = 0; i < end; i++) {
        if (fault->text[i] == '\n' || fault->text[i] == '\t')
            fault->text[i] = ' ';
    }
    while (end > 0 && fault->text[end - 1] == ' ')
        fault->text[--end] = '\0';
}
