#include "node/peers/seeds.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/base/log.h"
#include "node/peers/lookup.h"

struct seed {
    const char *entry;
    struct address address;
    struct lookup *lookup;  /* NULL: none is under way */
    uint64_t due_ms;        /* of the next one */
    bool failed;            /* a lookup has found nothing */
    struct endpoints known; /* sorted, because name servers shuffle them */
};

struct seeds {
    struct seed_list list;
    bool ipv6; /* this node listens on such an address */
    bool logged_overflow;
    uint32_t count;
    struct seed entries[];
};

static bool is_ipv6(const char *address)
{
    return strchr(address, '[') != NULL;
}

/* False: the list is full. */
static bool add(struct seed_list *list, const char *address)
{
    for (uint32_t i = 0; i < list->count; i++) {
        if (strcmp(list->addresses[i], address) == 0)
            return true;
    }
    if (list->count == SEEDS_MAX)
        return false;
    const size_t length = strnlen(address, ADDRESS_LENGTH_MAX);
    memcpy(list->addresses[list->count], address, length);
    list->addresses[list->count++][length] = '\0';
    return true;
}

/* False: not all of them fit. */
static bool add_family(struct seed_list *list, const struct endpoints *endpoints, bool ipv6)
{
    bool fit = !endpoints->truncated;
    for (uint32_t i = 0; i < endpoints->count; i++) {
        if (is_ipv6(endpoints->list[i]) == ipv6)
            fit &= add(list, endpoints->list[i]);
    }
    return fit;
}

/* Whether the addresses of the name that must answer are its IPv6 ones. */
static bool requires_ipv6(const struct seeds *seeds, const struct seed *seed)
{
    for (uint32_t i = 0; i < seed->known.count; i++) {
        if (is_ipv6(seed->known.list[i]) == seeds->ipv6)
            return seeds->ipv6;
    }
    return !seeds->ipv6;
}

/* False: not all of them fit. */
static bool add_required(struct seeds *seeds, const struct seed *seed)
{
    if (seed->known.count > 0)
        return add_family(&seeds->list, &seed->known, requires_ipv6(seeds, seed));
    return (!seed->address.numeric && !seed->failed) || add(&seeds->list, seed->entry);
}

static void log_overflow(struct seeds *seeds, const struct seed *seed)
{
    if (!seeds->logged_overflow)
        log_write(LOG_LEVEL_WARNING,
                  "cluster.join resolves to too many addresses: the rest is ignored, and no "
                  "cluster is founded",
                  LOG_FIELDS(log_text("entry", seed->entry), log_number("limit", SEEDS_MAX)));
    seeds->logged_overflow = true;
}

static void make_list(struct seeds *seeds)
{
    struct seed_list *list = &seeds->list;
    *list = (struct seed_list){.count = 0};
    for (uint32_t i = 0; i < seeds->count; i++) {
        const struct seed *seed = &seeds->entries[i];
        const bool fit = add_required(seeds, seed);
        if (!fit)
            log_overflow(seeds, seed);
        if (!fit || (!seed->address.numeric && seed->known.count == 0))
            list->unresolved = seed->entry;
        list->named |= !seed->address.numeric;
    }
    const uint32_t required = list->count;
    for (uint32_t i = 0; i < seeds->count; i++) {
        const struct seed *seed = &seeds->entries[i];
        (void)add_family(list, &seed->known, !requires_ipv6(seeds, seed));
    }
    list->optional = list->count - required;
}

static int compare_endpoints(const void *one, const void *other)
{
    return strcmp(one, other);
}

static bool are_equal(const struct endpoints *one, const struct endpoints *other)
{
    bool equal = one->count == other->count && one->truncated == other->truncated;
    for (uint32_t i = 0; equal && i < one->count; i++)
        equal = strcmp(one->list[i], other->list[i]) == 0;
    return equal;
}

/* Returns true if the result changes anything. */
static bool apply_lookup(struct seed *seed, const struct endpoints *answer)
{
    if (answer->count == 0) {
        const bool first = !seed->failed;
        seed->failed = true;
        return first && seed->known.count == 0;
    }
    struct endpoints sorted = *answer;
    qsort(sorted.list, sorted.count, sizeof sorted.list[0], compare_endpoints);
    if (are_equal(&sorted, &seed->known))
        return false;
    seed->known = sorted;
    return true;
}

static bool poll_name(struct seed *seed, uint64_t now_ms)
{
    if (seed->lookup == NULL && now_ms >= seed->due_ms) {
        seed->due_ms = now_ms + LOOKUP_AGAIN_MS;
        seed->lookup = lookup_begin(&seed->address);
    }
    const char *why;
    const struct endpoints *answer =
        seed->lookup != NULL ? lookup_answer(seed->lookup, &why) : NULL;
    if (answer == NULL)
        return false;
    const bool changed = apply_lookup(seed, answer);
    lookup_end(seed->lookup);
    seed->lookup = NULL;
    return changed;
}

bool seeds_poll(struct seeds *seeds, uint64_t now_ms)
{
    bool changed = false;
    for (uint32_t i = 0; i < seeds->count; i++) {
        if (!seeds->entries[i].address.numeric)
            changed |= poll_name(&seeds->entries[i], now_ms);
    }
    if (changed)
        make_list(seeds);
    return changed;
}

const struct seed_list *seeds_list(const struct seeds *seeds)
{
    return &seeds->list;
}

struct seeds *seeds_new(char *const *entries, uint32_t count, const char *listen)
{
    CHECK(count <= SEEDS_MAX);
    struct seeds *seeds = calloc(1, sizeof *seeds + count * sizeof seeds->entries[0]);
    if (seeds == NULL)
        return NULL;
    seeds->ipv6 = is_ipv6(listen);
    seeds->count = count;
    for (uint32_t i = 0; i < count; i++) {
        seeds->entries[i].entry = entries[i];
        const enum status status = address_parse_peer(&seeds->entries[i].address, entries[i]);
        CHECK(status == STATUS_OK);
    }
    make_list(seeds);
    return seeds;
}

void seeds_free(struct seeds *seeds)
{
    for (uint32_t i = 0; seeds != NULL && i < seeds->count; i++)
        lookup_end(seeds->entries[i].lookup);
    free(seeds);
}
