/* node/import/vocabulary.h -- The words that the importer knows, in many languages. Every function
 * takes one word as words_split() writes it. No I/O. */
#ifndef CAIRN_NODE_IMPORT_VOCABULARY_H
#define CAIRN_NODE_IMPORT_VOCABULARY_H

#include <stdint.h>

enum term {
    TERM_UNKNOWN,
    TERM_FILLER, /* does not change a heading's meaning */
    TERM_NAME,
    TERM_PLACE, /* heads names or positions */
    TERM_RADIUS,
    TERM_POINTS,
    TERM_SUPPLY,
    TERM_CODE,
    TERM_HINT,
    TERM_QUESTION,
    TERM_ANSWERS,
    TERM_NOTE,
    TERM_LATITUDE,
    TERM_LONGITUDE,
    TERM_X,
    TERM_Y,
    TERM_EASTING,
    TERM_NORTHING,
    TERM_LAT_LON,
    TERM_LON_LAT,
    TERM_COORDINATES,
    TERM_GEOMETRY,
    TERM_LINK,
    TERM_HEMISPHERE,
    TERM_DEGREES,
    TERM_MINUTES,
    TERM_SECONDS,
    TERM_CRS,
    TERM_NOT_DEGREES, /* a projection, an old datum, or another angular unit */
    TERM_COUNT,
};

struct meaning {
    enum term term;
    unsigned rank; /* of two words for the same field, the lower wins */
    bool weak;     /* it has other common meanings, as Breite (width) has */
    bool counts;   /* it has this meaning only above whole numbers, as Score has */
    bool tip;      /* beside another word for a hint, it is the one that players ask for */
    char letter_o; /* 'E' or 'W' if the word's language tells what the compass letter O means */
    bool s_north;  /* in the word's language, S may stand for north */
};

struct meaning vocabulary_find(const char *word);

/* The meanings of words in the headings of a quiz. */
enum quiz_word {
    QUIZ_UNKNOWN,
    QUIZ_FILLER,
    QUIZ_QUESTION,
    QUIZ_ANSWER,
    QUIZ_SOLUTION,
    QUIZ_CORRECT,
    QUIZ_ACCEPTED,
    QUIZ_ALTERNATIVE, /* another answer in English, but a choice in Portuguese and Swedish */
    QUIZ_WRONG,
    QUIZ_CHOICE,
    QUIZ_TOLERANCE,
    QUIZ_HINT, /* a tip only with a number */
    QUIZ_TIP,
    QUIZ_COST,
    QUIZ_AFTER,
    QUIZ_TRIES,
    QUIZ_AMOUNT,
    QUIZ_TASK,
    QUIZ_PHOTO,
    QUIZ_PHOTO_TASK,
};

enum quiz_word vocabulary_quiz(const char *word);

/* The rank of a heading such as "Place name": below any word for a name, and above "ID". */
unsigned vocabulary_compound_rank(void);

/* A compass letter whose meaning depends on the language. */
#define COMPASS_AMBIGUOUS '?'

/* Returns N, S, E, W, O (Ost or ouest), COMPASS_AMBIGUOUS, or 0 for any other word. */
char vocabulary_compass(const char *word);

/* Returns the length of a unit in micrometres, or 0 for any other word. */
uint32_t vocabulary_unit_um(const char *word);

enum aggregate {
    AGGREGATE_NONE,
    AGGREGATE_SUM,
    AGGREGATE_MEAN,
};

/* Recognises the label of a spreadsheet's summary row, such as "total" or "average". */
enum aggregate vocabulary_aggregate(const char *word);

/* Returns true for the EPSG code of degrees on WGS 84, or on a datum within 2 m of it. */
bool vocabulary_is_wgs84(const char *word);

#endif
