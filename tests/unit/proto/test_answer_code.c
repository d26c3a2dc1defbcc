/* Codes derived from typed answers. */
#include <string.h>

#include "proto/answer_code.h"
#include "tests/lib/test.h"

static const struct name zoo = {"zoo"};

static enum status derive(struct code *ret_code, const struct name *treasure, const char *text)
{
    return answer_code(ret_code, treasure, text, strlen(text));
}

TEST(the_code_is_pinned)
{
    struct code code;
    assert_int_equal(derive(&code, &zoo, "L’Éléphant !"), STATUS_OK);
    assert_string_equal(code.text, "L5ZYQDQE3PL5TV7D26VENA65");
    assert_int_equal(derive(&code, &zoo, "lelephant"), STATUS_OK);
    assert_string_equal(code.text, "L5ZYQDQE3PL5TV7D26VENA65");
}

TEST(the_id_and_the_answer_do_not_run_together)
{
    struct code first, second;
    assert_int_equal(derive(&first, &zoo, "cat"), STATUS_OK);
    assert_int_equal(derive(&second, &(struct name){"zo"}, "ocat"), STATUS_OK);
    assert_string_not_equal(first.text, second.text);
}

TEST(each_kind_of_bad_answer_has_its_status)
{
    char text[ANSWER_BYTES_MAX + 1];
    struct code code = {"KEPT"};
    memset(text, 'a', sizeof text);
    assert_int_equal(answer_code(&code, &zoo, text, sizeof text), STATUS_TOO_LARGE);
    assert_int_equal(derive(&code, &zoo, "caf\xe9"), STATUS_INVALID);
    assert_int_equal(derive(&code, &zoo, " ¿…? "), STATUS_TRUNCATED);
    assert_int_equal(derive(&code, &zoo, ""), STATUS_TRUNCATED);
    assert_string_equal(code.text, "KEPT");
    assert_int_equal(answer_code(&code, &zoo, text, ANSWER_BYTES_MAX), STATUS_OK);
}

TEST(the_answer_that_grows_most_fits_with_the_longest_id)
{
    char text[ANSWER_BYTES_MAX + 1] = "";
    struct name longest = {0};
    struct code code;
    memset(longest.text, 'z', NAME_LENGTH_MAX);
    for (char *end = text; end + 3 <= text + ANSWER_BYTES_MAX;)
        end = stpcpy(end, "\xef\xb7\xba");
    assert_int_equal(derive(&code, &longest, text), STATUS_OK);
}
