#include "tests/lib/sample_records.h"

#include <stdio.h>
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/system/system_state.h"

struct definition *sample_hunt(uint16_t treasures, uint32_t points)
{
    struct definition *definition = definition_new(treasures);
    CHECK(definition != NULL);
    definition->hunt = (struct name){"harbour"};
    for (uint16_t i = 0; i < treasures; i++) {
        struct treasure *treasure = &definition->treasures[i];
        *treasure = (struct treasure){.number = i, .x = 100 * i, .radius = 10, .points = points};
        (void)snprintf(treasure->id.text, sizeof treasure->id.text, "t%u", (unsigned)i);
    }
    return definition;
}

static struct writer body;

static void begin_body(size_t capacity)
{
    uint8_t *data = realloc(body.data, capacity + 1);
    CHECK(data != NULL);
    writer_init(&body, data, capacity);
}

static struct record with_body(struct record record)
{
    CHECK(writer_ok(&body));
    record.body = body.data;
    record.body_bytes = body.used;
    return record;
}

struct record sample_actions(const struct action *actions, uint32_t count)
{
    begin_body((size_t)count * ACTION_BYTES_MAX);
    for (uint32_t i = 0; i < count; i++)
        action_encode(&actions[i], &body);
    return with_body((struct record){.kind = RECORD_ACTIONS, .count = count});
}

struct record sample_learn(uint16_t hunt, uint32_t version, const struct definition *definition)
{
    begin_body(definition_bytes(definition));
    definition_encode(definition, &body);
    return with_body((struct record){.kind = RECORD_LEARN, .hunt = hunt, .version = version});
}

struct record sample_define(const struct definition *definition)
{
    begin_body(definition_bytes(definition));
    definition_encode(definition, &body);
    return with_body((struct record){.kind = RECORD_DEFINE});
}

struct record sample_found(void)
{
    static const struct settings settings = {.cluster_id = 7,
                                             .first_epoch = 100,
                                             .ranges = 1,
                                             .founding_replicas = 3,
                                             .epoch_ms = 1000,
                                             .replace_after_ms = 30000,
                                             .players_max = 10};
    static const struct member member = {
        .id = 1, .boot = 1, .name = {"n1"}, .http = "10.0.0.1:1", .peer = "tcp://10.0.0.1:2"};
    begin_body(FOUND_BYTES_MAX);
    found_encode(&settings, &member, 1, &body);
    return with_body((struct record){.kind = RECORD_FOUND});
}

struct log_entry sample_entry(const struct record *record, uint64_t term)
{
    const size_t bytes = record_bytes(record);
    uint8_t *data = malloc(bytes);
    CHECK(data != NULL && record_encode(record, data, bytes) == STATUS_OK);
    return (struct log_entry){
        .term = term, .type = ENTRY_COMMAND, .data = data, .bytes = (uint32_t)bytes};
}

void sample_entry_free(const struct log_entry *entry)
{
    free((void *)(uintptr_t)entry->data);
}

bool range_accepts(struct range_state *state, uint64_t index, const struct log_entry *entry)
{
    struct arena arena;
    struct range_applied applied;
    arena_init(&arena);
    CHECK(range_state_apply(state, index, entry, &arena, &applied) == STATUS_OK);
    for (uint32_t i = 0; i < applied.summary_count; i++)
        summary_release(applied.summaries[i]);
    arena_fini(&arena);
    return !applied.ignored;
}

void memory_log_add(struct memory_log *log, const struct record *record)
{
    if (log->count == log->capacity) {
        log->capacity = 2 * log->capacity + 16;
        log->entries = realloc(log->entries, log->capacity * sizeof *log->entries);
        CHECK(log->entries != NULL);
    }
    log->entries[log->count++] = sample_entry(record, 1);
}

static enum status next_entry(void *context, uint64_t *ret_index, struct log_entry *ret_entry)
{
    struct memory_log *log = context;
    if (log->at == log->count)
        return log->error != STATUS_OK ? log->error : STATUS_NOT_FOUND;
    *ret_entry = log->entries[log->at++];
    *ret_index = log->at;
    return STATUS_OK;
}

struct log_reader memory_log_reader(struct memory_log *log)
{
    return (struct log_reader){.next = next_entry, .context = log};
}

void memory_log_fini(struct memory_log *log)
{
    for (size_t i = 0; i < log->count; i++)
        sample_entry_free(&log->entries[i]);
    free(log->entries);
}
