/* proto/peer_player_command.h -- What is to be done to players (cluster/values/player_command.h),
 * as bytes. */
#ifndef CAIRN_PROTO_PEER_PLAYER_COMMAND_H
#define CAIRN_PROTO_PEER_PLAYER_COMMAND_H

#include <stdbool.h>

#include "cluster/base/bytes.h"
#include "cluster/values/message.h"

void peer_player_command_write(const struct player_command_message *message, struct writer *writer);
void peer_player_command_result_write(const struct player_command_result_message *message,
                                      struct writer *writer);

/* False: malformed, though the reader may be well. */
bool peer_player_command_read(struct player_command_message *message, struct reader *reader);
bool peer_player_command_result_read(struct player_command_result_message *message,
                                     struct reader *reader);

#endif
