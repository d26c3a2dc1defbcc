#include "node/ctl/code_sheet.h"

#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include <qrencode.h>
#include <sodium.h>

#include "cluster/base/check.h"
#include "node/ctl/print.h"

/* Cards per page, in rows of two. */
#define PAGE_CARDS 6

/* The quiet zone that ISO/IEC 18004 requires around a QR code, in modules. */
#define QUIET 4

/* Codes are printed in groups of this size, for reading aloud and typing. */
#define GROUP 4

void code_generate(char ret_code[DRAWN_CODE_LENGTH + 1])
{
    /* No vowels; no 0 O Q, 1 I L, 2 Z, 5 S, 8 B, U V. */
    static const char characters[] = "CDFGHJKMNPRTWXY34679";
    CHECK(sodium_init() >= 0);
    for (size_t i = 0; i < DRAWN_CODE_LENGTH; i++)
        ret_code[i] = characters[randombytes_uniform(sizeof characters - 1)];
    ret_code[DRAWN_CODE_LENGTH] = '\0';
}

char *code_link(const char *base, const char *hunt, const char *code)
{
    static const char form[] = "%s/play/%s#c=%s";
    const size_t bytes = sizeof form + strlen(base) + strlen(hunt) + strlen(code);
    char *link = malloc(bytes);
    if (link != NULL)
        (void)snprintf(link, bytes, form, base, hunt, code);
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
    for (size_t i = 0; code[i] != '\0'; i++) {
        if (i > 0 && i % GROUP == 0)
            (void)fputc(' ', file);
        write_text(file, (const char[]){code[i], '\0'});
    }
    (void)fputs("</code>", file);
}

/* The fields that all cards share. */
struct code_sheet {
    FILE *file;
    const char *hunt, *title, *base;
};

static enum status write_card(const struct code_sheet *sheet, const char *treasure,
                              const char *code)
{
    char *link = code_link(sheet->base, sheet->hunt, code);
    if (link == NULL)
        return STATUS_NO_MEMORY;
    (void)fputs("<section>", sheet->file);
    write_element(sheet->file, "h1", sheet->title);
    write_element(sheet->file, "h2", treasure);
    const enum status status = write_link(sheet->file, link);
    write_grouped(sheet->file, code);
    link[strcspn(link, "#")] = '\0';
    write_element(sheet->file, "p", link);
    (void)fputs("</section>\n", sheet->file);
    free(link);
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
    "svg { display: block; width: 54mm; height: 54mm; margin: 0 auto }\n"
    "code { font: bold 6mm monospace }\n"
    "p { font-size: 3mm }\n"
    "</style>\n";

enum status code_sheet_write(FILE *file, const json_t *hunt, const char *base)
{
    const char *title = print_text(hunt, "title");
    const json_t *treasures = json_object_get(hunt, "treasures");
    struct code_sheet sheet = {.file = file, .hunt = print_text(hunt, "hunt"), .base = base};
    sheet.title = title[0] != '\0' ? title : sheet.hunt;
    enum status status = STATUS_OK;
    unsigned cards = 0;
    (void)fputs(head, file);
    write_element(file, "title", sheet.title);
    (void)fputc('\n', file);
    for (size_t i = 0; status == STATUS_OK && i < json_array_size(treasures); i++) {
        const json_t *treasure = json_array_get(treasures, i);
        const char *code = print_text(treasure, "code");
        if (code[0] == '\0')
            continue;
        if (cards % PAGE_CARDS == 0)
            (void)fputs(cards > 0 ? "</main>\n<main>\n" : "<main>\n", file);
        cards++;
        status = write_card(&sheet, print_text(treasure, "id"), code);
    }
    (void)fputs(cards > 0 ? "</main>\n</html>\n" : "</html>\n", file);
    return status;
}
