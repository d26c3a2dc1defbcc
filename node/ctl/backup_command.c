/* The `backup` command: to a new file, to a stream, or to a directory of rotated files; and
 * `backup --verify`. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/base/exit_code.h"
#include "node/base/plural.h"
#include "node/base/unfinished.h"
#include "node/ctl/backup_download.h"
#include "node/ctl/backup_mirror.h"
#include "node/ctl/backup_rotation.h"
#include "node/ctl/backup_stream.h"
#include "node/ctl/backup_verify.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"

static struct ctl_answer problem(const char *name, const char *what, const char *why)
{
    char detail[PATH_MAX + 500];
    (void)snprintf(detail, sizeof detail, "%s: %s%s", name, what, why);
    return ctl_problem(detail);
}

static void show_photos(const json_t *report)
{
    const long long photos = json_integer_value(json_object_get(report, "photos_omitted"));
    const json_t *mirrored = json_object_get(report, "photos");
    if (mirrored != NULL)
        (void)printf("photos/%s: %lld copied, %lld deleted, %lld missing from the cluster\n",
                     print_text(report, "cluster_id"), print_integer(mirrored, "copied"),
                     print_integer(mirrored, "deleted"), print_integer(mirrored, "missing"));
    else if (photos > 0)
        (void)printf(
            "The file omits %lld photo%s, which --keep N --with-photos copies beside it.\n",
            COUNTED(photos));
}

static void show_verified(const json_t *read)
{
    (void)printf("%s is intact: cluster %s as of %s, %lld player%s in %lld range%s\n",
                 print_text(read, "file"), print_text(read, "cluster_id"),
                 print_text(read, "as_of"), COUNTED(print_integer(read, "players")),
                 COUNTED(print_integer(read, "ranges")));
    backup_show_age(read);
    show_photos(read);
}

/* --- Making ----------------------------------------------------------------------------------- */

static void show_made(const json_t *made)
{
    const json_t *deleted = json_object_get(made, "deleted");
    (void)printf("%s: cluster %s as of %s, %.1f MB\n", print_text(made, "file"),
                 print_text(made, "cluster_id"), print_text(made, "as_of"),
                 (double)json_integer_value(json_object_get(made, "bytes")) / 1e6);
    for (size_t i = 0; i < json_array_size(deleted); i++)
        (void)printf("deleted %s\n", json_string_value(json_array_get(deleted, i)));
    show_photos(made);
}

/* Only verifying reads the backup's own rows, so this queries the cluster. Returns 0 on failure. */
static json_int_t count_photos(struct ctl *ctl)
{
    const struct ctl_answer usage = ctl_get(ctl, "/v1/usage");
    const json_t *hunts = json_object_get(usage.json, "hunts");
    json_int_t photos = 0;
    for (size_t i = 0; i < json_array_size(hunts); i++)
        photos += json_integer_value(json_object_get(json_array_get(hunts, i), "photos"));
    json_decref(usage.json);
    return photos;
}

struct backup_made {
    struct backup_head head;
    struct named_photo *photos; /* with --with-photos; the caller frees them */
};

/* With --keep, also verifies the output. */
static struct ctl_answer download(struct ctl *ctl, const struct ctl_arguments *arguments,
                                  const struct backup_target *target, struct backup_made *ret_made)
{
    uint64_t bytes = 0;
    struct ctl_answer answer = backup_download_run(ctl, arguments, target, &ret_made->head, &bytes);
    if (answer.ok && arguments->keep > 0) {
        answer = backup_verify_descriptor(target->fd, target->name,
                                          "it failed verification and was discarded: ",
                                          arguments->with_photos ? &ret_made->photos : NULL);
    } else if (answer.ok) {
        const json_int_t photos = count_photos(ctl);
        answer.json = backup_describe(target->name, &ret_made->head);
        if (photos > 0)
            (void)json_object_set_new(answer.json, "photos_omitted", json_integer(photos));
    }
    if (answer.ok)
        (void)json_object_set_new(answer.json, "bytes", json_integer((json_int_t)bytes));
    return answer;
}

static struct ctl_answer file_problem(const char *path)
{
    struct stat about;
    if (errno != EEXIST)
        return problem(path, "", strerror(errno));
    return problem(path, "",
                   stat(path, &about) == 0 && S_ISDIR(about.st_mode)
                       ? "it is a directory: name a file, or use --keep N"
                       : "the file already exists, and was not overwritten");
}

