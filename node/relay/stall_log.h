/* node/relay/stall_log.h -- Says what a relay waits for: at once, and then once a minute as long as
 * nothing changes. One thread. */
#ifndef CAIRN_NODE_RELAY_STALL_LOG_H
#define CAIRN_NODE_RELAY_STALL_LOG_H

#include <stdbool.h>
#include <stdint.h>

#define STALL_LOG_BACKOFF_MIN_MS 250
#define STALL_LOG_REPEAT_MS      60000

struct stall_log {
    uint32_t times; /* in a row; 0: all is well */
    uint64_t said_ms;
    char said[512];
};

/* "waiting for the database" why="connection refused" */
void stall_log_report(struct stall_log *stall_log, const char *what, const char *why);

/* How long to wait before it is tried again after so many times: twice as long each time, up to
 * `longest_ms`. */
uint64_t stall_log_backoff_ms(uint32_t times, uint64_t longest_ms);

/* It works: says so if it had not, and forgets the trouble. */
void stall_log_recovered(struct stall_log *stall_log, const char *what);

/* Milliseconds that never run backwards. */
uint64_t stall_log_now_ms(void);

#endif
