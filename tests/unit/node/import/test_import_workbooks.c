/* Excel and OpenDocument workbooks, as spreadsheet programs and libraries write them. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/ods_styles.h"
#include "node/import/xlsx_styles.h"
#include "tests/lib/test.h"
#include "tests/unit/node/import/import_checks.h"

#define COUNT(list) (sizeof(list) / sizeof((list)[0]))
#define TOO_LARGE   "0 : the workbook has too many sheets, cells or styles"
#define DAMAGED     "0 : the workbook is damaged"

static void assert_archive(const struct archived *files, unsigned count, const char *expected)
{
    size_t size;
    char *bytes = write_zip(files, count, &size);
    assert_says_bytes(bytes, size, expected);
    free(bytes);
}

/* --- Excel ------------------------------------------------------------------------------------ */

#define TEXT(text)          "<c t='inlineStr'><is><t>" text "</t></is></c>"
#define NUMBER(value)       "<c><v>" value "</v></c>"
#define STYLED(style, what) "<c s='" #style "'><v>" what "</v></c>"
#define ROW(cells)          "<row>" cells "</row>"
#define HEAD                ROW(TEXT("Question") TEXT("Answer"))
#define LINK(id, type, target)                                                                     \
    "<Relationship Id='" id                                                                        \
    "' Type='http://purl.oclc.org/ooxml/officeDocument/relationships/" type "' Target='" target    \
    "'/>"
#define RELATIONSHIPS                                                                              \
    "<Relationships>" LINK("r2", "worksheet", "worksheets/sheet1.xml")                             \
        LINK("r1", "worksheet", "/xl/worksheets/Sheet2.xml")                                       \
            LINK("r3", "sharedStrings", "sharedStrings.xml")                                       \
                LINK("r4", "styles", "styles.xml") "</Relationships>"

/* Each member is the content of its list, or NULL for a default. */
struct xlsx_parts {
    const char *rows, *merged, *strings, *formats, *styles, *sheets, *other_rows, *fonts, *drawing;
};

static const char *or_else(const char *text, const char *fallback)
{
    return text != NULL ? text : fallback;
}

PRINTF_LIKE(2, 3) static struct archived file_with(const char *name, const char *format, ...)
{
    char *text;
    va_list arguments;
    va_start(arguments, format);
    assert_true(vasprintf(&text, format, arguments) > 0);
    va_end(arguments);
    return file_of(name, text);
}

static void free_files(const struct archived *files, unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        free((void *)(uintptr_t)files[i].bytes);
}

static void assert_xlsx(struct xlsx_parts parts, const char *expected)
{
    const struct archived files[] = {
        file_with("xl/workbook.xml",
                  "<workbook><workbookPr date1904='1'/><sheets>%s</sheets></workbook>",
                  or_else(parts.sheets, "<sheet name='Quiz' r:id='r1'/>")),
        file_with("xl/_rels/workbook.xml.rels", RELATIONSHIPS),
        file_with("xl/worksheets/sheet1.xml", "<worksheet><sheetData>%s</sheetData></worksheet>",
                  or_else(parts.other_rows, "")),
        file_with("xl\\worksheets\\sheet2.xml",
                  "\xef\xbb\xbf<?xml version='1.0'?><worksheet><sheetData>%s</sheetData>"
                  "<mergeCells>%s</mergeCells></worksheet>",
                  or_else(parts.rows, ""), or_else(parts.merged, "")),
        file_with("xl/sharedStrings.xml", "<sst>%s</sst>", or_else(parts.strings, "")),
        file_with("xl/styles.xml",
                  "<styleSheet><numFmts>%s</numFmts><fonts>%s</fonts>"
                  "<cellStyleXfs><xf numFmtId='14'/></cellStyleXfs>"
                  "<cellXfs><xf/>%s</cellXfs>"
                  "<dxfs><dxf><numFmt numFmtId='0' formatCode='d'/></dxf></dxfs></styleSheet>",
                  or_else(parts.formats, ""), or_else(parts.fonts, ""), or_else(parts.styles, "")),
        file_with("xl/worksheets/_rels/sheet2.xml.rels", LINK("r1", "drawing", "../drawing.xml")),
        file_with("xl/drawing.xml", "<xdr:wsDr>%s</xdr:wsDr>", or_else(parts.drawing, ""))};
    assert_archive(files, COUNT(files), expected);
    free_files(files, COUNT(files));
}

