/* Reads of the engine: player pages, awards and neighbours. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/itinerary.h"
#include "cluster/hunt/nearest.h"
#include "cluster/hunt/phase.h"
#include "cluster/hunt/question.h"
#include "cluster/hunt/rules.h"

static const struct player newcomer;

/* Combines a player's outcomes on one treasure: a new claim takes precedence over a lost one. */
static enum outcome better_outcome(enum outcome a, enum outcome b)
{
    if (a == OUTCOME_NONE || a == OUTCOME_LOST)
        return b != OUTCOME_NONE ? b : a;
    return a;
}

void engine_page_outcomes(struct player_page *page, const uint8_t *outcomes, uint16_t end)
{
    for (uint16_t number = 0; number < end; number++) {
        if (outcomes[number] == OUTCOME_FOUND)
            page->found[page->found_count++] = number;
        else if (outcomes[number] == OUTCOME_PENDING)
            page->pending[page->pending_count++] = number;
        else if (outcomes[number] == OUTCOME_WON)
            page->won[page->won_count++] = number;
        else if (outcomes[number] == OUTCOME_LOST)
            page->lost[page->lost_count++] = number;
    }
}

static void list_claims(const struct engine *engine, const struct player *player,
                        struct player_page *page)
{
    uint8_t outcomes[TREASURE_NUMBERS_MAX] = {OUTCOME_NONE};
    uint16_t end = 0;
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    while (receipt != NULL) {
        if (receipt->treasure >= end)
            end = receipt->treasure + 1;
        uint8_t *outcome = &outcomes[receipt->treasure];
        if (receipt->voided == 0)
            *outcome =
                (uint8_t)better_outcome((enum outcome) * outcome, (enum outcome)receipt->outcome);
        if (receipt_counts(receipt))
            page->how[receipt->treasure] = (uint8_t)receipt_how(receipt);
        receipt = receipts_at(&engine->receipts, receipt->next);
    }
    engine_page_outcomes(page, outcomes, end);
}

/* Keeps the earliest times, in ascending order. */
static void add_upcoming(struct player_page *page, int64_t from_ms)
{
    uint16_t at = page->upcoming_count;
    if (at == UPCOMING_MAX && from_ms >= page->upcoming_ms[--at])
        return;
    page->upcoming_count = at + 1;
    for (; at > 0 && page->upcoming_ms[at - 1] > from_ms; at--)
        page->upcoming_ms[at] = page->upcoming_ms[at - 1];
    page->upcoming_ms[at] = from_ms;
}

/* What a page is listed for. */
struct page_view {
    const struct hunt_state *hunt;
    struct itinerary *itinerary;
    uint64_t t_us;
    bool playing;                   /* the hunt is open */
    bool over;                      /* the player's timer has ended their play */
    const struct treasure *awaited; /* the timer's start, which hides the others; NULL: none */
};

/* Lists a treasure that the player can still find: as upcoming or, if it is claimable now, as open,
 * or as locked if only reactions are missing. */
static void list_one(const struct page_view *view, uint16_t index, struct player_page *page)
{
    const struct definition *definition = view->hunt->definition;
    const struct treasure *treasure = &definition->treasures[index];
    struct holdings *holdings = view->itinerary->holdings;
    const bool coming = !rules_in_window(treasure, view->t_us);
    if ((!view->playing && !coming) || !rules_requires_met(definition, treasure, holdings) ||
        !itinerary_allows(view->itinerary, index))
        return;
    if (coming) {
        if (!definition->has_closes_at || treasure->window_from_ms < definition->closes_at_ms)
            add_upcoming(page, treasure->window_from_ms);
    } else if (view->awaited == NULL || view->awaited == treasure) {
        if (rules_unlocked(treasure, holdings->player))
            page->open[page->open_count++] = index;
        else
            page->locked[page->locked_count++] = index;
    }
}

