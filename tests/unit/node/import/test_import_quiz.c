/* The columns of a quiz: answers, choices, tolerances, tries, photo tasks, tips, and texts after a
 * find. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/test.h"
#include "tests/unit/node/import/import_checks.h"

#define COUNT(list) (sizeof(list) / sizeof((list)[0]))

/* Reads one row below "Question" and these headings. `expected` is the rest of its line, and
 * `messages` all that follows the format. */
static void assert_row_and(const char *headings, const char *cells, const char *expected,
                           const char *messages)
{
    char text[1024], all[1024];
    (void)snprintf(text, sizeof text, "Question\t%s\nWhat?\t%s\n", headings, cells);
    (void)snprintf(all, sizeof all, "place-1 0.0000 0.0000 asks What? %s\n(tabs)\n%s", expected,
                   messages);
    assert_read(text, all);
}

static void assert_row(const char *headings, const char *cells, const char *expected)
{
    assert_row_and(headings, cells, expected, "");
}

/* --- Answers ---------------------------------------------------------------------------------- */

TEST(the_usual_headings_of_an_answer_are_read)
{
    static const char *const headings[] = {"Correct answer",   "Right answer",
                                           "Accepted answers", "Answer key",
                                           "Answer 1",         "Solution",
                                           "Solutions",        "Answer(s)",
                                           "correct_answer",   "CorrectAnswer",
                                           "Answer text",      "Lösung",
                                           "Loesung",          "Richtige Antwort",
                                           "Antwort(en)",      "Bonne réponse",
                                           "Réponse attendue", "Réponses acceptées",
                                           "Solución",         "Respuesta correcta",
                                           "Risposta esatta",  "Resposta certa",
                                           "Juiste antwoord",  "Svar",
                                           "Rätt svar",        "Oikea vastaus",
                                           "Odpowiedź",        "Správná odpověď",
                                           "Válasz",           "Doğru cevap",
                                           "Правильный ответ", "Відповідь",
                                           "Απάντηση",         "正解",
                                           "正确答案",         "정답",
                                           "الإجابة الصحيحة",  "Answer (separate with semicolons)"};
    for (size_t i = 0; i < COUNT(headings); i++)
        assert_row(headings[i], "Kafka", "<Kafka>");
}

TEST(a_heading_that_only_mentions_the_answer_is_not_read)
{
    assert_row_and("Answer\tAnswer no\tTeam answer\tSolution (picture)\tCorrect", "a\t1\tb\tc\tx",
                   "<a>",
                   "ignored: the columns Answer no, Team answer, Solution (picture), Correct\n");
}

TEST(several_columns_of_answers_are_merged)
{
    assert_row("Answer 2\tAnswer 1\tAlternative answer", "elm\toak; ash\tfir",
               "<oak> <ash> <elm> <fir>");
    assert_row("Lösung\tWeitere Antworten", "Eiche\tBaum|Eiche", "<Eiche> <Baum>");
    assert_row("Answer\tAnswer 2", "–\telm", "<elm>");
    assert_row("Answer\tSolution", "\toak", "<oak>");
    assert_row_and("Answer\tSolution", "oak\tSee the sign", "<oak>",
                   "ignored: the column Solution\n");
    assert_row_and(
        "Answer 1\tAnswer 2\tAnswer 3", "a\tb\tc", "<a> <b> <c>",
        "2? all answers up to 'Answer 3' are accepted: if they are choices, add a column "
        "named correct answer\n");
    assert_rejected("Answer 1,Answer 2\na;b;c;d;e,f;g;h;i", "more than 8 answers");
}

TEST(the_error_for_a_table_without_positions_mentions_answers_and_codes)
{
    assert_rejected("Station;Frage;Ergebnis\nBücherei;Wer?;Kafka", "coordinates, answer, or code");
}

TEST(a_question_without_an_answer_is_named)
{
    assert_says("lat,lon,question,reply\n52.5163,13.3777,Who?,Kafka",
                "2? has a question but no answer");
    assert_says("question,answer\nWho?,Kafka\nWhen?,", "3 : has a question but no answer");
    assert_read("question,code\nWhat is on the door?,K7QX",
                "place-1 0.0000 0.0000 asks What is on the door?\n(commas)\n");
}

