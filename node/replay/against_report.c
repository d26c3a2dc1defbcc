#include "node/replay/against_report.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

#include "node/base/json_text.h"
#include "node/base/plural.h"
#include "node/ctl/print.h"
#include "node/ctl/stamp_text.h"

#define ANSWER_BYTES 320

static const char *const heads[] = {">CLAIM", "TIME (UTC)", "HUNT",  "PLAYER",
                                    ">SEQ",   "CAIRN",      "OTHER", NULL};
static const char *const all_heads[] = {"claim", "time",           "hunt",           "player",
                                        "seq",   "cairn",          "cairn_treasure", "cairn_points",
                                        "other", "other_treasure", "other_points",   NULL};

void against_report_init(struct against_report *report, const struct against_texts *texts,
                         uint32_t shown_max, FILE *all)
{
    *report = (struct against_report){.texts = texts, .shown_max = shown_max};
    sheet_init(&report->first, heads);
    if (all != NULL)
        csv_begin(&report->all, all, '\t', all_heads);
}

/* --- Comparing -------------------------------------------------------------------------------- */

/* An engine without epochs reports a limited treasure as found or sold out, not won or lost. */
static enum outcome plain(uint8_t outcome)
{
    if (outcome == OUTCOME_WON)
        return OUTCOME_FOUND;
    return outcome == OUTCOME_LOST ? OUTCOME_SOLD_OUT : (enum outcome)outcome;
}

/* Counts the claim under its kind of difference. Returns false if the results agree. */
static bool count_difference(struct against_report *report, const struct against_judged *claim)
{
    const struct against_opinion *cairn = &claim->cairn, *other = &claim->other;
    if (other->outcome != OUTCOME_NONE && plain(other->outcome) != plain(cairn->outcome))
        report->outcomes[cairn->outcome][other->outcome]++;
    else if (other->treasure != AGAINST_TEXT_NONE && cairn->treasure != AGAINST_TEXT_NONE &&
             other->treasure != cairn->treasure)
        report->treasures[cairn->outcome]++;
    else if (other->has_points && other->points != cairn->points)
        report->points[cairn->outcome]++;
    else
        return false;
    return true;
}

/* --- Differing claims ------------------------------------------------------------------------- */

static const char *treasure_of(const struct against_report *report,
                               const struct against_opinion *opinion)
{
    return opinion->treasure != AGAINST_TEXT_NONE ? against_text(report->texts, opinion->treasure)
                                                  : "";
}

static const char *outcome_of(const struct against_opinion *opinion)
{
    return opinion->outcome != OUTCOME_NONE ? outcome_name((enum outcome)opinion->outcome) : "-";
}

/* "found frog 100" */
static void sheet_opinion(struct against_report *report, const struct against_opinion *opinion)
{
    char text[ANSWER_BYTES], points[40] = "";
    const char *treasure = treasure_of(report, opinion);
    if (opinion->has_points && opinion->points != 0)
        (void)snprintf(points, sizeof points, " %.15g", opinion->points);
    (void)snprintf(text, sizeof text, "%s%s%s%s", outcome_of(opinion),
                   treasure[0] != '\0' ? " " : "", treasure, points);
    sheet_text(&report->first, text);
}

static void show(struct against_report *report, uint64_t number, const struct against_judged *claim)
{
    char text[32], time[STAMP_TEXT_BYTES], player[PLAYER_TEXT_LENGTH + 1];
    struct sheet *sheet = &report->first;
    stamp_text(time, claim->hlc);
    player_id_format(player, &claim->player);
    (void)snprintf(text, sizeof text, "%" PRIu64, number);
    sheet_text(sheet, text);
    sheet_text(sheet, time);
    sheet_text(sheet, against_text(report->texts, claim->hunt));
    sheet_text(sheet, player);
    (void)snprintf(text, sizeof text, "%" PRIu32, claim->seq);
    sheet_text(sheet, text);
    sheet_opinion(report, &claim->cairn);
    sheet_opinion(report, &claim->other);
    report->shown++;
}

