#include "node/ctl/code_sheet.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <qrencode.h>
#include <sodium.h>

#include "cluster/base/check.h"
#include "cluster/base/status.h"
#include "node/ctl/print.h"
#include "proto/typed_code.h"

/* Cards per page, in rows of two. */
#define PAGE_CARDS 6

/* The quiet zone that ISO/IEC 18004 requires around a QR code, in modules. */
#define QUIET 4

/* Codes are printed in groups of this size, for reading aloud and typing. */
#define GROUP 4

void code_generate(char ret_code[DRAWN_CODE_LENGTH + 1])
{
    static const char characters[] = GENERATED_CODE_CHARACTERS;
    CHECK(sodium_init() >= 0);
    for (size_t i = 0; i < DRAWN_CODE_LENGTH; i++)
        ret_code[i] = characters[randombytes_uniform(sizeof characters - 1)];
    ret_code[DRAWN_CODE_LENGTH] = '\0';
}

bool code_read_base(char ret_base[CODE_BASE_BYTES], const char *url)
{
    size_t length = strlen(url);
    const bool web = strncmp(url, "https://", 8) == 0 || strncmp(url, "http://", 7) == 0;
    while (length > 0 && url[length - 1] == '/')
        length--;
    if (!web || length >= CODE_BASE_BYTES || url[strcspn(url, " ?#\"<>\\")] != '\0')
        return false;
    memcpy(ret_base, url, length);
    ret_base[length] = '\0';
    return true;
}

char *code_link(const char *base, const char *hunt, char key, const char *secret)
{
    static const char form[] = "%s/play/%s#%c=%s";
    const size_t bytes = sizeof form + strlen(base) + strlen(hunt) + strlen(secret);
    char *link = malloc(bytes);
    if (link != NULL)
        (void)snprintf(link, bytes, form, base, hunt, key, secret);
    return link;
}

static void write_text(FILE *file, const char *text)
{
    for (; *text != '\0'; text++) {
        switch (*text) {
        case '&':
            (void)fputs("&amp;", file);
            break;
        case '<':
            (void)fputs("&lt;", file);
            break;
        case '>':
            (void)fputs("&gt;", file);
            break;
        case '"':
            (void)fputs("&quot;", file);
            break;
        default:
            (void)fputc(*text, file);
        }
    }
}

static void write_element(FILE *file, const char *name, const char *text)
{
    (void)fprintf(file, "<%s>", name);
    write_text(file, text);
    (void)fprintf(file, "</%s>", name);
}

static bool is_dark(const QRcode *symbol, int x, int y)
{
    return x < symbol->width && (symbol->data[y * symbol->width + x] & 1) != 0;
}

/* A rectangle for each run of dark modules in a row. */
static void write_symbol(FILE *file, const QRcode *symbol)
{
    const int size = symbol->width + 2 * QUIET;
    (void)fprintf(file, "<svg viewBox=\"0 0 %d %d\" shape-rendering=\"crispEdges\"><path d=\"",
                  size, size);
    for (int y = 0; y < symbol->width; y++) {
        for (int x = 0; x < symbol->width; x++) {
            const int from = x;
            while (is_dark(symbol, x, y))
                x++;
            if (x > from)
                (void)fprintf(file, "M%d %dh%dv1h-%dz", from + QUIET, y + QUIET, x - from,
                              x - from);
        }
    }
    (void)fputs("\"/></svg>", file);
}

static enum status write_link(FILE *file, const char *link)
{
    /* Level Q tolerates dirt or rain on a quarter of the symbol. */
    QRcode *symbol = QRcode_encodeString8bit(link, 0, QR_ECLEVEL_Q);
    if (symbol == NULL)
        return errno == ERANGE ? STATUS_TOO_LARGE : STATUS_NO_MEMORY;
    write_symbol(file, symbol);
    QRcode_free(symbol);
    return STATUS_OK;
}

static void write_grouped(FILE *file, const char *code)
{
    (void)fputs("<code>", file);
    const bool grouped = strchr(code, '-') != NULL;
    for (size_t i = 0; code[i] != '\0'; i++) {
        if (!grouped && i > 0 && i % GROUP == 0)
            (void)fputc(' ', file);
        write_text(file, (const char[]){code[i], '\0'});
    }
    (void)fputs("</code>", file);
}

/* Returns the word on a start or finish card, in the hunt's language, or "" for any other card. */
static const char *timer_word(const json_t *hunt, const json_t *card)
{
    static const struct {
        const char *language, *start, *finish;
    } words[] = {{"en", "Start", "Finish"},
                 {"de", "Start", "Ziel"},
                 {"fr", "Départ", "Arrivée"},
                 {"es", "Salida", "Meta"}};
    const char *language = print_text(hunt, "language"), *role = print_text(card, "timer");
    size_t at = sizeof words / sizeof words[0] - 1;
    while (at > 0 &&
           (strcspn(language, "-") != 2 || strncasecmp(language, words[at].language, 2) != 0))
        at--;
    return role[0] == '\0' ? "" : strcmp(role, "start") == 0 ? words[at].start : words[at].finish;
}

