#include "cluster/values/live_settings.h"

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
    return different & change->which;
}

bool settings_change_allowed(const struct settings_change *change,
                             const struct live_settings *settings)
{
    return (change->which & SETTING_PLAYERS_MAX) == 0 ||
           change->values.players_max >= settings->players_max;
}

void settings_change_apply(const struct settings_change *change, struct live_settings *settings)
{
    if (change->which & SETTING_PLAYERS_MAX)
        settings->players_max = change->values.players_max;
    if (change->which & SETTING_ROUND_TRIP)
        settings->round_trip_ms = change->values.round_trip_ms;
    if (change->which & SETTING_PREFERRED_ZONE)
        settings->preferred_zone = change->values.preferred_zone;
}

void live_settings_encode(const struct live_settings *settings, struct writer *writer)
{
    put_u32(writer, settings->players_max);
    put_u32(writer, settings->round_trip_ms);
    zone_encode(&settings->preferred_zone, writer);
}

bool live_settings_decode(struct live_settings *settings, struct reader *reader)
{
    struct live_settings decoded = {0};
    decoded.players_max = take_u32(reader);
    decoded.round_trip_ms = take_u32(reader);
    if (!zone_decode(&decoded.preferred_zone, reader) || decoded.players_max > PLAYERS_MAX_LIMIT ||
        decoded.round_trip_ms > ROUND_TRIP_MS_MAX)
        return false;
    *settings = decoded;
    return true;
}

void settings_change_encode(const struct settings_change *change, struct writer *writer)
{
    put_u8(writer, (uint8_t)change->which);
    live_settings_encode(&change->values, writer);
}

bool settings_change_decode(struct settings_change *change, struct reader *reader)
{
    const unsigned which = take_u8(reader);
    if (which > SETTINGS_ALL || !live_settings_decode(&change->values, reader))
        return false;
    change->which = which;
    return true;
}
