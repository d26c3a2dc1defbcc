#include "node/import/position.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/definition.h"
#include "node/hunts/hunt_file_section.h"
#include "node/import/plain.h"
#include "node/import/vocabulary.h"

static const char *const axis_names[] = {"latitude", "longitude"};
static const struct position_context no_context;

struct position position_invalid(struct hunt_fault problem)
{
    return (struct position){.state = POSITION_INVALID, .recognised = true, .problem = problem};
}

/* --- Hemispheres ------------------------------------------------------------------------------ */

static bool is_negative(char letter)
{
    return letter == 'S' || letter == 'W';
}

static bool is_ambiguous(char letter)
{
    return letter == 'O' || letter == COMPASS_AMBIGUOUS;
}

static char resolve(char letter, const struct position_context *context)
{
    return letter == 'O' && context->letter_o != '\0' ? context->letter_o : letter;
}

/* Returns why the hemisphere is uncertain, or NULL. The heading matters only for an angle without
 * a letter in its own cell or in a column. */
static const char *find_conflict(char sign, char own, char column, char heading)
{
    const bool stated = own != '\0' || sign != '\0';
    if (column == HEMISPHERE_MISSING || column == HEMISPHERE_UNSURE) {
        if (!stated)
            return column == HEMISPHERE_MISSING
                       ? "has an empty hemisphere column: enter N, S, E or W"
                       : "is next to a column that may be its hemisphere: name that column N/S or "
                         "E/W, or else delete it";
        column = '\0';
    }
    if (own == 'O' || column == 'O')
        return "has an O, which means east or west depending on the language: use E or W";
    if (is_ambiguous(own) || is_ambiguous(column))
        return "has a compass letter whose meaning depends on the language: use N, S, E or W";
    if (own != '\0' && sign == '-')
        return "has both a minus sign and a compass letter: remove one of them";
    if (column != '\0' &&
        (own != '\0' ? own != column : sign != '\0' && (sign == '-') != is_negative(column)))
        return "contradicts its hemisphere column: correct one of them";
    if (own != '\0' || column != '\0')
        return NULL;
    if (heading == 'O')
        return "has an O in its heading, which means east or west depending on the language: use E "
               "or W there";
    if (heading == COMPASS_AMBIGUOUS)
        return "has a heading that leaves its hemisphere unclear: use just one of N, S, E and W "
               "there";
    if (sign != '\0' && is_negative(heading))
        return "has a sign, but its heading says south or west: remove the signs, or the "
               "hemisphere from the heading";
    return NULL;
}

/* Gives the angle its sign. Returns why that is impossible, or NULL. */
static const char *apply_hemisphere(struct angle *angle, unsigned axis,
                                    const struct position_context *context)
{
    const char own = resolve(angle->letter, context);
    const char column = resolve(context->column[axis], context);
    const char heading = resolve(context->heading[axis], context);
    const char *conflict = find_conflict(angle->sign, own, column, heading);
    const char letter = own != '\0' ? own : angle_axis(column) != AXIS_UNKNOWN ? column : heading;
    if (conflict == NULL && is_negative(letter))
        angle->value = -abs(angle->value);
    return conflict;
}

/* --- Angles ----------------------------------------------------------------------------------- */

static struct position at_zero(void)
{
    struct position position = position_invalid(fault_no_position__zero());
    position.zero = true;
    return position;
}

/* `written` is in the order of the text, which is latitude first unless `reversed`. */
static struct position combine(const struct angle written[2], bool reversed,
                               const struct position_context *context)
{
    if (written[0].axis != AXIS_UNKNOWN && written[0].axis == written[1].axis)
        return position_invalid(
            fault_unclear_hemisphere__axis(axis_names[written[0].axis == AXIS_LONGITUDE]));
    if (written[0].axis != AXIS_UNKNOWN || written[1].axis != AXIS_UNKNOWN)
        reversed = written[0].axis == AXIS_LONGITUDE || written[1].axis == AXIS_LATITUDE;
    struct angle angles[2] = {written[reversed ? 1 : 0], written[reversed ? 0 : 1]};
    for (unsigned i = 0; i < 2; i++) {
        const char *conflict = apply_hemisphere(&angles[i], i, context);
        if (conflict != NULL)
            return position_invalid(fault_unclear_hemisphere(axis_names[i], conflict));
    }
    if (abs(angles[0].value) > LATITUDE_MAX)
        return position_invalid(abs(angles[1].value) <= LATITUDE_MAX
                                    ? fault_swapped__certain()
                                    : fault_invalid_position__pole());
    if (angles[0].value == 0 && angles[1].value == 0)
        return at_zero();
    return (struct position){
        .state = POSITION_FOUND,
        .latitude = angles[0].value,
        .longitude = angles[1].value,
        .decimals =
            angles[0].decimals > angles[1].decimals ? angles[0].decimals : angles[1].decimals,
        .comma = angles[0].comma || angles[1].comma,
        .recognised = true,
    };
}

