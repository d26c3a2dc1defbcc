#include "cluster/epochs/ledger.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

/* Minimum encoded sizes, used to check a count against the remaining input. */
#define HUNT_BYTES           (2 + 4)
#define HUNT_BYTES_LEAST     (HUNT_BYTES + 1 + 1)
#define CLAIM_BYTES          (16 + 4 + 8 + 8 + 4)
#define TREASURE_BYTES_LEAST (2 + 1 + 1)
#define REACTION_BYTES       (16 + 1)
#define REACTION_BYTES_LEAST (REACTION_BYTES + 1 + 1)
#define RETURN_BYTES_LEAST   (2 + 1)

int ledger_reaction_compare(const struct ledger_reaction *a, const struct ledger_reaction *b)
{
    const int receivers = player_id_compare(&a->to, &b->to);
    if (receivers != 0)
        return receivers;
    const uint8_t shorter = a->emoji.length < b->emoji.length ? a->emoji.length : b->emoji.length;
    const int texts = memcmp(a->emoji.text, b->emoji.text, shorter);
    return texts != 0 ? texts : a->emoji.length - b->emoji.length;
}

bool ledger_empty(const struct ledger *ledger)
{
    return ledger->hunt_count == 0;
}

static size_t varint_bytes(uint64_t value)
{
    size_t bytes = 1;
    for (; value >= 0x80; value >>= 7)
        bytes++;
    return bytes;
}

static uint8_t version_of(const struct ledger *ledger)
{
    if (ledger->complete && ledger->hunt_count > 0)
        return LEDGER_COMPLETE;
    for (uint32_t i = 0; i < ledger->hunt_count; i++) {
        if (ledger->hunts[i].return_count > 0)
            return LEDGER_RETURNS;
    }
    return LEDGER_VERSION;
}

static uint64_t stamp_gap(const struct ledger_treasure *treasure, uint32_t at)
{
    return treasure->stamps[at] - (at > 0 ? treasure->stamps[at - 1] : 0);
}

static size_t treasure_bytes(const struct ledger_treasure *treasure, uint8_t version)
{
    size_t bytes = 2 + varint_bytes(treasure->claim_count);
    if (version != LEDGER_COMPLETE)
        return bytes + 4 + (size_t)treasure->claim_count * CLAIM_BYTES;
    for (uint32_t i = 0; i < treasure->claim_count; i++)
        bytes += varint_bytes(stamp_gap(treasure, i));
    return bytes;
}

static size_t returns_bytes(const struct ledger_hunt *hunt)
{
    size_t bytes = varint_bytes(hunt->return_count);
    for (uint32_t i = 0; i < hunt->return_count; i++)
        bytes += 2 + varint_bytes(hunt->returns[i].count);
    return bytes;
}

static size_t hunt_bytes(const struct ledger_hunt *hunt, uint8_t version)
{
    size_t bytes = HUNT_BYTES + varint_bytes(hunt->treasure_count);
    for (uint32_t i = 0; i < hunt->treasure_count; i++)
        bytes += treasure_bytes(&hunt->treasures[i], version);
    bytes += varint_bytes(hunt->reaction_count);
    for (uint32_t i = 0; i < hunt->reaction_count; i++) {
        const struct ledger_reaction *reaction = &hunt->reactions[i];
        bytes += REACTION_BYTES + (size_t)reaction->emoji.length + varint_bytes(reaction->count);
    }
    if (version != LEDGER_VERSION)
        bytes += returns_bytes(hunt);
    return bytes + (version == LEDGER_COMPLETE ? supply_table_bytes(&hunt->announced) : 0);
}

size_t ledger_bytes(const struct ledger *ledger)
{
    const uint8_t version = version_of(ledger);
    size_t bytes = LEDGER_HEADER_BYTES;
    for (uint32_t i = 0; i < ledger->hunt_count; i++)
        bytes += hunt_bytes(&ledger->hunts[i], version);
    return bytes;
}

static void put_stamps(struct writer *writer, const struct ledger_treasure *treasure)
{
    put_varint(writer, treasure->claim_count);
    for (uint32_t i = 0; i < treasure->claim_count; i++)
        put_varint(writer, stamp_gap(treasure, i));
}

