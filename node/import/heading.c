#include "node/import/heading.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "node/import/vocabulary.h"
#include "node/import/words.h"

/* The words of a heading, by meaning. */
struct heading_scan {
    struct meaning terms[TERM_COUNT]; /* the last of each; `term` is TERM_UNKNOWN if absent */
    unsigned names;                   /* words for a name or a place */
    unsigned name_rank;               /* the worst of theirs */
    unsigned numbers;
    bool unknown;
    bool long_number; /* of several digits, and not a code for WGS 84 */
    char compass[2 * WORDS_MAX + 1];
    enum axis first_word, first_symbol, first_letter; /* lat or lon; x or y; N or E */
    char letter_o;
    uint32_t unit_um;
};

static bool has(const struct heading_scan *scan, enum term term)
{
    return scan->terms[term].term != TERM_UNKNOWN;
}

static bool has_letter(const struct heading_scan *scan, const char *letters)
{
    return strpbrk(scan->compass, letters) != NULL;
}

static void keep_first(enum axis *first, enum axis axis)
{
    if (*first == AXIS_UNKNOWN)
        *first = axis;
}

static void scan_meaning(struct heading_scan *scan, const struct meaning *meaning)
{
    const enum term term = meaning->term;
    /* "GPS" and "Position" do not weaken "Location". */
    if (term != TERM_PLACE || !meaning->weak || !has(scan, term))
        scan->terms[term] = *meaning;
    if (term == TERM_NAME || (term == TERM_PLACE && !meaning->weak)) {
        scan->names++;
        scan->name_rank = meaning->rank > scan->name_rank ? meaning->rank : scan->name_rank;
    }
    if (term == TERM_LATITUDE || term == TERM_LAT_LON)
        keep_first(&scan->first_word, AXIS_LATITUDE);
    if (term == TERM_LONGITUDE || term == TERM_LON_LAT)
        keep_first(&scan->first_word, AXIS_LONGITUDE);
    if (term == TERM_Y || term == TERM_NORTHING)
        keep_first(&scan->first_symbol, AXIS_LATITUDE);
    if (term == TERM_X || term == TERM_EASTING)
        keep_first(&scan->first_symbol, AXIS_LONGITUDE);
    if (meaning->letter_o != '\0')
        scan->letter_o = meaning->letter_o;
}

static void scan_word(struct heading_scan *scan, const char *word)
{
    const struct meaning meaning = vocabulary_find(word);
    const char letter = vocabulary_compass(word);
    const uint32_t unit_um = vocabulary_unit_um(word);
    if (letter != '\0') {
        scan->compass[strlen(scan->compass)] = letter;
        keep_first(&scan->first_letter, angle_axis(letter));
        /* "Ost/West" and "Est/Ouest" spell out their O. */
        if (word[0] == 'o' && (letter == 'E' || letter == 'W'))
            scan->letter_o = letter;
    }
    if (unit_um > 0)
        scan->unit_um = unit_um;
    if (meaning.term != TERM_UNKNOWN) {
        scan_meaning(scan, &meaning);
    } else if (word[0] >= '0' && word[0] <= '9') {
        scan->numbers++;
        scan->long_number |= strlen(word) > 1 && !vocabulary_is_wgs84(word);
    } else if (letter == '\0' && unit_um == 0) {
        scan->unknown = true;
    }
}

/* Splits "NS" and "EW" into their letters. */
static bool scan_letter_pair(struct heading_scan *scan, const char *word)
{
    static const char *const pairs[] = {"ns", "sn", "ew", "we", "ow", "eo"};
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        if (strcmp(word, pairs[i]) == 0) {
            scan_word(scan, (const char[]){word[0], '\0'});
            scan_word(scan, word + 1);
            return true;
        }
    }
    return false;
}

static bool is_wgs84_name(const char *word, const char *year)
{
    if (strcmp(word, "etrs") == 0)
        return strcmp(year, "89") == 0;
    return (strcmp(word, "wgs") == 0 || strcmp(word, "crs") == 0) &&
           (strcmp(year, "84") == 0 || strcmp(year, "1984") == 0);
}

