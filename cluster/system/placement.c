#include "cluster/system/placement.h"

#include "cluster/base/check.h"
#include "cluster/values/levels.h"

#include <string.h>

#define FLAG_LEAVING 1
#define FLAG_VOTES   2
#define FLAG_GUESSED 4

void placement_bootstrap(struct placement *placement, uint32_t ranges, const uint64_t *nodes,
                         uint32_t count)
{
    CHECK(ranges >= 1 && ranges <= RANGES_MAX);
    CHECK(count >= 1 && count <= REPLICAS_MAX);
    *placement = (struct placement){.next_number = 1, .group_count = ranges + 1};
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        struct placed *placed = &placement->groups[group_index];
        for (uint32_t i = 0; i < count; i++)
            placed->list[placed->count++] =
                (struct placed_replica){.number = placement->next_number++, .node = nodes[i]};
    }
}

void placement_copy(struct placement *to, const struct placement *from)
{
    to->next_number = from->next_number;
    to->group_count = from->group_count;
    memcpy(to->groups, from->groups, from->group_count * sizeof from->groups[0]);
}

bool placement_find(const struct placement *placement, uint32_t group_index, uint64_t node,
                    uint64_t *ret_number)
{
    CHECK(group_index < placement->group_count);
    const struct placed *placed = &placement->groups[group_index];
    for (uint32_t i = 0; i < placed->count; i++) {
        if (placed->list[i].node == node) {
            *ret_number = placed->list[i].number;
            return true;
        }
    }
    return false;
}

bool placement_has_node(const struct placement *placement, uint64_t node)
{
    uint64_t number;
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        if (placement_find(placement, group_index, node, &number))
            return true;
    }
    return false;
}

enum status placement_add(struct placement *placement, uint32_t group_index, uint64_t node,
                          uint64_t *ret_number)
{
    uint64_t number;
    if (group_index >= placement->group_count || node == 0 ||
        placement_find(placement, group_index, node, &number))
        return STATUS_INVALID;
    struct placed *placed = &placement->groups[group_index];
    if (placed->count >= REPLICAS_MAX)
        return STATUS_FULL;
    *ret_number = placement->next_number++;
    placed->list[placed->count++] = (struct placed_replica){.number = *ret_number, .node = node};
    return STATUS_OK;
}

enum status placement_put(struct placement *placement, uint32_t group_index, uint64_t node,
                          uint64_t *ret_number)
{
    if (group_index >= placement->group_count || node == 0)
        return STATUS_INVALID;
    struct placed *placed = &placement->groups[group_index];
    for (uint32_t i = 0; i < placed->count; i++) {
        if (placed->list[i].node != node)
            continue;
        if (!placed->list[i].leaving)
            return STATUS_INVALID;
        placed->list[i].leaving = false;
        *ret_number = placed->list[i].number;
        return STATUS_OK;
    }
    if (placed->count == PLACED_MAX)
        return STATUS_FULL;
    *ret_number = placement->next_number++;
    placed->list[placed->count++] = (struct placed_replica){.number = *ret_number, .node = node};
    return STATUS_OK;
}

const struct placed_replica *placement_replica(const struct placement *placement,
                                               uint32_t group_index, uint64_t number)
{
    CHECK(group_index < placement->group_count);
    const struct placed *placed = &placement->groups[group_index];
    for (uint32_t i = 0; i < placed->count; i++) {
        if (placed->list[i].number == number)
            return &placed->list[i];
    }
    return NULL;
}

bool placement_was_allocated(const struct placement *placement, uint64_t number)
{
    return number < placement->next_number;
}

uint32_t placement_staying(const struct placement *placement, uint32_t group_index)
{
    CHECK(group_index < placement->group_count);
    const struct placed *placed = &placement->groups[group_index];
    uint32_t staying = 0;
    for (uint32_t i = 0; i < placed->count; i++)
        staying += !placed->list[i].leaving;
    return staying;
}

