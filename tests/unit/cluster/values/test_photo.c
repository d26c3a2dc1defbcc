/* tests/unit/cluster/values/test_photo.c -- Photo ids, their time limits, and the encodings of
 * photo claims and of an organiser's quota. */
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/values/organiser.h"
#include "tests/lib/sample_photos.h"
#include "tests/lib/test.h"

#define STORED_MS UINT64_C(1790000000123)

static const char id_text[] =
    "1790000000123-ab000000000000000000000000000000000000000000000000000000000000f9";

TEST(an_id_has_one_text_form)
{
    const struct photo photo = sample_photo(0xf9, STORED_MS);
    char text[PHOTO_ID_LENGTH + 2];
    struct photo_id id;
    photo_id_format(text, &photo.id);
    assert_string_equal(text, id_text);
    assert_true(photo_id_parse(&id, text, PHOTO_ID_LENGTH));
    assert_memory_equal(&id, &photo.id, sizeof id);
    assert_false(photo_id_parse(&id, text, PHOTO_ID_LENGTH - 1));
    text[PHOTO_ID_LENGTH] = '0';
    assert_false(photo_id_parse(&id, text, PHOTO_ID_LENGTH + 1));
    for (size_t at = 0; at < PHOTO_ID_LENGTH; at++) {
        const char *allowed = at < 13 ? "0123456789" : at == 13 ? "-" : "0123456789abcdef";
        for (int byte = 0; byte < 256; byte++) {
            text[at] = (char)byte;
            if (photo_id_parse(&id, text, PHOTO_ID_LENGTH) !=
                (byte != 0 && strchr(allowed, byte) != NULL))
                fail_msg("byte %d at offset %zu", byte, at);
        }
        text[at] = id_text[at];
    }
}

TEST(ids_sort_like_their_text_forms)
{
    const struct photo sorted[] = {sample_photo(9, 0), sample_photo(9, 255), sample_photo(9, 256),
                                   sample_photo(10, 256), sample_photo(0, 9999999999999)};
    for (size_t i = 1; i < sizeof sorted / sizeof sorted[0]; i++) {
        char before[PHOTO_ID_LENGTH + 1], after[PHOTO_ID_LENGTH + 1];
        photo_id_format(before, &sorted[i - 1].id);
        photo_id_format(after, &sorted[i].id);
        assert_true(strcmp(before, after) < 0);
        assert_true(memcmp(&sorted[i - 1].id, &sorted[i].id, sizeof sorted[i].id) < 0);
    }
}

TEST(a_photo_is_past_claiming_from_the_first_stamp_that_is_too_late)
{
    const struct photo photo = sample_photo(1, STORED_MS);
    const uint64_t first = hlc_from_us((STORED_MS - 10000) * 1000);
    const uint64_t end = hlc_from_us((STORED_MS + 180001) * 1000);
    assert_false(photo_claimable(&photo.id, first - 1));
    assert_false(photo_past_claiming(&photo.id, first - 1));
    assert_true(photo_claimable(&photo.id, first));
    assert_true(photo_claimable(&photo.id, end - 1));
    assert_false(photo_past_claiming(&photo.id, end - 1));
    assert_false(photo_claimable(&photo.id, end));
    assert_true(photo_past_claiming(&photo.id, end));
    assert_int_equal(photo_expires_ms(&photo.id, 365), STORED_MS + UINT64_C(31536000000));
}

/* --- Claims ----------------------------------------------------------------------------------- */

static struct action claim_of(struct photo photo)
{
    const struct action claim = {.kind = ACTION_CLAIM, .seq = 7, .time_ms = 5, .x = 12, .y = -34};
    return sample_photo_claim(claim, &(struct name){"heron"}, photo);
}

/* Returns false if the encoding, less its last `cut` bytes, is rejected. */
static bool pass_action(const struct action *action, size_t cut, struct action *ret_action)
{
    uint8_t bytes[ACTION_BYTES_MAX];
    struct writer writer;
    struct reader reader;
    writer_init(&writer, bytes, sizeof bytes);
    action_encode(action, &writer);
    assert_true(writer_ok(&writer));
    reader_init(&reader, bytes, writer.used - cut);
    return action_decode(ret_action, &reader) && reader_done(&reader);
}

TEST(a_claim_keeps_its_photo_with_and_without_a_position)
{
    struct action claims[2] = {claim_of(sample_photo(1, STORED_MS))}, read;
    claims[1] = claims[0];
    claims[1].placeless = true;
    claims[1].x = claims[1].y = 0;
    for (const struct action *claim = claims; claim < claims + 2; claim++) {
        assert_true(pass_action(claim, 0, &read));
        assert_int_equal(read.request, REQUEST_PHOTO);
        assert_false(action_asks_for_help(&read) || code_given(&read.code));
        assert_int_equal(read.treasure, claim->treasure);
        assert_int_equal(read.placeless, claim->placeless);
        assert_int_equal(read.x, claim->x);
        assert_int_equal(read.y, claim->y);
        assert_memory_equal(&read.photo, &claim->photo, sizeof read.photo);
        for (size_t cut = 1; cut <= PHOTO_ENCODED_BYTES + 10; cut++)
            assert_false(pass_action(claim, cut, &read));
    }
}

TEST(a_photo_has_a_bounded_size_and_time)
{
    struct action claim = claim_of(sample_photo(1, 9999999999999)), read;
    const uint32_t sizes[] = {0, 1, 512 << 10, (512 << 10) + 1};
    for (size_t i = 0; i < 4; i++) {
        claim.photo.bytes = sizes[i];
        assert_int_equal(pass_action(&claim, 0, &read), i == 1 || i == 2);
    }
    claim.photo = sample_photo(1, 10000000000000);
    assert_false(pass_action(&claim, 0, &read));
}

TEST(the_content_of_a_claim_ignores_only_the_time_of_the_upload)
{
    const struct action claim = claim_of(sample_photo(1, STORED_MS));
    const struct action again = claim_of(sample_photo(1, STORED_MS + 1));
    assert_int_equal(action_content(&again), action_content(&claim));
    struct action others[] = {
        claim_of(sample_photo(2, STORED_MS)), claim, claim, claim, claim, claim, claim};
    others[1].treasure++;
    others[2].time_ms++;
    others[3].x++;
    others[4].y++;
    others[5].placeless = true;
    others[6].request = REQUEST_SKIP;
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        assert_int_not_equal(action_content(&others[i]), action_content(&claim));
}

/* --- Organisers ------------------------------------------------------------------------------- */

TEST(an_organiser_without_a_quota_for_photos_has_the_bytes_of_earlier_releases)
{
    uint8_t bytes[ORGANISER_BYTES_MAX] = {0};
    struct writer writer;
    struct reader reader;
    struct organiser read = {.photos_mib = 9};
    writer_init(&writer, bytes, sizeof bytes);
    organiser_encode(&(struct organiser){.players_max = 30}, &writer);
    assert_int_equal(writer.used, 36);
    /* Neither an explicit 0 nor part of a quota is valid. */
    for (size_t size = 36; size <= sizeof bytes; size++) {
        reader_init(&reader, bytes, size);
        assert_int_equal(organiser_decode(&read, &reader), size == 36);
    }
    assert_int_equal(read.photos_mib, 0);
    writer_init(&writer, bytes, sizeof bytes);
    organiser_encode(&(struct organiser){.players_max = 30, .photos_mib = 1024}, &writer);
    reader_init(&reader, bytes, writer.used);
    assert_true(organiser_decode(&read, &reader) && reader_done(&reader));
    assert_int_equal(read.photos_mib, 1024);
}
