/* node/relay/time_text.h -- Timestamp formatting (RFC 3339, UTC). */
#ifndef CAIRN_NODE_RELAY_TIME_TEXT_H
#define CAIRN_NODE_RELAY_TIME_TEXT_H

#include <stdint.h>

#define TIME_TEXT_BYTES 32

/* Formats Unix milliseconds as "2026-12-17T18:31:24.614Z". */
void time_text(char ret_text[TIME_TEXT_BYTES], uint64_t ms);

#endif