/* The cell is the answer in row 2. Style 1 has the format with this id, and `code` defines 164. */
static void assert_cell(const char *cell, unsigned id, const char *code, const char *expected)
{
    char rows[512], format[200], style[50];
    (void)snprintf(rows, sizeof rows, HEAD ROW(TEXT("What?") "%s"), cell);
    (void)snprintf(format, sizeof format, "<numFmt numFmtId='164' formatCode='%s'/>", code);
    (void)snprintf(style, sizeof style, "<xf numFmtId='%u'/>", id);
    assert_xlsx((struct xlsx_parts){.rows = rows, .formats = format, .styles = style}, expected);
}

TEST(xlsx_strings_are_shared_inline_rich_or_calculated)
{
    assert_xlsx(
        (struct xlsx_parts){
            .strings = "<si><t>Answer</t></si><si/>"
                       "<si><r><rPr><b/></rPr><t>東</t></r>\n<r><t xml:space='preserve'>京 </t></r>"
                       "<rPh sb='0' eb='2'><t>トウキョウ</t></rPh><phoneticPr fontId='1'/></si>"
                       "<x:si><x:t>a_x000D_\nb_x000d_c _x005F_x000D_ "
                       "_xD83D__xDE00__x0000__xD800_&amp;</x:t></x:si>",
            .rows = ROW(TEXT("Question") "<c t='s'><v>0</v></c><c t='s'><v>1</v></c>")
                ROW("<c t='s'><v>3</v></c><c t='s'><v>2</v></c>") "<x:row><x:c "
                                                                  "t='str'><x:f>A1</"
                                                                  "x:f><x:v>\"Q\", 2</x:v></x:c>"
                                                                  "<x:c "
                                                                  "t='inlineStr'><x:v>007</"
                                                                  "x:v><x:is><x:t>007</x:t></"
                                                                  "x:is></x:c></x:row>"},
        "asks a\nb\nc _x000D_ 😀  & <東京>\nplace-2 0.0000 0.0000 asks \"Q\", 2 <007>\n(XLSX)\n");
}

TEST(xlsx_numbers_are_read_as_they_were_typed)
{
    assert_cell(NUMBER("50"), 0, "", "<50>");
    assert_cell(NUMBER("0.30000000000000004"), 0, "", "<0.3>");
    assert_cell(NUMBER("-1.1000000000000001"), 0, "", "<-1.1>");
    assert_cell(NUMBER("1E+15"), 0, "", "<1000000000000000>");
    assert_cell(NUMBER("2.5000000000000001E-5"), 0, "", "<0.000025>");
    assert_cell("<c><f>2+2</f><v>4</v></c>", 0, "", "<4>");
    assert_cell(STYLED(1, "7.0000000000000007E-2"), 9, "", "<7%>");
    assert_cell(STYLED(1, "0.125"), 164, "0.0%", "<12.5%>");
    assert_cell(STYLED(1, "7"), 164, "000", "<007>");
    assert_cell(STYLED(1, "2.5"), 164, "[Red][$-407]0.00\" days %\"\\ \\m_s", "<2.50 days % m>");
    assert_cell(STYLED(1, "3.14159"), 2, "", "<3.14>\n");
    assert_cell(STYLED(1, "0.1875"), 13, "", "<3/16>");
    assert_cell(STYLED(1, "42"), 164, ";;;", "<42>");
    assert_cell(STYLED(1, "2.5"), 7, "", "<2.5>\n(XLSX)\n2? the number format under 'Answer'");
    assert_cell(STYLED(1, "-2"), 164, "0;[Red]0", "<-2>\n(XLSX)\n2? the number format");
    assert_cell(NUMBER("3.14159"), 0, "", "2? the answer is stored as 3.14159");
}

TEST(xlsx_truth_values_become_choices_where_they_can)
{
    assert_cell("<c t='b'><v>0</v></c>", 0, "", "[True] [False] <False>\n(XLSX)\n");
    assert_xlsx((struct xlsx_parts){.rows = ROW(TEXT("Answer") TEXT("Supply"))
                                        ROW("<c t='b'><v>0</v></c>" NUMBER("1"))},
                "2? the answer is a truth value, so players must type FALSE");
}

TEST(xlsx_numbers_keep_the_decimals_that_their_format_hides)
{
    assert_xlsx((struct xlsx_parts){.styles = "<xf numFmtId='2'/>",
                                    .rows = ROW(TEXT("Lat") TEXT("Lon") TEXT("Radius"))
                                        ROW(STYLED(1, "52.516300000000001") STYLED(1, "13.3777")
                                                NUMBER("12.345"))},
                "place-1 52.5163 13.3777 12 m 10 x0\n(XLSX)\n");
}

