/* node/turn/contacts.h -- Where other members were when this node last heard of them, remembered in
 * its data directory.
 *
 * A node that holds a replica of the system group finds the addresses of the others in its log. One
 * that holds none has to ask, and cluster.join may have left the configuration since, or name
 * machines that are gone. Event-loop thread only. */
#ifndef CAIRN_NODE_TURN_CONTACTS_H
#define CAIRN_NODE_TURN_CONTACTS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "node/store/store.h"

/* Every other member fits. */
#define CONTACTS_REMEMBERED NODES_MAX

struct contact {
    uint64_t node;
    char address[ADDRESS_LENGTH_MAX + 1];
};

/* The newest first. All zeros: none. */
struct contacts {
    struct contact list[CONTACTS_REMEMBERED];
    uint32_t count;
    bool changed; /* since they were read or put */
};

/* Reads what the store remembers; none is no failure. STATUS_CORRUPT: malformed; STATUS_IO. */
MUST_USE enum status contacts_load(struct contacts *contacts, struct store *store);

/* The node is at this address now. Beyond CONTACTS_REMEMBERED the oldest is forgotten. */
void contacts_note(struct contacts *contacts, uint64_t node, const char *address);

/* Accepts a node that is not among them. */
void contacts_forget(struct contacts *contacts, uint64_t node);

/* Adds them to the turn. */
void contacts_put(struct contacts *contacts, struct store *store);

#endif