bool placement_mark_leaving(struct placement *placement, uint32_t group_index, uint64_t number)
{
    if (group_index >= placement->group_count || placement_staying(placement, group_index) < 2)
        return false;
    struct placed *placed = &placement->groups[group_index];
    for (uint32_t i = 0; i < placed->count; i++) {
        struct placed_replica *replica = &placed->list[i];
        if (replica->number != number || replica->leaving)
            continue;
        replica->leaving = true;
        if (placed->leader == number)
            placed->leader = 0;
        return true;
    }
    return false;
}

bool placement_remove(struct placement *placement, uint32_t group_index, uint64_t number)
{
    if (group_index >= placement->group_count || placement->groups[group_index].count == 1)
        return false;
    struct placed *placed = &placement->groups[group_index];
    uint32_t at = 0;
    while (at < placed->count && placed->list[at].number != number)
        at++;
    if (at == placed->count)
        return false;
    placed->count--;
    if (placed->leader == number)
        placed->leader = 0;
    memmove(&placed->list[at], &placed->list[at + 1],
            (placed->count - at) * sizeof placed->list[0]);
    return true;
}

bool placement_mark_voter(struct placement *placement, uint32_t group_index, uint64_t number)
{
    const struct placed_replica *replica = group_index < placement->group_count
                                               ? placement_replica(placement, group_index, number)
                                               : NULL;
    if (replica == NULL || placement_is_known_voter(replica))
        return false;
    struct placed *placed = &placement->groups[group_index];
    placed->list[replica - placed->list].votes = true;
    placed->list[replica - placed->list].guessed = false;
    return true;
}

uint32_t placement_voter_bits(const struct placement *placement, uint32_t group_index,
                              uint32_t replicas)
{
    const struct placed *placed = &placement->groups[group_index];
    uint32_t bits = 0;
    for (uint32_t i = 0; i < placed->count; i++)
        bits |= (uint32_t)placed->list[i].votes << i;
    if (bits != 0)
        return bits;
    const uint32_t staying = placement_staying(placement, group_index);
    return (UINT32_C(1) << placement_voters(replicas, staying > 0 ? staying : 1)) - 1;
}

void placement_guess_voters(struct placement *placement, uint32_t replicas, bool certain)
{
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        struct placed *placed = &placement->groups[group_index];
        const uint32_t bits = placement_voter_bits(placement, group_index, replicas);
        for (uint32_t i = 0; i < placed->count; i++) {
            placed->list[i].votes = (bits >> i & 1) != 0;
            placed->list[i].guessed = placed->list[i].votes && !certain;
        }
    }
}

bool placement_set_leader(struct placement *placement, uint32_t group_index, uint64_t number)
{
    const struct placed_replica *replica = group_index < placement->group_count
                                               ? placement_replica(placement, group_index, number)
                                               : NULL;
    if (replica == NULL || replica->leaving || placement->groups[group_index].leader == number)
        return false;
    placement->groups[group_index].leader = number;
    return true;
}

const struct placed_replica *placement_leader(const struct placement *placement,
                                              uint32_t group_index)
{
    const uint64_t leader = placement->groups[group_index].leader;
    return leader != 0 ? placement_replica(placement, group_index, leader) : NULL;
}

uint32_t placement_voters(uint32_t replicas, uint32_t nodes)
{
    const uint32_t most = replicas < nodes ? replicas : nodes;
    CHECK(most >= 1);
    return most % 2 == 1 ? most : most - 1;
}

uint32_t placement_copies(uint32_t replicas, uint32_t nodes)
{
    return replicas >= 2 && nodes == 2 ? 2 : placement_voters(replicas, nodes);
}

static uint32_t load_of(const struct placement *placement, uint64_t node)
{
    uint32_t load = 0;
    uint64_t number;
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++)
        load += placement_find(placement, group_index, node, &number);
    return load;
}

/* Returns 0 if every node already has a replica of the group. */
static uint64_t choose_node(const struct placement *placement, const uint64_t *nodes,
                            uint32_t node_count, uint32_t group_index)
{
    uint64_t chosen = 0, number;
    uint32_t least = UINT32_MAX;
    for (uint32_t i = 0; i < node_count; i++) {
        if (placement_find(placement, group_index, nodes[i], &number))
            continue;
        const uint32_t load = load_of(placement, nodes[i]);
        if (load < least) {
            least = load;
            chosen = nodes[i];
        }
    }
    return chosen;
}