TEST(xlsx_cells_whose_content_is_lost_are_named)
{
    static const char date[] = "2 : the cell under 'Answer' is a date or a time";
    static const char *const codes[] = {"d\\-mmm", "[$-F400]h:mm", "[h]", "yyyy\"年\""};
    assert_cell(STYLED(1, "45293"), 16, "", date);
    assert_cell(STYLED(1, "0.125"), 20, "", date);
    assert_cell("<c t='d'><v>2026-01-02</v></c>", 0, "", date);
    for (size_t i = 0; i < COUNT(codes); i++)
        assert_cell(STYLED(1, "45293"), 164, codes[i], date);
    assert_cell("<c t='e'><f>1/0</f><v>#DIV/0!</v></c>", 0, "", "under 'Answer' has an error");
    assert_cell("<c><f>2+2</f><v></v></c>", 0, "", "under 'Answer' has no stored result");
    assert_cell("<c t='str'><f>A1</f></c>", 0, "", "under 'Answer' has no stored result");
    assert_cell("<c t='str'><f>A9</f><v/></c>", 0, "", "has a question but no answer");
    assert_cell("<c t='e' vm='1'><v>#VALUE!</v></c>", 0, "", "under 'Answer' has a picture");
    assert_cell("<c t='str'><f>_xlfn.IMAGE(A9)</f><v/></c>", 0, "", "under 'Answer' has a picture");
    assert_xlsx(
        (struct xlsx_parts){.styles = "<xf numFmtId='14'/>",
                            .rows = ROW(TEXT("Lat") TEXT("Lon") TEXT("Note") TEXT("Visited"))
                                ROW(NUMBER("52.5163") NUMBER("13.3777") STYLED(1, "1")
                                        STYLED(1, "1")) ROW(NUMBER("52.5163") STYLED(1, "45395"))},
        "place-1 52.5163 13.3777\n(XLSX)\nignored: the columns Visited, Note\n"
        "3 : the cell under 'Lon' is a date");
}

TEST(xlsx_zero_is_no_result_if_the_formulas_were_never_calculated)
{
    struct xlsx_parts parts = {.rows = HEAD ROW(TEXT("What?") "<c><f>A9</f><v>0</v></c>")};
    assert_xlsx(parts, "<0>");
    parts.sheets = "<sheet r:id='r1'/><calcPr fullCalcOnLoad='1'/>";
    assert_xlsx(parts, "under 'Answer' has no stored result");
}

TEST(xlsx_messages_name_the_row)
{
    char *rows = repeating(
        "<row r='70'><c r='C70' t='str'><v>Hint</v></c>" TEXT(
            "Answer") "</row>"
                      "<row r='72' hidden='1'><c r='D72'><v>1</v></c><c r='C72' t='str'><v>",
        "line\n", 40,
        "</v></c></row><row r='1048576'><c r='C1048576'><v>2</v></c>"
        "<c r='XFD1048576'><v>3</v></c></row>");
    assert_xlsx((struct xlsx_parts){.rows = rows},
                "line\" <1>\n(XLSX)\nignored: the columns after the first 256\n"
                "1048576 : has no position, answer or code: enter one of them\n"
                "72? is a hidden row");
    free(rows);
}

TEST(xlsx_merged_cells_apply_to_each_of_their_rows)
{
    assert_xlsx(
        (struct xlsx_parts){.rows = ROW(TEXT("Summer quiz")) ROW(TEXT("Points") TEXT("Answer"))
                                ROW(NUMBER("5") TEXT("a")) ROW("") ROW("<c/>" TEXT("b"))
                                    ROW("<c/>" TEXT("c")),
                            .merged = "<mergeCell ref='A1:B1'/><mergeCell ref='A3:A5'/>"
                                      "<mergeCell ref='B3:B4'/><mergeCell ref='C1:XFD1048576'/>"},
        "place-1 0.0000 0.0000 30 m 5 x0 <a>\nplace-2 0.0000 0.0000 30 m 5 x0 <b>\n"
        "place-3 0.0000 0.0000 <c>\n(XLSX)\n");
}

#define OAK HEAD ROW(TEXT("Tree?") TEXT("oak"))

TEST(xlsx_merged_headings_apply_to_each_of_their_columns)
{
    assert_xlsx((struct xlsx_parts){.rows = ROW(TEXT("Answer") TEXT("Options"))
                                        ROW(TEXT("elm") TEXT("oak") TEXT("elm") TEXT("ash"))
                                            ROW(TEXT("yes") TEXT("yes") "<c/>" TEXT("no")),
                                    .merged = "<mergeCell ref='B1:XFD1'/><mergeCell ref='B3:C3'/>"},
                "[oak] [elm] [ash] <elm>\nplace-2 0.0000 0.0000 [yes] [no] <yes>\n(XLSX)\n");
}