TEST(alternatives_in_one_cell_are_pointed_out)
{
    static const char *const several[] = {"Kafka, Franz Kafka", "oak / oak tree", "oak or elm",
                                          "12 (twelve)",        "дуб или вяз",    "橡树、榆树"};
    static const char *const single[] = {"3,5", "1/2", "50 km/h", "AC/DC", "Oregon"};
    char text[200], expected[200];
    for (size_t i = 0; i < COUNT(several); i++) {
        (void)snprintf(text, sizeof text, "question\tanswer\nWhat?\t%s", several[i]);
        (void)snprintf(expected, sizeof expected, "2? players must type all of '%s'", several[i]);
        assert_says(text, expected);
    }
    for (size_t i = 0; i < COUNT(single); i++) {
        (void)snprintf(expected, sizeof expected, "<%s>", single[i]);
        assert_row("Answer", single[i], expected);
    }
}

TEST(a_title_that_is_the_answer_is_pointed_out)
{
    assert_says("name,answer\nThe Fountain,well;fountain", "2? the name is also the answer");
    assert_read("name,answer\n5.0,50", "5-0 0.0000 0.0000 <50>\n(commas)\n");
}

TEST(a_tolerance_is_a_plain_number)
{
    assert_row("Answer\tTolerance", "3.14\t0.01", "<3.14> within 0.01");
    assert_row("Antwort\tToleranz", "3,5\t± 0,125", "<3,5> within 0.125");
    assert_row("Answer\tTolerance", "1789\t+/-20", "<1789> within 20");
    assert_row("Answer\tTolerance", "oak\t0", "<oak>");
    assert_rejected("answer;tolerance\noak;1", "its answer must be a number");
    assert_rejected("answer;tolerance\n5;10%", "without a unit");
    assert_rejected("answer;tolerance\n5;1.000", "digit grouping");
    assert_rejected("answer;tolerance\n5;-1", "must be a number such as");
    assert_row("Answer\tTolerance", "5\t1000000000", "<5> within 1e+09");
    assert_rejected("answer;tolerance\n5;1000000001", "up to a billion");
    assert_says("lat,lon,tolerance\n52.5163,13.3777,5 m", "ignored: the column tolerance");
}

/* --- Choices ---------------------------------------------------------------------------------- */

#define TREES "[oak] [elm] [ash] "

TEST(choices_have_many_headings)
{
    static const char *const headings[] = {
        "Choice 1\tChoice 2\tChoice 3\tAnswer",
        "Option A\tOption B\tOption C\tCorrect",
        "Option\tOption\tOption\tCorrect option",
        "A\tB\tC\tAnswer",
        "Answer A\tAnswer B\tAnswer C\tAnswer",
        "Answer 1\tAnswer 2\tAnswer 3\tAnswer",
        "Antwort 1\tAntwort 2\tAntwort 3\tLösung",
        "Answer 1 - max 75 characters\tAnswer 2\tAnswer 3\tCorrect answer(s) - choose at least one",
        "Choix 1\tChoix 2\tChoix 3\tBonne réponse",
        "Opción 1\tOpción 2\tOpción 3\tRespuesta",
        "Alternativa a\tAlternativa b\tAlternativa c\tResposta",
        "Вариант 1\tВариант 2\tВариант 3\tОтвет",
        "选项A\t选项B\t选项C\t答案"};
    for (size_t i = 0; i < COUNT(headings); i++)
        assert_row(headings[i], "oak\telm\tash\telm", TREES "<elm>");
    assert_row("Options\tAnswer", "oak; elm | ash\t2", TREES "<elm>");
    assert_row("Possible answers\tCorrect answer", "oak;elm;ash\telm", TREES "<elm>");
    assert_row("A\tB\tC\tD\tE\tAnswer", "1\t2\t3\t4\t5\tE", "[1] [2] [3] [4] [5] <5>");
}

#define NUMBERED "Choice 1\tChoice 2\tChoice 3\tAnswer"

