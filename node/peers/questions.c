#include "node/peers/questions.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "node/peers/questions_parts.h"

struct questions *questions_new(const struct questions_settings *settings)
{
    CHECK(settings->send != NULL);
    CHECK(settings->asked != NULL);
    struct questions *questions = calloc(1, sizeof *questions);
    if (questions == NULL)
        return NULL;
    questions->settings = *settings;
    TAILQ_INIT(&questions->whole);
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        TAILQ_INIT(&questions->nodes[i].asking);
        TAILQ_INIT(&questions->nodes[i].asked);
    }
    return questions;
}

void questions_free(struct questions *questions)
{
    if (questions == NULL)
        return;
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        asking_free_all(questions, &questions->nodes[i]);
        asked_free_all(&questions->nodes[i]);
    }
    CHECK(questions->held_bytes == 0);
    free(questions);
}

bool questions_hold(struct questions *questions, size_t bytes)
{
    if (bytes > QUESTIONS_HELD_BYTES_MAX - questions->held_bytes)
        return false;
    questions->held_bytes += bytes;
    return true;
}

void questions_let_go(struct questions *questions, size_t bytes)
{
    CHECK(bytes <= questions->held_bytes);
    questions->held_bytes -= bytes;
}

void *questions_take(struct questions *questions, size_t bytes)
{
    if (!questions_hold(questions, bytes))
        return NULL;
    void *memory = calloc(1, bytes);
    if (memory == NULL)
        questions_let_go(questions, bytes);
    return memory;
}

void questions_give(struct questions *questions, void *memory, size_t bytes)
{
    questions_let_go(questions, bytes);
    free(memory);
}

/* --- Nodes ------------------------------------------------------------------------------------ */

struct questions_node *questions_find(const struct questions *questions, uint64_t node)
{
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        if (questions->nodes[i].node == node)
            return (struct questions_node *)(uintptr_t)&questions->nodes[i];
    }
    return NULL;
}

/* A place that is free, or of a node that has nothing to do with us now: if it comes again, it says
 * again what it can. */
static struct questions_node *add_node(struct questions *questions, uint64_t node)
{
    struct questions_node *place = questions_find(questions, 0);
    for (uint32_t i = 0; i < NODES_MAX && place == NULL; i++) {
        if (questions->nodes[i].asking_count + questions->nodes[i].asked_count == 0)
            place = &questions->nodes[i];
    }
    if (place == NULL)
        return NULL;
    *place = (struct questions_node){.node = node};
    TAILQ_INIT(&place->asking);
    TAILQ_INIT(&place->asked);
    return place;
}

/* It has started anew: what it knew is gone, and so is whoever waited there. */
static void start_anew(struct questions *questions, struct questions_node *node, uint64_t boot)
{
    node->boot = boot;
    node->answers = false;
    node->heard_us = false;
    node->begun_last = 0;
    for (uint32_t i = 0; i < BEGUN_MAX / 64; i++)
        node->begun[i] = 0;
    asked_abandon(node);
    asking_expire(questions, node, true);
}

/* NULL: it speaks of a start that is over, or there is no place. */
static struct questions_node *sender_of(struct questions *questions, struct question_peer from)
{
    CHECK(from.node != 0);
    struct questions_node *node = questions_find(questions, from.node);
    if (node == NULL)
        node = add_node(questions, from.node);
    if (node == NULL || from.boot < node->boot)
        return NULL;
    if (from.boot > node->boot)
        start_anew(questions, node, from.boot);
    return node;
}

/* --- Small pieces ----------------------------------------------------------------------------- */

/* One that finds no room is as good as lost on the way. */
static void send_small(struct questions *questions, uint64_t node, const struct peer_piece *piece)
{
    (void)questions->settings.send(questions->settings.context, node, piece);
}

static void send_hello(struct questions *questions, uint64_t node, bool heard)
{
    const uint8_t content = heard;
    send_small(questions, node,
               &(struct peer_piece){.kind = QUESTIONS_PIECE_HELLO, .data = &content, .bytes = 1});
}

void questions_send_taken(struct questions *questions, uint64_t node, uint8_t kind, uint64_t number,
                          uint32_t pieces)
{
    uint8_t content[12];
    struct writer writer;
    writer_init(&writer, content, sizeof content);
    put_u64(&writer, number);
    put_u32(&writer, pieces);
    send_small(questions, node,
               &(struct peer_piece){.kind = kind, .data = content, .bytes = sizeof content});
}