TEST(xlsx_merges_of_whole_columns_or_rows_are_ignored)
{
    assert_xlsx(
        (struct xlsx_parts){.rows = OAK, .merged = "<mergeCell ref='A:B'/><mergeCell ref='1:2'/>"},
        "asks Tree? <oak>\n");
}

#define RUN(properties, text) "<r><rPr>" properties "</rPr><t>" text "</t></r>"
#define RAISED(text)          RUN("<vertAlign val='superscript'/>", text)
#define RICH(runs)            "<c t='inlineStr'><is>" runs "</is></c>"

TEST(xlsx_raised_text_is_kept_or_pointed_out)
{
    assert_cell(RICH(RUN("", "2") RAISED("(−1") RAISED("0)") RUN("", "x")), 0, "", "<2⁽⁻¹⁰⁾x>");
    assert_cell(RICH(RUN("", "2") RAISED("n+1")), 0, "", "<2n+1>\n(XLSX)\n2? the raised or");
    char *strings = repeating("<si><r><rPr><vertAlign val='subscript'/></rPr><t>", "1",
                              WORKBOOK_TEXT_BYTES / 2, "</t></r></si>");
    assert_xlsx((struct xlsx_parts){.rows = OAK ROW("<c t='s'><v>0</v></c>"), .strings = strings},
                "3 : the question has more than 1000 bytes");
    free(strings);
}

TEST(xlsx_struck_out_text_is_pointed_out_where_it_is_used)
{
    assert_xlsx((struct xlsx_parts){.fonts = "<font><strike val='0'/></font><font><strike/></font>",
                                    .styles = "<xf fontId='1'/>",
                                    .rows = ROW(TEXT("Answer") TEXT("Visited"))
                                        ROW(NUMBER("1") STYLED(1, "2")) ROW(STYLED(1, "3"))},
                "the column Visited\n3? the struck-out text under 'Answer'");
}

#define CORNER(name, row)                                                                          \
    "<xdr:" name "><xdr:col>7</xdr:col><xdr:row>" row "</xdr:row></xdr:" name ">"
#define ANCHOR "<xdr:twoCellAnchor>" CORNER("from", "1") CORNER("to", "8") "</xdr:twoCellAnchor>"

TEST(xlsx_pictures_over_the_cells_are_pointed_out)
{
    assert_xlsx((struct xlsx_parts){.rows = OAK, .drawing = ANCHOR ANCHOR "<xdr:absoluteAnchor/>"},
                "<oak>\n(XLSX)\n0? a picture or a shape over the cells is not imported: check that "
                "players can do without it\n2? a picture");
    assert_xlsx((struct xlsx_parts){.rows = OAK, .drawing = "<damaged"}, "<oak>");
}

#define TWO_SHEETS(state)                                                                          \
    "<sheet name='First' " state " rel:id='r2'/><sheet name='Quiz' state='visible' rel:id='r1'/>"

TEST(xlsx_gives_its_first_visible_sheet_with_places)
{
    static const char elm[] = HEAD ROW(TEXT("Tree?") TEXT("elm"));
    assert_xlsx((struct xlsx_parts){.rows = OAK, .sheets = TWO_SHEETS(""), .other_rows = elm},
                "<elm>\n(XLSX)\n0? only the sheet 'First' is read");
    assert_xlsx(
        (struct xlsx_parts){.rows = OAK, .sheets = TWO_SHEETS("state='hidden'"), .other_rows = elm},
        "<oak>");
    assert_xlsx((struct xlsx_parts){.rows = OAK,
                                    .sheets = TWO_SHEETS("state='veryHidden'"),
                                    .other_rows = elm},
                "<oak>");
    assert_xlsx((struct xlsx_parts){.rows = OAK,
                                    .sheets = TWO_SHEETS(""),
                                    .other_rows = ROW(TEXT("Notes")) ROW(TEXT("Bring a pen"))},
                "<oak>\n(XLSX)\n0? only the sheet 'Quiz' is read");
    assert_xlsx((struct xlsx_parts){.rows = ROW(TEXT("a")),
                                    .sheets = TWO_SHEETS(""),
                                    .other_rows = ROW(TEXT("Name")) ROW(TEXT("Gate"))},
                "coordinates, answer, or code\n0? only the sheet 'First' is read");
    assert_xlsx((struct xlsx_parts){.rows = ROW("<c s='0'/>" TEXT(" "))},
                "visible sheets are empty");
}

/* The package names `target` as its main part. The only sheet is in data/sheet.xml. */
struct xlsx_package {
    const char *target, *part, *root, *relationships, *sheet_target;
};