/* Counts and lists the treasures that the player does not hold. */
static void list_remaining(const struct page_view *view, struct player_page *page)
{
    const struct definition *definition = view->hunt->definition;
    struct holdings *holdings = view->itinerary->holdings;
    const bool start_closed = view->awaited == NULL && definition->timer.start.text[0] != '\0';
    for (uint16_t index = 0; index < definition->treasure_count; index++) {
        const struct treasure *treasure = &definition->treasures[index];
        if (holdings_own(holdings, treasure->number) ||
            holdings_pending(holdings, treasure->number))
            continue;
        page->treasures[index].other = !itinerary_assigns(view->itinerary, index);
        if (page->treasures[index].other ||
            (start_closed && timer_role(definition, treasure) == TIMER_START))
            continue;
        const bool missed = rules_window_ended(treasure, view->t_us);
        page->missed += missed;
        if (missed || view->over)
            continue;
        if (treasure->supply > 0 && hunt_state_left(view->hunt, treasure->number) == 0)
            page->sold_out++;
        else
            page->remaining++;
        list_one(view, index, page);
    }
}

static void list_steps(const struct itinerary *itinerary, struct player_page *page)
{
    const struct definition *definition = itinerary->definition;
    const struct stations *stations = itinerary->stations;
    uint8_t steps[STATIONS_MAX];
    itinerary_steps(itinerary, steps);
    for (uint16_t index = 0; index < definition->treasure_count; index++) {
        if (stations->treasures[index].station != STATIONS_NONE)
            page->treasures[index].step = steps[stations->treasures[index].station];
    }
    if (stations->last != STATIONS_NONE)
        page->treasures[stations->last].step = (uint8_t)(definition->route.station_count + 1);
}

static void list_held_tips(const struct engine *engine, const struct itinerary *itinerary,
                           struct player_page *page)
{
    struct holdings *holdings = itinerary->holdings;
    for (uint16_t index = 0; index < itinerary->definition->treasure_count; index++) {
        const struct treasure *treasure = &itinerary->definition->treasures[index];
        if (treasure->tip_count > 0 && holdings_own(holdings, treasure->number))
            page->treasures[index].tips =
                (uint8_t)engine_attempts_made(engine, holdings->player, treasure->number).tips;
    }
}

/* A waiting version's closing time applies at once, but not its opening time. */
static bool is_open(const struct definition *active, const struct definition *waiting, int64_t t_ms)
{
    const enum hunt_phase phase = hunt_phase(active, NOT_PAUSED, t_ms);
    if (waiting == NULL || phase == PHASE_SCHEDULED)
        return phase == PHASE_OPEN;
    return (phase == PHASE_OPEN ? hunt_closing_phase(waiting, t_ms)
                                : hunt_phase(waiting, NOT_PAUSED, t_ms)) == PHASE_OPEN;
}

void engine_player(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                   const struct moment *moment, struct player_page *ret_page)
{
    memset(ret_page, 0, sizeof *ret_page);
    const struct player *known = players_find(&engine->players, hunt, player);
    if (known != NULL) {
        ret_page->known = true;
        ret_page->banned = known->banned;
        ret_page->score = known->score;
        ret_page->score_hlc = known->score_hlc;
        ret_page->last_seq = window_last(&known->window, moment->level);
        ret_page->reactions = known->reactions;
        ret_page->corrected = known->corrected;
        ret_page->timer = engine_read_timer(engine, known, moment);
        list_claims(engine, known, ret_page);
    }
    const struct hunt_state *played = engine_hunt(engine, hunt);
    if (played == NULL || played->definition == NULL)
        return;
    struct holdings holdings;
    holdings_init(&holdings, known != NULL ? known : &newcomer, &engine->receipts);
    struct itinerary itinerary = {
        .definition = played->definition,
        .stations = played->stations,
        .player = player,
        .holdings = &holdings,
    };
    struct page_view view = {.hunt = played, .itinerary = &itinerary, .t_us = hlc_us(moment->hlc)};
    view.playing =
        is_open(played->definition, moment_waiting(moment, hunt), (int64_t)(view.t_us / 1000)) &&
        !moment_pauses(moment, hunt);
    if (definition_has_timer(played->definition)) {
        const struct timer_state timer = engine_timer_state(engine, known);
        view.over = timer.finish_ms != 0 || ret_page->timer.cut_off;
        view.awaited = rules_awaited_start(played->definition, &timer, &holdings, view.t_us);
    }
    list_remaining(&view, ret_page);
    if (played->definition->route.order != ROUTE_ORDER_NONE)
        list_steps(&itinerary, ret_page);
    if (known != NULL && known->attempted)
        list_held_tips(engine, &itinerary, ret_page);
}

