#include "node/routes/views/timer.h"

#include "node/routes/request/reply.h"

void routes_write_nonzero(struct json_text *text, const char *key, int64_t value)
{
    if (value != 0)
        json_text_add_signed(text, key, value);
}

void routes_write_timer(struct json_text *text, const struct engine_timer *timer)
{
    if (!timer->known)
        return;
    json_text_add_object(text, "timer");
    routes_write_nonzero(text, "start_ms", timer->times.start_ms);
    routes_write_nonzero(text, "finish_ms", timer->times.finish_ms);
    routes_write_nonzero(text, "elapsed_ms", timer->times.elapsed_s * INT64_C(1000));
    routes_write_nonzero(text, "paused_ms", timer->times.paused_ms);
    routes_write_nonzero(text, "penalty", timer->times.penalty);
    routes_write_nonzero(text, "lag_ms", timer->lag_ms);
    routes_write_flag(text, "cut_off", timer->cut_off);
    json_text_object_end(text);
}

void routes_write_timer_rules(struct json_text *text, const struct definition *definition)
{
    const struct hunt_timer *timer = &definition->timer;
    if (!definition_has_timer(definition))
        return;
    json_text_add_object(text, "timer");
    routes_write_flag(text, "has_start", timer->start.text[0] != '\0');
    routes_write_nonzero(text, "limit_ms", timer->limit_ms);
    routes_write_nonzero(text, "penalty", timer->penalty);
    routes_write_nonzero(text, "cutoff_ms", timer->cutoff_ms);
    json_text_object_end(text);
}

void routes_write_repair(struct json_text *text, const struct engine_audit *correction)
{
    routes_write_nonzero(text, "start_ms", correction->start_ms);
    routes_write_nonzero(text, "finish_ms", correction->finish_ms);
}

void routes_write_division(struct json_text *text, const char *id, uint32_t rank)
{
    routes_write_text(text, "division", id);
    routes_write_nonzero(text, "division_rank", rank);
}
