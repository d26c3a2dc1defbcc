/* tests/unit/node/base/test_unfinished.c -- Atomic output files, which get their name only once
 * complete, on file systems with and without O_TMPFILE. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/base/unfinished.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

static char folder[FOLDER_BYTES];
static char path[FOLDER_BYTES + 8];
static bool has_tmpfile;

static int begin(void **state)
{
    (void)state;
    folder_make(folder, "unfinished");
    (void)snprintf(path, sizeof path, "%s/out", folder);
    const int fd = open(folder, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
    has_tmpfile = fd >= 0;
    return has_tmpfile ? close(fd) : 0;
}

static int end(void **state)
{
    (void)state;
    return folder_remove(folder);
}

TEST_FIXTURE(begin, end);

/* Makes O_TMPFILE fail for the rest of this process, as it does on NFS. */
static int lose_tmpfile(void)
{
    struct sock_filter filter[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_openat, 0, 3),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[2])),
        BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, O_TMPFILE & ~O_DIRECTORY, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EOPNOTSUPP),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    const struct sock_fprog program = {.len = sizeof filter / sizeof filter[0], .filter = filter};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
           prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0;
}

static uint32_t count_files(void)
{
    uint32_t count = 0;
    DIR *directory = opendir(folder);
    assert_non_null(directory);
    for (const struct dirent *entry; (entry = readdir(directory)) != NULL;)
        count += entry->d_name[0] != '.';
    (void)closedir(directory);
    return count;
}

static void write_one(struct unfinished *file, size_t bytes)
{
    assert_true(unfinished_open(file, path, 0600));
    assert_int_equal(write(file->fd, "text", bytes), bytes);
}

static void assert_published(off_t bytes)
{
    struct stat about;
    assert_int_equal(stat(path, &about), 0);
    assert_int_equal(about.st_size, bytes);
    assert_int_equal(about.st_mode & 0777, 0600);
}

TEST(a_file_appears_when_it_is_published)
{
    struct unfinished file;
    write_one(&file, 4);
    assert_int_not_equal(access(path, F_OK), 0);
    assert_int_equal(count_files(), has_tmpfile ? 0 : 1);
    assert_true(unfinished_publish(&file));
    unfinished_close(&file);
    assert_published(4);
    assert_int_equal(count_files(), 1);
}

TEST(an_existing_file_is_never_replaced)
{
    struct unfinished slow, quick;
    write_one(&slow, 4);
    write_one(&quick, 2);
    assert_true(unfinished_publish(&quick));
    assert_false(unfinished_publish(&slow));
    assert_int_equal(errno, EEXIST);
    unfinished_close(&slow);
    unfinished_close(&quick);
    assert_false(unfinished_open(&slow, path, 0600));
    assert_int_equal(errno, EEXIST);
    assert_published(2);
    assert_int_equal(count_files(), 1);
}

static void die_while_writing(int ending)
{
    int how = 0;
    const pid_t child = fork();
    if (child == 0) {
        struct unfinished file;
        (void)signal(ending, SIG_DFL);
        if (unfinished_open(&file, path, 0600))
            (void)raise(ending);
        _exit(1);
    }
    assert_int_equal(waitpid(child, &how, 0), child);
    assert_true(WIFSIGNALED(how));
}

TEST(a_killed_program_does_not_block_its_retry)
{
    struct unfinished file;
    die_while_writing(SIGTERM);
    assert_int_equal(count_files(), 0);
    die_while_writing(SIGKILL);
    assert_int_equal(count_files(), has_tmpfile ? 0 : 1);
    write_one(&file, 4);
    assert_true(unfinished_publish(&file));
    unfinished_close(&file);
    assert_published(4);
}

int main(void)
{
    if (test_run() != EXIT_SUCCESS)
        return EXIT_FAILURE;
    print_message("without O_TMPFILE:\n");
    return lose_tmpfile() == 0 ? test_run() : EXIT_FAILURE;
}