static void put_claims(struct writer *writer, const struct ledger_treasure *treasure)
{
    put_u32(writer, treasure->supply);
    put_varint(writer, treasure->claim_count);
    for (uint32_t i = 0; i < treasure->claim_count; i++) {
        const struct ledger_claim *claim = &treasure->claims[i];
        put_bytes(writer, claim->player.bytes, sizeof claim->player.bytes);
        put_u32(writer, claim->seq);
        put_u64(writer, claim->hlc);
        put_u64(writer, claim->log_index);
        put_u32(writer, claim->uncertainty_us);
    }
}

static void put_reaction(struct writer *writer, const struct ledger_reaction *reaction)
{
    CHECK(reaction->emoji.length <= EMOJI_BYTES_MAX);
    put_bytes(writer, reaction->to.bytes, sizeof reaction->to.bytes);
    put_counted(writer, reaction->emoji.text, reaction->emoji.length);
    put_varint(writer, reaction->count);
}

static void put_returns(struct writer *writer, const struct ledger_hunt *hunt)
{
    put_varint(writer, hunt->return_count);
    for (uint32_t i = 0; i < hunt->return_count; i++) {
        put_u16(writer, hunt->returns[i].number);
        put_varint(writer, hunt->returns[i].count);
    }
}

void ledger_encode(const struct ledger *ledger, struct writer *writer)
{
    const uint8_t version = version_of(ledger);
    CHECK(ledger->hunt_count <= HUNTS_MAX);
    CHECK(ledger->settled_any || ledger->settled_through == 0);
    CHECK(ledger->settled_any || ledger->settled_digest == 0);
    put_u8(writer, version);
    put_u8(writer, ledger->settled_any);
    put_u16(writer, (uint16_t)ledger->hunt_count);
    put_u64(writer, ledger->settled_through);
    put_u64(writer, ledger->settled_digest);
    for (uint32_t i = 0; i < ledger->hunt_count; i++) {
        const struct ledger_hunt *hunt = &ledger->hunts[i];
        put_u16(writer, hunt->hunt);
        put_u32(writer, hunt->version);
        put_varint(writer, hunt->treasure_count);
        for (uint32_t j = 0; j < hunt->treasure_count; j++) {
            put_u16(writer, hunt->treasures[j].number);
            (version == LEDGER_COMPLETE ? put_stamps : put_claims)(writer, &hunt->treasures[j]);
        }
        put_varint(writer, hunt->reaction_count);
        for (uint32_t j = 0; j < hunt->reaction_count; j++)
            put_reaction(writer, &hunt->reactions[j]);
        if (version != LEDGER_VERSION)
            put_returns(writer, hunt);
        if (version == LEDGER_COMPLETE)
            supply_table_put(&hunt->announced, writer);
    }
}

/* Decoder state. The same code makes two passes: the first validates and counts, the second fills
 * the arrays. */
struct ledger_walk {
    struct reader reader;
    struct ledger_outline seen;
    bool has_returns;
    struct ledger_usage *usage; /* optional */
    struct ledger_hunt *hunts;  /* all lists are NULL in the first pass */
    struct ledger_treasure *treasures;
    struct ledger_claim *claims;
    uint64_t *stamps;
    struct ledger_reaction *reactions;
    struct ledger_return *returns;
    struct supply_row *supply_rows;
};

static bool read_claim(struct reader *reader, struct ledger_claim *claim)
{
    const uint8_t *player = take_bytes(reader, sizeof claim->player.bytes);
    if (player != NULL)
        memcpy(claim->player.bytes, player, sizeof claim->player.bytes);
    claim->seq = take_u32(reader);
    claim->hlc = take_u64(reader);
    claim->log_index = take_u64(reader);
    claim->uncertainty_us = take_u32(reader);
    return reader_ok(reader) && claim->seq >= SEQ_MIN;
}

static bool read_claims(struct ledger_walk *walk, uint32_t count)
{
    struct ledger_claim last = {.seq = 0};
    for (uint32_t i = 0; i < count; i++) {
        struct ledger_claim claim = {.seq = 0};
        if (!read_claim(&walk->reader, &claim))
            return false;
        if (i > 0 && (claim.hlc <= last.hlc || claim.log_index < last.log_index))
            return false;
        last = claim;
        if (walk->claims != NULL)
            walk->claims[walk->seen.claims] = claim;
        walk->seen.claims++;
    }
    return true;
}

