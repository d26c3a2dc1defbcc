#include "cluster/values/player_command.h"

#include <string.h>

#include "cluster/values/correction.h"

static_assert(BAN_JOINED_BYTES_MAX <= PLAYER_COMMAND_BYTES_MAX, "every body fits");

bool is_player_command(unsigned kind)
{
    return kind == RECORD_NAME || kind == RECORD_ERASE || kind == RECORD_ENTER ||
           kind == RECORD_RENEW || kind == RECORD_BAN_JOINED || kind == RECORD_DIVISION;
}

uint32_t player_command_level(enum record_kind kind)
{
    if (kind == RECORD_BAN_JOINED)
        return LEVEL_JOIN_CONTROL;
    if (kind == RECORD_DIVISION)
        return LEVEL_DIVISIONS;
    if (kind == RECORD_OWN_ENTER)
        return LEVEL_OWN_NAMES;
    return kind == RECORD_ENTER || kind == RECORD_RENEW ? LEVEL_TOKENS : LEVEL_PLAYER_COMMANDS;
}

uint32_t player_command_stamps(enum record_kind kind)
{
    return kind == RECORD_BAN_JOINED ? BAN_JOINED_BATCH : 1;
}

void player_command_set_entry(struct player_command *command, const struct player_entry *entry)
{
    const bool has_first = entry->first_generation > 1;
    const bool has_division = has_first || entry->division.text[0] != '\0';
    struct writer writer;
    writer_init(&writer, command->body + ENTER_NAME_AT, sizeof command->body - ENTER_NAME_AT);
    put_bytes(&writer, entry->name.text, strlen(entry->name.text) + has_division);
    put_bytes(&writer, entry->division.text, strlen(entry->division.text) + has_first);
    if (has_first)
        put_u16(&writer, entry->first_generation);
    command->bytes = ENTER_NAME_AT + (uint32_t)writer.used;
}

static size_t length_of(const char *text, size_t bytes)
{
    const char *zero = memchr(text, 0, bytes);
    return zero != NULL ? (size_t)(zero - text) : bytes;
}

bool player_entry_read(struct player_entry *ret_entry, const uint8_t *body, size_t bytes,
                       uint32_t level)
{
    *ret_entry = (struct player_entry){.first_generation = 1};
    if (bytes < ENTER_NAME_AT)
        return false;
    const char *text = (const char *)body + ENTER_NAME_AT;
    size_t left = bytes - ENTER_NAME_AT;
    size_t length = level >= LEVEL_DIVISIONS ? length_of(text, left) : left;
    if (player_name_set(&ret_entry->name, text, length) != STATUS_OK)
        return false;
    if (length == left)
        return true;
    text += length + 1;
    left -= length + 1;
    length = length_of(text, left);
    if ((length > 0 || left == 0) && name_set(&ret_entry->division, text, length) != STATUS_OK)
        return false;
    if (length == left)
        return true;
    struct reader reader;
    reader_init(&reader, text + length + 1, left - length - 1);
    ret_entry->first_generation = take_u16(&reader);
    return reader_done(&reader) && ret_entry->first_generation > 1;
}
