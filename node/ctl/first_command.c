/* The `first` command, for disputes about who claimed a treasure first: the recorded claims, the
 * uncertainty of their order, and the rule that decides. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cluster/base/hlc.h"
#include "node/ctl/commands.h"
#include "node/ctl/pages.h"
#include "node/ctl/print.h"
#include "node/ctl/stamp_text.h"

/* Twice the clock offset beyond which a node cannot lead (cluster/members/skew.h), and so the worst
 * case between two leaders. */
#define CLOCKS_APART_US UINT64_C(500000)

#define SOLD_OUT_SHOWN 10

struct first_pair {
    const char *wanted[2]; /* players; NULL for the first two */
    json_t *claims[2];     /* each player's earliest */
    json_t *uncertain[2];  /* clock uncertainty; NULL if not recorded */
    json_t *title;         /* the treasure's; NULL if it has none */
    json_t *sold_out;      /* the earliest such claims; NULL if there are none */
};

static uint64_t number_of(const json_t *object, const char *key)
{
    return strtoull(print_text(object, key), NULL, 10);
}

/* Returns the index of the claim's player in the pair, or 2 for any other player. */
static size_t index_of(const struct first_pair *pair, const json_t *claim)
{
    const char *player = print_text(claim, "player");
    for (size_t i = 0; i < 2; i++) {
        const char *known =
            pair->wanted[i] != NULL ? pair->wanted[i] : print_text(pair->claims[i], "player");
        if (known[0] == '\0' || strcasecmp(known, player) == 0)
            return i;
    }
    return 2;
}

static bool collect_finders(void *context, const json_t *page)
{
    struct first_pair *pair = context;
    const json_t *finders = json_object_get(page, "finders");
    if (pair->title == NULL)
        pair->title = json_incref(json_object_get(page, "title"));
    for (size_t i = 0; i < json_array_size(finders); i++) {
        json_t *claim = json_array_get(finders, i);
        const size_t index = index_of(pair, claim);
        if (index < 2 && pair->claims[index] == NULL)
            pair->claims[index] = json_incref(claim);
    }
    return pair->claims[0] == NULL || pair->claims[1] == NULL;
}

/* Two named players are compared by any claim, but the first two are those that competed. */
static bool collect_sold_out(void *context, const json_t *page)
{
    struct first_pair *pair = context;
    const json_t *finders = json_object_get(page, "finders");
    if (pair->wanted[0] != NULL)
        return collect_finders(context, page);
    for (size_t i = 0; i < json_array_size(finders); i++) {
        if (pair->sold_out == NULL)
            pair->sold_out = json_array();
        if (json_array_size(pair->sold_out) == SOLD_OUT_SHOWN)
            return false;
        (void)json_array_append(pair->sold_out, json_array_get(finders, i));
    }
    return true;
}

static bool is_same(const json_t *winner, const json_t *claim)
{
    return strcmp(print_text(winner, "hlc"), print_text(claim, "hlc")) == 0 &&
           json_equal(json_object_get(winner, "range"), json_object_get(claim, "range"));
}

/* The clock uncertainty is recorded only with awards. */
static bool collect_awards(void *context, const json_t *page)
{
    struct first_pair *pair = context;
    const json_t *awards = json_object_get(page, "awards");
    for (size_t i = 0; i < json_array_size(awards); i++) {
        const json_t *winners = json_object_get(json_array_get(awards, i), "winners");
        for (size_t j = 0; j < 2 * json_array_size(winners); j++) {
            const json_t *winner = json_array_get(winners, j / 2);
            json_t **uncertain = &pair->uncertain[j % 2];
            if (*uncertain == NULL && is_same(winner, pair->claims[j % 2]))
                *uncertain = json_incref(json_object_get(winner, "uncertainty_us"));
        }
    }
    return pair->uncertain[0] == NULL || pair->uncertain[1] == NULL;
}

/* --- Output ----------------------------------------------------------------------------------- */

