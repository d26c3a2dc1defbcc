/* node/turn/contacts.h -- Last known addresses of the other members, persisted in the data
 * directory.
 *
 * A node with a replica of the system group finds the addresses in its log. A node without one must
 * ask a member, and cluster.join may have been removed from the configuration or name machines that
 * are gone. Event-loop thread only. */
#ifndef CAIRN_NODE_TURN_CONTACTS_H
#define CAIRN_NODE_TURN_CONTACTS_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "node/store/store.h"

#define CONTACTS_REMEMBERED NODES_MAX /* every other member fits */

struct contact {
    uint64_t node;
    char address[ADDRESS_LENGTH_MAX + 1];
};

/* Newest first. Initialise with zeros. */
struct contacts {
    struct contact list[CONTACTS_REMEMBERED];
    uint32_t count;
    bool changed; /* since the last load or put */
};

/* Loads the stored contacts, if any. STATUS_CORRUPT: malformed; STATUS_IO. */
MUST_USE enum status contacts_load(struct contacts *contacts, struct store *store);

/* Records a node's address. Beyond CONTACTS_REMEMBERED, the oldest is evicted. */
void contacts_note(struct contacts *contacts, uint64_t node, const char *address);

/* Ignores an unknown node. */
void contacts_forget(struct contacts *contacts, uint64_t node);

/* Adds the contacts to the store's current turn. */
void contacts_put(struct contacts *contacts, struct store *store);

#endif
