/* node/base/escape.h -- Escaping of untrusted text for logs and terminals.
 *
 * A character is escaped if it acts on the terminal or on the text after it: the C0 and C1
 * controls, DEL, the line and paragraph separators, and the bidirectional embeddings, overrides and
 * isolates. It becomes \uXXXX, which is also valid in a JSON string and a double-quoted YAML
 * string. A byte that is not UTF-8 becomes \ufffd. Right-to-left letters, the direction marks
 * (which act like such letters) and the joiners in emoji are kept. Any thread. */
#ifndef CAIRN_NODE_BASE_ESCAPE_H
#define CAIRN_NODE_BASE_ESCAPE_H

#include <stddef.h>

struct escaped_character {
    char text[sizeof "\\uXXXX"]; /* the character or its escape, NUL-terminated */
    bool escaped;
};

/* Converts the first character of *text, which must not be empty, and advances past it. */
struct escaped_character escape_next(const char **text);

#endif