/* "Anna, d8d61fe0-83d7-4e14-b4d0-36c897f5a33a": names are not unique. */
static void show_player(const json_t *claim)
{
    const char *name = print_text(claim, "name");
    print_clean(stdout, name);
    (void)fputs(name[0] != '\0' ? ", " : "", stdout);
    print_clean(stdout, print_text(claim, "player"));
}

static void show_claim(const json_t *claim)
{
    char time[STAMP_TEXT_BYTES];
    stamp_text(time, number_of(claim, "hlc"));
    (void)printf("%s UTC  ", time);
    show_player(claim);
    (void)fputs("  ", stdout);
    print_clean(stdout, print_text(claim, "outcome"));
    if (json_is_true(json_object_get(claim, "voided")))
        (void)fputs(", voided", stdout);
    if (json_is_true(json_object_get(claim, "banned")))
        (void)fputs(", banned", stdout);
    (void)printf("\n    stamp %s, range %lld", print_text(claim, "hlc"),
                 print_integer(claim, "range"));
    if (json_object_get(claim, "log_index") != NULL)
        (void)printf(", log index %s", print_text(claim, "log_index"));
    const json_t *uncertain = json_object_get(claim, "uncertainty_us");
    if (uncertain != NULL)
        (void)printf(", clock accurate to %.3f ms", (double)json_integer_value(uncertain) / 1000);
    (void)fputc('\n', stdout);
}

/* Returns the clocks' maximum offset. *ret_known is false if it is just the worst case. */
static uint64_t clocks_apart_us(const json_t *first, const json_t *second, bool *ret_known)
{
    const json_t *a = json_object_get(first, "uncertainty_us");
    const json_t *b = json_object_get(second, "uncertainty_us");
    *ret_known = a != NULL && b != NULL;
    return *ret_known ? (uint64_t)(json_integer_value(a) + json_integer_value(b)) : CLOCKS_APART_US;
}

static void show_certainty(const json_t *about, uint64_t ahead_us)
{
    const json_t *first = json_object_get(about, "first"),
                 *second = json_object_get(about, "second");
    bool known;
    const uint64_t apart_us = clocks_apart_us(first, second, &known);
    if (json_equal(json_object_get(first, "range"), json_object_get(second, "range"))) {
        (void)puts("Both claims are in the log of the same range, so their order does not depend "
                   "on any clock.");
        return;
    }
    (void)printf("They were stamped by the leaders of two ranges, whose clocks were at most %.3f "
                 "ms apart%s.\n",
                 (double)apart_us / 1000,
                 known ? ""
                       : " (the worst case; the actual uncertainty is recorded only for winners)");
    (void)puts(ahead_us > apart_us
                   ? "That is less than the time between the claims, so the order is certain."
                   : "That is more than the time between the claims, so their true order is "
                     "unknown and\nthe rule decides.");
}

static void show_order(const json_t *about)
{
    const json_t *first = json_object_get(about, "first"),
                 *second = json_object_get(about, "second");
    const uint64_t ahead_us = hlc_us(number_of(second, "hlc")) - hlc_us(number_of(first, "hlc"));
    (void)fputc('\n', stdout);
    show_player(first);
    (void)printf(" was first, by %.3f ms.\n", (double)ahead_us / 1000);
    show_certainty(about, ahead_us);
    (void)puts("\nThe rule: claims are ordered by the cluster's timestamps, not by the phones' "
               "clocks. The earlier\nstamp is first. Ties go to the lower range, then to the "
               "earlier log entry. The rule is fixed in\nadvance, and is the same for everybody.");
    if (strcmp(print_text(first, "outcome"), "pending") == 0 ||
        strcmp(print_text(second, "outcome"), "pending") == 0)
        (void)puts("\nThe winners are not settled until the epoch is over.");
}

static void show_first(const json_t *about)
{
    const json_t *first = json_object_get(about, "first"),
                 *second = json_object_get(about, "second");
    const json_t *sold_out = json_object_get(about, "sold_out");
    print_treasure(stdout, about);
    (void)fputs(first == NULL ? ": nobody has claimed it\n" : "\n\n", stdout);
    if (first != NULL)
        show_claim(first);
    if (second != NULL) {
        show_claim(second);
        show_order(about);
    } else if (first != NULL && sold_out == NULL) {
        (void)puts("\nNobody else has claimed it.");
    }
    if (sold_out != NULL)
        (void)puts("\nThe earliest claims that found it sold out:\n");
    for (size_t i = 0; i < json_array_size(sold_out); i++)
        show_claim(json_array_get(sold_out, i));
}