TEST(an_answer_names_its_choice_by_text_letter_or_number)
{
    static const char *const answers[] = {"elm", "ELM", "2", "2.", "b", "B)", "Option B"};
    char cells[100];
    for (size_t i = 0; i < COUNT(answers); i++) {
        (void)snprintf(cells, sizeof cells, "oak\telm\tash\t%s", answers[i]);
        assert_row(NUMBERED, cells, TREES "<elm>");
    }
    assert_row(NUMBERED, "oak\telm\tash\t1,3", TREES "<oak> <ash>");
    assert_row(NUMBERED, "oak\telm\tash\tA; ash", TREES "<oak> <ash>");
    assert_row(NUMBERED, "oak\t\tash\t3", "[oak] [ash] <ash>");
    assert_row(NUMBERED, "a; b\tc, d\t-\ta; b", "[a; b] [c, d] <a; b>");
    assert_row(NUMBERED, "-5\t5\t1,3\t1,3", "[-5] [5] [1,3] <1,3>");
}

TEST(an_answer_that_fits_two_choices_is_rejected)
{
    assert_rejected("Question\t" NUMBERED "\nWhat?\t2\t3\t4\t3", "'3' is the text of one choice");
    assert_row("Option A\tOption B\tOption C\tAnswer", "2\t3\t4\t3", "[2] [3] [4] <3>");
}

TEST(wrong_answers_become_choices_in_an_order_that_reveals_nothing)
{
    assert_row("Correct answer\tIncorrect answer 1\tIncorrect answer 2", "elm\toak\tash",
               "[ash] [elm] [oak] <elm>");
}

TEST(choices_that_cannot_be_played_are_rejected)
{
    assert_rejected(NUMBERED "\noak\telm\tash\tfir", "'fir' is none of the choices");
    assert_rejected(NUMBERED "\noak\telm\tash\t4", "'4' is none of the choices");
    assert_rejected(NUMBERED "\noak\telm\tash\t-2", "'-2' is none of the choices");
    assert_rejected(NUMBERED "\noak\t\t\toak", "needs 2 to 6 choices");
    assert_rejected(NUMBERED "\noak\toak\tash\toak", "'oak' is there twice");
    assert_rejected(NUMBERED "\noak\t?\tash\toak", "only spaces or punctuation");
    assert_rejected(NUMBERED "\tSupply\noak\telm\tash\toak\t1", "is a prize");
    assert_says("Options,Answer\na|b|c|d|e|f,f", "[f] <f>");
    assert_rejected("Options,Answer\na|b|c|d|e|f|g,f", "needs 2 to 6 choices");
    assert_rejected("Question,Answer 1,Answer 2,Correct answer\nWhat?,oak,elm,",
                    "has choices but no answer");
    assert_says("lat,lon,Options\n52.5163,13.3777,step-free", "ignored: the column Options");
}

TEST(invisible_characters_make_no_choice_and_no_tip)
{
    assert_rejected(NUMBERED "\noak\t\u3000oak\u200b\tash\toak", "'oak' is there twice");
    assert_row("Answer\tTip 1\tTip 2", "oak\t\x7f\t\u2003", "<oak>");
}

TEST(a_map_may_have_choices_too)
{
    assert_says("{\"type\":\"Feature\",\"geometry\":{\"type\":\"Point\",\"coordinates\":[1.5,1.5]},"
                "\"properties\":{\"answer_1\":\"oak\",\"answer_2\":\"elm\",\"correct_answer\":2}}",
                "[oak] [elm] <elm>");
}

TEST(the_cells_of_a_quiz_have_a_limit)
{
    for (unsigned count = PLACE_LISTED_MAX; count <= PLACE_LISTED_MAX + 1; count++) {
        char *head = repeating("Answer", ",Tip cost", count - 1, "\noak");
        char *text = repeating(head, ",1", count - 1, "");
        assert_says(text, count == PLACE_LISTED_MAX ? "<oak>" : "2 : has more than 24 cells");
        free(text);
        free(head);
    }
}

/* --- Help ------------------------------------------------------------------------------------- */

