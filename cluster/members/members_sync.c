/* cluster/members/members_sync.c -- Anti-entropy: push-pull repair of views that differ.
 *
 *      A                                              B
 *      | <--- ping: B's digest ---------------------- |  the digests differ
 *      | ---- pull: digests of A's 64 buckets ------> |
 *      | <--- view: B's members in differing buckets  |  with a bitmap of those buckets
 *      | ---- view: A's members in those buckets ---> |  except those that B just sent
 *
 * Members are assigned to buckets by a hash of their id, so in a view of 1,000 members one missing
 * member costs about 16 records. */
#include "cluster/members/members_internal.h"

/* In a large cluster, digests differ while updates are spreading. So a node pulls only after its
 * view has been stable for REST_US, or RESTLESS_US after its last pull. */
#define FEW_MEMBERS 16
#define REST_US     UINT64_C(500000)
#define RESTLESS_US UINT64_C(2000000)
#define PULL_US     UINT64_C(100000)

/* If all buckets differ, the last view also repeats the members that the peer has just sent. */
#define ALL_BUCKETS UINT64_MAX

static bool is_time(const struct members *members)
{
    const uint64_t pulled_us = members->last_us - members->pulled_us;
    if (members->pull_number > 0 && pulled_us < PULL_US)
        return false;
    return members->count <= FEW_MEMBERS || members->last_us - members->changed_us >= REST_US ||
           pulled_us >= RESTLESS_US;
}

void sync_compare(struct members *members, uint64_t with, uint64_t digest,
                  struct members_output *output)
{
    if (digest == members_digest(members) || !is_time(members))
        return;
    members->pulled_us = members->last_us;
    members->pull_number++;
    const struct gossip message = {.kind = GOSSIP_PULL, .buckets = members->buckets};
    news_send(output, with, &message);
}

/* Sends the members of these buckets, in as many messages as needed. */
static void send_view(const struct members *members, uint64_t to, struct gossip view,
                      uint64_t parts, struct members_output *output)
{
    const uint64_t wanted = view.wanted;
    uint32_t first = output->rumour_count;
    for (uint32_t i = 0; i < members->count; i++) {
        const struct entry *entry = &members->entries[i];
        const bool echoed =
            wanted == 0 && parts != ALL_BUCKETS && i != SELF && entry->echo == members->pull_number;
        if ((parts >> entry->bucket & 1) == 0 || echoed ||
            entry->life.liveness == LIVENESS_UNHEARD || !news_record(members, i, output))
            continue;
        if (output->rumour_count - first < GOSSIP_RUMOURS_MAX)
            continue;
        view.wanted = 0;
        view.rumours = &output->rumours[first];
        view.rumour_count = output->rumour_count - first;
        news_send(output, to, &view);
        first = output->rumour_count;
    }
    /* Only the last message requests the peer's members. */
    view.wanted = wanted;
    view.rumours = &output->rumours[first];
    view.rumour_count = output->rumour_count - first;
    if (view.rumour_count > 0 || wanted != 0)
        news_send(output, to, &view);
}

void sync_pull(struct members *members, uint64_t from, const struct gossip *message,
               struct members_output *output)
{
    if (message->buckets == NULL)
        return;
    uint64_t parts = 0;
    for (uint32_t i = 0; i < GOSSIP_BUCKETS; i++)
        parts |= (uint64_t)(message->buckets[i] != members->buckets[i]) << i;
    if (parts != 0)
        send_view(members, from, (struct gossip){.kind = GOSSIP_VIEW, .wanted = parts}, parts,
                  output);
}

void sync_view(struct members *members, uint64_t from, const struct gossip *message,
               struct members_output *output)
{
    if (message->wanted != 0)
        send_view(members, from, (struct gossip){.kind = GOSSIP_VIEW}, message->wanted, output);
}