static struct heading_scan scan_text(const char *text, bool camel_case)
{
    struct heading_scan scan = {0};
    struct words words;
    scan.unknown = !words_split(&words, text, camel_case);
    for (unsigned i = 0; i < words.count; i++) {
        const bool year = i > 0 && is_wgs84_name(words.list[i - 1], words.list[i]);
        if (!year && !scan_letter_pair(&scan, words.list[i]))
            scan_word(&scan, words.list[i]);
    }
    return scan;
}

/* --- Hemispheres ------------------------------------------------------------------------------ */

/* Both letters of an axis, as in "Longitude E/W", leave the hemisphere to the cells, unless a sign
 * suggests a convention of its own, as in "Longitude (W+/E-)". */
static char pick_letter(const struct heading_scan *scan, const char *letters, const char *text)
{
    const char *first = strpbrk(scan->compass, letters);
    if (first == NULL)
        return has_letter(scan, "?") ? COMPASS_AMBIGUOUS : '\0';
    for (const char *at = first; at != NULL; at = strpbrk(at + 1, letters)) {
        if (*at != *first)
            return strchr(text, '+') != NULL ? COMPASS_AMBIGUOUS : '\0';
    }
    return *first;
}

static void read_letters(struct heading *heading, const struct heading_scan *scan, const char *text)
{
    heading->letters[0] = pick_letter(scan, "NS", text);
    heading->letters[1] = pick_letter(scan, "EWO", text);
    heading->letter_o = scan->letter_o;
    if (has_letter(scan, "O") && has_letter(scan, "E") != has_letter(scan, "W"))
        heading->letter_o = has_letter(scan, "E") ? 'W' : 'E';
    if (heading->letters[0] != 'S')
        return;
    /* "(s)" is also a plural, or seconds. */
    const bool suffix = strstr(text, "(s)") != NULL;
    if (suffix && !has(scan, TERM_LATITUDE))
        heading->letters[0] = '\0';
    else if (suffix || scan->terms[TERM_LATITUDE].s_north)
        heading->letters[0] = COMPASS_AMBIGUOUS;
}

/* --- Fields ----------------------------------------------------------------------------------- */

/* Returns the axis that the heading names first, and whether it names both. */
static enum axis find_axis(const struct heading_scan *scan, bool *ret_both)
{
    if (scan->first_word != AXIS_UNKNOWN) {
        *ret_both = has(scan, TERM_LAT_LON) || has(scan, TERM_LON_LAT) ||
                    (has(scan, TERM_LATITUDE) && has(scan, TERM_LONGITUDE));
        return scan->first_word;
    }
    if (scan->first_symbol != AXIS_UNKNOWN) {
        *ret_both = (has(scan, TERM_X) || has(scan, TERM_EASTING)) &&
                    (has(scan, TERM_Y) || has(scan, TERM_NORTHING));
        return scan->first_symbol;
    }
    *ret_both = has_letter(scan, "NS") && has_letter(scan, "EWO");
    return scan->first_letter;
}

static void read_coordinate(struct heading *heading, const struct heading_scan *scan)
{
    const bool latitude = heading->axis == AXIS_LATITUDE;
    /* "Latitude (W)" contradicts itself. */
    if (has_letter(scan, latitude ? "W" : "S"))
        return;
    heading->field = latitude ? PLACE_FIELD_LATITUDE : PLACE_FIELD_LONGITUDE;
    if (!has(scan, TERM_DEGREES))
        heading->part = has(scan, TERM_SECONDS) ? 2 : has(scan, TERM_MINUTES) ? 1 : 0;
    heading->letters[latitude ? 1 : 0] = '\0';
    if (scan->first_word == AXIS_UNKNOWN)
        heading->certainty = HEADING_AXIS;
    else if (scan->terms[latitude ? TERM_LATITUDE : TERM_LONGITUDE].weak &&
             !has(scan, TERM_DEGREES) && strstr(heading->text, "°") == NULL)
        heading->certainty = HEADING_WEAK;
}

