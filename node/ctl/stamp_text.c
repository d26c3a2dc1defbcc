#include "node/ctl/stamp_text.h"

#include <stdio.h>
#include <time.h>

#include "cluster/base/hlc.h"

void stamp_text(char ret_text[STAMP_TEXT_BYTES], uint64_t hlc)
{
    const uint64_t us = hlc_us(hlc);
    const time_t seconds = (time_t)(us / 1000000);
    struct tm parts = {0};
    char day[24] = "";
    if (gmtime_r(&seconds, &parts) != NULL)
        (void)strftime(day, sizeof day, "%Y-%m-%d %H:%M:%S", &parts);
    (void)snprintf(ret_text, STAMP_TEXT_BYTES, "%s.%06u", day, (unsigned)(us % 1000000));
}

void stamp_text_ms(char ret_text[STAMP_TEXT_BYTES], int64_t time_ms)
{
    ret_text[0] = '\0';
    if (time_ms > 0)
        stamp_text(ret_text, hlc_from_us((uint64_t)time_ms * 1000));
}
