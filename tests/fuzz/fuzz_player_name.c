/* Fuzz target for player names. An accepted name is not empty, has no bidirectional control, and is
 * unchanged if it is sent again. */
#include <utf8proc.h>

#include "node/hunts/player_name.h"
#include "tests/fuzz/fuzz.h"

static bool is_bidirectional_control(int32_t character)
{
    return character == 0x061c || character == 0x200e || character == 0x200f ||
           (character >= 0x202a && character <= 0x202e) ||
           (character >= 0x2066 && character <= 0x2069);
}

static void check_characters(const char *text)
{
    for (unsigned count = 1; *text != '\0'; count++) {
        utf8proc_int32_t character;
        const utf8proc_ssize_t bytes = utf8proc_iterate((const uint8_t *)text, -1, &character);
        CHECK(bytes > 0 && count <= PLAYER_NAME_CHARACTERS_MAX);
        CHECK(character >= 0x20 && !is_bidirectional_control(character));
        text += bytes;
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = fuzz_text(data, size);
    struct player_name name, again;
    struct name_fault fault = {0};
    if (player_name_read(&name, text, &fault) == STATUS_OK) {
        CHECK((name.text[0] == '\0') == (text[0] == '\0'));
        check_characters(name.text);
        CHECK(player_name_read(&again, name.text, &fault) == STATUS_OK);
        CHECK(strcmp(again.text, name.text) == 0);
    } else {
        CHECK(fault.why != NULL && fault.text[0] != '\0');
    }
    free(text);
    return 0;
}