/* Returns false if the heading names none of the fields from the radius to the note. */
static bool read_value_field(struct heading *heading, const struct heading_scan *scan)
{
    static const enum place_field fields[TERM_COUNT] = {
        [TERM_RADIUS] = PLACE_FIELD_RADIUS,   [TERM_POINTS] = PLACE_FIELD_POINTS,
        [TERM_SUPPLY] = PLACE_FIELD_SUPPLY,   [TERM_CODE] = PLACE_FIELD_CODE,
        [TERM_HINT] = PLACE_FIELD_HINT,       [TERM_QUESTION] = PLACE_FIELD_QUESTION,
        [TERM_ANSWERS] = PLACE_FIELD_ANSWERS, [TERM_NOTE] = PLACE_FIELD_NOTE};
    unsigned count = 0;
    for (enum term term = TERM_RADIUS; term <= TERM_NOTE; term++) {
        if (!has(scan, term))
            continue;
        /* A "Station code" is more often a reference than a secret. */
        const bool compound = scan->names > 0;
        heading->field = fields[term];
        heading->rank = scan->terms[term].rank * (compound ? 2 : 1);
        heading->certainty = scan->terms[term].weak || compound ? HEADING_WEAK : HEADING_SURE;
        heading->counts = scan->terms[term].counts;
        heading->tip = scan->terms[term].tip;
        count++;
    }
    /* "Question no." is a reference too. */
    const bool asks = has(scan, TERM_QUESTION) || has(scan, TERM_ANSWERS);
    if (count > 1 || (asks && scan->names > 0) || scan->numbers > 0 ||
        scan->first_word != AXIS_UNKNOWN || has(scan, TERM_NOT_DEGREES) ||
        has(scan, TERM_MINUTES) || has(scan, TERM_SECONDS) || has(scan, TERM_HEMISPHERE) ||
        has(scan, TERM_COORDINATES) || has(scan, TERM_CRS))
        heading->field = PLACE_FIELD_NONE;
    return count > 0;
}

static void read_name(struct heading *heading, const struct heading_scan *scan)
{
    const unsigned compound = vocabulary_compound_rank();
    if (scan->names == 0 && !has(scan, TERM_PLACE))
        return;
    if (scan->numbers == 0)
        heading->rank = scan->names > 1 && scan->name_rank < compound ? compound : scan->name_rank;
    if (!has(scan, TERM_NAME)) {
        heading->field = PLACE_FIELD_POSITION;
        heading->certainty = HEADING_WEAK;
    } else if (scan->numbers == 0) {
        heading->field = PLACE_FIELD_NAME;
    }
}

static void read_field(struct heading *heading, const struct heading_scan *scan, bool both)
{
    const bool named_axis = scan->first_word != AXIS_UNKNOWN || scan->first_symbol != AXIS_UNKNOWN;
    const bool pair = has(scan, TERM_COORDINATES) || has(scan, TERM_GEOMETRY);
    /* A lone letter after another word, as in "Location(s)", names no axis. */
    const bool letter_axis = heading->axis != AXIS_UNKNOWN && scan->names == 0 &&
                             !has(scan, TERM_PLACE) && (!pair || !has_letter(scan, "S"));
    if (has(scan, TERM_LINK) && !named_axis && !pair) {
        heading->field = PLACE_FIELD_LINK;
    } else if (read_value_field(heading, scan)) {
        return;
    } else if (has(scan, TERM_HEMISPHERE)) {
        heading->field = PLACE_FIELD_HEMISPHERE;
        if (scan->terms[TERM_HEMISPHERE].weak && !named_axis)
            heading->certainty = HEADING_WEAK;
    } else if (!both && (named_axis || letter_axis)) {
        read_coordinate(heading, scan);
    } else if (both || pair || has(scan, TERM_NOT_DEGREES)) {
        heading->field = PLACE_FIELD_POSITION;
        /* Compass words alone may as well be a name: "North West". */
        if (both && !named_axis && !pair)
            heading->certainty = HEADING_WEAK;
    } else if (has(scan, TERM_CRS)) {
        heading->field = PLACE_FIELD_CRS;
    } else {
        read_name(heading, scan);
    }
}

