/* The `proof` and `verify` commands. Verification checks that saved lists of winners, checkpoints
 * and receipts are consistent. It works offline, so the cluster need not be trusted. */
#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/input.h"
#include "node/ctl/print.h"
#include "proto/proof_check.h"

struct verify_kept {
    const char *file;
    struct proof_document document;
    bool is_signed;
    struct proof_line *lines; /* of a valid list, otherwise NULL */
};

struct verify {
    struct proof_key key;
    char *texts[CTL_WORDS_MAX];
    struct verify_kept *kept;
    size_t count, capacity;
    const struct verify_kept *list; /* the reference list, or NULL */
    bool own;                       /* a document has the key's exact name */
    json_t *findings;
    bool sound;
};

PRINTF_LIKE(4, 5)
static void report(struct verify *verify, const struct verify_kept *kept, bool sound,
                   const char *format, ...)
{
    char text[600];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    (void)json_array_append_new(verify->findings, json_pack("{s:s, s:b, s:s}", "file", kept->file,
                                                            "sound", sound, "says", text));
    verify->sound = verify->sound && sound;
}

/* --- Files ------------------------------------------------------------------------------------ */

/* Removes the carriage returns and the byte order mark that mail programs and editors add. */
static size_t clean(char *text, size_t bytes)
{
    size_t to = 0;
    size_t from = bytes >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    for (; from < bytes; from++) {
        if (text[from] != '\r')
            text[to++] = text[from];
    }
    return to;
}

static bool keep(struct verify *verify, const char *file, const struct proof_document *document)
{
    if (verify->count == verify->capacity) {
        const size_t capacity = 2 * verify->capacity + 16;
        struct verify_kept *more = reallocarray(verify->kept, capacity, sizeof *more);
        if (more == NULL)
            return false;
        verify->kept = more;
        verify->capacity = capacity;
    }
    verify->kept[verify->count++] = (struct verify_kept){.file = file, .document = *document};
    return true;
}

static uint32_t line_at(const struct proof_reader *reader)
{
    uint32_t line = 1;
    for (size_t i = 0; i < reader->at; i++)
        line += reader->text[i] == '\n';
    return line;
}

/* On failure, returns false and writes the reason to `why`. */
static bool read_file(struct verify *verify, size_t number, const char *path, char why[600])
{
    size_t bytes = 0;
    const char *name = input_name(path);
    if (!input_read(path, CTL_BYTES_MAX, &verify->texts[number], &bytes)) {
        (void)snprintf(why, 600, "%.400s: %s", name, strerror(errno));
        return false;
    }
    if (bytes > CTL_BYTES_MAX) {
        (void)snprintf(why, 600, "%.400s: the file exceeds 256 MiB", name);
        return false;
    }
    struct proof_reader reader = {.text = verify->texts[number],
                                  .bytes = clean(verify->texts[number], bytes)};
    struct proof_document document;
    const size_t before = verify->count;
    enum status status;
    while ((status = proof_read(&reader, &document)) == STATUS_OK) {
        if (!keep(verify, name, &document))
            status = STATUS_NO_MEMORY;
        if (status != STATUS_OK)
            break;
    }
    if (status == STATUS_NOT_FOUND && verify->count > before)
        return true;
    (void)snprintf(why, 600,
                   status == STATUS_NO_MEMORY
                       ? "%.400s: out of memory"
                       : "%.400s:%" PRIu32
                         ": expected a complete list of winners, checkpoint or receipt",
                   name, line_at(&reader));
    return false;
}

/* --- Lists ------------------------------------------------------------------------------------ */

static void report_list(struct verify *verify, const struct verify_kept *kept,
                        enum proof_fault fault, uint64_t at)
{
    switch (fault) {
    case PROOF_BAD_LINE:
        report(verify, kept, false, "line %" PRIu64 " of the list is malformed", at);
        return;
    case PROOF_OTHER_COUNT:
        report(verify, kept, false,
               "%" PRIu64
               " line%s signed, but the list has a different number: lines were removed or added",
               kept->document.count, kept->document.count == 1 ? " was" : "s were");
        return;
    case PROOF_OTHER_ROOT:
        report(verify, kept, false,
               "the lines do not match the signature: at least one was changed");
        return;
    case PROOF_BAD_RANK:
        report(verify, kept, false,
               "line %" PRIu64
               ": the signer awarded a place out of sequence, or against the order of claims",
               at);
        return;
    case PROOF_BAD_VOID:
        report(verify, kept, false,
               "line %" PRIu64
               ": the signer voided an award that was never won, or was already void",
               at);
        return;
    default:
        report(verify, kept, true, "a list of %" PRIu64 " line%s, unchanged since it was signed",
               COUNTED(kept->document.count));
    }
}

static bool is_whole(const struct verify_kept *kept)
{
    return !kept->document.receipt && (kept->document.lines.bytes > 0 || kept->document.count == 0);
}

/* Returns true if the document is from the key's own hunt and cluster. */
static bool is_own(const struct verify *verify, const struct verify_kept *kept)
{
    return strcmp(kept->document.name.text, verify->key.name.text) == 0;
}

