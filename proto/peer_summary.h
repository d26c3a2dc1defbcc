/* proto/peer_summary.h -- Encoding of the messages that carry and request epoch summaries. `whole`
 * is 0 if only the ledger is left.
 *
 *    SUMMARY            u8 whole, the summary's bytes
 *    PULL               u32 range, u64 epoch; optionally u64 base epoch, u64 base digest
 *    SUMMARY_PART_PULL  u32 range, u64 first epoch, u64 last epoch, u64 digest, u32 offset
 *    SUMMARY_PART       the same, u8 whole, u32 size of the summary, its bytes from the offset */
#ifndef CAIRN_PROTO_PEER_SUMMARY_H
#define CAIRN_PROTO_PEER_SUMMARY_H

#include "cluster/base/bytes.h"
#include "cluster/values/message.h"

/* The message's kind must be one of the four. */
void peer_summary_write(const struct message *message, struct writer *writer);

/* Returns false if malformed. The kind must be set; the message points into the reader's bytes. */
bool peer_summary_read(struct message *message, struct reader *reader);

#endif