/* Numbers belong to a heading as in "Lat 2", "UTM 32" and "EPSG:3857". Otherwise the text is data,
 * such as "N 52" or "lat 5.2". */
static bool has_stray_number(const struct heading_scan *scan)
{
    if (has(scan, TERM_NOT_DEGREES) || has(scan, TERM_CRS))
        return scan->numbers > 2;
    return scan->long_number || scan->numbers > 1 ||
           (scan->numbers > 0 && scan->compass[0] != '\0');
}

static struct heading read_words(const char *text)
{
    struct heading heading = {0};
    struct heading_scan scan = scan_text(text, false);
    bool both = false;
    if (scan.unknown)
        scan = scan_text(text, true);
    (void)quoted(heading.text, text);
    read_letters(&heading, &scan, text);
    heading.axis = find_axis(&scan, &both);
    heading.unit_um = scan.unit_um;
    heading.cartesian = scan.first_word == AXIS_UNKNOWN && scan.first_symbol != AXIS_UNKNOWN;
    heading.partial = scan.unknown && scan.first_word != AXIS_UNKNOWN && !both;
    heading.order_needed = has(&scan, TERM_GEOMETRY);
    heading.not_degrees = scan.unit_um > 0 || has(&scan, TERM_NOT_DEGREES) ||
                          (scan.long_number && has(&scan, TERM_CRS)) || has(&scan, TERM_EASTING) ||
                          has(&scan, TERM_NORTHING);
    if (!scan.unknown && !has_stray_number(&scan))
        read_field(&heading, &scan, both);
    const bool one_axis = heading.field == PLACE_FIELD_LATITUDE ||
                          heading.field == PLACE_FIELD_LONGITUDE ||
                          heading.field == PLACE_FIELD_HEMISPHERE;
    if (!one_axis && !both) {
        heading.axis = AXIS_UNKNOWN;
        heading.cartesian = false;
    }
    if (heading.field == PLACE_FIELD_NONE || heading.field == PLACE_FIELD_ANSWERS)
        (void)heading_read_quiz(&heading, text);
    return heading;
}

/* "Question #" is "Question no.", but "Answer #2" is "Answer 2", and "#name" is "name". */
struct heading heading_read(const char *text)
{
    char spelt[2 * QUOTED_BYTES];
    struct heading heading = read_words(text);
    const char *sign = strrchr(text, '#');
    if (sign == NULL || sign == text || strlen(text) >= QUOTED_BYTES ||
        isalnum((unsigned char)sign[1 + strspn(sign + 1, " ")]))
        return heading;
    /* Beside choices, the number of an answer is the key. */
    if (heading.field == PLACE_FIELD_ANSWERS) {
        heading.role = heading.role == ANSWERS_PLAIN ? ANSWERS_MARK : heading.role;
        return heading;
    }
    (void)snprintf(spelt, sizeof spelt, "%.*s no %s", (int)(sign - text), text, sign + 1);
    heading = read_words(spelt);
    (void)quoted(heading.text, text);
    return heading;
}

bool heading_names_wgs84(const char *text)
{
    struct words words;
    if (!words_split(&words, text, false) || words.count == 0)
        return false;
    const char *last = words.list[words.count - 1];
    const char *before = words.count > 1 ? words.list[words.count - 2] : "";
    return vocabulary_is_wgs84(last) || is_wgs84_name(before, last);
}

bool heading_is_angle(const struct heading *heading)
{
    return heading->field == PLACE_FIELD_LATITUDE || heading->field == PLACE_FIELD_LONGITUDE;
}