/* --- Requests --------------------------------------------------------------------------------- */

/* Sorts the pair into the published order. Named players may have been given in either order. */
static void put_in_order(struct first_pair *pair)
{
    const uint64_t a = number_of(pair->claims[0], "hlc"), b = number_of(pair->claims[1], "hlc");
    const json_int_t range_a = json_integer_value(json_object_get(pair->claims[0], "range"));
    const json_int_t range_b = json_integer_value(json_object_get(pair->claims[1], "range"));
    if (a < b || (a == b && range_a <= range_b))
        return;
    json_t *claim = pair->claims[0], *uncertain = pair->uncertain[0];
    pair->claims[0] = pair->claims[1];
    pair->uncertain[0] = pair->uncertain[1];
    pair->claims[1] = claim;
    pair->uncertain[1] = uncertain;
}

static struct ctl_answer describe(struct first_pair *pair, const char *const *words)
{
    struct ctl_answer answer = {.ok = true};
    static const char *const keys[2] = {"first", "second"};
    answer.json = json_pack("{s:s, s:s}", "hunt", words[0], "treasure", words[1]);
    if (pair->title != NULL)
        (void)json_object_set(answer.json, "title", pair->title);
    if (pair->sold_out != NULL)
        (void)json_object_set(answer.json, "sold_out", pair->sold_out);
    if (pair->claims[0] != NULL && pair->claims[1] != NULL)
        put_in_order(pair);
    for (size_t i = 0; i < 2; i++) {
        if (pair->claims[i] == NULL)
            continue;
        if (pair->uncertain[i] != NULL)
            (void)json_object_set(pair->claims[i], "uncertainty_us", pair->uncertain[i]);
        (void)json_object_set(answer.json, keys[i], pair->claims[i]);
    }
    return answer;
}

static struct ctl_answer read_pair(struct ctl *ctl, struct first_pair *pair,
                                   const char *const *words)
{
    const char *const path[] = {words[0], words[1], NULL};
    struct ctl_answer answer =
        ctl_read_pages(ctl, "/v1/hunts/{}/treasures/{}/finders", path, collect_finders, pair);
    if (answer.ok) {
        json_decref(answer.json);
        answer = ctl_read_pages(ctl, "/v1/hunts/{}/treasures/{}/finders?sold_out=true", path,
                                collect_sold_out, pair);
    }
    if (!answer.ok)
        return answer;
    json_decref(answer.json);
    for (size_t i = 0; i < 2; i++) {
        char why[200];
        if (pair->wanted[i] == NULL || pair->claims[i] != NULL)
            continue;
        (void)snprintf(why, sizeof why, "%.64s has not claimed this treasure", pair->wanted[i]);
        return ctl_problem(why);
    }
    if (pair->claims[0] == NULL || pair->claims[1] == NULL)
        return describe(pair, words);
    answer = ctl_read_pages(ctl, "/v1/hunts/{}/awards", (const char *const[]){words[0], NULL},
                            collect_awards, pair);
    if (!answer.ok)
        return answer;
    json_decref(answer.json);
    return describe(pair, words);
}

int ctl_first(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const char *const *words = arguments->words;
    struct first_pair pair = {.wanted = {words[2], words[2] != NULL ? words[3] : NULL}};
    struct ctl_answer answer = {0};
    if ((words[2] == NULL) != (words[3] == NULL))
        answer = ctl_problem("name both players, or none for the first two");
    else
        answer = read_pair(ctl, &pair, words);
    const int code = ctl_finish(ctl, &answer, show_first);
    for (size_t i = 0; i < 2; i++) {
        json_decref(pair.claims[i]);
        json_decref(pair.uncertain[i]);
    }
    json_decref(pair.title);
    json_decref(pair.sold_out);
    return code;
}
