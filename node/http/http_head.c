#include "node/http/http_head.h"

#include <string.h>
#include <strings.h>

#include <http_parser.h>

#include "cluster/base/check.h"

static const struct http_fault malformed = {400, "malformed_request",
                                            "the request line or a header is malformed"};
static const struct http_fault bad_version = {400, "unsupported_version",
                                              "only HTTP/1.0 and HTTP/1.1 are supported"};
static const struct http_fault bad_method = {400, "unknown_method", "the method is unknown"};
static const struct http_fault bad_target = {400, "malformed_target",
                                             "the request target is malformed"};
static const struct http_fault bad_host = {
    400, "malformed_host", "there must be exactly one Host header, and it must be well-formed"};
static const struct http_fault bad_framing = {400, "ambiguous_length",
                                              "the body length is malformed or specified twice"};
static const struct http_fault repeated = {400, "repeated_header",
                                           "a header that may occur once is repeated"};
static const struct http_fault tunnelling = {400, "upgrade_refused", "CONNECT is not supported"};
static const struct http_fault unexpected = {417, "expectation_failed",
                                             "only Expect: 100-continue is supported"};
static const struct http_fault lengthless = {411, "length_required",
                                             "HTTP/1.0 requires a Content-Length with this method"};
static const struct http_fault too_many_headers = {431, "headers_too_large",
                                                   "there are too many headers"};

/* Validates one line, including its LF. */
static bool line_is_sound(const char *line, size_t bytes)
{
    if (bytes < 2 || line[bytes - 2] != '\r')
        return false;
    if (line[0] == ' ' || line[0] == '\t')
        return false;
    return memchr(line, '\r', bytes - 2) == NULL && memchr(line, '\0', bytes) == NULL;
}

enum status http_head_scan(struct http_scan *scan, const char *data, size_t size, size_t *ret_bytes)
{
    CHECK(scan->seen <= size);
    CHECK(scan->line_at <= scan->seen);
    while (scan->seen < size) {
        const char *end = memchr(data + scan->seen, '\n', size - scan->seen);
        if (end == NULL) {
            scan->seen = size;
            break;
        }
        const size_t next = (size_t)(end - data) + 1;
        const size_t line_bytes = next - scan->line_at;
        if (!line_is_sound(data + scan->line_at, line_bytes))
            return STATUS_INVALID;
        scan->seen = next;
        scan->line_at = next;
        /* Empty lines before the request line are ignored (RFC 9112 2.2). */
        if (line_bytes == 2 && scan->started) {
            *ret_bytes = next;
            return STATUS_OK;
        }
        scan->started = scan->started || line_bytes > 2;
    }
    return STATUS_TRUNCATED;
}

static char lower(char letter)
{
    if (letter >= 'A' && letter <= 'Z')
        return (char)(letter - 'A' + 'a');
    return letter;
}

bool http_text_equal(const char *a, size_t a_bytes, const char *b)
{
    return strlen(b) == a_bytes && strncasecmp(a, b, a_bytes) == 0;
}

/* State of the library's callbacks. */
struct parse {
    struct http_head *head;
    const char *block;
    const struct http_fault *fault;
    bool complete;
    bool tunnel;
    unsigned major, minor;
};

static int take_target(http_parser *parser, const char *at, size_t bytes)
{
    struct parse *parse = parser->data;
    struct http_lines *lines = &parse->head->lines;
    lines->target_at = (uint16_t)(at - parse->block);
    lines->target_bytes = (uint16_t)bytes;
    return 0;
}

/* The `token` of RFC 9110 5.6.2: no white space, above all. */
static bool is_token(const char *text, size_t bytes)
{
    static const char marks[] = "!#$%&'*+.^_`|~";
    for (size_t i = 0; i < bytes; i++) {
        const char letter = lower(text[i]);
        const bool usual =
            (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9') || letter == '-';
        if (!usual && memchr(marks, letter, sizeof marks - 1) == NULL)
            return false;
    }
    return bytes > 0;
}

static int take_name(http_parser *parser, const char *at, size_t bytes)
{
    struct parse *parse = parser->data;
    struct http_head *head = parse->head;
    if (head->lines.fields_count == HTTP_FIELDS_MAX)
        parse->fault = &too_many_headers;
    else if (!is_token(at, bytes))
        parse->fault = &malformed;
    if (parse->fault != NULL)
        return 1;
    struct http_field *field = &head->fields[head->lines.fields_count++];
    field->name_at = (uint16_t)(at - parse->block);
    field->name_bytes = (uint16_t)bytes;
    /* Until there is a value it is empty, and shares the name's terminating zero. */
    field->value_at = (uint16_t)(field->name_at + bytes);
    field->value_bytes = 0;
    return 0;
}

static bool has_controls(const char *text, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++) {
        const unsigned char byte = (unsigned char)text[i];
        if ((byte < 0x20 && byte != '\t') || byte == 0x7f)
            return true;
    }
    return false;
}