static void write_opinion(struct against_report *report, const struct against_opinion *opinion)
{
    struct csv_file *csv = &report->all;
    const double points = opinion->points;
    csv_text(csv, opinion->outcome != OUTCOME_NONE ? outcome_of(opinion) : "");
    csv_text(csv, treasure_of(report, opinion));
    if (!opinion->has_points) {
        csv_text(csv, "");
    } else if (points == trunc(points) && fabs(points) < 1e15) {
        csv_number(csv, (int64_t)points);
    } else {
        char text[40];
        (void)snprintf(text, sizeof text, "%.17g", points);
        csv_text(csv, text);
    }
}

static void write_down(struct against_report *report, uint64_t number,
                       const struct against_judged *claim)
{
    char time[STAMP_TEXT_BYTES], player[PLAYER_TEXT_LENGTH + 1];
    struct csv_file *csv = &report->all;
    stamp_text(time, claim->hlc);
    player_id_format(player, &claim->player);
    csv_number(csv, (int64_t)number);
    csv_text(csv, time);
    csv_text(csv, against_text(report->texts, claim->hunt));
    csv_text(csv, player);
    csv_number(csv, claim->seq);
    write_opinion(report, &claim->cairn);
    write_opinion(report, &claim->other);
    csv_end_row(csv);
}

void against_report_add(struct against_report *report, uint64_t number,
                        const struct against_judged *claim)
{
    const struct against_opinion *other = &claim->other;
    report->claims++;
    if (claim->cairn.outcome == OUTCOME_NONE || claim->cairn.outcome == OUTCOME_PENDING) {
        report->undecided++;
    } else if (other->outcome == OUTCOME_NONE && other->treasure == AGAINST_TEXT_NONE &&
               !other->has_points) {
        report->silent++;
    } else if (!count_difference(report, claim)) {
        report->alike++;
    } else {
        report->differing++;
        if (report->shown < report->shown_max)
            show(report, number, claim);
        if (report->all.stream != NULL)
            write_down(report, number, claim);
    }
}

/* --- Summary ---------------------------------------------------------------------------------- */

struct kind {
    uint64_t count;
    enum outcome cairn, other;
    const char *about; /* the field that differs; NULL: the outcome */
};
#define KINDS_MAX (OUTCOME_COUNT * (OUTCOME_COUNT + 2))

static int compare_kinds(const void *left, const void *right)
{
    const struct kind *a = left, *b = right;
    return (a->count < b->count) - (a->count > b->count);
}

/* Lists the kinds that occurred, most frequent first. Returns their number. */
static size_t list_kinds(const struct against_report *report, struct kind kinds[KINDS_MAX])
{
    size_t all = 0, count = 0;
    for (enum outcome cairn = OUTCOME_NONE; cairn < OUTCOME_COUNT; cairn++) {
        for (enum outcome other = OUTCOME_NONE; other < OUTCOME_COUNT; other++)
            kinds[all++] = (struct kind){report->outcomes[cairn][other], cairn, other, NULL};
        kinds[all++] = (struct kind){report->treasures[cairn], cairn, cairn, "treasure"};
        kinds[all++] = (struct kind){report->points[cairn], cairn, cairn, "points"};
    }
    qsort(kinds, all, sizeof kinds[0], compare_kinds);
    while (count < all && kinds[count].count > 0)
        count++;
    return count;
}

static void print_kinds(const struct against_report *report)
{
    struct kind kinds[KINDS_MAX];
    const size_t count = list_kinds(report, kinds);
    struct sheet sheet;
    sheet_init(&sheet, (const char *const[]){">CLAIMS", "CAIRN", "OTHER", NULL});
    for (size_t i = 0; i < count; i++) {
        char text[64];
        (void)snprintf(text, sizeof text, "%" PRIu64, kinds[i].count);
        sheet_text(&sheet, text);
        sheet_text(&sheet, outcome_name(kinds[i].cairn));
        (void)snprintf(text, sizeof text, "%s%s%s", outcome_name(kinds[i].other),
                       kinds[i].about != NULL ? ", different " : "",
                       kinds[i].about != NULL ? kinds[i].about : "");
        sheet_text(&sheet, text);
    }
    (void)putchar('\n');
    sheet_print(&sheet);
}

