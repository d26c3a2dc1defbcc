/* The controls of an orienteering course file (CourseData of IOF XML). */
#include <string.h>

#include "node/import/xml_reading.h"

/* Deeper ones are a course's references to the controls. */
#define CONTROL_DEPTH_MAX 3

void iof_start(struct xml_reading *reading, const char *name, const char **attributes)
{
    if (reading->place_depth > 0) {
        if (strcmp(name, "Position") == 0)
            reading->fields.position = position_read_angles(xml_attribute(attributes, "lat"),
                                                            xml_attribute(attributes, "lng"), NULL);
    } else if (strcmp(name, "Course") == 0) {
        reading->places->ignored.counts[IGNORED_ROUTE]++;
    } else if (strcmp(name, "Control") == 0 && reading->depth <= CONTROL_DEPTH_MAX) {
        xml_begin_place(reading);
    }
}

enum status iof_end(struct xml_reading *reading, const char *name)
{
    struct place_fields *fields = &reading->fields;
    if (reading->place_depth == 0)
        return STATUS_OK;
    /* Version 2 calls the control's number its code, but it is no secret. */
    if (reading->depth == reading->place_depth + 1)
        xml_offer(reading, strcmp(name, "ControlCode") == 0 ? "Id" : name);
    if (reading->depth > reading->place_depth)
        return STATUS_OK;
    if (fields->position.state == POSITION_ABSENT)
        fields->position = position_invalid(fault_not_georeferenced());
    return places_take(reading->places, fields);
}
