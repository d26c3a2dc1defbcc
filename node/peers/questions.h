/* node/peers/questions.h -- Questions to other nodes, and theirs to us, on the links between the
 * nodes.
 *
 * A question is a text, and so is its answer; what they say is nothing to this module (they are
 * HTTP: questions_http.h). Both travel in pieces of 32 KiB beside everything else that a link
 * carries, four of them on their way at a time, so that a long one takes its turn with the others:
 *
 *   asker                                        answerer
 *     | QUESTION 0, 1, 2, 3  ------------------->  |
 *     |  <------------------ QUESTION_TAKEN 1, 2.. |    each lets another piece go
 *     | QUESTION 4 ----------------------------->  |    whole: `asked` is called
 *     |  <---------------------- ANSWER 0, 1, 2, 3 |    questions_answer()
 *     | ANSWER_TAKEN 1, 2.. -------------------->  |
 *     |  <------------------------------- ANSWER 4 |    whole: `ended` is called
 *
 * A question is never put twice by itself. What a link loses is lost: the asker hears of it by
 * QUESTION_LOST, when its time is over or the other node has started anew, and decides whether it
 * may ask again. Whatever comes twice, or late, is passed over.
 *
 * Only who has said HELLO in its present start is asked: nodes of the first release do not know
 * these pieces. All numbers are little-endian; a number of a question rises within a start of its
 * asker:
 *
 *   HELLO           u8   1: the sender has heard ours
 *   QUESTION,       u64  number
 *   ANSWER          u32  bytes of the whole text
 *                   u32  which piece of it, from 0
 *                        32 KiB of it, the last piece has the rest
 *   QUESTION_TAKEN, u64  number
 *   ANSWER_TAKEN    u32  how many pieces have come
 *   REFUSED         u64  number: there is no room for it, and nothing of it was done
 *
 * Every length is checked before memory is taken. It reads no clock and owns no socket. One
 * thread. */
#ifndef CAIRN_NODE_PEERS_QUESTIONS_H
#define CAIRN_NODE_PEERS_QUESTIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "proto/peer_message.h"

/* Kinds of pieces; those up to QUESTIONS_PIECE_LAST are ours. */
enum questions_piece {
    QUESTIONS_PIECE_HELLO = PEER_PIECE_NODE,
    QUESTIONS_PIECE_QUESTION,
    QUESTIONS_PIECE_QUESTION_TAKEN,
    QUESTIONS_PIECE_ANSWER,
    QUESTIONS_PIECE_ANSWER_TAKEN,
    QUESTIONS_PIECE_REFUSED,
    QUESTIONS_PIECE_LAST = PEER_PIECE_NODE + 7,
};

#define QUESTIONS_PIECE_BYTES (UINT32_C(32) << 10)
#define QUESTIONS_WINDOW      4                   /* pieces of one text on their way */
#define QUESTIONS_BYTES_MAX   (UINT32_C(4) << 20) /* of a question, and of an answer */
#define QUESTIONS_PIECES_MAX  (QUESTIONS_BYTES_MAX / QUESTIONS_PIECE_BYTES)

/* Questions that wait for one node, and those of one node that wait here. */
#define QUESTIONS_WAITING_MAX 256

/* Questions, and the texts that are held for other nodes or come from them, take at most so much
 * together. */
#define QUESTIONS_HELD_BYTES_MAX ((size_t)64 << 20)

/* For a question to come in whole, and for an answer to be taken. */
#define QUESTIONS_MOVE_MS 5000

struct questions;
struct asked; /* a question of another node that is to be answered */

/* A text in two parts. */
struct question_text {
    const void *head, *body;
    size_t head_bytes, body_bytes;
};

struct questions_settings {
    /* Queues a piece for a node; false: there is no room now, or no link. */
    bool (*send)(void *context, uint64_t node, const struct peer_piece *piece);
    /* A question of another node is whole: questions_next() has it. */
    void (*asked)(void *context);
    void *context;
};

/* NULL: no memory. */
struct questions *questions_new(const struct questions_settings *settings);
/* Nobody is called. Accepts NULL. */
void questions_free(struct questions *questions);

/* The links. */

/* A piece of one of our kinds came from the start `boot` of a node. May call `asked`, and the
 * functions of questions that end by it; those may ask again. False: the piece was dropped, which
 * is logged. */
struct question_peer {
    uint64_t node, boot;
};
bool questions_received(struct questions *questions, struct question_peer from,
                        const struct peer_piece *piece, uint64_t now_ms);

/* Says to a node that it may ask us, unless it has said that it heard. To be called now and then
 * for each node there is. */
void questions_greet(struct questions *questions, uint64_t node);

/* Ends what has taken too long, and sends what found no room. To be called every
 * QUESTIONS_TICK_MS. */
#define QUESTIONS_TICK_MS 50
void questions_tick(struct questions *questions, uint64_t now_ms);

/* The node is gone: who asked it gets no answer. */
void questions_gone(struct questions *questions, uint64_t node);

/* Asking. */

/* The node has said, in its present start, that it answers. */
bool questions_may_ask(const struct questions *questions, uint64_t node);

enum question_end {
    QUESTION_ANSWERED,
    QUESTION_REFUSED, /* the other node, or this one, has no room: nothing of it was done */
    QUESTION_LOST,    /* nobody knows what became of it */
};

/* Called once; it may ask. The answer is valid within the call and followed by a zero. */
typedef void question_end_fn(void *context, enum question_end end, const char *answer,
                             size_t bytes);

struct question {
    uint64_t node;
    struct question_text text; /* borrowed until the end; 1 to QUESTIONS_BYTES_MAX bytes */
    uint64_t until_ms;         /* it is lost then */
    question_end_fn *ended;
    void *context;
};

/* Its number, for questions_forget(); 0: too many wait for the node, or there is no memory, and
 * `ended` is not called. Never calls it by itself. questions_may_ask() has said yes. */
uint64_t questions_ask(struct questions *questions, const struct question *question);

/* Nobody wants to know any more: `ended` is not called. What has ended is passed over. */
void questions_forget(struct questions *questions, uint64_t number);

/* Answering. */

/* The next question of another node, which is owed one of the two calls below, at once or later;
 * NULL: there is none. The text is followed by a zero that is not counted, and stays until then. */
struct asked *questions_next(struct questions *questions, const char **ret_text, size_t *ret_bytes);

/* The answer, which is copied: 1 to QUESTIONS_BYTES_MAX bytes. */
void questions_answer(struct asked *asked, const struct question_text *answer);
/* Nothing of it was done. */
void questions_refuse(struct asked *asked);

/* How it does. */
struct questions_measures {
    uint32_t asking;    /* questions of ours that have not ended */
    uint32_t answering; /* of others that are not over */
    size_t held_bytes;  /* of texts */
    uint64_t lost;      /* questions of ours so far */
    uint64_t passed_by; /* pieces that were malformed, late, or came twice */
};
struct questions_measures questions_measure(const struct questions *questions);

#endif
