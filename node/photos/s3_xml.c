#include "node/photos/s3_xml.h"

#include <ctype.h>
#include <string.h>

#include "node/import/xml_parser.h"

struct s3_reader {
    struct xml_parser parser;
    struct s3_document *document;
    bool is_listing, in_contents, complete;
    size_t length;
    char text[S3_TEXT_BYTES]; /* since the last tag */
};

static void on_start(void *context, const char *name, const char **attributes)
{
    struct s3_reader *reader = context;
    (void)attributes;
    if (reader->parser.depth == 1)
        reader->is_listing = strcmp(name, "ListBucketResult") == 0;
    if (reader->parser.depth == 2)
        reader->in_contents = reader->is_listing && strcmp(name, "Contents") == 0;
    reader->length = 0;
}

static void on_text(void *context, const char *text, size_t length)
{
    struct s3_reader *reader = context;
    if (length >= sizeof reader->text - reader->length) {
        xml_fail(&reader->parser, STATUS_TOO_LARGE);
        return;
    }
    memcpy(reader->text + reader->length, text, length);
    reader->length += length;
}

/* The code ends up in logs and responses. */
static bool is_code(const char *text)
{
    size_t length = 0;
    while (isalnum((unsigned char)text[length]))
        length++;
    return text[length] == '\0' && length < S3_CODE_BYTES;
}

static void take_field(struct s3_reader *reader, const char *name)
{
    if (strcmp(name, "IsTruncated") == 0) {
        reader->document->truncated = strcmp(reader->text, "true") == 0;
        reader->complete = strcmp(reader->text, "false") == 0;
    } else if (strcmp(name, "Code") == 0 && is_code(reader->text)) {
        memcpy(reader->document->code, reader->text, reader->length + 1);
    }
}

static void on_end(void *context, const char *name)
{
    struct s3_reader *reader = context;
    const struct s3_document *document = reader->document;
    reader->text[reader->length] = '\0';
    if (reader->parser.depth == 2)
        take_field(reader, name);
    else if (reader->parser.depth == 3 && reader->in_contents && strcmp(name, "Key") == 0 &&
             document->on_key != NULL)
        document->on_key(document->context, reader->text);
    reader->length = 0;
}

bool s3_xml_parse(struct s3_document *document, const char *text, size_t bytes)
{
    static const struct xml_handlers handlers = {on_start, on_text, on_end};
    static const struct import_interrupt never = {.is_due = NULL};
    struct s3_reader reader = {.parser.interrupt = &never, .document = document};
    document->truncated = false;
    document->code[0] = '\0';
    return xml_parse(&reader.parser, &handlers, &reader, text, bytes) && reader.is_listing &&
           (reader.complete || document->truncated);
}
