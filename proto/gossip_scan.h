/* proto/gossip_scan.h -- Validation of a Gossip message before it is unpacked.
 *
 * protobuf-c allocates without limit, so the wire format is scanned first. The scan bounds the
 * number of rumours, accusations and unknown fields, rejects repeated or mistyped fields, and
 * checks that strings are short and have no embedded zero. */
#ifndef CAIRN_PROTO_GOSSIP_SCAN_H
#define CAIRN_PROTO_GOSSIP_SCAN_H

#include <stddef.h>

/* Returns false if the message is rejected. */
bool gossip_scan(const void *data, size_t bytes);

#endif