static struct position projected(const char *text)
{
    char shown[QUOTED_BYTES];
    struct position position = position_invalid(fault_projected(quoted(shown, text)));
    position.too_large = true;
    return position;
}

struct position position_read_angles(const char *latitude, const char *longitude,
                                     const struct position_context *context)
{
    const char *const texts[] = {latitude, longitude};
    struct angle angles[2];
    char shown[QUOTED_BYTES];
    if (plain_is_blank(latitude) && plain_is_blank(longitude))
        return (struct position){0};
    for (unsigned i = 0; i < 2; i++) {
        if (plain_is_blank(texts[i]))
            return position_invalid(fault_no_position__axis(axis_names[i]));
        const enum status status = angle_read(texts[i], &angles[i]);
        if (status == STATUS_TOO_LARGE)
            return projected(texts[i]);
        if (status != STATUS_OK)
            return position_invalid(
                fault_invalid_position__axis(axis_names[i], quoted(shown, texts[i])));
    }
    return combine(angles, false, context != NULL ? context : &no_context);
}

/* --- Pairs ------------------------------------------------------------------------------------ */

/* Detects a UTM or MGRS reference, such as "33U 389918 5819699". */
static bool is_grid_reference(const char *plain)
{
    const size_t zone = strspn(plain, "0123456789");
    const char *band = plain + zone + (plain[zone] == ' ');
    unsigned digits = 0;
    if (zone < 1 || zone > 2 || *band < 'C' || *band > 'X')
        return false;
    for (; *band != '\0'; band++) {
        if (*band >= 'a' && *band <= 'z' && *band != 'm')
            return false;
        digits += *band >= '0' && *band <= '9';
    }
    return digits >= 8;
}

/* Detects two numbers with the decimals or the degree sign of a coordinate. */
static bool resembles_pair(const char *plain)
{
    unsigned count = 0;
    for (const char *at = plain; *at != '\0'; at++) {
        if (*at < '0' || *at > '9')
            continue;
        count += at[1] == PLAIN_DEGREE ||
                 ((at[1] == '.' || at[1] == ',') && strspn(at + 2, "0123456789") >= 3);
    }
    return count >= 2;
}

static struct position explain_pair(const char *text, const char *plain, enum status status)
{
    char shown[QUOTED_BYTES];
    if (is_grid_reference(plain))
        return position_invalid(fault_projected__grid(quoted(shown, text)));
    if (status == STATUS_TOO_LARGE)
        return projected(text);
    struct angle lone;
    if (angle_read(text, &lone) == STATUS_OK && lone.decimals >= 3)
        return position_invalid(fault_invalid_position__half(quoted(shown, text)));
    const bool resembles = resembles_pair(plain);
    struct position position =
        position_invalid(resembles ? fault_invalid_position(quoted(shown, text))
                                   : fault_address(quoted(shown, text)));
    position.recognised = resembles;
    return position;
}

struct position position_read_pair(const char *text, const struct position_context *context)
{
    char plain[PLAIN_BYTES];
    char shown[QUOTED_BYTES];
    struct angle angles[2];
    context = context != NULL ? context : &no_context;
    if (plain_text(plain, text) && plain[0] == '\0')
        return (struct position){0};
    const enum status status = angle_read_pair(text, angles);
    if (status != STATUS_OK)
        return explain_pair(text, plain, status);
    /* GeoJSON writes [longitude, latitude], and most map libraries the reverse. */
    if ((context->order_needed || plain[0] == '[') && context->first == AXIS_UNKNOWN &&
        angles[0].axis == AXIS_UNKNOWN && angles[1].axis == AXIS_UNKNOWN)
        return position_invalid(fault_unclear_order(quoted(shown, text)));
    struct position position = combine(angles, context->first == AXIS_LONGITUDE, context);
    /* "3/12" is more likely a floor and a room. */
    position.recognised = angles[0].decimals > 0 || angles[1].decimals > 0;
    return position;
}

struct position position_read_numbers(const char *text, const char *separators, enum axis first)
{
    char numbers[2][PLAIN_BYTES];
    for (unsigned i = 0; i < 2; i++) {
        text += strspn(text, " ");
        const size_t length = strspn(text, "+-0123456789.eE");
        if (strcspn(text, "0123456789") >= length || length >= PLAIN_BYTES)
            return (struct position){0};
        memcpy(numbers[i], text, length);
        numbers[i][length] = '\0';
        text += length;
        if (i == 0 && (*text == '\0' || strchr(separators, *text++) == NULL))
            return (struct position){0};
    }
    const bool reversed = first == AXIS_LONGITUDE;
    return position_read_angles(numbers[reversed ? 1 : 0], numbers[reversed ? 0 : 1], NULL);
}
