/* The text that takes the place of the hunt's versions, one by one as they are learned. */
#include "cluster/base/check.h"
#include "cluster/ranges/range_backup.h"
#include "cluster/ranges/range_pauses.h"
#include "cluster/ranges/range_recover.h"
#include "cluster/replay/what_if_internal.h"

static bool refuse(struct what_if *what_if, enum what_if_end end)
{
    what_if->end = end;
    return false;
}

bool text_is_ours(const struct what_if *what_if, uint32_t version,
                  const struct definition *definition)
{
    return version >= what_if->first_version && name_equal(&definition->hunt, &what_if->text->hunt);
}

/* The first version of the hunt that any log has says which numbers its treasures have. */
static bool give_numbers(struct what_if *what_if, const struct definition *first)
{
    struct definition_names *names = what_if->names;
    for (uint16_t i = 0; i < first->treasure_count; i++) {
        const struct treasure *treasure = &first->treasures[i];
        if (treasure->number >= TREASURE_NUMBERS_MAX)
            return refuse(what_if, WHAT_IF_CORRUPT);
        names->names[treasure->number] = treasure->id;
        if (names->count <= treasure->number)
            names->count = (uint16_t)(treasure->number + 1);
    }
    if (definition_number(what_if->text, names) != STATUS_OK)
        return refuse(what_if, WHAT_IF_FULL);
    what_if->found = true;
    return true;
}

static uint32_t rules_of(const struct what_if_lane *lane)
{
    const uint32_t before = range_state_rules(lane->changed);
    return lane->record.rules > before ? lane->record.rules : before;
}

/* The version as it would have been; NULL: no memory. */
static struct definition *make_version(const struct what_if *what_if,
                                       const struct what_if_lane *lane,
                                       const struct definition *logged)
{
    struct definition *version = definition_copy(lane->text != NULL ? lane->text : what_if->text);
    if (version == NULL)
        return NULL;
    version->resumes = logged->resumes;
    version->paused_at_ms = logged->paused_at_ms;
    return version;
}

bool text_tell(struct what_if *what_if, struct what_if_lane *lane, const struct definition *version)
{
    struct record record = lane->record;
    record.version += lane->versions_more;
    record.body_bytes = definition_bytes(version);
    uint8_t *body = arena_take(&what_if->arena, record.body_bytes);
    struct writer writer;
    writer_init(&writer, body, record.body_bytes);
    definition_encode(version, &writer);
    CHECK(writer_ok(&writer));
    record.body = body;
    struct range_applied applied;
    return lane_apply_record(what_if, lane, true, &record, &applied) &&
           (!applied.ignored || refuse(what_if, WHAT_IF_CORRUPT));
}

static bool take_version(struct what_if *what_if, struct what_if_lane *lane,
                         const struct definition *logged)
{
    if (logged->plane != what_if->text->plane)
        return refuse(what_if, WHAT_IF_PLANE);
    if (definition_rules(what_if->text) > rules_of(lane))
        return refuse(what_if, WHAT_IF_TOO_NEW);
    if (!what_if->found && !give_numbers(what_if, logged))
        return false;
    struct range_applied applied;
    if (!lane_apply_record(what_if, lane, false, &lane->record, &applied))
        return false;
    if (applied.ignored)
        return true;
    struct definition *version = make_version(what_if, lane, logged);
    if (version == NULL)
        return refuse(what_if, WHAT_IF_NO_MEMORY);
    const bool learned = text_tell(what_if, lane, version);
    definition_free(version);
    return learned;
}

/* What deletes the hunt is not told to the states, for they would forget what there is to say. */
static bool pass_both(struct what_if *what_if, struct what_if_lane *lane)
{
    return lane_pass(what_if, lane, false) && lane_pass(what_if, lane, true);
}

/* An earlier hunt's. */
static bool leave_as_it_is(struct what_if *what_if, struct what_if_lane *lane)
{
    struct range_applied applied;
    return lane_apply_record(what_if, lane, false, &lane->record, &applied) &&
           lane_apply_record(what_if, lane, true, &lane->record, &applied);
}

bool text_learn(struct what_if *what_if, struct what_if_lane *lane)
{
    struct definition *logged;
    const enum status status =
        definition_decode(&logged, lane->record.body, lane->record.body_bytes);
    if (status != STATUS_OK)
        return refuse(what_if, status == STATUS_NO_MEMORY ? WHAT_IF_NO_MEMORY : WHAT_IF_CORRUPT);
    bool done;
    lane->ours = lane->ours || text_is_ours(what_if, lane->record.version, logged);
    if (!lane->ours) {
        done = leave_as_it_is(what_if, lane);
    } else if (logged->ends) {
        lane->last_version = lane->record.version;
        done = pass_both(what_if, lane);
    } else {
        done = take_version(what_if, lane, logged);
    }
    definition_free(logged);
    return done;
}

/* From now on the text has the times that this version has: later ones are made of it. */
static bool keep_times(struct what_if *what_if, struct what_if_lane *lane)
{
    struct range_version version;
    if (!range_recover_version(lane->changed, what_if->hunt, &version))
        return true;
    if (version.version != lane->record.version + lane->versions_more ||
        version.definition->resumes == 0)
        return true;
    struct definition *text = definition_copy(version.definition);
    if (text == NULL)
        return refuse(what_if, WHAT_IF_NO_MEMORY);
    text->resumes = 0;
    definition_free(lane->text);
    lane->text = text;
    return true;
}

bool text_resolve(struct what_if *what_if, struct what_if_lane *lane)
{
    const struct record *record = &lane->record;
    if (!lane->ours)
        return leave_as_it_is(what_if, lane);
    if (lane->last_version != 0 && record->version == lane->last_version) {
        lane->over_from = record->epoch != RECORD_NO_EPOCH ? record->epoch : 0;
        return pass_both(what_if, lane);
    }
    struct record changed = *record;
    changed.version += lane->versions_more;
    struct range_applied applied;
    return lane_apply_record(what_if, lane, false, record, &applied) &&
           lane_apply_record(what_if, lane, true, &changed, &applied) && keep_times(what_if, lane);
}

/* A pause without an end: nothing of the hunt is judged any more, and what is pending is settled.
 */
bool text_end(struct what_if *what_if, struct what_if_lane *lane)
{
    if (lane->over_from == 0 || lane->over ||
        range_backup_epoch(lane->played, &lane->entry) < lane->over_from)
        return true;
    lane->over = true;
    uint8_t body[sizeof(uint64_t)];
    const uint32_t number = range_state_pause(lane->played, what_if->hunt) + 1;
    struct record record = range_pause_record(what_if->hunt, number, 0, body);
    record.rules = range_state_rules(lane->played);
    struct range_applied applied;
    return lane_apply_record(what_if, lane, false, &record, &applied) &&
           lane_apply_record(what_if, lane, true, &record, &applied);
}