/* Counts the group's replicas on these nodes. */
static uint32_t count_on(const struct placement *placement, const uint64_t *nodes,
                         uint32_t node_count, uint32_t group_index)
{
    uint32_t count = 0;
    uint64_t number;
    for (uint32_t i = 0; i < node_count; i++)
        count += placement_find(placement, group_index, nodes[i], &number);
    return count;
}

/* The system group goes first, because its replicas have all other metadata locally. */
bool placement_next(const struct placement *placement, const uint64_t *nodes, uint32_t node_count,
                    uint32_t wanted, struct placement_step *ret_step)
{
    for (uint32_t i = 0; i < placement->group_count; i++) {
        const uint32_t group_index = (i + placement->group_count - 1) % placement->group_count;
        if (placement->groups[group_index].count >= REPLICAS_MAX ||
            count_on(placement, nodes, node_count, group_index) >= wanted)
            continue;
        const uint64_t node = choose_node(placement, nodes, node_count, group_index);
        if (node == 0)
            continue;
        *ret_step = (struct placement_step){.group_index = group_index, .node = node};
        return true;
    }
    return false;
}

void placement_encode(const struct placement *placement, uint32_t level, struct writer *writer)
{
    put_u64(writer, placement->next_number);
    put_u32(writer, placement->group_count);
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        const struct placed *placed = &placement->groups[group_index];
        put_u8(writer, (uint8_t)placed->count);
        for (uint32_t i = 0; i < placed->count; i++) {
            put_u64(writer, placed->list[i].number);
            put_u64(writer, placed->list[i].node);
            if (level >= LEVEL_MOVES)
                put_u8(writer, (placed->list[i].leaving ? FLAG_LEAVING : 0) |
                                   (placed->list[i].votes ? FLAG_VOTES : 0) |
                                   (placed->list[i].guessed ? FLAG_GUESSED : 0));
        }
        if (level >= LEVEL_MOVES)
            put_u64(writer, placed->leader);
    }
}

static bool leader_fits(const struct placed *placed)
{
    for (uint32_t i = 0; i < placed->count; i++) {
        if (placed->list[i].number == placed->leader)
            return !placed->list[i].leaving;
    }
    return placed->leader == 0;
}

static bool decode_placed(struct placed *placed, uint64_t next_number, uint32_t level,
                          struct reader *reader)
{
    const unsigned flags_max =
        FLAG_LEAVING | (level >= LEVEL_MORE_REPLICAS ? FLAG_VOTES | FLAG_GUESSED : 0);
    placed->count = take_u8(reader);
    if (placed->count < 1 || placed->count > (level >= LEVEL_MOVES ? PLACED_MAX : REPLICAS_MAX))
        return false;
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint64_t number = take_u64(reader);
        const uint64_t node = take_u64(reader);
        const uint8_t flags = level >= LEVEL_MOVES ? take_u8(reader) : 0;
        if (number == 0 || number >= next_number || node == 0 || flags > flags_max)
            return false;
        for (uint32_t j = 0; j < i; j++) {
            if (placed->list[j].number == number || placed->list[j].node == node)
                return false;
        }
        placed->list[i] = (struct placed_replica){.number = number,
                                                  .node = node,
                                                  .leaving = (flags & FLAG_LEAVING) != 0,
                                                  .votes = (flags & FLAG_VOTES) != 0,
                                                  .guessed = (flags & FLAG_GUESSED) != 0};
    }
    placed->leader = level >= LEVEL_MOVES ? take_u64(reader) : 0;
    return reader_ok(reader) && leader_fits(placed);
}

bool placement_decode(struct placement *placement, uint32_t ranges, uint32_t level,
                      struct reader *reader)
{
    placement->next_number = take_u64(reader);
    placement->group_count = take_u32(reader);
    if (placement->next_number >= RAFT_NUMBER_LIMIT || placement->group_count != ranges + 1)
        return false;
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        if (!decode_placed(&placement->groups[group_index], placement->next_number, level, reader))
            return false;
    }
    return reader_ok(reader);
}
