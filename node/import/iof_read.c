/* The controls of an orienteering course file (CourseData of IOF XML). The courses follow the
 * controls, but give their scores and may say which is a start, so a first pass reads them. */
#include <stdlib.h>
#include <string.h>

#include "node/import/xml_reading.h"

/* Deeper ones are a course's references to the controls. */
#define CONTROL_DEPTH_MAX 3

/* A file with more has too many places anyway. */
#define USED_CONTROLS_MAX ((size_t)2 * TREASURES_MAX)

/* What the courses say about a control. */
struct iof_use {
    char id[QUOTED_BYTES];
    char type[QUOTED_BYTES]; /* "Control" if any course has it as one */
    char score[QUOTED_BYTES], other_score[QUOTED_BYTES];
    bool open; /* it belongs to the current CourseControl, which may have alternatives */
};

struct iof_courses {
    bool in_use;
    char type[QUOTED_BYTES], text[QUOTED_BYTES];
    size_t used; /* of `text` */
    size_t count;
    struct iof_use list[USED_CONTROLS_MAX];
};

static bool is(const char *name, const char *wanted)
{
    return strcmp(name, wanted) == 0;
}

static struct iof_use *find_use(struct iof_courses *courses, const char *id)
{
    for (size_t i = 0; i < courses->count; i++) {
        if (is(courses->list[i].id, id))
            return &courses->list[i];
    }
    return NULL;
}

/* --- Courses ---------------------------------------------------------------------------------- */

static void on_course_start(void *context, const char *name, const char **attributes)
{
    struct iof_courses *courses = context;
    const char *type = xml_attribute(attributes, "type");
    courses->used = 0;
    if (!is(name, "CourseControl"))
        return;
    courses->in_use = true;
    (void)quoted(courses->type, type[0] != '\0' ? type : "Control");
    for (size_t i = 0; i < courses->count; i++)
        courses->list[i].open = false;
}

static void on_course_text(void *context, const char *text, size_t length)
{
    struct iof_courses *courses = context;
    for (size_t i = 0; i < length && courses->used < sizeof courses->text - 1; i++) {
        if (strchr(" \t\n", text[i]) == NULL)
            courses->text[courses->used++] = text[i];
    }
}

/* Ends the text of an id or a score, which has no spaces. */
static const char *end_text(struct iof_courses *courses)
{
    courses->text[utf8_prefix(courses->text, courses->used)] = '\0';
    courses->used = 0;
    return courses->text;
}

static void add_use(struct iof_courses *courses)
{
    struct iof_use *use = find_use(courses, courses->text);
    if (use == NULL && courses->count == USED_CONTROLS_MAX)
        return;
    use = use != NULL ? use : &courses->list[courses->count++];
    memcpy(use->id, courses->text, sizeof use->id);
    if (!is(use->type, "Control"))
        memcpy(use->type, courses->type, sizeof use->type);
    use->open = true;
}

static void on_course_end(void *context, const char *name)
{
    struct iof_courses *courses = context;
    const char *text = end_text(courses);
    courses->in_use &= !is(name, "CourseControl");
    if (courses->in_use && is(name, "Control"))
        add_use(courses);
    for (size_t i = 0; courses->in_use && is(name, "Score") && i < courses->count; i++) {
        struct iof_use *use = &courses->list[i];
        if (use->open && text[0] != '\0' && !is(use->score, text))
            memcpy(use->score[0] == '\0' ? use->score : use->other_score, text, QUOTED_BYTES);
    }
}

/* The second pass reports a damaged file. */
static enum status read_courses(struct xml_reading *reading)
{
    static const struct xml_handlers handlers = {on_course_start, on_course_text, on_course_end};
    struct xml_parser parser = {.encoding = "UTF-8", .interrupt = &reading->places->interrupt};
    reading->iof.courses = calloc(1, sizeof *reading->iof.courses);
    if (reading->iof.courses == NULL)
        return STATUS_NO_MEMORY;
    (void)xml_parse(&parser, &handlers, reading->iof.courses, reading->source, reading->size);
    reading->iof.courses->used = 0;
    return parser.status == STATUS_INVALID ? STATUS_OK : parser.status;
}

/* --- Controls --------------------------------------------------------------------------------- */

void iof_start(struct xml_reading *reading, const char *name, const char **attributes)
{
    if (reading->place_depth > 0) {
        if (is(name, "Position"))
            reading->fields.position = position_read_angles(xml_attribute(attributes, "lat"),
                                                            xml_attribute(attributes, "lng"), NULL);
    } else if (is(name, "Course")) {
        reading->places->ignored.counts[IGNORED_ROUTE]++;
    } else if (is(name, "Control") && reading->depth <= CONTROL_DEPTH_MAX) {
        xml_begin_place(reading);
        reading->iof.use = NULL;
        (void)quoted(reading->iof.type, xml_attribute(attributes, "type"));
    }
}

static enum status take_control(struct xml_reading *reading)
{
    struct place_fields *fields = &reading->fields;
    struct hunt_faults *notes = &reading->places->notes;
    const struct iof_use *use = reading->iof.use;
    const char *name = fields->texts[PLACE_FIELD_NAME].text;
    const char *type = use != NULL && reading->iof.type[0] == '\0' ? use->type : reading->iof.type;
    if (type[0] != '\0' && !is(type, "Control")) {
        places_report(notes, fields->line, name, fault_control_skipped(type));
        return STATUS_OK;
    }
    if (use != NULL && use->score[0] != '\0') {
        const struct heading points = heading_read("points");
        fields_offer(fields, &points, use->score, CELL_NUMBER);
    }
    if (use != NULL && use->other_score[0] != '\0')
        places_report(notes, fields->line, name,
                      fault_several_scores(use->score, use->other_score));
    if (fields->position.state == POSITION_ABSENT)
        fields->position = position_invalid(fault_not_georeferenced());
    return places_add(reading->places, fields);
}

enum status iof_end(struct xml_reading *reading, const char *name)
{
    struct iof_state *iof = &reading->iof;
    if (reading->place_depth == 0)
        return STATUS_OK;
    const enum status status = iof->courses == NULL ? read_courses(reading) : STATUS_OK;
    if (status != STATUS_OK)
        return status;
    if (reading->depth == reading->place_depth + 1 && is(name, "Id")) {
        on_course_text(iof->courses, reading->text, strlen(reading->text));
        iof->use = find_use(iof->courses, end_text(iof->courses));
    }
    /* Version 2 calls the control's number its code, but it is no secret. */
    if (reading->depth == reading->place_depth + 1)
        xml_offer(reading, is(name, "ControlCode") ? "Id" : name);
    return reading->depth > reading->place_depth ? STATUS_OK : take_control(reading);
}