/* The file is opened first, so that a bad path fails before the cluster is queried. */
static struct ctl_answer make_file(struct ctl *ctl, const struct ctl_arguments *arguments,
                                   const char *path, struct backup_made *ret_made)
{
    struct unfinished file;
    if (!unfinished_open(&file, path, 0600))
        return file_problem(path);
    struct ctl_answer answer =
        download(ctl, arguments, &(struct backup_target){.name = path, .fd = file.fd}, ret_made);
    if (answer.ok && !unfinished_publish(&file)) {
        json_t *unused = answer.json;
        answer = file_problem(path);
        json_decref(unused);
    }
    unfinished_close(&file);
    if (answer.ok)
        backup_download_report(ctl, ret_made->head.epoch);
    return answer;
}

static struct ctl_answer make_stream(struct ctl *ctl, const struct ctl_arguments *arguments,
                                     const char *path)
{
    struct backup_stream stream;
    struct backup_made made = {0};
    const char *why = backup_stream_open(&stream, path);
    const struct backup_target target = {.name = strcmp(path, "-") == 0 ? "standard output" : path,
                                         .fd = stream.fd,
                                         .is_stream = true};
    const struct ctl_answer answer =
        why != NULL ? problem(target.name, "", why) : download(ctl, arguments, &target, &made);
    backup_stream_close(&stream);
    if (answer.ok)
        backup_download_report(ctl, made.head.epoch);
    return answer;
}

/* Adds what it has done to the report. */
static struct ctl_answer rotate(struct ctl *ctl, const struct ctl_arguments *arguments,
                                struct backup_rotation *rotation, const struct backup_made *made,
                                json_t *report)
{
    json_t *deleted = json_array();
    (void)json_object_set_new(report, "deleted", deleted);
    if (!backup_rotation_prune(rotation, &made->head, arguments->keep, deleted))
        return problem(rotation->path,
                       "it is complete, but older backups cannot be deleted: ", strerror(errno));
    if (!arguments->with_photos)
        return (struct ctl_answer){.ok = true};
    const struct ctl_answer mirrored = backup_mirror_update(
        ctl, rotation, &made->head, made->photos,
        (uint64_t)json_integer_value(json_object_get(report, "photos_omitted")));
    if (mirrored.ok)
        (void)json_object_set_new(report, "photos", mirrored.json);
    else
        (void)fprintf(stderr, "cairnctl: %s is complete, but its photos are not\n", rotation->path);
    return mirrored;
}

static struct ctl_answer make_rotated(struct ctl *ctl, const struct ctl_arguments *arguments,
                                      const char *directory, struct backup_made *ret_made)
{
    struct backup_rotation rotation;
    const struct ctl_answer usable =
        arguments->with_photos ? backup_mirror_check(directory) : (struct ctl_answer){.ok = true};
    if (!usable.ok)
        return usable;
    if (!backup_rotation_init(&rotation, directory))
        return problem(directory, "", strerror(errno));
    const struct ctl_answer file = make_file(ctl, arguments, rotation.path, ret_made);
    if (!file.ok)
        return file;
    const struct ctl_answer rotated = rotate(ctl, arguments, &rotation, ret_made, file.json);
    if (rotated.ok)
        return file;
    json_decref(file.json);
    return rotated;
}

int ctl_backup(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const char *path = arguments->words[0];
    struct backup_made made = {0};
    if (arguments->with_photos && arguments->keep == 0) {
        (void)fputs("cairnctl: --with-photos requires --keep N and a directory\n", stderr);
        return EXIT_USAGE;
    }
    if (arguments->keep > 0 && (arguments->verify || backup_stream_is_named_by(path))) {
        (void)fputs(arguments->verify
                        ? "cairnctl: --keep cannot be combined with --verify: it always verifies\n"
                        : "cairnctl: --keep requires a directory\n",
                    stderr);
        return EXIT_USAGE;
    }
    struct ctl_answer answer = arguments->verify     ? backup_verify_path(path)
                               : arguments->keep > 0 ? make_rotated(ctl, arguments, path, &made)
                               : backup_stream_is_named_by(path)
                                   ? make_stream(ctl, arguments, path)
                                   : make_file(ctl, arguments, path, &made);
    free(made.photos);
    return ctl_finish(ctl, &answer, arguments->verify ? show_verified : show_made);
}
