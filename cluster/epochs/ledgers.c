#include "cluster/epochs/ledgers.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

/* Number of epochs for which digests are compared, since ranges settle a few epochs apart. */
#define REPORTS_KEPT 64

/* Consecutive known epochs. Only the first can have a ledger; the others are empty. */
struct ledgers_run {
    struct ledgers_run *previous, *next;
    uint64_t from, through;
    struct ledger *ledger; /* NULL: the first epoch is empty too */
    uint64_t digest;       /* of the ledger's canonical bytes */
    size_t bytes;          /* charged to the budget */
};

/* One range's runs, ascending and disjoint. A run without a ledger is always coalesced with an
 * adjacent predecessor. */
struct ledgers_shelf {
    struct ledgers_run *first, *last;
    bool any, settled_any; /* from the newest summary */
    uint64_t newest, settled_through;
};

/* The digest that a range reported after settling through `epoch`. */
struct digest_report {
    uint64_t epoch, digest;
    uint32_t range;
};

struct ledgers {
    uint32_t ranges;
    uint64_t floor; /* oldest epoch kept */
    size_t budget, bytes;
    struct digest_report reports[REPORTS_KEPT]; /* sorted by epoch */
    uint32_t report_count;
    struct ledgers_settled differing; /* only the mismatch fields are set */
    /* The last result of ledgers_have_all(), which every local leader asks for on every tick. */
    struct {
        bool valid;
        uint64_t from, unknown;
    } known;
    struct ledgers_shelf shelves[];
};

struct ledgers *ledgers_new(uint32_t ranges, uint64_t first_epoch, size_t budget_bytes)
{
    CHECK(ranges > 0);
    CHECK(ranges <= RANGES_MAX);
    struct ledgers *ledgers = calloc(1, sizeof *ledgers + ranges * sizeof ledgers->shelves[0]);
    if (ledgers == NULL)
        return NULL;
    ledgers->ranges = ranges;
    ledgers->floor = first_epoch;
    ledgers->budget = budget_bytes;
    return ledgers;
}

static void shelf_remove(struct ledgers *ledgers, struct ledgers_shelf *shelf,
                         struct ledgers_run *run)
{
    *(run->previous != NULL ? &run->previous->next : &shelf->first) = run->next;
    *(run->next != NULL ? &run->next->previous : &shelf->last) = run->previous;
    CHECK(ledgers->bytes >= run->bytes);
    ledgers->bytes -= run->bytes;
    free(run->ledger);
    free(run);
}

static void shelf_remove_first(struct ledgers *ledgers, struct ledgers_shelf *shelf)
{
    CHECK(shelf->first->previous == NULL);
    shelf_remove(ledgers, shelf, shelf->first);
}

static void shelf_remove_last(struct ledgers *ledgers, struct ledgers_shelf *shelf)
{
    CHECK(shelf->last->next == NULL);
    shelf_remove(ledgers, shelf, shelf->last);
}

void ledgers_free(struct ledgers *ledgers)
{
    if (ledgers == NULL)
        return;
    for (uint32_t range = 0; range < ledgers->ranges; range++) {
        while (ledgers->shelves[range].first != NULL)
            shelf_remove_first(ledgers, &ledgers->shelves[range]);
    }
    CHECK(ledgers->bytes == 0);
    free(ledgers);
}

/* Returns the last run that starts at or before the epoch, or NULL. Searches backwards because new
 * summaries are nearly always the newest. */
static struct ledgers_run *shelf_at(const struct ledgers_shelf *shelf, uint64_t epoch)
{
    struct ledgers_run *run = shelf->last;
    while (run != NULL && run->from > epoch)
        run = run->previous;
    return run;
}

/* The part of a summary's run that has not been dropped. */
struct addition {
    uint64_t from, through;
    bool ledger; /* `from` has a ledger; otherwise all epochs are empty */
    uint64_t digest;
    size_t bytes;
};

static struct addition addition_of(const struct ledgers *ledgers, const struct summary *summary)
{
    struct addition addition = {
        .from = summary->from > ledgers->floor ? summary->from : ledgers->floor,
        .through = summary->through,
        .bytes = sizeof(struct ledgers_run),
    };
    addition.ledger = summary->ledger_hunts > 0 && addition.from == summary->from;
    if (addition.ledger) {
        addition.digest = hash_bytes(summary->head + SUMMARY_HEADER_BYTES, summary->ledger_bytes);
        addition.bytes += summary->ledger_memory;
    }
    return addition;
}