TEST(tips_and_the_text_after_a_find_are_read)
{
    assert_row("Answer\tTip 3\tTip 1\tTip 2\tAfter", "oak\tc\ta\t\tWell done",
               "<oak> tip a for 0 tip c for 0 then Well done");
    assert_row("Antwort\tTipp 1\tTipp 2\tTipp Kosten\tKosten Tipp 2\tText nach dem Fund",
               "oak\ta\tb\t2\t-10\tGut", "<oak> tip a for 2 tip b for 10 then Gut");
    assert_row("Réponse\tIndice 1\tCoup de pouce 2\tTexte après la trouvaille", "oak\ta\tb\tBravo",
               "<oak> tip a for 0 tip b for 0 then Bravo");
    assert_says("Antwort;Tipp\noak;Oben", "\"Oben\" <oak>");
    assert_rejected("answer,tip,tip cost\noak,a,11", "from 0 to the place's 10 points, got '11'");
    assert_rejected("answer,tip 1,tip 2,tip 3,tip 4\noak,a,b,c,d", "more than 3 tips");
}

TEST(tips_and_the_text_after_a_find_have_a_limit)
{
    static const char *const heads[] = {"answer,tip\noak,", "answer,after\noak,"};
    for (size_t i = 0; i < 2 * COUNT(heads); i++) {
        char *text = repeating(heads[i / 2], "x", 500 + i % 2, "");
        assert_says(text, i % 2 == 0 ? "1 place" : "has more than 500 bytes");
        free(text);
    }
}

TEST(a_hint_is_a_tip_beside_a_clue_or_a_cost)
{
    assert_says("Clue,Hint,Answer\nDucks,Behind the gym,pond",
                "\"Ducks\" <pond> tip Behind the gym for 0\n");
    assert_says("Tipp;Hinweis;Antwort\nOben;Enten;Teich", "\"Enten\" <Teich> tip Oben for 0\n");
    assert_row("Answer\tHint\tHint cost", "bell\tIt rings\t3", "<bell> tip It rings for 3");
    assert_row("Respuesta\tPista\tCoste pista", "pez\tNada\t3", "<pez> tip Nada for 3");
    assert_says("Clue,Hint,Hint cost,Answer\nDucks,Gym,2,pond", "\"Ducks\" <pond> tip Gym for 2\n");
    assert_says("Clue,Hint,Hint cost,Answer\n,Gym,,pond", "\"Gym\" <pond>\n");
    assert_says("{\"type\":\"Feature\",\"geometry\":{\"type\":\"Point\",\"coordinates\":[1.5,1.5]},"
                "\"properties\":{\"hint\":\"Gym\",\"clue\":\"Ducks\"}}",
                "\"Ducks\" tip Gym for 0\n");
}

/* --- Tasks, scores and tries ------------------------------------------------------------------ */

TEST(a_task_is_the_question_and_a_score_the_points)
{
    static const char *const headings[] = {"Task,Score",    "Challenge,Marks",
                                           "Puzzle,Score",  "Aufgabe,Punktzahl",
                                           "Énoncé,Barème", "Reto,Puntuación"};
    char text[200];
    for (size_t i = 0; i < COUNT(headings); i++) {
        (void)snprintf(text, sizeof text, "%s,Answer\nWhat?,25,oak", headings[i]);
        assert_read(text, "place-1 0.0000 0.0000 30 m 25 x0 asks What? <oak>\n(commas)\n");
    }
    assert_row_and("Task\tAnswer\tScore", "Run\toak\t4.5", "<oak>",
                   "ignored: the columns Task, Score\n");
}

TEST(tries_are_a_number_within_the_limit)
{
    assert_row("Answer\tMax attempts", "oak\t8", "<oak> in 8 tries");
    assert_row("Answer\tTries", "oak\t2.0", "<oak> in 2 tries");
    assert_row_and("Answer\tTries", "oak\tunlimited", "<oak>", "ignored: the column Tries\n");
    assert_rejected("answer,tries\noak,9", "from 1 to 8, got '9'");
    assert_rejected("answer,tries\noak,0", "from 1 to 8, got '0'");
    assert_says("answer,tries,supply\noak,2,1", "ignored: the column tries");
    assert_says("code,tries\nK7QX,2", "ignored: the column tries");
}