/* Reads a count of items that each take at least `bytes_least` bytes. */
static bool read_count(struct reader *reader, size_t bytes_least, uint32_t limit,
                       uint32_t *ret_count)
{
    const uint64_t count = take_varint(reader);
    if (!reader_ok(reader) || count > limit || count > reader_left(reader) / bytes_least)
        return false;
    *ret_count = (uint32_t)count;
    return true;
}

static bool read_stamps(struct ledger_walk *walk, struct ledger_treasure *treasure)
{
    if (!read_count(&walk->reader, 1, UINT32_MAX, &treasure->claim_count))
        return false;
    if (walk->stamps != NULL)
        treasure->stamps = walk->stamps + walk->seen.claims;
    uint64_t stamp = 0;
    for (uint32_t i = 0; i < treasure->claim_count; i++) {
        const uint64_t gap = take_varint(&walk->reader);
        if (!reader_ok(&walk->reader) || gap == 0 || gap > UINT64_MAX - stamp)
            return false;
        stamp += gap;
        if (walk->stamps != NULL)
            walk->stamps[walk->seen.claims] = stamp;
        walk->seen.claims++;
    }
    return treasure->claim_count > 0;
}

static bool read_treasure(struct ledger_walk *walk, struct ledger_treasure *treasure)
{
    struct reader *reader = &walk->reader;
    treasure->number = take_u16(reader);
    if (treasure->number >= TREASURE_NUMBERS_MAX)
        return false;
    if (walk->seen.complete)
        return read_stamps(walk, treasure);
    treasure->supply = take_u32(reader);
    if (treasure->supply < SUPPLY_MIN || treasure->supply > SUPPLY_MAX)
        return false;
    if (!read_count(reader, CLAIM_BYTES, treasure->supply, &treasure->claim_count) ||
        treasure->claim_count == 0)
        return false;
    if (walk->claims != NULL)
        treasure->claims = walk->claims + walk->seen.claims;
    return read_claims(walk, treasure->claim_count);
}

static bool read_treasures(struct ledger_walk *walk, struct ledger_hunt *hunt)
{
    /* A complete ledger can have claims under several versions, so its limit is higher. */
    const uint32_t limit = walk->seen.complete ? TREASURE_NUMBERS_MAX : TREASURES_MAX;
    if (!read_count(&walk->reader, TREASURE_BYTES_LEAST, limit, &hunt->treasure_count))
        return false;
    if (walk->treasures != NULL)
        hunt->treasures = walk->treasures + walk->seen.treasures;
    uint16_t last = 0;
    for (uint32_t i = 0; i < hunt->treasure_count; i++) {
        struct ledger_treasure treasure = {.number = 0};
        if (!read_treasure(walk, &treasure) || (i > 0 && treasure.number <= last))
            return false;
        last = treasure.number;
        if (walk->treasures != NULL)
            walk->treasures[walk->seen.treasures] = treasure;
        walk->seen.treasures++;
    }
    return true;
}

static bool read_reaction(struct reader *reader, struct ledger_reaction *reaction)
{
    const uint8_t *to = take_bytes(reader, sizeof reaction->to.bytes);
    if (to == NULL || !emoji_decode(&reaction->emoji, reader))
        return false;
    memcpy(reaction->to.bytes, to, sizeof reaction->to.bytes);
    const uint64_t count = take_varint(reader);
    reaction->count = (uint32_t)count;
    return reader_ok(reader) && count > 0 && count <= UINT32_MAX;
}

