/* node/ctl/screen.h -- Incremental terminal redrawing for `cairnctl watch`, with ECMA-48 sequences.
 * Writing only changed lines avoids flicker, keeps the selection and suits slow links. */
#ifndef CAIRN_NODE_CTL_SCREEN_H
#define CAIRN_NODE_CTL_SCREEN_H

#include <stddef.h>
#include <stdio.h>

struct screen_size {
    size_t rows, columns;
};

/* Initialise with zeros. */
struct screen {
    char *shown; /* the text on the terminal; NULL if unknown */
    struct screen_size size;
};

/* Redraws the changed rows and leaves the cursor below the text. Long lines wrap, and rows that do
 * not fit are dropped. The text is copied and must have no control characters except line feeds. */
void screen_show(struct screen *screen, FILE *terminal, struct screen_size size, const char *text);

/* Forces a full redraw, for when another process has written to the terminal. */
void screen_invalidate(struct screen *screen);

#endif
