#include "node/config/descriptors.h"

#include <sys/resource.h>

#include "cluster/base/bounds.h"
#include "node/http/http.h"
#include "node/peers/peer_listener.h"
#include "node/store/store.h"

/* To each peer: the main and the bulk connection, and their replacements. */
#define PEERS_OUTGOING (4 * NODES_MAX)
/* Snapshot and archive files, directories, listeners, and each thread's event loop. */
#define OTHERS 128

static_assert(STORE_OPEN_FILES_MAX + PEER_LISTENER_CONNS_MAX + PEERS_OUTGOING + HTTP_CLOSING_MAX +
                      OTHERS <=
                  DESCRIPTORS_SPARE,
              "the spare descriptors cover the largest cluster");

static uint64_t smaller(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* Returns `wanted`, but no more than `available` and no less than 1. */
static uint32_t some(uint32_t wanted, uint64_t available)
{
    return available > 0 ? (uint32_t)smaller(wanted, available) : 1;
}

struct descriptor_shares descriptors_divide(struct descriptor_shares wanted, uint64_t limit)
{
    const uint64_t available = limit - smaller(DESCRIPTORS_SPARE, limit / 2);
    if ((uint64_t)wanted.connections + wanted.readers + wanted.reserve <= available)
        return wanted;
    const uint32_t readers = (uint32_t)smaller(wanted.readers, available / 4);
    const uint32_t reserve = some(wanted.reserve, available / 16);
    const uint64_t rest = available - smaller(available, (uint64_t)readers + reserve);
    return (struct descriptor_shares){some(wanted.connections, rest), readers, reserve};
}

/* Returns the new limit. */
static uint64_t raise_limit(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return UINT64_MAX;
    const struct rlimit raised = {.rlim_cur = limit.rlim_max, .rlim_max = limit.rlim_max};
    return setrlimit(RLIMIT_NOFILE, &raised) == 0 ? raised.rlim_cur : limit.rlim_cur;
}

void descriptors_fit(struct config *config, uint32_t http_threads, uint32_t *reserve)
{
    uint32_t *connections = &config->limits.connections;
    uint32_t *readers = &config->limits.readers;
    const uint64_t workers =
        http_threads > 0 ? (uint64_t)http_threads * HTTP_THREAD_DESCRIPTORS + HTTP_ARRIVING_MAX : 0;
    const uint64_t wanted =
        (uint64_t)*connections + *readers + *reserve + DESCRIPTORS_SPARE + workers;
    const uint64_t limit = raise_limit();
    if (limit >= wanted)
        return;
    const uint64_t rest = limit - smaller(workers, limit);
    const struct descriptor_shares shares =
        descriptors_divide((struct descriptor_shares){*connections, *readers, *reserve}, rest);
    const bool overruled =
        (shares.connections < *connections && config_is_given(config, connections)) ||
        (shares.readers < *readers && config_is_given(config, readers));
    /* With fewer spare descriptors, the node itself may run out in a large cluster. */
    const bool risky = rest / 2 < DESCRIPTORS_SPARE;
    log_write(overruled || risky ? LOG_LEVEL_WARNING : LOG_LEVEL_INFO,
              "the file descriptor limit is too low for limits.connections and limits.readers",
              LOG_FIELDS(log_number("descriptors", limit), log_number("wanted", wanted),
                         log_number("connections", shares.connections),
                         log_number("readers", shares.readers)));
    *connections = shares.connections;
    *readers = shares.readers;
    *reserve = shares.reserve;
}
