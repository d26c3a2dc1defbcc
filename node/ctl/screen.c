#include "node/ctl/screen.h"

#include <stdlib.h>
#include <string.h>

/* Returns how many bytes of the line fit into `columns`. */
static size_t fit(const char *line, size_t length, size_t columns)
{
    size_t width = 0;
    for (size_t i = 0; i < length; i++) {
        const bool begins = ((unsigned char)line[i] & 0xc0) != 0x80;
        if (begins && width++ == columns)
            return i;
    }
    return length;
}

/* Takes the next row from *text: a line, or as much of one as fits. Returns its length. Sets *text
 * to NULL if nothing was left. */
static size_t take_row(const char **text, size_t columns, const char **ret_row)
{
    *ret_row = *text;
    if (*text == NULL || **text == '\0') {
        *text = NULL;
        return 0;
    }
    const size_t length = fit(*text, strcspn(*text, "\n"), columns);
    *text += length + ((*text)[length] == '\n');
    return length;
}

void screen_invalidate(struct screen *screen)
{
    free(screen->shown);
    screen->shown = NULL;
}

void screen_show(struct screen *screen, FILE *terminal, struct screen_size size, const char *text)
{
    if (size.rows != screen->size.rows || size.columns != screen->size.columns)
        screen_invalidate(screen);
    const char *before = screen->shown, *now = text;
    size_t row = 1;
    if (before == NULL)
        (void)fputs("\033[H\033[J", terminal);
    /* The last row is reserved for the cursor: a line feed there would scroll. */
    for (; row < size.rows; row++) {
        const char *new, *old;
        const size_t length = take_row(&now, size.columns, &new);
        const size_t old_length = take_row(&before, size.columns, &old);
        if (now == NULL)
            break;
        if (before != NULL && length == old_length && memcmp(new, old, length) == 0)
            continue;
        /* Clear first: after a full row, the cursor is still on its last character. */
        (void)fprintf(terminal, "\033[%zu;1H\033[K%.*s", row, (int)length, new);
    }
    (void)fprintf(terminal, "\033[%zu;1H\033[J", row);
    (void)fflush(terminal);
    screen_invalidate(screen);
    screen->shown = strdup(text); /* on failure, the next call redraws everything */
    screen->size = size;
}