/* Returns true if `run`, which starts no later than the addition, covers it and agrees with it. */
static bool run_matches(const struct ledgers_run *run, const struct addition *addition)
{
    if (run->through < addition->through)
        return false;
    if (run->ledger == NULL || run->from < addition->from)
        return !addition->ledger;
    return addition->ledger && run->digest == addition->digest;
}

/* Returns the shelf whose last run starts latest, or NULL if none starts after the epoch. */
static struct ledgers_shelf *newest_after(struct ledgers *ledgers, uint64_t epoch)
{
    struct ledgers_shelf *newest = NULL;
    for (uint32_t range = 0; range < ledgers->ranges; range++) {
        struct ledgers_shelf *shelf = &ledgers->shelves[range];
        if (shelf->last != NULL && shelf->last->from > epoch) {
            newest = shelf;
            epoch = shelf->last->from;
        }
    }
    return newest;
}

/* Frees space by evicting the newest runs that start after the epoch; evicts nothing if that would
 * not suffice. The oldest epoch is accepted even above the budget. */
static bool ensure_capacity(struct ledgers *ledgers, size_t bytes, uint64_t epoch)
{
    if (ledgers->bytes + bytes <= ledgers->budget)
        return true;
    size_t newer = 0;
    for (uint32_t range = 0; range < ledgers->ranges; range++) {
        const struct ledgers_run *run = ledgers->shelves[range].last;
        for (; run != NULL && run->from > epoch; run = run->previous)
            newer += run->bytes;
    }
    if (ledgers->bytes - newer + bytes > ledgers->budget && epoch > ledgers->floor)
        return false;
    struct ledgers_shelf *newest;
    while (ledgers->bytes + bytes > ledgers->budget &&
           (newest = newest_after(ledgers, epoch)) != NULL)
        shelf_remove_last(ledgers, newest);
    return true;
}

/* Coalesces `run` with its successor if that is adjacent and has no ledger. */
static void join_next(struct ledgers *ledgers, struct ledgers_shelf *shelf, struct ledgers_run *run)
{
    struct ledgers_run *next = run->next;
    if (next == NULL || next->ledger != NULL || next->from != run->through + 1)
        return;
    run->through = next->through;
    shelf_remove(ledgers, shelf, next);
}

static enum status shelf_insert(struct ledgers *ledgers, const struct summary *summary,
                                const struct addition *addition)
{
    struct ledgers_run *run = malloc(sizeof *run);
    if (run == NULL)
        return STATUS_NO_MEMORY;
    *run = (struct ledgers_run){
        .from = addition->from,
        .through = addition->through,
        .digest = addition->digest,
        .bytes = addition->bytes,
    };
    const enum status status = addition->ledger ? summary_ledger(summary, &run->ledger) : STATUS_OK;
    if (status != STATUS_OK) {
        free(run);
        return status;
    }
    struct ledgers_shelf *shelf = &ledgers->shelves[summary->range];
    run->previous = shelf_at(shelf, run->from);
    run->next = run->previous != NULL ? run->previous->next : shelf->first;
    *(run->previous != NULL ? &run->previous->next : &shelf->first) = run;
    *(run->next != NULL ? &run->next->previous : &shelf->last) = run;
    ledgers->bytes += run->bytes;
    join_next(ledgers, shelf, run);
    return STATUS_OK;
}

/* Adds unknown epochs. If they have no ledger, they extend an adjacent preceding run. */
static enum status shelf_put(struct ledgers *ledgers, const struct summary *summary,
                             const struct addition *addition)
{
    struct ledgers_shelf *shelf = &ledgers->shelves[summary->range];
    struct ledgers_run *before = shelf_at(shelf, addition->from);
    if (!addition->ledger && before != NULL && before->through + 1 == addition->from) {
        before->through = addition->through;
        join_next(ledgers, shelf, before);
        return STATUS_OK;
    }
    if (!ensure_capacity(ledgers, addition->bytes, addition->from))
        return STATUS_FULL;
    return shelf_insert(ledgers, summary, addition);
}

static enum status shelf_add(struct ledgers *ledgers, const struct summary *summary)
{
    const struct addition addition = addition_of(ledgers, summary);
    struct ledgers_shelf *shelf = &ledgers->shelves[summary->range];
    const struct ledgers_run *before = shelf_at(shelf, addition.from);
    if (before != NULL && before->through >= addition.from)
        return run_matches(before, &addition) ? STATUS_OK : STATUS_CONFLICT;
    const struct ledgers_run *after = before != NULL ? before->next : shelf->first;
    if (after != NULL && after->from <= addition.through)
        return STATUS_CONFLICT;
    return shelf_put(ledgers, summary, &addition);
}