uint32_t engine_earned(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                       struct engine_earned *list, uint32_t capacity)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    const struct receipt *receipt =
        receipts_at(&engine->receipts, known != NULL ? known->receipts : 0);
    uint32_t count = 0;
    for (; receipt != NULL && count < capacity;
         receipt = receipts_at(&engine->receipts, receipt->next)) {
        if (receipt_counts(receipt) && receipt->points > 0)
            list[count++] = (struct engine_earned){receipt->treasure, receipt->points};
    }
    return count;
}

struct attempts_made engine_attempts_made(const struct engine *engine, const struct player *player,
                                          uint16_t treasure)
{
    if (player == NULL || !player->attempted)
        return (struct attempts_made){0};
    return attempts_made(&engine->attempts, players_slot(&engine->players, player), treasure, NULL);
}

struct engine_offer engine_offer(const struct engine *engine, uint16_t hunt,
                                 const struct player_id *player, uint16_t index, uint64_t hlc)
{
    const struct hunt_state *played = engine_hunt(engine, hunt);
    if (played == NULL || played->definition == NULL || index >= played->definition->treasure_count)
        return (struct engine_offer){0};
    const struct treasure *treasure = &played->definition->treasures[index];
    const struct attempts_made made = engine_attempts_made(
        engine, players_find(&engine->players, hunt, player), treasure->number);
    const uint32_t epoch_ms = engine->config.epoch_ms, costs = made.tip_costs + made.wrong_costs;
    struct engine_offer offer = {
        .points = rules_value(played, treasure, epoch_ms, hlc_us(hlc), costs),
        .tips = made.tips,
        .tries_left = treasure->photo ? treasure_photos_left(treasure, made.photos)
                                      : question_tries_left(treasure, made.wrong),
        .rejected = treasure->photo && made.rejected,
    };
    const int64_t step_ms = rules_next_decay_ms(played, treasure, epoch_ms, hlc_us(hlc));
    if (step_ms == 0 || step_ms >= treasure_closes_ms(treasure))
        return offer;
    offer.drop_points =
        offer.points - rules_value(played, treasure, epoch_ms, (uint64_t)step_ms * 1000, costs);
    offer.drop_ms = offer.drop_points > 0 ? step_ms : 0;
    return offer;
}

static void add_kind(struct engine_received *list, uint32_t count,
                     const struct engine_received *kind)
{
    uint32_t at = count;
    for (; at > 0 && emoji_compare(&list[at - 1].emoji, &kind->emoji) > 0; at--)
        list[at] = list[at - 1];
    list[at] = *kind;
}

static uint32_t list_received(const struct engine *engine, const struct player *player,
                              struct engine_received *list)
{
    const struct hunt_state *hunt = engine_hunt(engine, player->hunt);
    CHECK(hunt != NULL);
    uint32_t count = 0;
    const struct received_emoji *received = received_at(&engine->received, player->received);
    while (received != NULL) {
        const struct engine_received kind = {
            .emoji = hunt->emoji[received->emoji],
            .count = received->count,
        };
        CHECK(count < RECEIVED_KINDS_MAX);
        add_kind(list, count++, &kind);
        received = received_at(&engine->received, received->next);
    }
    return count;
}

uint32_t engine_reactions(const struct engine *engine, uint16_t hunt,
                          const struct player_id *player,
                          struct engine_received list[RECEIVED_KINDS_MAX])
{
    const struct player *known = players_find(&engine->players, hunt, player);
    return known != NULL ? list_received(engine, known, list) : 0;
}

static void fill_award(const struct engine *engine, uint16_t treasure, const struct award *award,
                       struct engine_award *ret_award)
{
    const struct receipt *receipt = receipts_at(&engine->receipts, award->receipt);
    CHECK(receipt != NULL);
    CHECK(award->player < engine->players.count);
    *ret_award = (struct engine_award){
        .treasure = treasure,
        .rank = award->rank,
        .player = engine->players.records[award->player].id,
        .seq = receipt->seq,
        .uncertainty_us = award->uncertainty_us,
        .hlc = receipt->hlc,
        .log_index = receipt->log_index,
        .epoch = epoch_of(receipt->hlc, engine->config.epoch_ms),
        .voided = receipt->voided != 0,
        .banned = engine->players.records[award->player].banned,
    };
    ret_award->tagged = engine_tag(engine, award->player, &ret_award->tag);
}