static int take_value(http_parser *parser, const char *at, size_t bytes)
{
    struct parse *parse = parser->data;
    struct http_head *head = parse->head;
    while (bytes > 0 && (at[bytes - 1] == ' ' || at[bytes - 1] == '\t'))
        bytes--;
    if (head->lines.fields_count == 0 || has_controls(at, bytes))
        return 1;
    /* For an empty value the library points at the next line, where no zero may be written. */
    if (bytes == 0)
        return 0;
    struct http_field *field = &head->fields[head->lines.fields_count - 1];
    field->value_at = (uint16_t)(at - parse->block);
    field->value_bytes = (uint16_t)bytes;
    return 0;
}

static enum http_verb verb_of(unsigned method)
{
    switch (method) {
    case HTTP_GET:
        return HTTP_VERB_GET;
    case HTTP_HEAD:
        return HTTP_VERB_HEAD;
    case HTTP_POST:
        return HTTP_VERB_POST;
    case HTTP_PUT:
        return HTTP_VERB_PUT;
    case HTTP_DELETE:
        return HTTP_VERB_DELETE;
    case HTTP_OPTIONS:
        return HTTP_VERB_OPTIONS;
    case HTTP_PATCH:
        return HTTP_VERB_PATCH;
    default:
        return HTTP_VERB_OTHER;
    }
}

static int take_end(http_parser *parser)
{
    struct parse *parse = parser->data;
    parse->complete = true;
    /* An Upgrade header may be ignored (RFC 9110 7.8). Java's client sends one on every request. */
    parse->tunnel = parser->method == HTTP_CONNECT;
    parse->major = parser->http_major;
    parse->minor = parser->http_minor;
    struct http_lines *lines = &parse->head->lines;
    lines->verb = verb_of(parser->method);
    lines->method = http_method_str((enum http_method)parser->method);
    lines->version_1_0 = parser->http_minor == 0;
    lines->keeps_alive = http_should_keep_alive(parser) != 0;
    return 1; /* skip the body: we do the framing */
}

static const struct http_fault *run_library(struct parse *parse, const char *block, size_t bytes)
{
    static const http_parser_settings callbacks = {
        .on_url = take_target,
        .on_header_field = take_name,
        .on_header_value = take_value,
        .on_headers_complete = take_end,
    };
    http_parser parser;
    http_parser_init(&parser, HTTP_REQUEST);
    parser.data = parse;
    const size_t used = http_parser_execute(&parser, &callbacks, block, bytes);
    if (parse->fault != NULL)
        return parse->fault;
    if (parse->complete && parse->tunnel)
        return &tunnelling;
    switch (HTTP_PARSER_ERRNO(&parser)) {
    case HPE_OK:
        return used == bytes && parse->complete ? NULL : &malformed;
    case HPE_INVALID_METHOD:
        return &bad_method;
    case HPE_INVALID_VERSION:
        return &bad_version;
    case HPE_INVALID_CONTENT_LENGTH:
    case HPE_UNEXPECTED_CONTENT_LENGTH:
    case HPE_INVALID_TRANSFER_ENCODING:
        return &bad_framing;
    default:
        return &malformed;
    }
}

/* Accepts digits only. 18 cannot overflow, and exceed any limit. */
static bool read_length(uint64_t *ret_length, const char *text, size_t bytes)
{
    uint64_t length = 0;
    if (bytes == 0 || bytes > 18)
        return false;
    for (size_t i = 0; i < bytes; i++) {
        if (text[i] < '0' || text[i] > '9')
            return false;
        length = length * 10 + (uint64_t)(text[i] - '0');
    }
    *ret_length = length;
    return true;
}

/* Headers that we act on, or that are ambiguous if repeated. */
enum known { HOST, LENGTH, CODING, EXPECT, TYPE, AUTHORIZATION, KNOWN_COUNT };