/* Returns the start of the first run that reaches the epoch or later, or UINT64_MAX. */
static uint64_t known_from(const struct ledgers_shelf *shelf, uint64_t epoch)
{
    const struct ledgers_run *run = shelf->first;
    while (run != NULL && run->through < epoch)
        run = run->next;
    return run != NULL ? run->from : UINT64_MAX;
}

/* Returns true if the stored runs agree with the addition wherever they overlap. */
static bool shelf_agrees(const struct ledgers_shelf *shelf, const struct addition *addition)
{
    for (const struct ledgers_run *run = shelf->first; run != NULL; run = run->next) {
        if (run->through < addition->from || run->from > addition->through)
            continue;
        const bool same_first = run->from == addition->from;
        const bool has = run->ledger != NULL && run->from >= addition->from;
        if (has && !(same_first && addition->ledger && run->digest == addition->digest))
            return false;
        if (addition->ledger && run->from <= addition->from && !has)
            return false;
    }
    return true;
}

static enum status shelf_fill(struct ledgers *ledgers, const struct summary *summary)
{
    struct ledgers_shelf *shelf = &ledgers->shelves[summary->range];
    struct addition addition = addition_of(ledgers, summary);
    if (!shelf_agrees(shelf, &addition))
        return STATUS_CONFLICT;
    const uint64_t through = addition.through;
    enum status status = STATUS_OK;
    while (addition.from <= through && status == STATUS_OK) {
        const uint64_t known = known_from(shelf, addition.from);
        if (known > addition.from) {
            addition.through = known <= through ? known - 1 : through;
            status = shelf_put(ledgers, summary, &addition);
        }
        addition.from = ledgers_unknown(ledgers, summary->range, addition.from);
        addition.ledger = false;
        addition.digest = 0;
        addition.bytes = sizeof(struct ledgers_run);
    }
    return status;
}

enum status ledgers_fill(struct ledgers *ledgers, const struct summary *summary)
{
    if (summary->range >= ledgers->ranges)
        return STATUS_INVALID;
    ledgers->known.valid = false;
    return summary->through < ledgers->floor ? STATUS_OK : shelf_fill(ledgers, summary);
}

static void compare_digest(struct ledgers *ledgers, const struct summary *summary)
{
    const uint64_t epoch = summary->settled_through;
    uint32_t at = ledgers->report_count;
    while (at > 0 && ledgers->reports[at - 1].epoch > epoch)
        at--;
    struct digest_report *digest_report = at > 0 ? &ledgers->reports[at - 1] : NULL;
    if (digest_report != NULL && digest_report->epoch == epoch) {
        if (digest_report->digest == summary->settled_digest || ledgers->differing.differs)
            return;
        ledgers->differing = (struct ledgers_settled){.differs = true,
                                                      .range = summary->range,
                                                      .other = digest_report->range,
                                                      .epoch = epoch};
        return;
    }
    if (ledgers->report_count == REPORTS_KEPT) {
        if (at == 0)
            return;
        at--;
        ledgers->report_count--;
        memmove(&ledgers->reports[0], &ledgers->reports[1], at * sizeof ledgers->reports[0]);
    } else {
        memmove(&ledgers->reports[at + 1], &ledgers->reports[at],
                (ledgers->report_count - at) * sizeof ledgers->reports[0]);
    }
    ledgers->reports[at] = (struct digest_report){
        .epoch = epoch, .digest = summary->settled_digest, .range = summary->range};
    ledgers->report_count++;
}

static void record_progress(struct ledgers *ledgers, const struct summary *summary)
{
    if (summary->settled_any)
        compare_digest(ledgers, summary);
    struct ledgers_shelf *shelf = &ledgers->shelves[summary->range];
    if (shelf->any && summary->through <= shelf->newest)
        return;
    shelf->any = true;
    shelf->newest = summary->through;
    shelf->settled_any = summary->settled_any;
    shelf->settled_through = summary->settled_through;
}

enum status ledgers_add(struct ledgers *ledgers, const struct summary *summary)
{
    if (summary->range >= ledgers->ranges)
        return STATUS_INVALID;
    ledgers->known.valid = false;
    const enum status status =
        summary->through < ledgers->floor ? STATUS_OK : shelf_add(ledgers, summary);
    /* Settlement progress is recorded even if the ledger does not fit. */
    if (status == STATUS_OK || status == STATUS_FULL)
        record_progress(ledgers, summary);
    return status;
}

/* Searches from the oldest run, because settlement asks for old epochs. */
static const struct ledgers_run *shelf_covering(const struct ledgers_shelf *shelf, uint64_t epoch)
{
    const struct ledgers_run *run = shelf->first;
    while (run != NULL && run->through < epoch)
        run = run->next;
    return run != NULL && run->from <= epoch ? run : NULL;
}