static bool read_reactions(struct ledger_walk *walk, struct ledger_hunt *hunt)
{
    if (!read_count(&walk->reader, REACTION_BYTES_LEAST, UINT32_MAX, &hunt->reaction_count))
        return false;
    if (walk->reactions != NULL)
        hunt->reactions = walk->reactions + walk->seen.reactions;
    struct ledger_reaction last = {.count = 0};
    for (uint32_t i = 0; i < hunt->reaction_count; i++) {
        struct ledger_reaction reaction = {.count = 0};
        if (!read_reaction(&walk->reader, &reaction) ||
            (i > 0 && ledger_reaction_compare(&last, &reaction) >= 0))
            return false;
        last = reaction;
        if (walk->reactions != NULL)
            walk->reactions[walk->seen.reactions] = reaction;
        walk->seen.reactions++;
    }
    return true;
}

static bool read_returns(struct ledger_walk *walk, struct ledger_hunt *hunt)
{
    struct reader *reader = &walk->reader;
    if (!walk->has_returns)
        return true;
    if (!read_count(reader, RETURN_BYTES_LEAST, TREASURE_NUMBERS_MAX, &hunt->return_count))
        return false;
    if (walk->returns != NULL)
        hunt->returns = walk->returns + walk->seen.returns;
    uint16_t last = 0;
    for (uint32_t i = 0; i < hunt->return_count; i++) {
        const uint16_t number = take_u16(reader);
        const uint64_t count = take_varint(reader);
        if (!reader_ok(reader) || number >= TREASURE_NUMBERS_MAX || count == 0 ||
            count > UINT32_MAX || (i > 0 && number <= last))
            return false;
        last = number;
        if (walk->returns != NULL)
            walk->returns[walk->seen.returns] =
                (struct ledger_return){.number = number, .count = (uint32_t)count};
        walk->seen.returns++;
    }
    return true;
}

static bool read_announced(struct ledger_walk *walk, struct ledger_hunt *hunt)
{
    if (!walk->seen.complete)
        return true;
    struct supply_row *rows =
        walk->supply_rows != NULL ? walk->supply_rows + walk->seen.supply_rows : NULL;
    hunt->announced.hunt = hunt->hunt;
    if (!supply_table_take(&hunt->announced, rows, &walk->reader))
        return false;
    walk->seen.supply_rows += hunt->announced.count;
    return true;
}

static void measure_hunt(const struct ledger_walk *walk, const struct ledger_hunt *hunt,
                         const struct ledger_outline *before)
{
    const size_t all = ledger_memory(&walk->seen) - ledger_memory(before);
    const size_t reactions = hunt->reaction_count * sizeof(struct ledger_reaction);
    share_add(&walk->usage->reaction_bytes, hunt->hunt, (uint32_t)reactions);
    share_add(&walk->usage->claim_bytes, hunt->hunt, (uint32_t)(all - reactions));
}

static bool read_hunts(struct ledger_walk *walk, uint32_t count)
{
    uint16_t last = 0;
    for (uint32_t i = 0; i < count; i++) {
        struct ledger_hunt hunt = {.hunt = take_u16(&walk->reader)};
        hunt.version = take_u32(&walk->reader);
        if (hunt.hunt >= HUNTS_MAX || (i > 0 && hunt.hunt <= last))
            return false;
        last = hunt.hunt;
        const struct ledger_outline before = walk->seen;
        if (!read_treasures(walk, &hunt) || !read_reactions(walk, &hunt) ||
            !read_returns(walk, &hunt) || !read_announced(walk, &hunt) ||
            (hunt.treasure_count == 0 && hunt.reaction_count == 0 && hunt.return_count == 0 &&
             hunt.announced.version == 0))
            return false;
        if (walk->hunts != NULL)
            walk->hunts[walk->seen.hunts] = hunt;
        walk->seen.hunts++;
        if (walk->usage != NULL)
            measure_hunt(walk, &hunt, &before);
    }
    return true;
}

static bool read_ledger(struct ledger_walk *walk)
{
    struct reader *reader = &walk->reader;
    const uint8_t version = take_u8(reader);
    const uint8_t settled = take_u8(reader);
    const uint16_t hunts = take_u16(reader);
    struct ledger_outline *seen = &walk->seen;
    seen->settled_any = settled == 1;
    seen->settled_through = take_u64(reader);
    seen->settled_digest = take_u64(reader);
    seen->complete = version == LEDGER_COMPLETE;
    walk->has_returns = version == LEDGER_RETURNS || seen->complete;
    if (!reader_ok(reader) || (version != LEDGER_VERSION && !walk->has_returns) || settled > 1 ||
        hunts > HUNTS_MAX || hunts > reader_left(reader) / HUNT_BYTES_LEAST)
        return false;
    if (settled == 0 && (seen->settled_through != 0 || seen->settled_digest != 0))
        return false;
    /* Only the lowest version that can express the ledger is canonical. */
    return read_hunts(walk, hunts) && reader_done(reader) &&
           (seen->complete ? hunts > 0 : walk->has_returns == (seen->returns > 0));
}

