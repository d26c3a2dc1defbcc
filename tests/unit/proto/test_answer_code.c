/* Codes derived from typed answers. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "proto/answer_code.h"

static const struct name zoo = {"zoo"};

static enum status derive(struct code *ret_code, const struct name *treasure, const char *text)
{
    return answer_code(ret_code, treasure, text, strlen(text));
}

static void the_code_is_pinned(void **state)
{
    (void)state;
    struct code code;
    assert_int_equal(derive(&code, &zoo, "L’Éléphant !"), STATUS_OK);
    assert_string_equal(code.text, "L5ZYQDQE3PL5TV7D26VENA65");
    assert_int_equal(derive(&code, &zoo, "lelephant"), STATUS_OK);
    assert_string_equal(code.text, "L5ZYQDQE3PL5TV7D26VENA65");
}

static void the_id_and_the_answer_do_not_run_together(void **state)
{
    (void)state;
    struct code first, second;
    assert_int_equal(derive(&first, &zoo, "cat"), STATUS_OK);
    assert_int_equal(derive(&second, &(struct name){"zo"}, "ocat"), STATUS_OK);
    assert_string_not_equal(first.text, second.text);
}

static void each_kind_of_bad_answer_has_its_status(void **state)
{
    (void)state;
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

static void the_answer_that_grows_most_fits_with_the_longest_id(void **state)
{
    (void)state;
    char text[ANSWER_BYTES_MAX + 1] = "";
    struct name longest = {0};
    struct code code;
    memset(longest.text, 'z', NAME_LENGTH_MAX);
    for (char *end = text; end + 3 <= text + ANSWER_BYTES_MAX;)
        end = stpcpy(end, "\xef\xb7\xba");
    assert_int_equal(derive(&code, &longest, text), STATUS_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_code_is_pinned),
        cmocka_unit_test(the_id_and_the_answer_do_not_run_together),
        cmocka_unit_test(each_kind_of_bad_answer_has_its_status),
        cmocka_unit_test(the_answer_that_grows_most_fits_with_the_longest_id),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
