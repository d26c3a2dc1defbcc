/* tests/sim/lib/mail.h -- Messages in transit between simulated nodes, which outlive their sender's
 * turn. They are encoded as on real nodes, so every simulation also tests the codec. */
#ifndef CAIRN_TESTS_SIM_LIB_MAIL_H
#define CAIRN_TESTS_SIM_LIB_MAIL_H

#include "cluster/base/arena.h"
#include "cluster/values/message.h"

struct mail {
    struct message message; /* decoded */
    uint8_t *bytes;
    size_t size; /* of the encoding */
    struct arena arena;
};

/* Returns false if a real node would drop the message as too large. */
bool mail_fits(const struct message *message);

void mail_init(struct mail *mail, const struct message *message);
void mail_fini(struct mail *mail);

#endif
