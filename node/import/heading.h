/* node/import/heading.h -- Parser of an imported file's column, property and element names. A
 * heading with an unknown word names no field, because that word could change its meaning. */
#ifndef CAIRN_NODE_IMPORT_HEADING_H
#define CAIRN_NODE_IMPORT_HEADING_H

#include <stdint.h>

#include "node/hunts/hunt_file_section.h"
#include "node/import/angle.h"

enum place_field {
    PLACE_FIELD_NONE,
    PLACE_FIELD_NAME,
    PLACE_FIELD_RADIUS,
    PLACE_FIELD_POINTS,
    PLACE_FIELD_SUPPLY,
    PLACE_FIELD_CODE,
    PLACE_FIELD_HINT,
    PLACE_FIELD_QUESTION,
    PLACE_FIELD_TOLERANCE,
    PLACE_FIELD_AFTER,
    PLACE_FIELD_TRIES,
    PLACE_FIELD_PHOTO, /* a mark for a photo task, or its text */
    PLACE_FIELD_NOTE,  /* for organisers; never shown to players */
    PLACE_FIELD_ANSWERS,
    PLACE_FIELD_CHOICE,
    PLACE_FIELD_WRONG_ANSWER,
    PLACE_FIELD_MARK, /* says whether a choice is right */
    PLACE_FIELD_TIP,
    PLACE_FIELD_TIP_COST,
    PLACE_FIELD_LATITUDE,
    PLACE_FIELD_LONGITUDE,
    PLACE_FIELD_POSITION, /* both coordinates, in any notation */
    PLACE_FIELD_LINK,     /* a position only if nothing else gives one */
    PLACE_FIELD_HEMISPHERE,
    PLACE_FIELD_CRS,
};

/* The fields below these are kept as text (fields.h), and have only one text each. */
#define PLACE_TEXT_FIELDS   PLACE_FIELD_LATITUDE
#define PLACE_SINGLE_FIELDS PLACE_FIELD_ANSWERS

enum answers_role {
    ANSWERS_PLAIN,    /* "Answer" */
    ANSWERS_NUMBERED, /* "Answer 2": accepted too, or else a choice */
    ANSWERS_CORRECT,  /* "Correct answer" */
    ANSWERS_SOLUTION, /* beside a plain answer, it is an explanation */
    ANSWERS_MARK,     /* "Correct": an answer only beside choices */
    ANSWERS_FURTHER,  /* "Alternative answer", "Accepted answers" */
    ANSWERS_ROLES,
};

enum heading_certainty {
    HEADING_SURE,
    HEADING_WEAK, /* the cells must confirm it: Breite is also a width, and Location a name */
    HEADING_AXIS, /* X, Y, North, East: degrees, or the axes of a plan or a projection */
};

struct heading {
    char text[QUOTED_BYTES]; /* for messages */
    enum place_field field;
    enum heading_certainty certainty;
    unsigned rank;    /* the lower wins a text field; in a position, non-zero if it can be a name */
    unsigned part;    /* of an angle: 0 for degrees, 1 for minutes, 2 for seconds */
    enum axis axis;   /* the one that it names first, or AXIS_UNKNOWN */
    char letters[2];  /* its hemispheres by axis: N, S, E, W, O, COMPASS_AMBIGUOUS or 0 */
    char letter_o;    /* 'E' or 'W' if it tells what O means */
    uint32_t unit_um; /* its unit of length, or 0 */
    bool not_degrees; /* it names a unit of length or another coordinate system */
    bool partial;     /* it names one axis, but has an unknown word too */
    bool cartesian;   /* it says X or Y */
    bool counts;      /* see struct meaning */
    bool tip;         /* likewise */
    bool kinds;       /* its cells name the kind of each station, such as "Photo" or "Question" */
    bool order_needed; /* such columns hold bare pairs in either order */

    enum answers_role role;
    unsigned ordinal; /* 2 for "Tip 2" and "Option B"; 0 if it has none */
    bool lettered;
    bool counted;      /* the ordinal comes from the order of the columns */
    bool assigned;     /* the organiser has chosen the field */
    bool spare_choice; /* an answer that is a choice in rows without other choices */
};

struct heading heading_read(const char *text);

/* The part of heading_read() for the columns of a quiz. Returns false for any other heading. */
bool heading_read_quiz(struct heading *ret_heading, const char *text);

/* Returns true for a latitude or a longitude. */
bool heading_is_angle(const struct heading *heading);

/* Returns true if the text names WGS 84 or an equivalent, as "EPSG:4326" and "CRS84" do. */
bool heading_names_wgs84(const char *text);

#endif