TEST(a_character_reference_separates_no_answers)
{
    assert_row("Answer", "Tom &amp; Jerry", "<Tom & Jerry>");
    assert_row("Answer", "l&#039;&#xe9;t&#233;; R&D;x", "<l'été> <R&D> <x>");
    assert_row("Answer", "a&#1;b&#xd800;c&#1114112;d", "<a&#1> <b&#xd800> <c&#1114112> <d>");
    assert_row("Options\tAnswer", "A &amp; B|C\tA &amp; B", "[A & B] [C] <A & B>");
    assert_says("Name,Answer\nBar,Caf&eacute; noir",
                "2? 'Caf&eacute; noir' seems to have an HTML code");
}

TEST(choices_in_one_cell_need_a_separator)
{
    assert_rejected("Options,Answer\na) oak b) elm,b",
                    "separate those in one cell with semicolons");
}

/* --- True or false ---------------------------------------------------------------------------- */

TEST(a_truth_value_becomes_two_choices)
{
    assert_row("Answer", "TRUE", "[True] [False] <True>");
    assert_row("Answer", "faux", "[Vrai] [Faux] <Faux>");
    assert_row("Answer", "true; yes", "<true> <yes>");
    assert_says("Answer\noak\nFALSE", "<oak>\nplace-2 0.0000 0.0000 [True] [False] <False>");
    assert_says("Answer,Supply\nTRUE,1", " <TRUE>\n");
}

TEST(the_choices_of_a_truth_value_do_not_give_it_away)
{
    assert_says("Antwort\nfalsch\nwahr",
                "[Wahr] [Falsch] <Falsch>\nplace-2 0.0000 0.0000 [Wahr] [Falsch] <Wahr>");
    assert_says("Risposta\nfalso\nvero", "[Vero] [Falso] <Falso>");
}

TEST(letters_and_yes_are_truth_values_only_if_there_is_no_other_answer)
{
    assert_says("Answer\nT\nf", "[True] [False] <False>");
    assert_says("Respuesta\nsi\nno", "[Sí] [No] <Sí>");
    assert_says("Answer\nV\nF\nFe", "0.0000 <V>");
    assert_says("Answer\nNo", "0.0000 <No>");
}

/* --- Photo tasks ------------------------------------------------------------------------------ */

TEST(a_photo_task_has_a_mark_or_its_own_text)
{
    assert_read("Name,Photo task\nLeaf,Find a big one",
                "leaf 0.0000 0.0000 \"Find a big one\" photo\n(commas)\n");
    assert_read("Task,Answer,Photo\nPose,,x\nJump,photo,yes\nWho?,Kafka,no",
                "place-1 0.0000 0.0000 \"Pose\" photo\nplace-2 0.0000 0.0000 \"Jump\" photo\n"
                "place-3 0.0000 0.0000 asks Who? <Kafka>\n(commas)\n");
    assert_says("Lat;Lon;Hinweis;Fotoaufgabe;Versuche\n52.5163;13.3777;Am Tor;Winkt;2",
                "52.5163 13.3777 \"Am Tor\nWinkt\" photo in 2 tries\n");
    assert_rejected("Photo task,Answer\nPose,oak", "is a photo task, so it cannot have");
    assert_rejected("Photo task,Code\nPose,K7QX", "is a photo task, so it cannot have");
}

TEST(a_column_of_pictures_marks_no_photo_task)
{
    assert_says("Lat,Lon,Photo\n52.5163,13.3777,gate.jpg",
                "13.3777\n(commas)\nignored: the column Photo");
    assert_row_and("Answer\tPhoto", "oak\tx", "<oak>", "ignored: the column Photo\n");
}

TEST(a_photo_task_and_its_clue_share_the_limit_of_a_hint)
{
    for (size_t more = 0; more <= 1; more++) {
        char *text = repeating("Clue,Photo task\nGo,", "x", HINT_BYTES_MAX - 3 + more, "");
        assert_says(text, more == 0 ? "1 place" : "the photo task has more than 500 bytes");
        free(text);
    }
}
