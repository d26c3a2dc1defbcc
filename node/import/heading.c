#include "node/import/heading.h"

#include <stdbool.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/import/slug.h"

/* Slugs, in order of rank: "Ort" supplies a place's name only if there is no "Name". */
static const struct {
    const char *word;
    enum place_field field;
} headings[] = {
    {"name", PLACE_FIELD_NAME},
    {"bezeichnung", PLACE_FIELD_NAME},
    {"title", PLACE_FIELD_NAME},
    {"titel", PLACE_FIELD_NAME},
    {"treasure", PLACE_FIELD_NAME},
    {"schatz", PLACE_FIELD_NAME},
    {"station", PLACE_FIELD_NAME},
    {"place", PLACE_FIELD_NAME},
    {"ort", PLACE_FIELD_NAME},
    {"standort", PLACE_FIELD_NAME},
    {"location", PLACE_FIELD_NAME},
    {"nom", PLACE_FIELD_NAME},
    {"nombre", PLACE_FIELD_NAME},
    {"id", PLACE_FIELD_NAME},
    {"nr", PLACE_FIELD_NAME},
    {"no", PLACE_FIELD_NAME},
    {"latitude", PLACE_FIELD_LATITUDE},
    {"lat", PLACE_FIELD_LATITUDE},
    {"breitengrad", PLACE_FIELD_LATITUDE},
    {"breite", PLACE_FIELD_LATITUDE},
    {"latitud", PLACE_FIELD_LATITUDE},
    {"latitudine", PLACE_FIELD_LATITUDE},
    {"longitude", PLACE_FIELD_LONGITUDE},
    {"lon", PLACE_FIELD_LONGITUDE},
    {"lng", PLACE_FIELD_LONGITUDE},
    {"long", PLACE_FIELD_LONGITUDE},
    {"laengengrad", PLACE_FIELD_LONGITUDE},
    {"laenge", PLACE_FIELD_LONGITUDE},
    {"longitud", PLACE_FIELD_LONGITUDE},
    {"longitudine", PLACE_FIELD_LONGITUDE},
    {"coordinates", PLACE_FIELD_BOTH},
    {"coordinate", PLACE_FIELD_BOTH},
    {"coords", PLACE_FIELD_BOTH},
    {"koordinaten", PLACE_FIELD_BOTH},
    {"koordinate", PLACE_FIELD_BOTH},
    {"lat-lon", PLACE_FIELD_BOTH},
    {"lat-lng", PLACE_FIELD_BOTH},
    {"lat-long", PLACE_FIELD_BOTH},
    {"latlon", PLACE_FIELD_BOTH},
    {"latlng", PLACE_FIELD_BOTH},
    {"latitude-longitude", PLACE_FIELD_BOTH},
    {"breite-laenge", PLACE_FIELD_BOTH},
    {"position", PLACE_FIELD_BOTH},
    {"gps", PLACE_FIELD_BOTH},
    {"radius", PLACE_FIELD_RADIUS},
    {"umkreis", PLACE_FIELD_RADIUS},
    {"points", PLACE_FIELD_POINTS},
    {"punkte", PLACE_FIELD_POINTS},
    {"supply", PLACE_FIELD_SUPPLY},
    {"vorrat", PLACE_FIELD_SUPPLY},
    {"code", PLACE_FIELD_CODE},
    {"qr-code", PLACE_FIELD_CODE},
    {"codewort", PLACE_FIELD_CODE},
    {"hint", PLACE_FIELD_HINT},
    {"hinweis", PLACE_FIELD_HINT},
    {"tipp", PLACE_FIELD_HINT},
    {"note", PLACE_FIELD_NOTE},
    {"notes", PLACE_FIELD_NOTE},
    {"notiz", PLACE_FIELD_NOTE},
    {"bemerkung", PLACE_FIELD_NOTE},
    {"description", PLACE_FIELD_NOTE},
    {"beschreibung", PLACE_FIELD_NOTE},
    {"desc", PLACE_FIELD_NOTE},
    {"comment", PLACE_FIELD_NOTE},
    {"kommentar", PLACE_FIELD_NOTE},
    {"cmt", PLACE_FIELD_NOTE},
};

/* Words that do not change a heading's meaning. Units that would need conversion, such as km, are
 * deliberately absent. */
static const char *const fillers[] = {
    "in",      "m",       "meter",         "metern",  "metres", "meters", "grad", "deg",
    "degrees", "dezimal", "dezimalgrad",   "decimal", "wgs84",  "wgs",    "84",   "gps",
    "geo",     "geogr",   "geographische", "n",       "e",      "o",      "dd",   "optional",
};

static unsigned find(const char *words)
{
    for (unsigned i = 0; i < sizeof headings / sizeof headings[0]; i++) {
        if (strcmp(headings[i].word, words) == 0)
            return i + 1;
    }
    return 0;
}

static bool is_filler(const char *word, size_t length)
{
    for (size_t i = 0; i < sizeof fillers / sizeof fillers[0]; i++) {
        if (strlen(fillers[i]) == length && memcmp(fillers[i], word, length) == 0)
            return true;
    }
    return false;
}

/* Removes the filler words. */
static void strip(char *words)
{
    char *out = words;
    for (const char *at = words; *at != '\0';) {
        const size_t length = strcspn(at, "-");
        if (!is_filler(at, length)) {
            if (out > words)
                *out++ = '-';
            memmove(out, at, length);
            out += length;
        }
        at += length + (at[length] == '-');
    }
    *out = '\0';
}

unsigned heading_rank(const char *heading)
{
    struct name words;
    if (slug_write(&words, heading) == 0)
        return 0;
    const unsigned rank = find(words.text);
    if (rank > 0)
        return rank;
    strip(words.text);
    return find(words.text);
}

enum place_field heading_field(unsigned rank)
{
    CHECK(rank > 0);
    CHECK(rank <= sizeof headings / sizeof headings[0]);
    return headings[rank - 1].field;
}
