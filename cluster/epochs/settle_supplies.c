#include "cluster/epochs/settle_supplies.h"

#include <stdlib.h>

/* The treasure number of a fact that is a whole table. */
#define ALL_TREASURES UINT16_MAX

/* A table that applies from `epoch` on, or the supply at which a ledger of `epoch` was cut. */
struct supply_fact {
    uint32_t key; /* hunt and treasure */
    uint64_t epoch;
    uint32_t rank; /* in a key and epoch the lowest wins: the newest table, or the lowest supply */
    bool announced;
    const struct supply_table *table;
};

static uint32_t key_of(uint16_t hunt, uint16_t treasure)
{
    return (uint32_t)hunt << 16 | treasure;
}

static struct supply_fact table_fact(const struct supply_table *table, uint64_t epoch,
                                     bool announced)
{
    return (struct supply_fact){.key = key_of(table->hunt, ALL_TREASURES),
                                .epoch = epoch,
                                .rank = UINT32_MAX - table->version,
                                .announced = announced,
                                .table = table};
}

static int compare_facts(const void *left, const void *right)
{
    const struct supply_fact *a = left, *b = right;
    if (a->key != b->key)
        return a->key < b->key ? -1 : 1;
    if (a->epoch != b->epoch)
        return a->epoch < b->epoch ? -1 : 1;
    if (a->rank != b->rank)
        return a->rank < b->rank ? -1 : 1;
    return a->announced - b->announced;
}

/* Only counts the fact while there is no list. */
static void add(struct settle_supplies *supplies, struct supply_fact fact)
{
    if (supplies->facts != NULL)
        supplies->facts[supplies->count] = fact;
    supplies->count++;
}

static void add_ledger(struct settle_supplies *supplies, const struct settle_ledger *from)
{
    for (uint32_t i = 0; i < from->ledger->hunt_count; i++) {
        const struct ledger_hunt *hunt = &from->ledger->hunts[i];
        if (hunt->announced.version != 0)
            add(supplies, table_fact(&hunt->announced, from->epoch, true));
        for (uint32_t j = 0; j < hunt->treasure_count && !from->ledger->complete; j++)
            add(supplies, (struct supply_fact){.key = key_of(hunt->hunt, hunt->treasures[j].number),
                                               .epoch = from->epoch,
                                               .rank = hunt->treasures[j].supply});
    }
}

static void add_all(struct settle_supplies *supplies, const struct settle_input *input,
                    const struct settle_ledger *ledgers, uint32_t count)
{
    supplies->count = 0;
    for (uint32_t i = 0; i < input->table_count; i++)
        add(supplies, table_fact(&input->tables[i].table, input->tables[i].epoch, false));
    for (uint32_t i = 0; i < count; i++)
        add_ledger(supplies, &ledgers[i]);
}

/* Leaves one fact for each key and epoch, and no table that is not newer than an earlier one. */
static void drop_superseded(struct settle_supplies *supplies)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < supplies->count; i++) {
        const struct supply_fact fact = supplies->facts[i];
        const struct supply_fact *last = kept > 0 ? &supplies->facts[kept - 1] : NULL;
        if (last == NULL || last->key != fact.key ||
            (fact.table != NULL ? fact.rank < last->rank : fact.epoch != last->epoch))
            supplies->facts[kept++] = fact;
    }
    supplies->count = kept;
}

enum status settle_supplies_init(struct settle_supplies *supplies, const struct settle_input *input,
                                 const struct settle_ledger *ledgers, uint32_t count)
{
    *supplies = (struct settle_supplies){.facts = NULL};
    add_all(supplies, input, ledgers, count);
    supplies->facts = malloc((supplies->count + (size_t)1) * sizeof *supplies->facts);
    if (supplies->facts == NULL)
        return STATUS_NO_MEMORY;
    add_all(supplies, input, ledgers, count);
    qsort(supplies->facts, supplies->count, sizeof *supplies->facts, compare_facts);
    drop_superseded(supplies);
    for (uint32_t i = 0; i < supplies->count; i++) {
        const struct supply_fact *fact = &supplies->facts[i];
        if (fact->announced && (i + 1 == supplies->count || fact[1].key != fact->key))
            supplies->replaced[supplies->replaced_count++] = *fact->table;
    }
    return STATUS_OK;
}

void settle_supplies_fini(struct settle_supplies *supplies)
{
    free(supplies->facts);
}

/* Returns the key's last fact through this epoch, or NULL. */
static const struct supply_fact *last_fact(const struct settle_supplies *supplies, uint32_t key,
                                           uint64_t epoch)
{
    uint32_t low = 0, high = supplies->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        const struct supply_fact *fact = &supplies->facts[middle];
        if (fact->key < key || (fact->key == key && fact->epoch <= epoch))
            low = middle + 1;
        else
            high = middle;
    }
    return low > 0 && supplies->facts[low - 1].key == key ? &supplies->facts[low - 1] : NULL;
}

/* 0 stands for no value. */
static uint32_t lower(uint32_t a, uint32_t b)
{
    return a == 0 || (b != 0 && b < a) ? b : a;
}

uint32_t settle_supplies_find(const struct settle_supplies *supplies, uint64_t epoch, uint16_t hunt,
                              const struct ledger_treasure *treasure)
{
    const struct supply_fact *table = last_fact(supplies, key_of(hunt, ALL_TREASURES), epoch);
    const struct supply_fact *cut = last_fact(supplies, key_of(hunt, treasure->number), epoch);
    const uint32_t listed = table != NULL ? supply_table_find(table->table, treasure->number) : 0;
    return lower(lower(listed, treasure->supply),
                 cut != NULL && cut->epoch == epoch ? cut->rank : 0);
}
