#include "cluster/raft/group_base.h"

#include "cluster/base/check.h"

void group_base_put(const struct group_base *base, struct writer *writer)
{
    CHECK(base->index > 0);
    uint8_t payload[REPLICA_SET_BYTES_MAX];
    const uint32_t bytes = replica_set_encode(&base->replicas, payload);
    put_u64(writer, base->index);
    put_u64(writer, base->term);
    put_u64(writer, base->replicas_index);
    put_u32(writer, bytes);
    put_bytes(writer, payload, bytes);
}

bool group_base_take(struct group_base *base, struct reader *reader)
{
    struct group_base decoded = {0};
    decoded.index = take_u64(reader);
    decoded.term = take_u64(reader);
    decoded.replicas_index = take_u64(reader);
    const uint32_t bytes = take_u32(reader);
    const uint8_t *payload = bytes <= REPLICA_SET_BYTES_MAX ? take_bytes(reader, bytes) : NULL;
    if (payload == NULL || replica_set_decode(&decoded.replicas, payload, bytes) != STATUS_OK)
        return false;
    if (decoded.index == 0 || decoded.index >= RAFT_NUMBER_LIMIT || decoded.term == 0 ||
        decoded.term >= RAFT_NUMBER_LIMIT || decoded.replicas_index == 0 ||
        decoded.replicas_index > decoded.index)
        return false;
    *base = decoded;
    return true;
}