/* The reference is the longest list with the key's exact name or, failing that, the longest of the
 * same hunt in another cluster. */
static bool is_better(const struct verify *verify, const struct verify_kept *kept)
{
    const struct verify_kept *list = verify->list;
    if (!proof_name_same_hunt(&kept->document.name, &verify->key.name))
        return false;
    if (list == NULL || is_own(verify, kept) != is_own(verify, list))
        return list == NULL || is_own(verify, kept);
    return kept->document.count > list->document.count;
}

/* Verifies a list. A valid one is a candidate for the reference. */
static void check_list(struct verify *verify, struct verify_kept *kept)
{
    /* A line takes at least 60 bytes, so an impossible count is rejected before allocating. */
    uint64_t at = 0;
    enum proof_fault fault = PROOF_OTHER_COUNT;
    struct proof_line *lines = NULL;
    if (kept->document.count <= kept->document.lines.bytes) {
        lines = calloc(kept->document.count + 1, sizeof *lines);
        if (lines == NULL) {
            report(verify, kept, false, "out of memory for this list");
            return;
        }
        fault = proof_check_list(&kept->document, lines, &at);
    }
    report_list(verify, kept, fault, at);
    if (fault != PROOF_SOUND) {
        free(lines);
        return;
    }
    kept->lines = lines;
    if (is_better(verify, kept))
        verify->list = kept;
}

/* Comparison with the reference list.
 *
 * A restored cluster has a new id, but the same hunts up to the backup. Anyone who rewrites a
 * list could also sign it under a new id and claim a restore. So documents from the earlier cluster
 * count too, and a mismatch could mean either. */

static bool is_of_lists_cluster(const struct verify *verify, const struct verify_kept *kept)
{
    return strcmp(kept->document.name.text, verify->list->document.name.text) == 0;
}

/* Reports that the document contradicts the reference list. */
PRINTF_LIKE(3, 4)
static void contradict(struct verify *verify, const struct verify_kept *kept, const char *format,
                       ...)
{
    char text[400];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (is_of_lists_cluster(verify, kept))
        report(verify, kept, false, "%s", text);
    else
        report(verify, kept, false,
               "%s (this is from %s: restored from an earlier backup, or rewritten)", text,
               kept->document.name.text);
}

/* Compares lists from two different clusters. */
static void compare_lists(struct verify *verify, const struct verify_kept *kept)
{
    const struct verify_kept *list = verify->list;
    const uint64_t same =
        proof_agree(list->lines, list->document.count, kept->lines, kept->document.count);
    const uint64_t others = kept->document.count - same;
    report(verify, kept, others == 0,
           "this is from %s: its first %" PRIu64 " line%s the list, which has %" PRIu64
           ", and %" PRIu64 " other%s%s",
           kept->document.name.text, same, same == 1 ? " matches" : "s match", list->document.count,
           others, others == 1 ? " follows" : "s follow",
           others == 0 ? "" : ": restored from an earlier backup, or rewritten");
}

static void compare_checkpoint(struct verify *verify, const struct verify_kept *kept)
{
    const struct verify_kept *list = verify->list;
    if (list == NULL)
        report(verify, kept, true,
               "a checkpoint with a valid signature; there is no list to compare it with");
    else if (kept->document.count > list->document.count)
        contradict(verify, kept,
                   "this checkpoint covers more lines than the list has: the list is older, or was "
                   "truncated");
    else if (proof_check_older(list->lines, list->document.count, &kept->document) != PROOF_SOUND)
        contradict(verify, kept,
                   "the list was rewritten: its first %" PRIu64
                   " line%s signed when this checkpoint was made",
                   kept->document.count,
                   kept->document.count == 1 ? " is not the one that was"
                                             : "s are not those that were");
    else
        report(verify, kept, true,
               "the list still begins with the %" PRIu64 " line%s of this checkpoint",
               COUNTED(kept->document.count));
}

static void compare_receipt(struct verify *verify, const struct verify_kept *kept)
{
    const struct verify_kept *list = verify->list;
    const struct proof_line *line = &kept->document.line;
    uint64_t at = 0;
    if (list == NULL) {
        report(verify, kept, true,
               "a receipt for %s with a valid signature; there is no list to compare it with",
               line->treasure.text);
        return;
    }
    switch (proof_check_receipt(list->lines, list->document.count, line, &at)) {
    case PROOF_LEFT_OUT:
        contradict(
            verify, kept,
            "this claim won %s, but is not in the list: it was left out, or the list is older",
            line->treasure.text);
        return;
    case PROOF_PASSED_OVER:
        contradict(verify, kept,
                   "this claim for %s was earlier than that of line %" PRIu64
                   ", which won: it was left "
                   "out, or the supply was raised meanwhile (ask for the hunt's versions)",
                   line->treasure.text, at);
        return;
    case PROOF_NOBODY:
        contradict(verify, kept,
                   "this claim for %s was the first, but the list continues without a winner for "
                   "it: one was left out, or the prize was removed meanwhile (ask for the hunt's "
                   "versions)",
                   line->treasure.text);
        return;
    case PROOF_EXCHANGED:
        contradict(verify, kept,
                   "line %" PRIu64
                   " has the stamp of this claim for %s, but names another claim: it was replaced",
                   at, line->treasure.text);
        return;
    default:
        report(verify, kept, true, "a receipt for %s, which agrees with the list",
               line->treasure.text);
    }
}