uint32_t engine_awards(const struct engine *engine, uint16_t hunt,
                       struct engine_award_position after, struct engine_award *list,
                       uint32_t capacity)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    const uint32_t numbers = found != NULL ? found->awards_count : 0;
    uint32_t count = 0;
    for (uint32_t number = after.treasure; number < numbers && count < capacity; number++) {
        const struct award *award = awards_at(&engine->awards, found->awards[number].chain.first);
        for (; award != NULL && count < capacity; award = awards_at(&engine->awards, award->next)) {
            if (number > after.treasure || award->rank > after.rank)
                fill_award(engine, (uint16_t)number, award, &list[count++]);
        }
    }
    return count;
}

uint32_t engine_awarded_through(const struct engine *engine, uint16_t hunt, uint16_t treasure,
                                uint64_t epoch)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    if (found == NULL || treasure >= found->awards_count)
        return 0;
    const uint64_t before = epoch_start(epoch + 1, engine->config.epoch_ms);
    const struct award *award = awards_at(&engine->awards, found->awards[treasure].chain.first);
    uint32_t rank = 0;
    while (award != NULL && receipts_at(&engine->receipts, award->receipt)->hlc < before) {
        rank = award->rank;
        award = awards_at(&engine->awards, award->next);
    }
    return rank;
}

struct board_entry engine_board_entry_of(const struct engine *engine, const struct player *player)
{
    return (struct board_entry){
        .score = player->score,
        .hlc = player->score_hlc,
        .range = engine->config.range,
        .player = player->id,
    };
}

bool engine_board_entry(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                        struct board_entry *ret_entry)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    if (known == NULL || known->banned)
        return false;
    *ret_entry = engine_board_entry_of(engine, known);
    return true;
}

void engine_neighbours(const struct engine *engine, uint16_t hunt, const struct board_entry *centre,
                       struct engine_neighbours *neighbours)
{
    struct nearest nearest = {
        .centre = *centre,
        .above = {.entries = neighbours->above, .limit = neighbours->limit},
        .below = {.entries = neighbours->below, .limit = neighbours->limit},
    };
    (void)engine_rank_offer(engine, hunt, &nearest);
    nearest_finish(&nearest);
    neighbours->above_count = nearest.above.count;
    neighbours->below_count = nearest.below.count;
}

const struct definition *engine_definition(const struct engine *engine, uint16_t hunt,
                                           uint32_t *ret_version)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    *ret_version = found != NULL ? found->version : 0;
    return found != NULL ? found->definition : NULL;
}

struct board *engine_board(struct engine *engine, uint16_t hunt)
{
    struct hunt_state *found = engine_hunt(engine, hunt);
    if (found == NULL)
        return NULL;
    if (board_needs_refill(found->board))
        engine_fill_board(engine, hunt);
    return found->board;
}

bool engine_has_capacity(const struct engine *engine, uint16_t hunt, const struct player_id *player)
{
    return !players_full(&engine->players) || players_find(&engine->players, hunt, player) != NULL;
}

uint32_t engine_players(const struct engine *engine)
{
    return engine->players.count;
}

uint32_t engine_players_left(const struct engine *engine)
{
    return engine->players.capacity - engine->players.count;
}

uint64_t engine_joined(const struct engine *engine, uint16_t hunt, const struct player_id *player)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    return known != NULL ? known->joined : UINT64_MAX;
}

uint32_t engine_receipts(const struct engine *engine)
{
    return engine->receipts.count;
}

size_t engine_bytes_per_player(const struct engine *engine)
{
    const uint32_t count = engine->players.count;
    const size_t index = table_bytes(&engine->players.index);
    return sizeof(struct player) + (count > 0 ? (index + count - 1) / count : 0);
}

size_t engine_bytes_per_receipt(void)
{
    return sizeof(struct receipt);
}

const char *engine_treasure_id(const struct engine *engine, uint16_t hunt, uint16_t number)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    return found != NULL ? hunt_state_treasure_id(found, number) : NULL;
}