static void assert_package(struct xlsx_package package, const char *expected)
{
    const struct archived files[] = {
        file_with("_rels/.rels",
                  "<Relationships>" LINK("r1", "officeDocument", "%s")
                      LINK("r2", "extended-properties", "data/sheet.xml") "</Relationships>",
                  package.target),
        file_with(package.part, "<%s><sheets><sheet r:id='r1'/></sheets></%s>", package.root,
                  package.root),
        file_with(package.relationships,
                  "<Relationships>" LINK("r1", "worksheet", "%s") "</Relationships>",
                  package.sheet_target),
        file_with("data/sheet.xml", "<worksheet><sheetData>" OAK "</sheetData></worksheet>")};
    assert_archive(files, COUNT(files), expected);
    free_files(files, COUNT(files));
}

TEST(xlsx_parts_are_found_through_their_relationships)
{
    static const struct xlsx_package packages[] = {
        {"/xl/book2.xml", "xl/book2.xml", "x:workbook", "xl/_rels/book2.xml.rels",
         "/data/sheet.xml"},
        {"./book.xml", "book.xml", "workbook", "_rels/book.xml.rels", "data/sheet.xml"},
        {"data/book", "data/book", "workbook", "data/_rels/book.rels", "./sheet.xml"},
        {"data/a/b/c", "data/a/b/c", "workbook", "data/a/b/_rels/c.rels", "../../sheet.xml"},
        {"a/b", "a/b", "workbook", "a/_rels/b.rels", "../../../data/sheet.xml"},
    };
    for (size_t i = 0; i < COUNT(packages); i++)
        assert_package(packages[i], "<oak>\n(XLSX)\n");
}

TEST(xlsx_has_its_usual_path_if_the_package_names_no_file)
{
    char *too_long = repeating("", "a/", 1000, "book.xml");
    const char *const targets[] = {"missing.xml", "", "'<malformed", too_long};
    for (size_t i = 0; i < COUNT(targets); i++)
        assert_package((struct xlsx_package){targets[i], "xl/workbook.xml", "workbook",
                                             "xl/_rels/workbook.xml.rels", "../data/sheet.xml"},
                       "<oak>\n(XLSX)\n");
    free(too_long);
}

TEST(other_office_documents_are_not_workbooks)
{
    assert_package((struct xlsx_package){"word/document.xml", "word/document.xml", "w:document",
                                         "word/_rels/document.xml.rels", "/data/sheet.xml"},
                   "Word");
    assert_package((struct xlsx_package){"ppt/slides.xml", "ppt/slides.xml", "p:presentation",
                                         "ppt/_rels/slides.xml.rels", "/data/sheet.xml"},
                   "has no KML file");
}

TEST(a_damaged_xlsx_gives_no_places)
{
    static const char *const rows[] = {OAK "<row>", OAK ROW("<c t='s'><v>0</v></c>"),
                                       OAK ROW("<c t='s'><v>-1</v></c>"), OAK ROW("<c r='7'/>"),
                                       OAK "<row r='x'/>"};
    for (size_t i = 0; i < COUNT(rows); i++)
        assert_xlsx((struct xlsx_parts){.rows = rows[i]}, "(XLSX)\n" DAMAGED);
    assert_xlsx((struct xlsx_parts){.sheets = "<sheet name='Gone' r:id='r9'/>"}, DAMAGED);
    const struct archived file = file_of("xl/workbook.xml", "<!DOCTYPE a [<!ENTITY b 'c'>]><a/>");
    assert_archive(&file, 1, "a DOCTYPE is not allowed");
}

/* `list` is a member of `parts`. It is tried with `count` copies, and with one more. */
static void assert_xlsx_limit(struct xlsx_parts *parts, const char **list, const char *before,
                              const char *repeated, size_t count)
{
    for (size_t more = 0; more < 2; more++) {
        char *text = repeating(before, repeated, count + more, "");
        *list = text;
        assert_xlsx(*parts, more > 0 ? TOO_LARGE : "<oak>");
        free(text);
    }
    *list = NULL;
}

TEST(xlsx_has_limits)
{
    struct xlsx_parts parts = {.rows = OAK};
    assert_xlsx_limit(&parts, &parts.sheets, "", "<sheet r:id='r1'/>", WORKBOOK_SHEETS_MAX);
    assert_xlsx_limit(&parts, &parts.styles, "", "<xf/>", XLSX_STYLES_MAX - 1);
    assert_xlsx_limit(&parts, &parts.fonts, "", "<font/>", XLSX_STYLES_MAX);
    assert_xlsx((struct xlsx_parts){.rows = OAK, .styles = "<xf numFmtId='65536'/>"}, TOO_LARGE);
    assert_xlsx(
        (struct xlsx_parts){.rows = OAK "<row r='99999999999999999999'>" NUMBER("1") "</row>"},
        TOO_LARGE);

    char *blank = repeating("", " ", IMPORT_TEXT_BYTES_MAX / 2, "");
    assert_xlsx((struct xlsx_parts){.rows = blank, .strings = blank}, TOO_LARGE);
    free(blank);
}