/* A title or a mark stays on one line, so that the code fits on the card. */
static void write_heading(FILE *file, const char *heading, const char *title, const char *mark)
{
    if (title[0] == '\0' && mark[0] == '\0') {
        write_element(file, "h2", heading);
        return;
    }
    (void)fputs("<h2 class=\"titled\">", file);
    if (mark[0] != '\0')
        write_element(file, "strong", mark);
    write_element(file, "small", heading);
    write_element(file, "bdi", title);
    (void)fputs("</h2>", file);
}

static const char *title_of(const json_t *hunt)
{
    return print_text(hunt, print_text(hunt, "title")[0] != '\0' ? "title" : "hunt");
}

static enum status write_card(FILE *file, const json_t *hunt, const json_t *card,
                              const char *heading)
{
    const char *link = print_text(card, "link"), *code = print_text(card, "code");
    const char *page =
        print_text(card, json_object_get(card, "address") != NULL ? "address" : "link");
    char *address = link[0] != '\0' ? strndup(page, strcspn(page, "#")) : NULL;
    if (address == NULL)
        return STATUS_NO_MEMORY;
    (void)fputs("<section>", file);
    write_element(file, "h1", title_of(hunt));
    write_heading(file, print_text(card, heading), print_text(card, "title"),
                  timer_word(hunt, card));
    const enum status status = write_link(file, link);
    if (code[0] != '\0')
        write_grouped(file, code);
    write_element(file, "p", address);
    (void)fputs("</section>\n", file);
    free(address);
    return status;
}

static const char head[] =
    "<!DOCTYPE html>\n"
    "<html>\n"
    "<meta charset=\"utf-8\">\n"
    "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src "
    "'unsafe-inline'\">\n"
    "<meta name=\"referrer\" content=\"no-referrer\">\n"
    "<style>\n"
    "@page { size: A4; margin: 10mm }\n"
    "body { margin: 0; font-family: sans-serif; color: #000; background: #fff }\n"
    "main { display: grid; grid-template-columns: 95mm 95mm; grid-auto-rows: 92mm; "
    "break-after: page }\n"
    "main:last-child { break-after: auto }\n"
    "section { box-sizing: border-box; padding: 3mm; border: 0.2mm dashed #999; text-align: "
    "center; "
    "overflow: hidden }\n"
    "h1, h2, p { margin: 0; font-weight: normal; overflow-wrap: anywhere }\n"
    "h1 { font-size: 4mm; max-height: 10mm; overflow: hidden }\n"
    "h2 { font-size: 5mm; font-weight: bold }\n"
    ".titled { white-space: nowrap; overflow: hidden; text-overflow: ellipsis }\n"
    "small { font-size: 3mm; font-weight: normal; margin-right: 2mm }\n"
    "strong { margin-right: 2mm; padding: 0 2mm; text-transform: uppercase; outline: 0.5mm solid; "
    "outline-offset: -0.5mm }\n"
    "svg { display: block; width: 54mm; height: 54mm; margin: 0 auto }\n"
    "code { font: bold 6mm monospace }\n"
    "p { font-size: 3mm }\n"
    "</style>\n";

static enum status write_sheet(FILE *file, const json_t *hunt, const json_t *cards,
                               const char *heading)
{
    const size_t count = json_array_size(cards);
    enum status status = STATUS_OK;
    (void)fputs(head, file);
    write_element(file, "title", title_of(hunt));
    (void)fputc('\n', file);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        if (i % PAGE_CARDS == 0)
            (void)fputs(i > 0 ? "</main>\n<main>\n" : "<main>\n", file);
        status = write_card(file, hunt, json_array_get(cards, i), heading);
    }
    (void)fputs(count > 0 ? "</main>\n</html>\n" : "</html>\n", file);
    return status;
}

const char *code_sheet_print(const json_t *hunt, const json_t *cards, const char *heading)
{
    char *text = NULL;
    size_t size = 0;
    FILE *file = open_memstream(&text, &size);
    enum status status = file != NULL ? write_sheet(file, hunt, cards, heading) : STATUS_NO_MEMORY;
    if (file != NULL && fclose(file) != 0)
        status = STATUS_NO_MEMORY;
    if (status == STATUS_OK)
        (void)fwrite(text, 1, size, stdout);
    free(text);
    if (status == STATUS_TOO_LARGE)
        return "the URL is too long for a QR code";
    return status == STATUS_OK ? NULL : "out of memory";
}
