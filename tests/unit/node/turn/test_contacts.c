/* tests/unit/node/turn/test_contacts.c -- Persistence of the other members' addresses. */
#include <string.h>

#include "node/turn/contacts.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

static int setup(void **state)
{
    static struct scratch scratch;
    scratch_init(&scratch, "contacts");
    scratch_open(&scratch);
    *state = &scratch;
    return 0;
}

static int teardown(void **state)
{
    return scratch_fini(*state);
}

TEST_FIXTURE(setup, teardown);

/* Stores the contacts and loads them again. */
static void put_and_load(struct scratch *scratch, struct contacts *contacts)
{
    contacts_put(contacts, scratch->store);
    assert_false(contacts->changed);
    scratch_submit(scratch);
    scratch_open(scratch);
    assert_int_equal(contacts_load(contacts, scratch->store), STATUS_OK);
    assert_false(contacts->changed);
}

TEST(an_empty_directory_has_no_contacts)
{
    struct scratch *scratch = *state;
    struct contacts contacts = {.count = 7};
    assert_int_equal(contacts_load(&contacts, scratch->store), STATUS_OK);
    assert_int_equal(contacts.count, 0);
}

TEST(the_most_recently_changed_contact_is_first_after_a_restart)
{
    struct scratch *scratch = *state;
    struct contacts contacts = {.count = 0};
    contacts_note(&contacts, 1, "tcp://10.0.0.1:7901");
    contacts_note(&contacts, 2, "tcp://10.0.0.2:7901");
    contacts_note(&contacts, 1, "tcp://10.0.0.9:7901");
    put_and_load(scratch, &contacts);
    assert_int_equal(contacts.count, 2);
    assert_int_equal(contacts.list[0].node, 1);
    assert_string_equal(contacts.list[0].address, "tcp://10.0.0.9:7901");
    assert_int_equal(contacts.list[1].node, 2);
    assert_string_equal(contacts.list[1].address, "tcp://10.0.0.2:7901");
}

/* Links are re-established often, and each time would cost a write. */
TEST(the_same_address_again_changes_nothing)
{
    struct scratch *scratch = *state;
    struct contacts contacts = {.count = 0};
    contacts_note(&contacts, 1, "tcp://10.0.0.1:7901");
    contacts_note(&contacts, 2, "tcp://10.0.0.2:7901");
    assert_true(contacts.changed);
    put_and_load(scratch, &contacts);
    contacts_note(&contacts, 1, "tcp://10.0.0.1:7901");
    contacts_note(&contacts, 2, "tcp://10.0.0.2:7901");
    assert_false(contacts.changed);
}

TEST(the_oldest_are_forgotten_when_there_are_too_many)
{
    struct scratch *scratch = *state;
    struct contacts contacts = {.count = 0};
    for (uint64_t node = 1; node <= CONTACTS_REMEMBERED + 2; node++)
        contacts_note(&contacts, node, "tcp://10.0.0.1:7901");
    put_and_load(scratch, &contacts);
    assert_int_equal(contacts.count, CONTACTS_REMEMBERED);
    assert_int_equal(contacts.list[0].node, CONTACTS_REMEMBERED + 2);
    assert_int_equal(contacts.list[CONTACTS_REMEMBERED - 1].node, 3);
}

/* A metadata value holds at most 1024 bytes. */
TEST(all_of_the_longest_addresses_are_kept)
{
    struct scratch *scratch = *state;
    struct contacts contacts = {.count = 0};
    char address[ADDRESS_LENGTH_MAX + 1];
    memset(address, 'a', sizeof address - 1);
    address[sizeof address - 1] = '\0';
    for (uint64_t node = 1; node <= CONTACTS_REMEMBERED; node++)
        contacts_note(&contacts, node, address);
    put_and_load(scratch, &contacts);
    assert_int_equal(contacts.count, CONTACTS_REMEMBERED);
    assert_int_equal(contacts.list[0].node, CONTACTS_REMEMBERED);
    assert_string_equal(contacts.list[CONTACTS_REMEMBERED - 1].address, address);
}

TEST(a_malformed_contact_is_corruption)
{
    struct scratch *scratch = *state;
    static const uint8_t lengths[][10] = {
        {1, 0, 0, 0, 0, 0, 0, 0, 2, 'a'}, /* truncated */
        {1, 0, 0, 0, 0, 0, 0, 0, 1, 0},   /* a zero inside */
        {0, 0, 0, 0, 0, 0, 0, 0, 1, 'a'}, /* node id 0 */
    };
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        struct contacts contacts = {.count = 0};
        store_put_meta(scratch->store, "contacts", lengths[i], sizeof lengths[i]);
        assert_int_equal(store_submit(scratch->store, ++scratch->write_seq), STATUS_OK);
        assert_int_equal(store_drain(scratch->store), STATUS_OK);
        assert_int_equal(contacts_load(&contacts, scratch->store), STATUS_CORRUPT);
    }
}

static void note_many(struct contacts *contacts)
{
    for (uint64_t node = 1; node <= CONTACTS_REMEMBERED; node++)
        contacts_note(contacts, node, "a");
}

TEST(forgotten_contacts_do_not_come_back_from_later_pages)
{
    struct scratch *scratch = *state;
    struct contacts contacts = {.count = 0};
    note_many(&contacts);
    put_and_load(scratch, &contacts);
    for (uint64_t node = 2; node <= CONTACTS_REMEMBERED + 1; node++)
        contacts_forget(&contacts, node);
    assert_true(contacts.changed);
    put_and_load(scratch, &contacts);
    assert_int_equal(contacts.count, 1);
    assert_int_equal(contacts.list[0].node, 1);
}

TEST(a_first_page_that_was_rewritten_alone_is_read_with_the_others)
{
    struct scratch *scratch = *state;
    static const uint8_t moved[] = {1, 0, 0, 0, 0, 0, 0, 0, 1, 'b'};
    struct contacts contacts = {.count = 0};
    note_many(&contacts);
    put_and_load(scratch, &contacts);
    store_put_meta(scratch->store, "contacts", moved, sizeof moved);
    scratch_submit(scratch);
    assert_int_equal(contacts_load(&contacts, scratch->store), STATUS_OK);
    assert_int_equal(contacts.count, CONTACTS_REMEMBERED - 16);
    assert_string_equal(contacts.list[0].address, "b");
}