uint64_t ledgers_unknown(const struct ledgers *ledgers, uint32_t range, uint64_t from)
{
    CHECK(range < ledgers->ranges);
    const struct ledgers_run *run = shelf_covering(&ledgers->shelves[range], from);
    while (run != NULL && run->from <= from) {
        from = run->through + 1;
        run = run->next;
    }
    return from;
}

/* Returns the first epoch at or after `from` that is unknown for any range. */
static uint64_t first_unknown(const struct ledgers *ledgers, uint64_t from)
{
    uint64_t unknown = UINT64_MAX;
    for (uint32_t range = 0; range < ledgers->ranges && unknown > from; range++) {
        const uint64_t next = ledgers_unknown(ledgers, range, from);
        unknown = next < unknown ? next : unknown;
    }
    return unknown;
}

bool ledgers_have_all(struct ledgers *ledgers, uint64_t from, uint64_t *ret_through)
{
    if (!ledgers->known.valid || from < ledgers->known.from || from > ledgers->known.unknown) {
        ledgers->known.valid = true;
        ledgers->known.from = from;
        ledgers->known.unknown = first_unknown(ledgers, from);
    }
    if (ledgers->known.unknown == from)
        return false;
    *ret_through = ledgers->known.unknown - 1;
    return true;
}

/* Counts the ledgers of the epochs, and fills `list` unless it is NULL. */
static uint32_t list_ledgers(const struct ledgers *ledgers, uint64_t from, uint64_t through,
                             struct settle_ledger *list)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < ledgers->ranges; range++) {
        const struct ledgers_run *run = ledgers->shelves[range].first;
        for (; run != NULL && run->from <= through; run = run->next) {
            if (run->from < from || run->ledger == NULL)
                continue;
            if (list != NULL)
                list[count] = (struct settle_ledger){.epoch = run->from,
                                                     .range = range,
                                                     .digest = run->digest,
                                                     .ledger = run->ledger};
            count++;
        }
    }
    return count;
}

enum status ledgers_gather(const struct ledgers *ledgers, uint64_t from, uint64_t through,
                           struct settle_ledger **ret_list, uint32_t *ret_count)
{
    CHECK(from <= through);
    const uint32_t count = list_ledgers(ledgers, from, through, NULL);
    /* One extra element, because malloc(0) may return NULL. */
    struct settle_ledger *list = malloc((count + (size_t)1) * sizeof *list);
    if (list == NULL)
        return STATUS_NO_MEMORY;
    list_ledgers(ledgers, from, through, list);
    if (count > 0)
        qsort(list, count, sizeof *list, settle_ledger_compare);
    *ret_list = list;
    *ret_count = count;
    return STATUS_OK;
}

/* Trims the run to start at `epoch`. The remainder has no ledger. */
static void run_cut(struct ledgers *ledgers, struct ledgers_run *run, uint64_t epoch)
{
    CHECK(run->from < epoch);
    CHECK(run->through >= epoch);
    run->from = epoch;
    free(run->ledger);
    run->ledger = NULL;
    CHECK(ledgers->bytes >= run->bytes - sizeof *run);
    ledgers->bytes -= run->bytes - sizeof *run;
    run->bytes = sizeof *run;
}

void ledgers_drop_before(struct ledgers *ledgers, uint64_t epoch)
{
    if (epoch <= ledgers->floor)
        return;
    ledgers->floor = epoch;
    ledgers->known.valid = false;
    for (uint32_t range = 0; range < ledgers->ranges; range++) {
        struct ledgers_shelf *shelf = &ledgers->shelves[range];
        while (shelf->first != NULL && shelf->first->through < epoch)
            shelf_remove_first(ledgers, shelf);
        if (shelf->first != NULL && shelf->first->from < epoch)
            run_cut(ledgers, shelf->first, epoch);
    }
}

void ledgers_settled(const struct ledgers *ledgers, struct ledgers_settled *ret_settled)
{
    uint64_t next = UINT64_MAX;
    for (uint32_t range = 0; range < ledgers->ranges; range++) {
        const struct ledgers_shelf *shelf = &ledgers->shelves[range];
        const uint64_t own = shelf->settled_any ? shelf->settled_through + 1 : 0;
        next = own < next ? own : next;
    }
    *ret_settled = ledgers->differing;
    ret_settled->next = next;
}

uint64_t ledgers_oldest(const struct ledgers *ledgers)
{
    return ledgers->floor;
}

size_t ledgers_bytes(const struct ledgers *ledgers)
{
    return ledgers->bytes;
}
