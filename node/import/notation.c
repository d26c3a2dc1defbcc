#include "node/import/notation.h"

#include <string.h>

struct position notation_read(const char *text, const struct position_context *context)
{
    static struct position (*const readers[])(const char *) = {wkt_read, link_read, plus_code_read};
    text += strspn(text, " \t\n");
    for (size_t i = 0; i < sizeof readers / sizeof readers[0]; i++) {
        const struct position position = readers[i](text);
        if (position.state != POSITION_ABSENT)
            return position;
    }
    return position_read_pair(text, context);
}
