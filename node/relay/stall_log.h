/* node/relay/stall_log.h -- Rate-limited log of what the relay is waiting for: once immediately,
 * then once a minute while the reason stays the same. Not thread-safe. */
#ifndef CAIRN_NODE_RELAY_STALL_LOG_H
#define CAIRN_NODE_RELAY_STALL_LOG_H

#include <stdint.h>

#define STALL_LOG_BACKOFF_MIN_MS 250
#define STALL_LOG_REPEAT_MS      60000

struct stall_log {
    uint32_t times; /* consecutive failures; 0: healthy */
    uint64_t logged_ms;
    char logged[512];
};

/* Reports a failure, such as "waiting for the database" why="connection refused". */
void stall_log_report(struct stall_log *stall_log, const char *what, const char *why);

/* Returns the exponential backoff after `times` failures, capped at `longest_ms`. */
uint64_t stall_log_backoff_ms(uint32_t times, uint64_t longest_ms);

/* Resets the state, and logs `what` if there had been a failure. */
void stall_log_recovered(struct stall_log *stall_log, const char *what);

#endif
