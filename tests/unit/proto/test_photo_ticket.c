/* tests/unit/proto/test_photo_ticket.c -- What a photo ticket is valid for. */
#include <string.h>

#include <sodium.h>

#include "proto/photo_ticket.h"
#include "tests/lib/test.h"

static const struct ticket_scope scope = {7, {"park"}, 9};
static struct player_keys keys;
static struct action claim;
static char ticket[PHOTO_TICKET_BYTES];

static int issue(void **state)
{
    (void)state;
    assert_true(sodium_init() >= 0);
    player_keys_derive(&keys, (const uint8_t[SECRET_BYTES]){1});
    claim = (struct action){.player = {{3}}, .treasure = 4};
    claim.photo = (struct photo){photo_id_make(1790000000000, (uint8_t[PHOTO_HASH_BYTES]){5}), 6};
    photo_ticket_write(ticket, &keys, &scope, &claim);
    return 0;
}

TEST_FIXTURE(issue, NULL);

static bool accepts(const char *text, struct ticket_scope in, struct action by)
{
    return photo_ticket_read(&by, text) && photo_ticket_verify(&keys, &in, &by);
}

TEST(a_ticket_carries_its_photo)
{
    (void)state;
    struct action read = {.player = claim.player, .treasure = claim.treasure};
    assert_true(photo_ticket_read(&read, ticket));
    assert_memory_equal(&read.photo, &claim.photo, sizeof read.photo);
    assert_true(photo_ticket_verify(&keys, &scope, &read));
}

TEST(a_ticket_is_for_one_player_treasure_run_and_cluster)
{
    (void)state;
    assert_false(accepts(ticket, scope, (struct action){.player = {{2}}, .treasure = 4}));
    assert_false(accepts(ticket, scope, (struct action){.player = {{3}}, .treasure = 5}));
    assert_false(accepts(ticket, (struct ticket_scope){8, {"park"}, 9}, claim));
    assert_false(accepts(ticket, (struct ticket_scope){7, {"pier"}, 9}, claim));
    assert_false(accepts(ticket, (struct ticket_scope){7, {"park"}, 8}, claim));
    player_keys_derive(&keys, (const uint8_t[SECRET_BYTES]){2});
    assert_false(accepts(ticket, scope, claim));
}

TEST(a_ticket_with_any_character_changed_or_missing_is_rejected)
{
    (void)state;
    for (size_t i = 0; i < PHOTO_TICKET_BYTES; i++) {
        char changed[PHOTO_TICKET_BYTES + 1] = "";
        memcpy(changed, ticket, sizeof ticket);
        changed[i] = ticket[i] == 'A' ? 'B' : 'A';
        assert_false(accepts(changed, scope, claim));
        changed[i] = '\0';
        assert_int_equal(accepts(changed, scope, claim), i == PHOTO_TICKET_BYTES - 1);
    }
}

TEST(a_ticket_without_its_whole_mac_is_not_read)
{
    char cut[PHOTO_TICKET_BYTES] = "";
    struct action read = claim;
    memcpy(cut, ticket, PHOTO_TICKET_BYTES - 5);
    assert_false(photo_ticket_read(&read, cut));
}
