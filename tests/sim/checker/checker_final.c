/* G4: a final board is complete, belongs to a hunt that has ended, and changes only through a
 * write. A write can explain only what is read after it was sent, and only if it was not
 * acknowledged before the board's epoch ended. */
#include <inttypes.h>

#include "tests/sim/checker/checker_internal.h"

#define NO_CHANGE UINT32_MAX

/* Returns the last change of a kind that was acknowledged by that time, or NO_CHANGE. */
static uint32_t last_acknowledged(const struct checker_history *history,
                                  enum checker_change_kind kind, uint64_t us)
{
    for (uint32_t i = history->change_count; i-- > 0;) {
        if (history->changes[i].kind == kind &&
            checker_acknowledged_by(&history->changes[i].write, us))
            return i;
    }
    return NO_CHANGE;
}

static uint64_t epoch_end_us(const struct checker_history *history,
                             const struct checker_board *board)
{
    return (board->epoch + 1) * history->epoch_us;
}

/* --- The hunt has ended ----------------------------------------------------------------------- */

/* Returns the earliest end among the publications that the board may reflect. A resume can only
 * postpone it. */
static uint64_t earliest_end_us(const struct checker_history *history,
                                const struct checker_board *board)
{
    const uint32_t first =
        last_acknowledged(history, CHECKER_PUBLISH, epoch_end_us(history, board));
    uint64_t end_us = first == NO_CHANGE ? 0 : CHECKER_NEVER;
    for (uint32_t i = first; i < history->change_count; i++) {
        const struct checker_change *change = &history->changes[i];
        if (change->kind == CHECKER_PUBLISH && change->write.sent_us <= board->read_us &&
            checker_end_us(change) < end_us)
            end_us = checker_end_us(change);
    }
    return end_us;
}

/* Returns true if the hunt may have ended after the pause began and before any range had it. A
 * resume may have moved a published end to that time. */
static bool may_be_late(const struct checker_history *history, const struct checker_change *pause,
                        const struct checker_board *board)
{
    const uint32_t first = last_acknowledged(history, CHECKER_PUBLISH, pause->since_us);
    uint64_t ended_us = CHECKER_NEVER;
    for (uint32_t i = first == NO_CHANGE ? 0 : first; i < history->change_count; i++) {
        const struct checker_change *change = &history->changes[i];
        if (change->write.sent_us > board->read_us)
            break;
        if (change->kind == CHECKER_RESUME && ended_us != CHECKER_NEVER)
            return true;
        if (change->kind != CHECKER_PUBLISH ||
            checker_acknowledged_by(&pause->write, checker_end_us(change)))
            continue;
        ended_us = checker_end_us(change);
        if (pause->since_us < ended_us)
            return true;
    }
    return false;
}

/* Returns true if a pause that began before `end_us` certainly lasts. */
static bool is_held(const struct checker_history *history, const struct checker_board *board,
                    uint64_t end_us)
{
    for (uint32_t i = history->change_count; i-- > 0;) {
        const struct checker_change *change = &history->changes[i];
        if (change->kind == CHECKER_RESUME && change->write.sent_us <= board->read_us)
            return false;
        if (change->kind == CHECKER_PAUSE &&
            checker_acknowledged_by(&change->write, epoch_end_us(history, board)) &&
            change->since_us < end_us && !may_be_late(history, change, board))
            return true;
    }
    return false;
}

static void check_ended(const struct checker_history *history, const struct checker_board *board,
                        struct checker_verdict *verdict)
{
    const uint64_t end_us = earliest_end_us(history, board);
    const char *fault = !board->complete                        ? "it is partial"
                        : end_us > epoch_end_us(history, board) ? "the hunt is open"
                        : is_held(history, board, end_us)       ? "a pause holds the hunt"
                                                                : "";
    if (fault[0] != '\0')
        checker_reject(verdict, CHECKER_FINAL,
                       "n%u calls the board of epoch %" PRIu64 " final, although %s", board->node,
                       board->epoch, fault);
}

/* --- Nothing changes -------------------------------------------------------------------------- */

static void note_write(const struct checker_write *write, uint64_t end_us, uint64_t *first_us)
{
    if (!checker_acknowledged_by(write, end_us) && write->sent_us < *first_us)
        *first_us = write->sent_us;
}

/* Returns when the first write was sent that may change the board. A publication settles the fate
 * of the changes before it, and a pause changes no board. */