void against_report_print(struct against_report *report, const struct against_claims *claims)
{
    const char *hunt;
    for (uint32_t at = 0; (hunt = against_claims_left_out(claims, at)) != NULL; at++)
        (void)printf("hunt %s is omitted: it was played before the archives begin\n", hunt);
    const struct against_deleted *deleted = against_claims_deleted(claims);
    for (uint32_t i = 0; i < deleted->count; i++) {
        if (deleted->list[i].claims > 0)
            (void)printf(
                "%" PRIu64
                " claim%s of an earlier hunt %s %s omitted: it was deleted and its id reused\n",
                COUNTED(deleted->list[i].claims), deleted->list[i].name.text,
                deleted->list[i].claims == 1 ? "is" : "are");
    }
    (void)printf("%" PRIu64 " claim%s: %" PRIu64 " match, %" PRIu64 " differ",
                 COUNTED(report->claims), report->alike, report->differing);
    if (report->silent > 0)
        (void)printf(", %" PRIu64 " without an opinion", report->silent);
    if (report->undecided > 0)
        (void)printf(", %" PRIu64 " still pending", report->undecided);
    (void)putchar('\n');
    if (report->differing == 0)
        return;
    print_kinds(report);
    if (report->shown < report->differing)
        (void)printf("\nThe first %" PRIu32 " difference%s:\n", COUNTED(report->shown));
    else
        (void)putchar('\n');
    sheet_print(&report->first);
    sheet_init(&report->first, heads);
}

static void put_kinds(struct json_text *text, const struct against_report *report)
{
    struct kind kinds[KINDS_MAX];
    const size_t count = list_kinds(report, kinds);
    json_text_add_array(text, "kinds");
    for (size_t i = 0; i < count; i++) {
        json_text_object(text);
        json_text_add_number(text, "claims", kinds[i].count);
        json_text_add_string(text, "about", kinds[i].about != NULL ? kinds[i].about : "outcome");
        json_text_add_string(text, "cairn", outcome_name(kinds[i].cairn));
        json_text_add_string(text, "other", outcome_name(kinds[i].other));
        json_text_object_end(text);
    }
    json_text_array_end(text);
}

static void put_deleted(struct json_text *text, const struct against_deleted *deleted)
{
    json_text_add_array(text, "deleted_hunts_left_out");
    for (uint32_t i = 0; i < deleted->count; i++) {
        if (deleted->list[i].claims == 0)
            continue;
        json_text_object(text);
        json_text_add_string(text, "hunt", deleted->list[i].name.text);
        json_text_add_number(text, "claims", deleted->list[i].claims);
        json_text_object_end(text);
    }
    json_text_array_end(text);
}

bool against_report_json(const struct against_report *report, const struct against_claims *claims)
{
    struct json_text text = {0};
    const char *hunt;
    json_text_object(&text);
    json_text_add_number(&text, "claims", report->claims);
    json_text_add_number(&text, "alike", report->alike);
    json_text_add_number(&text, "different", report->differing);
    json_text_add_number(&text, "no_opinion", report->silent);
    json_text_add_number(&text, "undecided", report->undecided);
    put_kinds(&text, report);
    json_text_add_array(&text, "hunts_left_out");
    for (uint32_t at = 0; (hunt = against_claims_left_out(claims, at)) != NULL; at++)
        json_text_string(&text, hunt);
    json_text_array_end(&text);
    put_deleted(&text, against_claims_deleted(claims));
    json_text_object_end(&text);
    return print_json_text(&text);
}

void against_report_fini(struct against_report *report)
{
    sheet_fini(&report->first);
}