static void compare(struct verify *verify, const struct verify_kept *kept)
{
    const char *name = kept->document.name.text;
    if (!verify->own || !proof_name_same_hunt(&kept->document.name, &verify->key.name))
        report(verify, kept, verify->own,
               "this is from %s, and says nothing about the key's own hunt", name);
    else if (kept->document.receipt)
        compare_receipt(verify, kept);
    else if (kept == verify->list && !is_own(verify, kept))
        report(verify, kept, true,
               "this is from %s, and there is no list from the key's own cluster", name);
    else if (kept->lines != NULL && !is_of_lists_cluster(verify, kept))
        compare_lists(verify, kept);
    else if (kept != verify->list)
        compare_checkpoint(verify, kept);
}

/* --- The command ------------------------------------------------------------------------------ */

static void show(const json_t *answer)
{
    const json_t *findings = json_object_get(answer, "files");
    for (size_t i = 0; i < json_array_size(findings); i++) {
        const json_t *finding = json_array_get(findings, i);
        (void)fputs(json_is_true(json_object_get(finding, "sound")) ? "  " : "! ", stdout);
        print_clean(stdout, print_text(finding, "file"));
        (void)fputs(": ", stdout);
        print_clean(stdout, print_text(finding, "says"));
        (void)fputc('\n', stdout);
    }
    (void)puts(json_is_true(json_object_get(answer, "sound"))
                   ? "The files are consistent."
                   : "Verification failed: see the lines with an exclamation mark.");
}

static void check_all(struct verify *verify)
{
    for (size_t i = 0; i < verify->count; i++) {
        struct verify_kept *kept = &verify->kept[i];
        kept->is_signed = proof_is_signed(&kept->document, verify->key.public);
        if (!kept->is_signed)
            report(verify, kept, false, "the %s was not signed with this key, or was changed since",
                   kept->document.receipt ? "receipt" : "checkpoint");
        else if (is_whole(kept))
            check_list(verify, kept);
        verify->own = verify->own || (kept->is_signed && is_own(verify, kept));
    }
    for (size_t i = 0; i < verify->count; i++) {
        if (verify->kept[i].is_signed)
            compare(verify, &verify->kept[i]);
    }
}

static struct ctl_answer verify_files(struct verify *verify, const struct ctl_arguments *arguments)
{
    char why[600];
    if (arguments->key == NULL)
        return ctl_problem("verify requires --key KEY, the line that the organiser published");
    if (proof_key_read(&verify->key, arguments->key) != STATUS_OK)
        return ctl_problem(
            "invalid or incomplete key: a hunt's key begins with cairn/ and contains two + signs");
    for (size_t i = 0; i < CTL_WORDS_MAX && arguments->words[i] != NULL; i++) {
        if (!read_file(verify, i, arguments->words[i], why))
            return ctl_problem(why);
    }
    verify->findings = json_array();
    verify->sound = true;
    check_all(verify);
    return (struct ctl_answer){
        .ok = true,
        .json = json_pack("{s:b, s:o}", "sound", verify->sound, "files", verify->findings)};
}

int ctl_verify(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct verify verify = {0};
    if (sodium_init() < 0)
        return EXIT_FAILURE;
    struct ctl_answer answer = verify_files(&verify, arguments);
    const int code = ctl_finish(ctl, &answer, show);
    for (size_t i = 0; i < verify.count; i++)
        free(verify.kept[i].lines);
    free(verify.kept);
    for (size_t i = 0; i < CTL_WORDS_MAX; i++)
        free(verify.texts[i]);
    return code != EXIT_SUCCESS || verify.sound ? code : EXIT_FAILURE;
}

/* Prints the list on stdout, to be redirected to a file, and the key on stderr. */
int ctl_proof(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    char target[CTL_TARGET_BYTES], key_target[CTL_TARGET_BYTES];
    const char *text = "";
    size_t bytes = 0;
    const bool fits = ctl_target(target, "/v1/hunts/{}/proof", arguments->words) &&
                      ctl_target(key_target, "/v1/hunts/{}/proof/key", arguments->words);
    struct ctl_answer answer =
        fits ? ctl_get_bytes(ctl, target, &text, &bytes) : ctl_problem("the hunt's id is too long");
    const bool written = answer.ok && fwrite(text, 1, bytes, stdout) == bytes;
    if (answer.ok)
        answer = ctl_get_bytes(ctl, key_target, &text, &bytes);
    if (!answer.ok) {
        ctl_print_error(ctl, &answer, NULL);
        json_decref(answer.json);
        return EXIT_FAILURE;
    }
    (void)fprintf(stderr, "the public key, to be published early: %s", text);
    return written && fflush(stdout) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
