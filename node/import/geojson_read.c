/* GeoJSON reader (RFC 7946). It uses the hunt files' tree parser, which tracks line numbers. */
#include <stdio.h>
#include <string.h>

#include "node/base/tree.h"
#include "node/import/readers.h"

struct geojson_reading {
    struct import_places *places;
    struct place_fields fields;
    unsigned shapes; /* lines, areas, and features without a place */
};

static bool has_type(const struct tree_node *node, const char *type)
{
    const struct tree_node *member = tree_member(node, "type");
    return member != NULL && member->kind == TREE_SCALAR && strcmp(member->text, type) == 0;
}

static unsigned length_of(const struct tree_node *list)
{
    unsigned length = 0;
    for (const struct tree_node *item = list->first; item != NULL; item = item->next)
        length++;
    return length;
}

/* Returns [longitude, latitude, height] of a Point, or of a MultiPoint with one point. Returns NULL
 * for any other shape. */
static const struct tree_node *find_point(const struct tree_node *geometry)
{
    const struct tree_node *coordinates =
        geometry != NULL ? tree_member(geometry, "coordinates") : NULL;
    if (coordinates == NULL || coordinates->kind != TREE_LIST)
        return NULL;
    if (has_type(geometry, "Point"))
        return coordinates;
    /* Map programs save a whole layer as MultiPoint if any feature may have several points. */
    return has_type(geometry, "MultiPoint") && length_of(coordinates) == 1 ? coordinates->first
                                                                           : NULL;
}

static void offer_properties(struct place_fields *fields, const struct tree_node *properties)
{
    const struct tree_node *member = properties != NULL ? properties->first : NULL;
    for (; member != NULL && member->key != NULL; member = member->next) {
        const unsigned rank = heading_rank(member->key);
        if (rank > 0 && member->kind == TREE_SCALAR && !tree_is_null(member))
            place_offer(fields, rank, member->text, strlen(member->text));
    }
}

static void set_number(struct place_fields *fields, enum place_field kind,
                       const struct tree_node *number)
{
    const bool given = number != NULL && number->kind == TREE_SCALAR;
    place_set(fields, kind, given ? number->text : "", given ? strlen(number->text) : 0);
}

/* Reads a feature or a bare geometry. */
static enum status read_one(struct geojson_reading *reading, const struct tree_node *node)
{
    const bool is_feature = has_type(node, "Feature");
    const struct tree_node *point = find_point(is_feature ? tree_member(node, "geometry") : node);
    if (point == NULL) {
        reading->shapes++;
        return STATUS_OK;
    }
    place_begin(&reading->fields, node->line);
    offer_properties(&reading->fields, is_feature ? tree_member(node, "properties") : NULL);
    set_number(&reading->fields, PLACE_FIELD_LONGITUDE, point->first);
    set_number(&reading->fields, PLACE_FIELD_LATITUDE,
               point->first != NULL ? point->first->next : NULL);
    return places_take(reading->places, &reading->fields);
}

static enum status read_root(struct geojson_reading *reading, const struct tree_node *root)
{
    static const char *const lists[][2] = {{"FeatureCollection", "features"},
                                           {"GeometryCollection", "geometries"}};
    enum status status = STATUS_OK;
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        const struct tree_node *list = tree_member(root, lists[i][1]);
        if (!has_type(root, lists[i][0]) || list == NULL)
            continue;
        for (const struct tree_node *item = list->first; item != NULL && status == STATUS_OK;
             item = item->next)
            status = read_one(reading, item);
        return status;
    }
    if (tree_member(root, "coordinates") != NULL || has_type(root, "Feature"))
        return read_one(reading, root);
    hunt_fault(&reading->places->faults, root->line, "", "this JSON is not GeoJSON");
    return STATUS_OK;
}

enum status geojson_read(struct import_places *places, const char *text, size_t size)
{
    struct tree_fault fault;
    struct geojson_reading reading = {.places = places};
    struct tree *tree = tree_new();
    if (tree == NULL)
        return STATUS_NO_MEMORY;
    enum status status = tree_read(tree, TREE_JSON, text, size, &fault);
    if (status == STATUS_OK) {
        (void)snprintf(places->form, sizeof places->form, "GeoJSON");
        status = read_root(&reading, tree->root);
    } else if (status != STATUS_NO_MEMORY) {
        hunt_fault(&places->faults, fault.line, "", "%s", fault.detail);
        status = STATUS_OK;
    }
    tree_free(tree);
    if (reading.shapes > 0)
        places_leave_out(places, "%u %s", reading.shapes,
                         reading.shapes == 1 ? "feature that is not a point"
                                             : "features that are not points");
    return status;
}
