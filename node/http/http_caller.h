/* node/http/http_caller.h -- The identity of an HTTP client, for sharing resources fairly.
 *
 * A client is an IPv4 address or an IPv6 /64. As in fq_codel (RFC 8290), clients hash into a fixed
 * number of slots and usage is counted per slot, so memory does not grow with their number. The
 * hash is keyed, so nobody can choose to collide with someone else. Addresses of one /24 never
 * collide. Any thread.
 *
 * Four modules share the node by slot: http_slots.h, feed/seats.h, and shares.h and join_budget.h
 * in routes/request/. */
#ifndef CAIRN_NODE_HTTP_HTTP_CALLER_H
#define CAIRN_NODE_HTTP_HTTP_CALLER_H

#include <stdint.h>

#include "node/base/ip.h"
#include "node/base/log.h"
#include "node/base/log_limit.h"

#define HTTP_SLOTS         4096
#define HTTP_WARNING_MS    10000 /* the period of http_caller_warn */
#define HTTP_EVICTING_TEXT "limit reached, evicting from the largest client"

struct http_caller {
    struct ip_address address;
    uint16_t slot; /* below HTTP_SLOTS */
};

struct http_slot_key {
    uint8_t bytes[16];
};

struct http_caller http_caller_of(const struct ip_address *address,
                                  const struct http_slot_key *key);

/* Counts one occurrence, and logs a warning with `detail`, `client` and `count` at most once per
 * HTTP_WARNING_MS. Each message and detail needs its own `limit`. `now_ms` is monotonic. */
void http_caller_warn(struct log_limit *limit, const char *message, struct log_field detail,
                      const struct http_caller *caller, uint64_t now_ms);

/* Scans one X-Forwarded-For value from the right, past the addresses in `proxies`. An entry may
 * have a port. STATUS_OK: *ret_address is the first other one. STATUS_NOT_FOUND: there is none.
 * STATUS_INVALID: that entry is not an address. */
MUST_USE enum status http_forwarded_for(struct ip_address *ret_address, const char *value,
                                        const struct ip_block *proxies, size_t proxies_count);

#endif
