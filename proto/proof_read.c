#include "proto/proof_read.h"

#include <string.h>

#include <sodium.h>

#include "proto/base64.h"

#define NAME_HEAD "cairn/"
#define DASH      "\xe2\x80\x94 "

bool proof_next_line(struct proof_span *span, struct proof_span *line)
{
    if (span->bytes == 0)
        return false;
    const char *end = memchr(span->text, '\n', span->bytes);
    const size_t length = end != NULL ? (size_t)(end - span->text) : span->bytes;
    const size_t consumed = end != NULL ? length + 1 : length;
    *line = (struct proof_span){span->text, length};
    span->text += consumed;
    span->bytes -= consumed;
    return true;
}

static bool begins(const struct proof_span *span, const char *with)
{
    const size_t length = strlen(with);
    return span->bytes >= length && memcmp(span->text, with, length) == 0;
}

/* Takes the text up to the next blank line. */
static struct proof_span paragraph(struct proof_reader *reader)
{
    while (reader->at < reader->bytes && reader->text[reader->at] == '\n')
        reader->at++;
    struct proof_span left = {reader->text + reader->at, reader->bytes - reader->at}, line;
    struct proof_span found = {left.text, 0};
    while (proof_next_line(&left, &line) && line.bytes > 0)
        found.bytes = (size_t)(left.text - found.text);
    reader->at += found.bytes;
    return found;
}

static enum status take_name(struct proof_name *name, const struct proof_span *line)
{
    if (!begins(line, NAME_HEAD) || line->bytes >= sizeof name->text ||
        memchr(line->text, '\0', line->bytes) != NULL)
        return STATUS_INVALID;
    memset(name, 0, sizeof *name);
    memcpy(name->text, line->text, line->bytes);
    return STATUS_OK;
}

/* Parses name, line count and root, as proof_checkpoint_write writes them. */
static enum status take_checkpoint(struct proof_document *document)
{
    struct proof_span left = document->note, line;
    if (!proof_next_line(&left, &line) || take_name(&document->name, &line) != STATUS_OK ||
        !proof_next_line(&left, &line) || line.bytes == 0 || line.bytes > 20)
        return STATUS_INVALID;
    document->count = 0;
    for (size_t i = 0; i < line.bytes; i++) {
        if (line.text[i] < '0' || line.text[i] > '9')
            return STATUS_INVALID;
        document->count = 10 * document->count + (uint64_t)(line.text[i] - '0');
    }
    size_t bytes;
    if (!proof_next_line(&left, &line) || left.bytes != 0 ||
        !base64_read(document->root, sizeof document->root, line.text, line.bytes,
                     sodium_base64_VARIANT_ORIGINAL, &bytes) ||
        bytes != sizeof document->root)
        return STATUS_INVALID;
    return STATUS_OK;
}

static enum status take_receipt(struct proof_document *document)
{
    struct proof_span left = document->note, line;
    if (!proof_next_line(&left, &line) || line.bytes != strlen(PROOF_RECEIPT_HEAD) ||
        !proof_next_line(&left, &line) || take_name(&document->name, &line) != STATUS_OK ||
        !proof_next_line(&left, &line) || left.bytes != 0)
        return STATUS_INVALID;
    return proof_line_read(&document->line, line.text, line.bytes);
}

enum status proof_read(struct proof_reader *reader, struct proof_document *ret_document)
{
    struct proof_document document = {0};
    struct proof_reader after = *reader;
    document.note = paragraph(&after);
    if (document.note.bytes == 0)
        return STATUS_NOT_FOUND;
    document.receipt = begins(&document.note, PROOF_RECEIPT_HEAD);
    if (!document.receipt && !begins(&document.note, NAME_HEAD)) {
        document.lines = document.note;
        document.note = paragraph(&after);
    }
    document.signatures = paragraph(&after);
    const enum status status =
        document.receipt ? take_receipt(&document) : take_checkpoint(&document);
    if (status != STATUS_OK || !begins(&document.signatures, DASH))
        return STATUS_INVALID;
    *reader = after;
    *ret_document = document;
    return STATUS_OK;
}
