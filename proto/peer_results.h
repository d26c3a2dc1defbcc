/* proto/peer_results.h -- Encoding of forwarded results; part of proto/peer_message. */
#ifndef CAIRN_PROTO_PEER_RESULTS_H
#define CAIRN_PROTO_PEER_RESULTS_H

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/values/message.h"

/* Upper bound for one result. */
#define PEER_RESULT_BYTES 96

void peer_results_write(const struct results_message *message, struct writer *writer);

/* Returns false if malformed. The list is in the arena. */
bool peer_results_read(struct results_message *message, struct arena *arena, struct reader *reader);

/* The same for the results' additional details (MESSAGE_REMARKS). */
#define PEER_REMARK_BYTES 28

void peer_remarks_write(const struct remarks_message *message, struct writer *writer);
bool peer_remarks_read(struct remarks_message *message, struct arena *arena, struct reader *reader);

#endif
