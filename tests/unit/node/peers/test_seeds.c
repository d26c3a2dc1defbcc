/* The addresses that cluster.join expands to, with a fake resolver. */
#include <dlfcn.h>
#include <netdb.h>
#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/peers/lookup.h"
#include "node/peers/seeds.h"
#include "tests/lib/test.h"

#define NAME    "cairn.test"
#define WAIT_US UINT64_C(15000000)

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static char answers[ENDPOINTS_MAX + 1][32];
static uint32_t answer_count, lookups;

typedef int getaddrinfo_fn(const char *host, const char *service, const struct addrinfo *hints,
                           struct addrinfo **ret_list);

/* Replaces the C library's in this program. */
int getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
                struct addrinfo **ret_list)
{
    getaddrinfo_fn *real;
    *(void **)&real = dlsym(RTLD_NEXT, "getaddrinfo");
    (void)host;
    (void)pthread_mutex_lock(&mutex);
    lookups++;
    int error = answer_count == 0 ? EAI_NONAME : 0;
    for (uint32_t i = 0; i < answer_count && error == 0; i++) {
        error = real(answers[i], service, hints, ret_list);
        ret_list = error == 0 ? &(*ret_list)->ai_next : ret_list;
    }
    (void)pthread_mutex_unlock(&mutex);
    return error;
}

/* Up to a NULL. */
static void publish(const char *const *hosts)
{
    (void)pthread_mutex_lock(&mutex);
    for (answer_count = 0; hosts[answer_count] != NULL; answer_count++)
        (void)snprintf(answers[answer_count], sizeof answers[0], "%s", hosts[answer_count]);
    lookups = 0;
    (void)pthread_mutex_unlock(&mutex);
}
#define PUBLISH(...) publish((const char *const[]){__VA_ARGS__, NULL})

static uint32_t count_lookups(void)
{
    (void)pthread_mutex_lock(&mutex);
    const uint32_t count = lookups;
    (void)pthread_mutex_unlock(&mutex);
    return count;
}

static char by_name[] = "tcp://" NAME ":1", numeric[] = "tcp://127.0.0.2:1";
static char *const entries[] = {by_name, numeric};
static uint64_t now_ms;

/* Polls until an answer that was given after publish() has been applied. True: the list changed. */
static bool resolve(struct seeds *seeds)
{
    const uint64_t begin_us = clock_monotonic_us();
    bool changed = false;
    while (count_lookups() < 2) {
        assert_true(clock_monotonic_us() - begin_us < WAIT_US);
        changed |= seeds_poll(seeds, now_ms += LOOKUP_AGAIN_MS);
        (void)sched_yield();
    }
    return changed;
}

TEST(a_host_name_resolves_to_all_its_addresses_as_they_change)
{
    struct seeds *seeds = seeds_new(entries, 2, "tcp://127.0.0.1:1");
    const struct seed_list *list = seeds_list(seeds);
    assert_true(list->named);
    assert_string_equal(by_name, list->unresolved);
    assert_int_equal(1, list->count);
    PUBLISH("127.0.0.1");
    assert_true(resolve(seeds));
    assert_null(list->unresolved);
    assert_int_equal(2, list->count);
    PUBLISH("127.0.0.3", "127.0.0.2", "127.0.0.1");
    assert_true(resolve(seeds));
    assert_int_equal(3, list->count);
    PUBLISH("127.0.0.1", "127.0.0.3", "127.0.0.2");
    assert_false(resolve(seeds));
    PUBLISH(NULL);
    assert_false(resolve(seeds));
    PUBLISH("127.0.0.2");
    assert_true(resolve(seeds));
    assert_int_equal(1, list->count);
    seeds_free(seeds);
}

TEST(an_unresolved_host_name_stays_in_the_list)
{
    struct seeds *seeds = seeds_new(entries, 1, "tcp://127.0.0.1:1");
    PUBLISH(NULL);
    assert_true(resolve(seeds));
    assert_string_equal(by_name, seeds_list(seeds)->unresolved);
    assert_string_equal(by_name, seeds_list(seeds)->addresses[0]);
    seeds_free(seeds);
}

TEST(addresses_of_the_other_family_are_optional_unless_there_are_no_others)
{
    struct seeds *seeds = seeds_new(entries, 1, "tcp://127.0.0.1:1");
    const struct seed_list *list = seeds_list(seeds);
    PUBLISH("::1", "127.0.0.1");
    assert_true(resolve(seeds));
    assert_int_equal(2, list->count);
    assert_int_equal(1, list->optional);
    assert_string_equal("tcp://[::1]:1", list->addresses[1]);
    PUBLISH("::1");
    assert_true(resolve(seeds));
    assert_int_equal(1, list->count);
    assert_int_equal(0, list->optional);
    seeds_free(seeds);
}

TEST(a_name_with_too_many_addresses_stays_unresolved)
{
    static const uint32_t counts[] = {SEEDS_MAX, SEEDS_MAX + 1, ENDPOINTS_MAX + 1};
    struct seeds *seeds = seeds_new(entries, 1, "tcp://127.0.0.1:1");
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        char texts[ENDPOINTS_MAX + 1][32];
        const char *hosts[ENDPOINTS_MAX + 2] = {NULL};
        for (uint32_t j = 0; j < counts[i]; j++) {
            (void)snprintf(texts[j], sizeof texts[j], "127.0.1.%u", (unsigned)j);
            hosts[j] = texts[j];
        }
        publish(hosts);
        assert_true(resolve(seeds));
        assert_int_equal(SEEDS_MAX, seeds_list(seeds)->count);
        assert_int_equal(counts[i] > SEEDS_MAX, seeds_list(seeds)->unresolved != NULL);
    }
    seeds_free(seeds);
}

int main(void)
{
    log_setup(LOG_LEVEL_ERROR, LOG_FORMAT_TEXT);
    return test_run();
}
