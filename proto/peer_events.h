/* proto/peer_events.h -- Encoding of event queries and their replies: the part after the common
 * header (peer_query.c, peer_query_reply.c).
 *
 *  Query: u32 types, u8 newest, u64 exclusive upper stamp, then for each queried range, in
 *  ascending order: u64 stamp up to which its events have been delivered
 *
 *  Reply: u8 more, the same stamp for each range that it covers, u32 events, each: u8 type (plus 16
 *  if the reason is shown, plus 32 times `how`), u32 range, u64 hlc, u64 log index, u64 epoch, 16
 *  bytes player, u8 length and text of the name, i32 points, then
 *    FOUND, PENDING: u32 seq, u16 treasure, u32 version
 *    WON:            u32 seq, u16 treasure, u32 rank, u32 uncertainty, u64 stamp of the claim
 *    LOST:           u32 seq, u16 treasure
 *    VOIDED:         u32 seq, u16 treasure, the texts
 *    ADJUSTED, BANNED, UNBANNED: the texts: key, reason and by, each u8 length and text */
#ifndef CAIRN_PROTO_PEER_EVENTS_H
#define CAIRN_PROTO_PEER_EVENTS_H

#include <stddef.h>

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/query_message.h"

/* Upper bounds on the encoded sizes of a query (its fields are above) and of a reply. */
#define PEER_EVENTS_QUERY_BYTES (4 + 1 + 8 + RANGES_MAX * 8)
size_t peer_events_bytes(const struct query_reply_message *reply);

void peer_events_query_write(const struct query_message *query, struct writer *writer);
void peer_events_write(const struct query_reply_message *reply, struct writer *writer);

/* Return false if the message is malformed, even if the reader has not failed. */
bool peer_events_query_read(struct query_message *query, struct arena *arena,
                            struct reader *reader);
bool peer_events_read(struct query_reply_message *reply, struct arena *arena,
                      struct reader *reader);

#endif
