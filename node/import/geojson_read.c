/* GeoJSON reader (RFC 7946). It uses the hunt files' tree parser, which tracks line numbers. */
#include <string.h>
#include <strings.h>

#include "node/base/tree.h"
#include "node/import/notation.h"
#include "node/import/readers.h"

struct geojson_reading {
    struct import_places *places;
    struct place_fields fields;
    struct position link; /* of the current feature's first map link that has a position */
};

/* Like tree_member(), but returns NULL for a null value, and accepts a NULL map. */
static const struct tree_node *find(const struct tree_node *map, const char *key)
{
    const struct tree_node *member = map != NULL ? tree_member(map, key) : NULL;
    return member != NULL && !tree_is_null(member) ? member : NULL;
}

static const char *text_of(const struct tree_node *node)
{
    return node != NULL && node->kind == TREE_SCALAR && !tree_is_null(node) ? node->text : "";
}

static bool has_type(const struct tree_node *node, const char *type)
{
    return strcasecmp(text_of(find(node, "type")), type) == 0;
}

/* --- Geometry --------------------------------------------------------------------------------- */

/* Reads [longitude, latitude], which a height and a measure may follow. */
static struct position read_point(const struct tree_node *list)
{
    const char *numbers[4] = {"", "", "", ""};
    const struct tree_node *item = list != NULL && list->kind == TREE_LIST ? list->first : NULL;
    for (unsigned i = 0; i < 4 && item != NULL; i++, item = item->next)
        numbers[i] = text_of(item);
    if (numbers[3][0] != '\0' && strchr(numbers[0], '.') == NULL && strchr(numbers[1], '.') == NULL)
        return position_invalid(fault_decimal_comma__pair());
    const struct position position = position_read_angles(numbers[1], numbers[0], NULL);
    return position.state != POSITION_ABSENT ? position
                                             : position_invalid(fault_invalid_point__geojson());
}

static struct position read_simple(const struct tree_node *geometry)
{
    const struct tree_node *coordinates = find(geometry, "coordinates");
    if (has_type(geometry, "Point"))
        return read_point(coordinates);
    if (coordinates == NULL)
        return (struct position){0};
    if (!has_type(geometry, "MultiPoint"))
        return (struct position){.state = POSITION_SHAPE};
    /* Map programs save a whole layer as MultiPoint if any feature may have several points. */
    return coordinates->first == coordinates->last ? read_point(coordinates->first)
                                                   : position_invalid(fault_several_positions());
}

/* A collection counts as a place if it has exactly one point. */
static struct position read_geometry(struct ignored *ignored, const struct tree_node *geometry)
{
    const struct tree_node *parts = find(geometry, "geometries");
    struct position position = {.state = POSITION_SHAPE};
    bool shapes = false;
    if (parts == NULL)
        return read_simple(geometry);
    for (const struct tree_node *part = parts->first; part != NULL; part = part->next) {
        const struct position next = read_simple(part);
        if (next.state == POSITION_ABSENT || next.state == POSITION_SHAPE)
            shapes = true;
        else
            position = position.state == POSITION_SHAPE
                           ? next
                           : position_invalid(fault_several_positions());
    }
    ignored->counts[IGNORED_SHAPE] += shapes && position.state != POSITION_SHAPE;
    return position;
}

/* Reports a `crs` member of the 2008 specification that does not name WGS 84. */
static bool check_crs(struct import_places *places, const struct tree_node *node)
{
    char shown[QUOTED_BYTES];
    const struct tree_node *crs = find(node, "crs");
    const char *name = text_of(crs);
    const char *const keys[] = {"name", "code", "href"};
    for (unsigned i = 0; i < 3 && name[0] == '\0'; i++)
        name = text_of(find(find(crs, "properties"), keys[i]));
    if (crs == NULL || heading_names_wgs84(name))
        return true;
    places_report(&places->faults, crs->line, "", fault_projected__geojson(quoted(shown, name)));
    return false;
}

/* --- Properties ------------------------------------------------------------------------------- */

/* Google Takeout nests a saved place's name and address. Its older layout has a Title as well. */
static void offer_location(struct place_fields *fields, const struct tree_node *location)
{
    static const char *const names[] = {"name", "Business Name", "address"};
    for (const struct tree_node *member = location->first; member != NULL; member = member->next) {
        struct heading heading = {0};
        (void)quoted(heading.text, member->key);
        for (unsigned i = 0; i < sizeof names / sizeof names[0]; i++) {
            if (strcasecmp(member->key, names[i]) != 0)
                continue;
            heading.field = PLACE_FIELD_NAME;
            heading.rank = UINT32_MAX - 3 + i;
        }
        fields_offer(fields, &heading, text_of(member), CELL_TEXT);
    }
}