static uint64_t stands_until_us(const struct checker_history *history,
                                const struct checker_board *board)
{
    const uint64_t end_us = epoch_end_us(history, board);
    const uint32_t settled = last_acknowledged(history, CHECKER_PUBLISH, end_us);
    uint64_t first_us = CHECKER_NEVER;
    for (uint32_t i = settled == NO_CHANGE ? 0 : settled; i < history->change_count; i++) {
        if (history->changes[i].kind != CHECKER_PAUSE)
            note_write(&history->changes[i].write, end_us, &first_us);
    }
    for (uint32_t i = 0; i < history->write_count; i++)
        note_write(&history->writes[i], end_us, &first_us);
    return first_us;
}

static void check_stands(const struct checker_history *history, const struct checker_board *board,
                         struct checker_verdict *verdict)
{
    const uint64_t until_us = stands_until_us(history, board);
    for (uint32_t i = 0; i < history->receipt_count; i++) {
        const struct checker_receipt *receipt = &history->receipts[i];
        if (checker_accepted(receipt) && receipt->read_us < until_us &&
            checker_epoch(history, receipt->hlc) > board->epoch)
            checker_reject(verdict, CHECKER_FINAL,
                           "n%u calls the board of epoch %" PRIu64
                           " final, but a claim was accepted in epoch %" PRIu64,
                           board->node, board->epoch, checker_epoch(history, receipt->hlc));
    }
    bool compared = false;
    for (uint32_t i = 0; i < history->board_count; i++) {
        const struct checker_board *later = &history->boards[i];
        if (!later->complete || later->epoch < board->epoch || later->read_us >= until_us)
            continue;
        compared |= later->epoch > board->epoch;
        if (later->digest != board->digest || later->players != board->players)
            checker_reject(verdict, CHECKER_FINAL,
                           "n%u calls the board of epoch %" PRIu64 " final, but that of epoch "
                           "%" PRIu64 " at n%u differs (%" PRIu64 " players, then %" PRIu64 ")",
                           board->node, board->epoch, later->epoch, later->node, board->players,
                           later->players);
        if (!later->final)
            checker_reject(verdict, CHECKER_FINAL,
                           "n%u calls the board of epoch %" PRIu64 " final, but n%u withdraws that "
                           "for epoch %" PRIu64,
                           board->node, board->epoch, later->node, later->epoch);
    }
    verdict->counts[CHECKER_BOARDS_COMPARED] += compared;
}

/* --- Progress --------------------------------------------------------------------------------- */

/* Returns true if the last change was a publication, which has ended the hunt for certain. */
static bool has_ended(const struct checker_history *history)
{
    bool paused = false;
    for (uint32_t i = 0; i < history->change_count; i++) {
        const struct checker_change *change = &history->changes[i];
        if (change->kind == CHECKER_PAUSE)
            paused = true;
        else if (change->kind == CHECKER_RESUME && change->version != 0)
            paused = false;
    }
    if (paused || history->change_count == 0)
        return false;
    const struct checker_change *last = &history->changes[history->change_count - 1];
    return last->kind == CHECKER_PUBLISH && last->version != 0 &&
           checker_end_us(last) <= history->last_epoch * history->epoch_us;
}

static void check_finished(const struct checker_history *history, struct checker_verdict *verdict)
{
    uint32_t finished = 0;
    for (uint32_t i = 0; i < history->board_count; i++) {
        const struct checker_board *board = &history->boards[i];
        finished += board->last;
        if (board->last && !board->final)
            checker_reject(verdict, CHECKER_PROGRESS,
                           "the hunt has ended, but the board of epoch %" PRIu64
                           " at n%u is not final",
                           board->epoch, board->node);
    }
    if (finished == 0)
        checker_reject(verdict, CHECKER_PROGRESS, "the hunt has ended, but no node has a board");
    verdict->counts[CHECKER_HUNTS_FINISHED]++;
}

void checker_check_final(const struct checker_history *history, struct checker_verdict *verdict)
{
    uint64_t checked = CHECKER_NEVER; /* an epoch's other boards were compared with that one */
    for (uint32_t i = 0; i < history->board_count; i++) {
        const struct checker_board *board = &history->boards[i];
        if (!board->final)
            continue;
        verdict->counts[CHECKER_FINAL_BOARDS]++;
        check_ended(history, board, verdict);
        if (board->complete && board->epoch != checked)
            check_stands(history, board, verdict);
        checked = board->epoch;
    }
    if (has_ended(history))
        check_finished(history, verdict);
}
