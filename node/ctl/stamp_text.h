/* node/ctl/stamp_text.h -- Formatting of HLC stamps as a date and time. */
#ifndef CAIRN_NODE_CTL_STAMP_TEXT_H
#define CAIRN_NODE_CTL_STAMP_TEXT_H

#include <stdint.h>

/* "2026-12-17 18:04:13.924517", in UTC. */
#define STAMP_TEXT_BYTES 40
void stamp_text(char ret_text[STAMP_TEXT_BYTES], uint64_t hlc);

/* The same for Unix milliseconds; "" for 0, which stands for none. */
void stamp_text_ms(char ret_text[STAMP_TEXT_BYTES], int64_t time_ms);

#endif