void questions_send_refused(struct questions *questions, uint64_t node, uint64_t number)
{
    uint8_t content[8];
    struct writer writer;
    writer_init(&writer, content, sizeof content);
    put_u64(&writer, number);
    send_small(questions, node,
               &(struct peer_piece){
                   .kind = QUESTIONS_PIECE_REFUSED, .data = content, .bytes = sizeof content});
}

void questions_greet(struct questions *questions, uint64_t node)
{
    const struct questions_node *known = questions_find(questions, node);
    if (known == NULL || !known->heard_us)
        send_hello(questions, node, false);
}

bool questions_may_ask(const struct questions *questions, uint64_t node)
{
    const struct questions_node *known = node != 0 ? questions_find(questions, node) : NULL;
    return known != NULL && known->answers;
}

/* --- Coming in -------------------------------------------------------------------------------- */

/* Whoever does not know yet that we heard is told. */
static bool take_hello(struct questions *questions, struct questions_node *node,
                       const struct peer_piece *piece)
{
    if (piece->bytes != 1 || piece->data[0] > 1)
        return false;
    node->answers = true;
    if (piece->data[0] == 1)
        node->heard_us = true;
    else
        send_hello(questions, node->node, true);
    return true;
}

static bool take_text(struct questions *questions, struct questions_node *node,
                      const struct peer_piece *piece)
{
    struct text_piece text;
    if (!text_piece_read(&text, piece))
        return false;
    if (piece->kind == QUESTIONS_PIECE_QUESTION)
        asked_question(questions, node, &text);
    else
        asking_answer(questions, node, &text);
    return true;
}

static bool take_small(struct questions *questions, struct questions_node *node,
                       const struct peer_piece *piece)
{
    struct reader reader;
    reader_init(&reader, piece->data, piece->bytes);
    const uint64_t number = take_u64(&reader);
    const uint32_t pieces = piece->kind != QUESTIONS_PIECE_REFUSED ? take_u32(&reader) : 0;
    if (!reader_done(&reader))
        return false;
    if (piece->kind == QUESTIONS_PIECE_QUESTION_TAKEN)
        asking_taken(questions, node, number, pieces);
    else if (piece->kind == QUESTIONS_PIECE_ANSWER_TAKEN)
        asked_taken(node, number, pieces);
    else
        asking_refused(questions, node, number);
    return true;
}

static void take(struct questions *questions, struct question_peer from,
                 const struct peer_piece *piece)
{
    struct questions_node *node = sender_of(questions, from);
    bool taken = false;
    if (node == NULL) {
        questions->passed_by++;
        return;
    }
    switch (piece->kind) {
    case QUESTIONS_PIECE_HELLO:
        taken = take_hello(questions, node, piece);
        break;
    case QUESTIONS_PIECE_QUESTION:
    case QUESTIONS_PIECE_ANSWER:
        taken = take_text(questions, node, piece);
        break;
    case QUESTIONS_PIECE_QUESTION_TAKEN:
    case QUESTIONS_PIECE_ANSWER_TAKEN:
    case QUESTIONS_PIECE_REFUSED:
        taken = take_small(questions, node, piece);
        break;
    default: /* of a later version */
        break;
    }
    questions->passed_by += !taken;
}

bool questions_received(struct questions *questions, struct question_peer from,
                        const struct peer_piece *piece, uint64_t now_ms)
{
    const uint64_t passed_by = questions->passed_by;
    questions->now_ms = now_ms;
    take(questions, from, piece);
    if (questions->passed_by == passed_by)
        return true;
    drop_log_note(&questions->drops, DROP_UNEXPECTED, log_id("node", from.node), 1, now_ms);
    return false;
}

void questions_gone(struct questions *questions, uint64_t node)
{
    struct questions_node *known = questions_find(questions, node);
    if (known != NULL)
        asking_expire(questions, known, true);
}

void questions_tick(struct questions *questions, uint64_t now_ms)
{
    questions->now_ms = now_ms;
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        struct questions_node *node = &questions->nodes[i];
        if (node->asked_count > 0)
            asked_tick(node);
        if (node->asking_count > 0) {
            asking_expire(questions, node, false);
            asking_send(questions, node);
        }
    }
}

struct questions_measures questions_measure(const struct questions *questions)
{
    struct questions_measures measures = {.held_bytes = questions->held_bytes,
                                          .lost = questions->lost,
                                          .passed_by = questions->passed_by};
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        measures.asking += questions->nodes[i].asking_count;
        measures.answering += questions->nodes[i].asked_count;
    }
    return measures;
}
