/* tests/sim/lib/wire_message.h -- Messages in transit between simulated nodes, which outlive their
 * sender's turn. They are encoded as on real nodes, so every simulation also tests the codec. */
#ifndef CAIRN_TESTS_SIM_LIB_WIRE_MESSAGE_H
#define CAIRN_TESTS_SIM_LIB_WIRE_MESSAGE_H

#include "cluster/base/arena.h"
#include "cluster/values/message.h"

struct wire_message {
    struct message message; /* decoded */
    uint8_t *bytes;
    size_t size; /* of the encoding */
    struct arena arena;
};

/* Returns false if a real node would drop the message as too large. */
bool wire_message_fits(const struct message *message);

void wire_message_init(struct wire_message *wire, const struct message *message);
void wire_message_fini(struct wire_message *wire);

#endif