TEST(a_shared_string_counts_as_often_as_it_is_used)
{
    char *strings = repeating("<si><t>", "é", WORKBOOK_TEXT_BYTES, "</t></si>");
    char *rows = repeating(OAK, ROW("<c t='s'><v>0</v></c>"), 2100, "");
    assert_xlsx((struct xlsx_parts){.rows = OAK ROW("<c t='s'><v>0</v></c>"), .strings = strings},
                "3 : the question has more than 1000 bytes");
    assert_xlsx((struct xlsx_parts){.rows = rows, .strings = strings}, TOO_LARGE);
    free(rows);
    free(strings);
}

/* --- OpenDocument ----------------------------------------------------------------------------- */

#define CELL(attributes, content) "<table:table-cell " attributes ">" content "</table:table-cell>"
#define P(text)                   "<text:p>" text "</text:p>"
#define WORD(text)                CELL("office:value-type='string'", P(text))
#define LINE(attributes, cells)   "<table:table-row " attributes ">" cells "</table:table-row>"
#define TABLE(attributes, rows)   "<table:table " attributes ">" rows "</table:table>"
#define HEADINGS                  LINE("", WORD("Question") WORD("Answer"))
#define ELM                       HEADINGS LINE("", WORD("Tree?") WORD("elm"))
#define HIDDEN_STYLE                                                                               \
    "<style:style style:name='ta2'><style:table-properties table:display='false'/></style:style>"

static struct archived content_of(const char *styles, const char *tables)
{
    return file_with("content.xml",
                     "<office:document-content><office:automatic-styles>%s"
                     "</office:automatic-styles><office:body><office:spreadsheet>%s"
                     "</office:spreadsheet></office:body></office:document-content>",
                     styles, tables);
}

static void assert_styled_ods(const char *styles, const char *tables, const char *expected)
{
    const struct archived file = content_of(styles, tables);
    assert_archive(&file, 1, expected);
    free_files(&file, 1);
}

static void assert_ods(const char *tables, const char *expected)
{
    assert_styled_ods(HIDDEN_STYLE, tables, expected);
}

#define ANSWER(attributes, content)                                                                \
    TABLE("", HEADINGS LINE("", WORD("What?") CELL(attributes, content)))

TEST(ods_text_is_that_of_the_paragraphs_alone)
{
    assert_ods(
        ANSWER(
            "",
            "<office:annotation><dc:date>2026</dc:date>" P("Ask") "</office:annotation>\n" P(
                "a<text:s text:c='2'/><text:span>b</text:span><text:s/>c")
                P("<text:a>d</text:a><text:line-break/><text:ruby><text:ruby-base>e"
                  "</text:ruby-base><text:ruby-text>f</text:ruby-text></text:ruby>") "<draw:"
                                                                                     "frame>" P(
                                                                                         "Pi"
                                                                                         "ct"
                                                                                         "ur"
                                                                                         "e") "</"
                                                                                              "draw"
                                                                                              ":fra"
                                                                                              "me"
                                                                                              ">"),
        "<a  b c> <d> <e>\n(ODS)\n");
    assert_ods(ANSWER("office:value-type='string' office:string-value='oak'", ""), "<oak>");
    assert_ods(ANSWER("", P("a<text:s text:c='4000000000'/>b")), "the answers have more than");
}

TEST(ods_numbers_are_read_as_they_were_typed)
{
    assert_ods(ANSWER("office:value-type='float' office:value='1234.5'", P("1.235")), "<1235>");
    assert_ods(ANSWER("office:value-type='float' office:value='7'", P("007")), "<007>");
    assert_ods(ANSWER("office:value-type='currency' office:value='2.5'", P("2,50 €")), "<2,50 €>");
    assert_ods(ANSWER("office:value-type='percentage' office:value='0.07'", P("7 %")), "<7%>");
}

TEST(ods_truth_values_become_choices)
{
    assert_ods(ANSWER("office:value-type='boolean' office:boolean-value='true'", P("WAHR")),
               "[Wahr] [Falsch] <Wahr>");
    assert_ods(ANSWER("office:value-type='boolean' office:boolean-value='true'", ""), "<True>");
}

