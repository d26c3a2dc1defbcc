/* node/ctl/typed_time.h -- Times as users type them on the command line:
 *
 *    now, 90s, 10m, 1h30m, 2 days ago     that long before the present
 *    9:05, 14:05:30                       today
 *    2026-06-01 14:05, 2026-06-01T14:05   a date without a time means its midnight
 *
 * A time may end in a zone, as in a hunt file: Z, UTC, +02:00. Without one it is local time (TZ).
 * Digits beyond milliseconds are dropped. Single-threaded. */
#ifndef CAIRN_NODE_CTL_TYPED_TIME_H
#define CAIRN_NODE_CTL_TYPED_TIME_H

#include <stdint.h>

/* Parses the text into Unix milliseconds, from 0 to MOMENT_MS_MAX. Returns NULL on success, and
 * otherwise a constant error message. */
const char *typed_time_read(int64_t *ret_time_ms, const char *text, int64_t now_ms);

/* Formats a time in the local zone, in a form that can be typed: "2026-06-01 14:05:30 +0200". */
#define TYPED_TIME_BYTES 40
void typed_time_write(char ret_text[TYPED_TIME_BYTES], int64_t time_ms);

#endif