static void offer_property(struct geojson_reading *reading, const struct tree_node *member)
{
    const struct heading heading = heading_read(member->key);
    if (member->kind == TREE_MAP && strcasecmp(member->key, "location") == 0)
        offer_location(&reading->fields, member);
    else if (member->kind != TREE_SCALAR)
        ignored_add_name(reading->fields.ignored, member->key);
    else
        fields_offer(&reading->fields, &heading, text_of(member),
                     member->plain ? CELL_NUMBER : CELL_TEXT);
    if (heading.field == PLACE_FIELD_LINK && reading->link.state != POSITION_FOUND)
        reading->link = link_read(text_of(member));
}

/* --- Features --------------------------------------------------------------------------------- */

/* Reads a feature or a bare geometry. */
static enum status read_one(struct geojson_reading *reading, const struct tree_node *node)
{
    struct place_fields *fields = &reading->fields;
    const struct tree_node *geometry =
        tree_member(node, "geometry") != NULL ? find(node, "geometry") : node;
    const struct tree_node *properties = find(node, "properties");
    fields_begin(fields, node->line, &reading->places->ignored);
    fields->position = read_geometry(fields->ignored, geometry);
    if (fields->position.state == POSITION_SHAPE)
        return places_add(reading->places, fields);
    if (!check_crs(reading->places, node) ||
        (geometry != node && !check_crs(reading->places, geometry)))
        return STATUS_OK;
    reading->link = (struct position){0};
    for (const struct tree_node *member = properties != NULL ? properties->first : NULL;
         member != NULL && member->key != NULL; member = member->next)
        offer_property(reading, member);
    /* Takeout writes 0, 0 for a dropped pin, whose position is only in its link. */
    if ((fields->position.state == POSITION_ABSENT || fields->position.zero) &&
        reading->link.state == POSITION_FOUND && reading->link.remark == NULL) {
        fields->position = reading->link;
        fields->position.remark = fault_position_from_link;
    }
    if (fields->position.state != POSITION_ABSENT)
        return places_add(reading->places, fields);
    places_skip(reading->places, fields);
    return STATUS_OK;
}

static enum status read_collection(struct geojson_reading *reading, const struct tree_node *root)
{
    const struct tree_node *list = has_type(root, "FeatureCollection")    ? find(root, "features")
                                   : has_type(root, "GeometryCollection") ? find(root, "geometries")
                                                                          : NULL;
    enum status status = STATUS_OK;
    if (list == NULL && (find(root, "coordinates") != NULL || has_type(root, "Feature")))
        return read_one(reading, root);
    if (list == NULL)
        hunt_fault(&reading->places->faults, root->line, "", fault_unknown_format__json());
    if (list == NULL || !check_crs(reading->places, root))
        return STATUS_OK;
    for (const struct tree_node *item = list->first; item != NULL && status == STATUS_OK;
         item = item->next)
        status = read_one(reading, item);
    return status;
}

static bool has_children(const struct tree_node *node)
{
    return node != NULL && node->first != NULL;
}

/* Returns true for a layer of uMap that loads its features from elsewhere. */
static bool is_remote(const struct tree_node *layer)
{
    const struct tree_node *options = find(layer, "_umap_options");
    const struct tree_node *remote =
        find(options != NULL ? options : find(layer, "properties"), "remoteData");
    if (text_of(find(remote, "url"))[0] != '\0')
        return !has_children(find(layer, "features"));
    return find(layer, "features") == NULL && find(layer, "layers") == NULL;
}

/* A backup of uMap has a collection for each layer, which may be a group of further layers. */
static enum status read_layers(struct geojson_reading *reading, const struct tree_node *layers)
{
    const struct tree_node *next[TREE_JSON_DEPTH_MAX] = {layers->first};
    enum status status = STATUS_OK;
    for (unsigned open = 1; open > 0 && status == STATUS_OK;) {
        const struct tree_node *layer = next[--open];
        if (layer == NULL)
            continue;
        next[open++] = layer->next;
        if (has_children(find(layer, "layers")))
            next[open++] = find(layer, "layers")->first;
        if (is_remote(layer))
            reading->places->ignored.counts[IGNORED_LINK]++;
        else if (has_children(find(layer, "features")))
            status = read_collection(reading, layer);
    }
    return status;
}

static enum status read_root(struct geojson_reading *reading, const struct tree_node *root)
{
    const struct tree_node *layers = has_type(root, "umap") ? find(root, "layers") : NULL;
    places_add_form(reading->places, layers != NULL ? "uMap" : "GeoJSON");
    return layers != NULL ? read_layers(reading, layers) : read_collection(reading, root);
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
        status = read_root(&reading, tree->root);
    } else if (status != STATUS_NO_MEMORY) {
        hunt_fault(&places->faults, fault.line, "",
                   tree->count == TREE_NODES_MAX ? fault_file_too_large__json(fault.detail)
                                                 : fault_syntax(fault.detail));
        status = STATUS_OK;
    }
    tree_free(tree);
    return status;
}
