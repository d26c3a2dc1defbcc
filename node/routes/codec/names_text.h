/* node/routes/codec/names_text.h -- Lists of valid names, for the messages that reject an unknown
 * one. */
#ifndef CAIRN_NODE_ROUTES_CODEC_NAMES_TEXT_H
#define CAIRN_NODE_ROUTES_CODEC_NAMES_TEXT_H

#include <stddef.h>
#include <stdio.h>

#define ROUTES_NAMES_BYTES 96

/* Writes "a, b, c", up to `count` names or the first NULL, and returns `text`. */
static inline const char *routes_join_names(char text[ROUTES_NAMES_BYTES], const char *const *names,
                                            size_t count)
{
    size_t used = 0;
    text[0] = '\0';
    for (size_t i = 0; i < count && names[i] != NULL && used < ROUTES_NAMES_BYTES; i++)
        used += (size_t)snprintf(text + used, ROUTES_NAMES_BYTES - used, "%s%s", i > 0 ? ", " : "",
                                 names[i]);
    return text;
}

#endif