TEST(ods_cells_whose_content_is_lost_are_named)
{
    assert_ods(ANSWER("office:value-type='date'", P("01.02.26")), "under 'Answer' is a date");
    assert_ods(ANSWER("office:value-type='time'", P("03:01")), "under 'Answer' is a date");
    assert_ods(ANSWER("office:value-type='string' calcext:value-type='error'", P("Err:502")),
               "under 'Answer' has an error");
    assert_ods(ANSWER("table:formula='of:=2+2'", ""), "under 'Answer' has no stored result");
}

TEST(ods_pictures_are_named)
{
    assert_ods(ANSWER("table:formula='of:=IMAGE([.A9])'", ""), "under 'Answer' has a picture");
    assert_ods(TABLE("", "<table:shapes><draw:frame/></table:shapes>" ELM),
               "<elm>\n(ODS)\n0? a picture");
    assert_ods(
        TABLE("",
              ELM LINE("", "<table:covered-table-cell><draw:line/></table:covered-table-cell>")),
        "<elm>\n(ODS)\n3? a picture");
}

#define STYLE(name, properties)                                                                    \
    "<style:style style:name='" name "'><style:text-properties " properties "/></style:style>"

TEST(ods_spans_may_be_nested)
{
    static const char styles[] = STYLE("up", "style:text-position='33% 58%'")
        STYLE("down", "style:text-position='-33%'") STYLE("level", "style:text-position='0% 100%'");
    assert_styled_ods(
        styles,
        ANSWER(
            "",
            P("<span style-name='level'>1<span "
              "style-name='up'>2<span>3</span>4</span>5</span><span style-name='down'>6</span>")),
        "<1²³⁴5₆>");
    char *open = repeating("<span style-name='up'>", "<span>", 20, "2");
    char *spans = repeating(open, "</span>", 21, "3");
    char tables[2048];
    (void)snprintf(tables, sizeof tables, ANSWER("", P("1%s")), spans);
    assert_styled_ods(styles, tables, "<1²3>");
    free(spans);
    free(open);
}

TEST(ods_cells_inherit_a_struck_out_style)
{
    const struct archived files[] = {
        file_with("styles.xml", STYLE("Old", "style:text-line-through-style='solid'")),
        content_of("<style:style style:name='ce1' style:parent-style-name='Old'/>",
                   TABLE("",
                         "<table:table-column/><table:table-column default-cell-style-name='ce1' "
                         "number-columns-repeated='999'/>" HEADINGS LINE(
                             "", WORD("a?") CELL("style-name='Default'", P("b")))
                             LINE("", WORD("c?") WORD("d"))))};
    assert_archive(files, COUNT(files), "<d>\n(ODS)\n3? the struck-out text under 'Answer'");
    free_files(files, COUNT(files));
}

#define PADDING CELL("table:number-columns-repeated='16384'", "")

TEST(ods_rows_and_cells_may_be_repeated_merged_grouped_or_hidden)
{
    assert_ods(
        TABLE(
            "",
            LINE("table:number-rows-repeated='3'", PADDING) "<table:table-header-rows>" LINE(
                "",
                WORD("Hint") WORD("Answer") WORD("Points")
                    PADDING) "</table:table-header-rows><table:table-row-group>" LINE("",
                                                                                      CELL("table:"
                                                                                           "number-"
                                                                                           "rows-"
                                                                                           "spanned"
                                                                                           "='3'",
                                                                                           P("Up"))
                                                                                          CELL(
                                                                                              "tabl"
                                                                                              "e:"
                                                                                              "numb"
                                                                                              "er-"
                                                                                              "colu"
                                                                                              "mns-"
                                                                                              "repe"
                                                                                              "ated"
                                                                                              "='2'"
                                                                                              " off"
                                                                                              "ice:"
                                                                                              "valu"
                                                                                              "e-"
                                                                                              "type"
                                                                                              "='"
                                                                                              "floa"
                                                                                              "t' "
                                                                                              "offi"
                                                                                              "ce:"
                                                                                              "valu"
                                                                                              "e='"
                                                                                              "5'",
                                                                                              ""))
                LINE("table:number-rows-repeated='2' table:visibility='collapse'",
                     "<table:covered-table-cell>" P("Old") "</table:covered-table-cell>" WORD(
                         "b")) "</table:table-row-group>" LINE("table:number-rows-repeated='"
                                                               "99999999999'",
                                                               PADDING)),
        "place-1 0.0000 0.0000 30 m 5 x0 \"Up\" <5>\nplace-2 0.0000 0.0000 \"Up\" <b>\n"
        "place-3 0.0000 0.0000 \"Up\" <b>\n(ODS)\n6? is a hidden row, but is imported: delete it "
        "if "
        "it is not meant to be\n7? is a hidden row");
}