static enum known known_field(const char *name, size_t bytes)
{
    static const char *const names[KNOWN_COUNT] = {"host",   "content-length", "transfer-encoding",
                                                   "expect", "content-type",   "authorization"};
    for (size_t i = 0; i < KNOWN_COUNT; i++) {
        if (lower(name[0]) == names[i][0] && http_text_equal(name, bytes, names[i]))
            return (enum known)i;
    }
    return KNOWN_COUNT;
}

static const struct http_fault *apply_framing(struct http_head *head, const char *block,
                                              const struct http_field *const fields[KNOWN_COUNT])
{
    const struct http_field *length = fields[LENGTH];
    const struct http_field *coding = fields[CODING];
    if (coding != NULL) {
        head->chunked = http_text_equal(block + coding->value_at, coding->value_bytes, "chunked");
        if (!head->chunked || length != NULL || head->version_1_0)
            return &bad_framing;
    }
    if (length != NULL &&
        !read_length(&head->content_length, block + length->value_at, length->value_bytes))
        return &bad_framing;
    const bool sends = head->verb == HTTP_VERB_POST || head->verb == HTTP_VERB_PUT ||
                       head->verb == HTTP_VERB_PATCH;
    /* Without a length the body is empty (RFC 9112 6.3). But an HTTP/1.0 client may mean it to end
     * with the connection, and must state a length (RFC 1945 7.2.2). */
    return sends && head->version_1_0 && length == NULL ? &lengthless : NULL;
}

static bool host_is_sound(const struct http_field *host, const char *block)
{
    return strcspn(block + host->value_at, " \t\r,/?#@") >= host->value_bytes;
}

static const struct http_fault *repetition_of(enum known known)
{
    if (known == HOST)
        return &bad_host;
    return known == LENGTH || known == CODING ? &bad_framing : &repeated;
}

/* Reuses the results for the cached head. */
static void apply_last(struct http_head *head, const char *block)
{
    head->chunked = head->lines.chunked;
    head->expects_continue = head->lines.expects_continue;
    head->type_at = head->lines.type_at;
    head->content_length = http_last_length(&head->last, block);
}

static const struct http_fault *apply_fields(struct http_head *head, const char *block)
{
    const struct http_field *fields[KNOWN_COUNT] = {NULL};
    for (size_t i = 0; i < head->fields_count; i++) {
        const struct http_field *field = &head->fields[i];
        const enum known known = known_field(block + field->name_at, field->name_bytes);
        if (known == KNOWN_COUNT)
            continue;
        if (fields[known] != NULL)
            return repetition_of(known);
        fields[known] = field;
    }
    head->type_at = fields[TYPE] != NULL ? fields[TYPE]->value_at : 0;
    const struct http_field *host = fields[HOST];
    if (host == NULL ? !head->version_1_0 : !host_is_sound(host, block))
        return &bad_host;
    const struct http_field *expect = fields[EXPECT];
    if (expect != NULL) {
        if (!http_text_equal(block + expect->value_at, expect->value_bytes, "100-continue"))
            return &unexpected;
        head->expects_continue = !head->version_1_0;
    }
    return apply_framing(head, block, fields);
}

/* The absolute form is meant for proxies, but servers must accept it (RFC 9112 3.2.2). */
static size_t skip_authority(const char *target, size_t bytes)
{
    static const char *const schemes[] = {"http://", "https://"};
    for (size_t i = 0; i < sizeof schemes / sizeof schemes[0]; i++) {
        const size_t scheme = strlen(schemes[i]);
        if (bytes > scheme && http_text_equal(target, scheme, schemes[i]))
            return scheme + strcspn(target + scheme, "/?");
    }
    return 0;
}

/* `target` is zero terminated by now. */
static const struct http_fault *apply_target(struct http_head *head, char *target, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++) {
        if (target[i] <= ' ' || target[i] > '~' || target[i] == '#')
            return &bad_target;
    }
    char *path = target + skip_authority(target, bytes);
    char *query = path + strcspn(path, "?");
    if (*query == '?')
        *query++ = '\0';
    /* "http://host" means "/", which is written over the scheme. */
    if (path != target && *path == '\0') {
        memcpy(target, "/", 2);
        path = target;
    }
    head->path_at = (uint16_t)(head->path_at + (path - target));
    head->query_at = (uint16_t)(head->query_at + (query - target));
    const bool asterisk = head->verb == HTTP_VERB_OPTIONS && strcmp(path, "*") == 0;
    return *path == '/' || asterisk ? NULL : &bad_target;
}

