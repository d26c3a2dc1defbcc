#include "node/hunts/organiser_text.h"

#include <stdint.h>

void organiser_text_replace_overrides(char *text)
{
    for (uint8_t *at = (uint8_t *)text; *at != 0; at++) {
        if (at[0] == 0xe2 && at[1] == 0x80 && (at[2] == 0xad || at[2] == 0xae))
            at[2] = at[2] == 0xad ? 0xaa : 0xab;
    }
}

void organiser_text_sanitise(char *text)
{
    organiser_text_replace_overrides(text);
    for (uint8_t *at = (uint8_t *)text; *at != 0; at++) {
        if ((*at < 0x20 && *at != '\n' && *at != '\t') || *at == 0x7f)
            *at = ' ';
        else if (at[0] == 0xc2 && at[1] >= 0x80 && at[1] < 0xa0)
            at[1] = 0xa0; /* a no-break space has two bytes too */
    }
}