TEST(ods_gives_its_first_visible_sheet_with_places)
{
    assert_ods(TABLE("table:style-name='ta2'", HEADINGS LINE("", WORD("Tree?") WORD("oak")))
                   TABLE("table:name='Notes'", LINE("", WORD("Bring a pen")))
                       TABLE("table:name='Quiz'", ELM)
                           TABLE("", HEADINGS LINE("", WORD("a") WORD("b"))),
               "<elm>\n(ODS)\n0? only the sheet 'Quiz' is read");
    assert_ods(TABLE("", ELM) "<table:table>", "(ODS)\n" DAMAGED);
}

#define FILLED(rows)                                                                               \
    TABLE("", LINE("table:number-rows-repeated='" #rows "'",                                       \
                   CELL("table:number-columns-repeated='4000000000'", P("x"))))

TEST(ods_has_limits)
{
    assert_ods(FILLED(1024), "no header row found");
    assert_ods(FILLED(1025), TOO_LARGE);
    assert_ods(FILLED(4000000000), TOO_LARGE);
    assert_ods(TABLE("", LINE("table:number-rows-repeated='16777215'", "") ELM), TOO_LARGE);
    for (size_t more = 0; more < 2; more++) {
        char *tables = repeating("", TABLE("", ELM), WORKBOOK_SHEETS_MAX + more, "");
        char *styles = repeating("", HIDDEN_STYLE, ODS_STYLES_MAX + more, "");
        assert_ods(tables, more > 0 ? TOO_LARGE : "<elm>");
        assert_styled_ods(styles, TABLE("", ELM), more > 0 ? TOO_LARGE : "<elm>");
        free(styles);
        free(tables);
    }
    /* Texts count even where no sheet uses them. */
    char *table = repeating("<table:table><table:table-row>" PADDING,
                            CELL("", P("a<text:s text:c='8000'/>b")), 2100,
                            "</table:table-row></table:table>");
    assert_ods(table, TOO_LARGE);
    free(table);
}

/* --- Either ----------------------------------------------------------------------------------- */

TEST(a_password_protected_workbook_is_reported_as_such)
{
    static const char password[] = "0 : the workbook has a password";
    static const char compound[] =
        "\xd0\xcf\x11\xe0 E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e";
    struct archived files[] = {file_of("META-INF/manifest.xml", "<manifest:encryption-data/>"),
                               file_of("content.xml", "\x81\x07")};
    assert_says_bytes(compound, sizeof compound, password);
    assert_archive(files, 2, password);
    files[1].name = "encrypted-package";
    assert_archive(files, 2, password);
}

TEST(a_workbook_that_lies_about_its_size_is_not_unpacked_further)
{
    char *blank = repeating("", " ", IMPORT_TEXT_BYTES_MAX + 1, "");
    struct archived file = file_of("content.xml", blank);
    file.declared = 100;
    assert_archive(&file, 1, "(ODS)\n0 : the workbook");
    free(blank);
}

static bool is_due(void *context)
{
    unsigned *polls = context;
    return (*polls)-- == 0;
}

static void assert_interruptible(const struct archived *files, unsigned count)
{
    size_t size;
    char *bytes = write_zip(files, count, &size);
    unsigned allowed = 0;
    for (enum status status = STATUS_TOO_LARGE; status != STATUS_OK; allowed++) {
        unsigned polls = allowed;
        struct import_places places = {.radius = 30, .interrupt = {is_due, &polls}};
        status = import_read(&places, bytes, size);
        assert_true(status == STATUS_OK || status == STATUS_TOO_LARGE);
        assert_int_equal(places.count, status == STATUS_OK);
        places_fini(&places);
    }
    assert_true(allowed > 3);
    free(bytes);
}

TEST(reading_a_workbook_can_be_interrupted_at_any_poll)
{
    const struct archived ods = content_of("", TABLE("", ELM));
    const struct archived xlsx[] = {
        file_of("_rels/.rels", LINK("r1", "officeDocument", "book.xml")),
        file_of("book.xml", "<workbook><sheet r:id='r1'/></workbook>"),
        file_of("_rels/book.xml.rels", LINK("r1", "worksheet", "sheet.xml")),
        file_of("sheet.xml", "<worksheet><sheetData>" OAK "</sheetData></worksheet>")};
    assert_interruptible(&ods, 1);
    assert_interruptible(xlsx, COUNT(xlsx));
    free_files(&ods, 1);
}
