#include "cluster/step/nodes/settings_commands.h"

#include "cluster/base/check.h"
#include "cluster/step/hunts/rollout.h"
#include "cluster/step/state.h"

void settings_commands_handle(struct cluster *cluster, const struct settings_command *command)
{
    uint8_t body[SETTINGS_CHANGE_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    settings_change_encode(&command->change, &writer);
    CHECK(writer_ok(&writer));
    const struct record record = {.kind = RECORD_SETTINGS, .body = body, .body_bytes = writer.used};
    (void)rollout_propose(cluster, command->request_id, &record);
}
