/* A place that is found by sending a photo. Its cell is a mark, or else the text of the task. */
#include <stdio.h>
#include <string.h>

#include "node/import/labels.h"
#include "node/import/place_reading.h"

/* Returns the task that the cell gives, which is empty for a mark; or NULL if it is no photo task.
 */
static const char *read_task(const struct field_text *raw)
{
    const enum mark_meaning mark = labels_read_mark(raw->text);
    if (mark == MARK_RIGHT || labels_is_photo(raw->text))
        return "";
    return mark == MARK_WRONG || raw->heading.kinds || !fields_is_given(raw->text) ? NULL
                                                                                   : raw->text;
}

/* The pages show a photo task's hint as its task. Returns false after reporting an error. */
static bool add_to_hint(struct place_reading *reading, const char *text)
{
    char *hint = reading->place.hint;
    size_t used = strlen(hint);
    if (text[0] == '\0')
        return true;
    if (used + (used > 0) + strlen(text) > HINT_BYTES_MAX) {
        place_reject(reading, fault_text_too_long("photo task", HINT_BYTES_MAX));
        return false;
    }
    if (used > 0)
        hint[used++] = '\n';
    place_copy_clean(hint + used, sizeof reading->place.hint - used, text, "\n\t");
    return true;
}

void place_read_photo(struct place_reading *reading)
{
    struct import_place *place = &reading->place;
    const struct field_text *raw = &reading->fields->texts[PLACE_FIELD_PHOTO];
    const char *task = read_task(raw);
    const bool says_photo =
        place->answer_count == 1 && place->choice_count == 0 && labels_is_photo(place->answers[0]);
    const bool conflict =
        (place->answer_count > 0 && !says_photo) || code_given(&place->code) || place->supply > 0;
    if (task == NULL || place_omits(reading, raw)) {
        if (says_photo)
            place_warn(reading, fault_photo_answer(place->answers[0]));
    } else if (conflict && raw->heading.certainty == HEADING_WEAK) {
        ignored_add_name(&reading->places->ignored, raw->heading.text);
    } else if (conflict) {
        place_reject(reading, fault_photo_conflict());
    } else if (add_to_hint(reading, place->question) && add_to_hint(reading, task)) {
        place->photo = true;
        place->answer_count = 0;
        place->question[0] = '\0';
    }
}
