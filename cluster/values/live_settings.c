#include "cluster/values/live_settings.h"

#include "cluster/values/levels.h"
#include "cluster/values/settings.h"

unsigned settings_change_alters(const struct settings_change *change,
                                const struct live_settings *settings)
{
    const struct live_settings *values = &change->values;
    unsigned different = 0;
    if (values->players_max != settings->players_max)
        different |= SETTING_PLAYERS_MAX;
    if (values->round_trip_ms != settings->round_trip_ms)
        different |= SETTING_ROUND_TRIP;
    if (!name_equal(&values->preferred_zone, &settings->preferred_zone))
        different |= SETTING_PREFERRED_ZONE;
    if (values->replicas != settings->replicas)
        different |= SETTING_REPLICAS;
    return different & change->which;
}

unsigned settings_change_refused(const struct settings_change *change,
                                 const struct live_settings *settings, uint32_t members)
{
    const unsigned altered = settings_change_alters(change, settings);
    const uint32_t replicas = change->values.replicas;
    if ((altered & SETTING_PLAYERS_MAX) != 0 && change->values.players_max < settings->players_max)
        return SETTING_PLAYERS_MAX;
    if ((altered & SETTING_REPLICAS) != 0 &&
        (replicas < settings->replicas || replicas % 2 == 0 || replicas > members))
        return SETTING_REPLICAS;
    return 0;
}

uint32_t settings_change_level(const struct settings_change *change)
{
    return (change->which & SETTING_REPLICAS) != 0 ? LEVEL_MORE_REPLICAS : LEVEL_SETTINGS;
}

void settings_change_apply(const struct settings_change *change, struct live_settings *settings)
{
    if (change->which & SETTING_PLAYERS_MAX)
        settings->players_max = change->values.players_max;
    if (change->which & SETTING_ROUND_TRIP)
        settings->round_trip_ms = change->values.round_trip_ms;
    if (change->which & SETTING_PREFERRED_ZONE)
        settings->preferred_zone = change->values.preferred_zone;
    if (change->which & SETTING_REPLICAS)
        settings->replicas = change->values.replicas;
}

void live_settings_encode(const struct live_settings *settings, unsigned which,
                          struct writer *writer)
{
    put_u32(writer, settings->players_max);
    put_u32(writer, settings->round_trip_ms);
    zone_encode(&settings->preferred_zone, writer);
    if (which & SETTING_REPLICAS)
        put_u8(writer, (uint8_t)settings->replicas);
}

bool live_settings_decode(struct live_settings *settings, unsigned which, struct reader *reader)
{
    struct live_settings decoded = {.replicas = settings->replicas};
    decoded.players_max = take_u32(reader);
    decoded.round_trip_ms = take_u32(reader);
    if (!zone_decode(&decoded.preferred_zone, reader))
        return false;
    if (which & SETTING_REPLICAS)
        decoded.replicas = take_u8(reader);
    if (!reader_ok(reader) || decoded.players_max > PLAYERS_MAX_LIMIT ||
        decoded.round_trip_ms > ROUND_TRIP_MS_MAX || decoded.replicas > REPLICAS_MAX)
        return false;
    *settings = decoded;
    return true;
}

void settings_change_encode(const struct settings_change *change, struct writer *writer)
{
    put_u8(writer, (uint8_t)change->which);
    live_settings_encode(&change->values, change->which, writer);
}

bool settings_change_decode(struct settings_change *change, struct reader *reader)
{
    struct settings_change decoded = {.which = take_u8(reader)};
    if (decoded.which > SETTINGS_ALL ||
        !live_settings_decode(&decoded.values, decoded.which, reader))
        return false;
    *change = decoded;
    return true;
}