static void terminate_texts(const struct http_head *head, char *block)
{
    for (size_t i = 0; i < head->fields_count; i++) {
        block[head->fields[i].name_at + head->fields[i].name_bytes] = '\0';
        block[head->fields[i].value_at + head->fields[i].value_bytes] = '\0';
    }
}

/* Requires one space each side of the target and nothing after the version, unlike the library. */
static bool line_is_exact(const char *block, const struct http_lines *lines)
{
    const char *target = block + lines->target_at;
    const char *end = target + lines->target_bytes;
    if (lines->target_at < 2 || target[-1] != ' ' || target[-2] == ' ')
        return false;
    /* " HTTP/1.1" and CR. A complete head is always long enough for this. */
    return strncmp(end, " HTTP/1.", 8) == 0 && end[9] == '\r';
}

void http_head_init(struct http_head *head)
{
    head->verb = HTTP_VERB_OTHER;
    head->method = "";
    head->path_at = 0;
    head->query_at = 0;
    head->content_length = 0;
    head->version_1_0 = false;
    head->keeps_alive = false;
    head->chunked = false;
    head->expects_continue = false;
    head->type_at = 0;
    head->fields_count = 0;
}

static void keep(struct http_head *head, const char *block, size_t bytes)
{
    const struct http_field *field = head->fields;
    const struct http_field *end = field + head->lines.fields_count;
    while (field < end && known_field(block + field->name_at, field->name_bytes) != LENGTH)
        field++;
    http_last_keep(&head->last, block, bytes, field < end ? block + field->value_at : NULL,
                   field < end ? field->value_bytes : 0);
}

/* Runs the library, then the checks on which it is too lenient. */
static const struct http_fault *read_lines(struct http_head *head, const char *block, size_t bytes)
{
    struct parse parse = {.head = head, .block = block};
    http_last_forget(&head->last);
    head->lines = (struct http_lines){.verb = HTTP_VERB_OTHER, .method = ""};
    const struct http_fault *fault = run_library(&parse, block, bytes);
    if (fault != NULL)
        return fault;
    if (parse.major != 1 || parse.minor > 1)
        return &bad_version;
    if (!line_is_exact(block, &head->lines))
        return &malformed;
    keep(head, block, bytes);
    return NULL;
}

const struct http_fault *http_head_parse(struct http_head *ret_head, char *block, size_t bytes)
{
    CHECK(bytes > 0);
    CHECK(bytes <= HTTP_HEADER_BYTES_LIMIT);
    struct http_lines *lines = &ret_head->lines;
    const bool again = http_last_matches(&ret_head->last, block, bytes);
    http_head_init(ret_head);
    const struct http_fault *fault = again ? NULL : read_lines(ret_head, block, bytes);
    ret_head->verb = lines->verb;
    ret_head->method = lines->method;
    ret_head->keeps_alive = lines->keeps_alive;
    if (fault != NULL)
        return fault; /* the fields are not terminated yet */
    ret_head->version_1_0 = lines->version_1_0;
    ret_head->fields_count = lines->fields_count;
    terminate_texts(ret_head, block);
    char *target = block + lines->target_at;
    target[lines->target_bytes] = '\0';
    ret_head->path_at = lines->target_at;
    ret_head->query_at = lines->target_at;
    fault = apply_target(ret_head, target, lines->target_bytes);
    if (again) {
        apply_last(ret_head, block);
        return fault;
    }
    if (fault == NULL)
        fault = apply_fields(ret_head, block);
    if (fault != NULL)
        http_last_forget(&ret_head->last);
    lines->chunked = ret_head->chunked;
    lines->expects_continue = ret_head->expects_continue;
    lines->type_at = ret_head->type_at;
    return fault;
}

void http_head_strip_prefix(struct http_head *head, const char *block, const char *prefix)
{
    if (prefix[0] == '\0')
        return;
    const char *path = block + head->path_at;
    const size_t bytes = strlen(prefix);
    if (strncmp(path, prefix, bytes) == 0 && (path[bytes] == '/' || path[bytes] == '\0'))
        head->path_at = (uint16_t)(head->path_at + bytes);
}
