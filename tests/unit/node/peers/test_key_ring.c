/* Loading the cluster keys from files, which must not be world-readable. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/peers/key_ring.h"
#include "tests/lib/test.h"

#define FILES (ENVELOPE_KEYS_MAX + 1)

/* Keys of 32 bytes, and a short one of 31. */
#define KEY_A "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="
#define KEY_B "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE="
#define SHORT "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQ=="

static char folder[64];
static char *paths[FILES];

static void write_file(uint32_t at, const char *text, mode_t mode)
{
    FILE *file = fopen(paths[at], "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(0, fclose(file));
    assert_int_equal(0, chmod(paths[at], mode));
}

static enum status load(uint32_t count, struct envelope_keys *ring)
{
    struct key_ring_fault fault = {.text = ""};
    struct secret_source sources[FILES];
    for (uint32_t i = 0; i < count; i++)
        sources[i] = (struct secret_source){.name = paths[i]};
    const enum status status = key_ring_load(ring, sources, count, &fault);
    assert_true((status == STATUS_OK) == (fault.text[0] == '\0'));
    return status;
}

static int set_up(void **state)
{
    (void)state;
    (void)snprintf(folder, sizeof folder, "/tmp/cairn-keys-XXXXXX");
    if (mkdtemp(folder) == NULL)
        return 1;
    for (uint32_t i = 0; i < FILES; i++) {
        paths[i] = malloc(96);
        if (paths[i] == NULL)
            return 1;
        (void)snprintf(paths[i], 96, "%s/%u", folder, i);
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    for (uint32_t i = 0; i < FILES; i++) {
        (void)unlink(paths[i]);
        free(paths[i]);
    }
    return rmdir(folder);
}

TEST_GROUP_FIXTURE(set_up, tear_down);

TEST(no_files_give_an_empty_ring)
{
    struct envelope_keys ring = {.count = 5};
    assert_int_equal(STATUS_OK, load(0, &ring));
    assert_int_equal(0, ring.count);
}

TEST(all_keys_are_loaded_in_file_order)
{
    struct envelope_keys ring;
    write_file(0, KEY_B "\n", 0600);
    write_file(1, KEY_A, 0640);
    assert_int_equal(STATUS_OK, load(2, &ring));
    assert_int_equal(2, ring.count);
    assert_int_equal(1, ring.keys[0].bytes[31]);
    assert_int_equal(0, ring.keys[1].bytes[31]);
    assert_int_not_equal(ring.keys[0].id, ring.keys[1].id);
}

TEST(a_file_without_a_valid_key_is_rejected)
{
    static const char *const texts[] = {"", "\n", "secret", SHORT, KEY_A "AAAA", KEY_A KEY_B};
    struct envelope_keys ring = {.count = 5};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        write_file(0, texts[i], 0600);
        assert_int_equal(STATUS_INVALID, load(1, &ring));
    }
    (void)unlink(paths[0]);
    assert_int_equal(STATUS_IO, load(1, &ring));
    assert_int_equal(5, ring.count);
}

TEST(a_world_readable_file_is_rejected)
{
    struct envelope_keys ring;
    write_file(0, KEY_A, 0604);
    assert_int_equal(STATUS_INVALID, load(1, &ring));
}

TEST(a_duplicate_key_is_rejected)
{
    struct envelope_keys ring;
    write_file(0, KEY_A, 0600);
    write_file(1, KEY_A, 0600);
    assert_int_equal(STATUS_INVALID, load(2, &ring));
}

TEST(at_most_eight_keys_are_accepted)
{
    struct envelope_keys ring;
    for (uint32_t i = 0; i < FILES; i++) {
        char text[] = KEY_A;
        text[0] = (char)('A' + i);
        write_file(i, text, 0600);
    }
    assert_int_equal(STATUS_OK, load(ENVELOPE_KEYS_MAX, &ring));
    assert_int_equal(STATUS_FULL, load(ENVELOPE_KEYS_MAX + 1, &ring));
}