enum status ledger_check(struct ledger_outline *ret_outline, const void *data, size_t size)
{
    /* Keeps every sum of counts within 32 bits. */
    if (size > UINT32_MAX)
        return STATUS_INVALID;
    struct ledger_walk walk = {.hunts = NULL};
    reader_init(&walk.reader, data, size);
    if (!read_ledger(&walk))
        return STATUS_INVALID;
    *ret_outline = walk.seen;
    return STATUS_OK;
}

void ledger_measure(struct ledger_usage *ret_usage, const void *data, size_t size)
{
    struct ledger_walk walk = {.usage = ret_usage};
    *ret_usage = (struct ledger_usage){0};
    reader_init(&walk.reader, data, size);
    const bool valid = read_ledger(&walk);
    CHECK(valid);
}

static size_t claims_memory(const struct ledger_outline *outline)
{
    return outline->claims * (outline->complete ? sizeof(uint64_t) : sizeof(struct ledger_claim));
}

size_t ledger_memory(const struct ledger_outline *outline)
{
    return sizeof(struct ledger) + outline->hunts * sizeof(struct ledger_hunt) +
           outline->treasures * sizeof(struct ledger_treasure) + claims_memory(outline) +
           outline->reactions * sizeof(struct ledger_reaction) +
           outline->returns * sizeof(struct ledger_return) +
           outline->supply_rows * sizeof(struct supply_row);
}

static_assert(sizeof(struct ledger) % alignof(struct ledger_hunt) == 0, "hunts follow");
static_assert(sizeof(struct ledger_hunt) % alignof(struct ledger_claim) == 0, "claims follow");
static_assert(sizeof(struct ledger) % alignof(struct ledger_claim) == 0, "claims follow");
static_assert(sizeof(struct ledger_claim) % alignof(struct ledger_treasure) == 0,
              "treasures follow");
static_assert(sizeof(struct ledger_treasure) % alignof(struct ledger_reaction) == 0,
              "reactions follow");
static_assert(sizeof(struct ledger_reaction) % alignof(struct ledger_return) == 0 &&
                  alignof(struct ledger_treasure) % alignof(struct ledger_return) == 0,
              "returns follow");
static_assert(alignof(struct ledger_return) % alignof(struct supply_row) == 0, "rows follow");

enum status ledger_decode(struct ledger **ret_ledger, const void *data, size_t size)
{
    struct ledger_outline outline;
    const enum status checked = ledger_check(&outline, data, size);
    if (checked != STATUS_OK)
        return checked;
    struct ledger *ledger = malloc(ledger_memory(&outline));
    if (ledger == NULL)
        return STATUS_NO_MEMORY;
    struct ledger_walk walk = {.hunts = (void *)(ledger + 1)};
    void *claims = walk.hunts + outline.hunts;
    walk.claims = outline.complete ? NULL : claims;
    walk.stamps = outline.complete ? claims : NULL;
    walk.treasures = (void *)((uint8_t *)claims + claims_memory(&outline));
    walk.reactions = (void *)(walk.treasures + outline.treasures);
    walk.returns = (void *)(walk.reactions + outline.reactions);
    walk.supply_rows = (void *)(walk.returns + outline.returns);
    reader_init(&walk.reader, data, size);
    const bool again = read_ledger(&walk);
    CHECK(again); /* validated above */
    *ledger = (struct ledger){
        .complete = outline.complete,
        .settled_any = outline.settled_any,
        .settled_through = outline.settled_through,
        .settled_digest = outline.settled_digest,
        .hunt_count = outline.hunts,
        .hunts = walk.hunts,
    };
    *ret_ledger = ledger;
    return STATUS_OK;
}
