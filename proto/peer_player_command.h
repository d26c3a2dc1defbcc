/* proto/peer_player_command.h -- Encoding of player commands (cluster/values/player_command.h) and
 * their results. */
#ifndef CAIRN_PROTO_PEER_PLAYER_COMMAND_H
#define CAIRN_PROTO_PEER_PLAYER_COMMAND_H

#include "cluster/base/bytes.h"
#include "cluster/values/message.h"

void peer_player_command_write(const struct player_command_message *message, struct writer *writer);
void peer_player_command_result_write(const struct player_command_result_message *message,
                                      struct writer *writer);

/* Return false if the message is malformed, even if the reader has not failed. */
bool peer_player_command_read(struct player_command_message *message, struct reader *reader);
bool peer_player_command_result_read(struct player_command_result_message *message,
                                     struct reader *reader);

#endif
