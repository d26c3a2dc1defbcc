/* node/peers/line.h -- A connection to a peer, for messages to it: plain TCP on the thinking
 * thread's loop, where each costs one system call and wakes no other thread. In nng's wire format
 * (sp.h), so that a PULL socket of the first release takes it for one of its own.
 *
 *   LINE_CONNECTING --accepted--> LINE_GREETING --greeted back--> LINE_UP
 *         \______________________________\______________________/
 *                                  LINE_ENDED
 *
 * A line dials once. Whoever owns it looks after time-outs, and dials another one. A message that
 * has left in part when its line ends is lost.
 *
 * `changed` is called from the loop, never out of a call here, when the state is another one and
 * when the line is idle again; it is the last thing that an event does, and may hang up. */
#ifndef CAIRN_NODE_PEERS_LINE_H
#define CAIRN_NODE_PEERS_LINE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "node/base/loop.h"

enum line_state { LINE_CONNECTING, LINE_GREETING, LINE_UP, LINE_ENDED };

struct line;

/* `endpoint` is numeric. NULL: no memory. */
struct line *line_dial(struct event_base *base, const char *endpoint, loop_fn *changed,
                       void *context);
/* What the kernel has taken still arrives, if the other end is there. Accepts NULL. */
void line_hang_up(struct line *line);

enum line_state line_state(const struct line *line);

/* Why it has ended: an errno. */
int line_error(const struct line *line);

/* The id of the node at the other end, as it says; 0: it has not said so. Not authenticated. */
uint64_t line_node(const struct line *line);

/* The start of the node at the other end, where that takes bulk on a connection of its own; 0: it
 * does not, or has not said so. See reception.h. */
uint64_t line_boot(const struct line *line);

/* Up, and everything has left. */
bool line_idle(const struct line *line);

/* Room for a message, while the line is idle. NULL: no memory. */
uint8_t *line_room(struct line *line, size_t bytes);

/* Sends the first `bytes` of that room. */
void line_send(struct line *line, size_t bytes);

#endif
