/* node/peers/questions_parts.h -- What the files of the questions share. Nobody else includes it.
 *
 *   questions.c            life, the other nodes, pieces coming in, time
 *   questions_text.c       texts in pieces, out and in
 *   questions_asking.c     questions of ours
 *   questions_answering.c  questions of others */
#ifndef CAIRN_NODE_PEERS_QUESTIONS_PARTS_H
#define CAIRN_NODE_PEERS_QUESTIONS_PARTS_H

#include <sys/queue.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "node/peers/drop_log.h"
#include "node/peers/questions.h"

/* Before the bytes of a text in its piece. */
#define TEXT_HEAD_BYTES 16

/* The newest questions of a node of which it is known whether they have begun; what is older is
 * taken for one that comes twice. */
#define BEGUN_MAX 4096

/* --- Texts ------------------------------------------------------------------------------------ */

/* On its way out. */
struct outgoing {
    struct question_text text; /* the caller's */
    uint32_t bytes, pieces;
    uint32_t sent, taken; /* pieces */
};

/* Coming in. */
struct incoming {
    char *data; /* grows with what has come; followed by a zero when it is whole */
    size_t capacity;
    uint32_t bytes; /* 0: nothing has come yet */
    uint32_t taken; /* pieces */
    uint64_t have[QUESTIONS_PIECES_MAX / 64];
};

/* One piece of a text. */
struct text_piece {
    uint64_t number;
    uint32_t bytes; /* of the whole text */
    uint32_t index;
    const uint8_t *data;
    uint32_t data_bytes;
};

/* False: it is none. */
bool text_piece_read(struct text_piece *ret_piece, const struct peer_piece *piece);

void outgoing_init(struct outgoing *outgoing, const struct question_text *text);
bool outgoing_is_sent(const struct outgoing *outgoing);
/* So many have come there. */
void outgoing_taken(struct outgoing *outgoing, uint32_t pieces);

/* What becomes of a piece. */
enum incoming_step {
    INCOMING_PASSED, /* it does not belong here, or has come before */
    INCOMING_FULL,   /* there is no room */
    INCOMING_MORE,
    INCOMING_WHOLE,
};
enum incoming_step incoming_take(struct questions *questions, struct incoming *incoming,
                                 const struct text_piece *piece);
void incoming_fini(struct questions *questions, struct incoming *incoming);

/* --- Nodes ------------------------------------------------------------------------------------ */

/* A question of ours. */
struct asking {
    TAILQ_ENTRY(asking) entry;
    uint64_t number;
    uint64_t until_ms;
    struct outgoing question;
    struct incoming answer;
    question_end_fn *ended;
    void *context;
};
TAILQ_HEAD(asking_list, asking);

struct questions_node;

/*   COMING --> WHOLE --> HANDLED --> ANSWERED --> over
 *
 * It is over earlier when its node has started anew, and when it takes too long to come, to be
 * looked at or to be sent; not while it is handled, for the answer is still to come. */
enum asked_state {
    ASKED_COMING,
    ASKED_WHOLE,
    ASKED_HANDLED,
    ASKED_ANSWERED,
};

/* A question of another node. */
struct asked {
    TAILQ_ENTRY(asked) entry;
    TAILQ_ENTRY(asked) next; /* among those that are WHOLE */
    struct questions *questions;
    struct questions_node *node;
    uint64_t number;
    uint64_t until_ms; /* it does not apply while it is handled */
    enum asked_state state;
    bool gone; /* whoever asked has started anew */
    struct incoming question;
    struct outgoing answer;
    char *answer_data;
    size_t answer_bytes;
};
TAILQ_HEAD(asked_list, asked);

struct questions_node {
    uint64_t node; /* 0: free */
    uint64_t boot;
    bool answers;  /* it has said so */
    bool heard_us; /* it has heard that we do */
    struct asking_list asking;
    struct asked_list asked;
    uint32_t asking_count, asked_count;
    uint64_t begun_last; /* the highest number of its questions that has begun */
    uint64_t begun[BEGUN_MAX / 64];
};

struct questions {
    struct questions_settings settings;
    struct questions_node nodes[NODES_MAX];
    struct asked_list whole; /* in the order in which they came */
    uint64_t number;         /* of our newest question */
    uint64_t now_ms;         /* as it was said last */
    size_t held_bytes;
    uint64_t lost, passed_by;
    struct drop_log drops;
    /* Where a piece of a text is written. */
    uint8_t room[TEXT_HEAD_BYTES + QUESTIONS_PIECE_BYTES];
};

/* questions.c */

/* NULL: it is not known. */
struct questions_node *questions_find(const struct questions *questions, uint64_t node);

/* Memory for questions and texts is counted. False: it would be too much. */
bool questions_hold(struct questions *questions, size_t bytes);
void questions_let_go(struct questions *questions, size_t bytes);
/* The same with the memory itself, all zeros. NULL: there is none. */
void *questions_take(struct questions *questions, size_t bytes);
void questions_give(struct questions *questions, void *memory, size_t bytes);

/* Sends what may leave of a text; the rest follows when more was taken, or with the next tick.
 * False: the link has no room, for others neither. */
bool questions_send_text(struct questions *questions, uint64_t node, uint8_t kind, uint64_t number,
                         struct outgoing *outgoing);
/* ..._TAKEN with a count, REFUSED without. */
void questions_send_taken(struct questions *questions, uint64_t node, uint8_t kind, uint64_t number,
                          uint32_t pieces);
void questions_send_refused(struct questions *questions, uint64_t node, uint64_t number);

/* questions_asking.c */
void asking_answer(struct questions *questions, struct questions_node *node,
                   const struct text_piece *piece);
void asking_taken(struct questions *questions, struct questions_node *node, uint64_t number,
                  uint32_t pieces);
void asking_refused(struct questions *questions, struct questions_node *node, uint64_t number);
/* Ends those that are late; all: whatever their time. */
void asking_expire(struct questions *questions, struct questions_node *node, bool all);
void asking_send(struct questions *questions, struct questions_node *node);
void asking_free_all(struct questions *questions, struct questions_node *node);

/* questions_answering.c */
void asked_question(struct questions *questions, struct questions_node *node,
                    const struct text_piece *piece);
void asked_taken(struct questions_node *node, uint64_t number, uint32_t pieces);
/* Drops those that take too long, and sends of the others what may leave. */
void asked_tick(struct questions_node *node);
/* Its node has started anew: nobody waits for the answers. */
void asked_abandon(struct questions_node *node);
void asked_free_all(struct questions_node *node);

#endif
