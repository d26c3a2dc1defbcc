/* Reader of zip archives. It reads a KMZ itself, and passes a workbook to workbook.h. */
#include <string.h>
#include <strings.h>

#include "node/import/readers.h"
#include "node/import/workbook.h"

struct kmz_index {
    unsigned count; /* may exceed KMZ_FILES_MAX */
    size_t files[KMZ_FILES_MAX];
    fault_fn *other; /* the error if there is no KML */
};

static bool ends_with(const char *name, const char *end)
{
    const size_t length = strlen(name);
    return length >= strlen(end) && strcasecmp(name + length - strlen(end), end) == 0;
}

/* macOS adds a ._ file with metadata for each file. */
static bool is_kml(const char *name)
{
    const char *slash = strrchr(name, '/');
    return ends_with(name, ".kml") && strncmp(slash != NULL ? slash + 1 : name, "._", 2) != 0;
}

static struct kmz_index list_files(const struct import_archive *archive)
{
    static const struct {
        const char *end;
        fault_fn *fault;
    } others[] = {
        {"xl/workbook.bin", fault_spreadsheet__excel},
        {".iwa", fault_spreadsheet__numbers},
        {"word/document.xml", fault_unknown_format__word},
        {".shp", fault_unknown_format__shapefile},
    };
    struct kmz_index index = {.other = fault_unknown_format__zip};
    for (size_t i = 0; i < archive->count; i++) {
        const char *name = import_archive_name(archive, i);
        if (is_kml(name) && index.count++ < KMZ_FILES_MAX)
            index.files[index.count - 1] = i;
        for (size_t j = 0; j < sizeof others / sizeof others[0]; j++) {
            if (ends_with(name, others[j].end))
                index.other = others[j].fault;
        }
    }
    return index;
}

static enum status read_kmz(struct import_places *places, struct import_archive *archive,
                            file_reader read_file)
{
    static const struct unpack_faults faults = {.encrypted = fault_needs_unpacking__encrypted,
                                                .unsupported = fault_needs_unpacking,
                                                .damaged = fault_damaged__kmz,
                                                .too_large = fault_file_too_large__kml};
    const struct kmz_index index = list_files(archive);
    fault_fn *problem = index.count == 0 ? index.other : NULL;
    enum status status = STATUS_OK;
    if (index.count > KMZ_FILES_MAX)
        problem = fault_file_too_large__kmz;
    for (unsigned i = 0; i < index.count && problem == NULL && status == STATUS_OK; i++) {
        places_add_form(places, "KMZ");
        problem = import_archive_unpack(archive, index.files[i], &faults);
        if (problem == NULL)
            status = read_file(places, archive->bytes, archive->size, index.count > 1);
    }
    if (problem != NULL)
        hunt_fault(&places->faults, 0, "", problem());
    else if (index.count > 1)
        hunt_fault(&places->notes, 0, "", fault_several_files(index.count));
    return status;
}

enum status archive_read(struct import_places *places, const char *bytes, size_t size,
                         file_reader read_file)
{
    struct import_archive archive;
    enum status status = import_archive_open(&archive, bytes, size, &places->faults);
    if (status != STATUS_OK)
        return status == STATUS_INVALID ? STATUS_OK : status;
    status = xlsx_detect(&archive, &places->interrupt);
    if (status == STATUS_OK)
        status = workbook_read(places, &archive, xlsx_read);
    else if (status == STATUS_NOT_FOUND && ods_detect(&archive))
        status = workbook_read(places, &archive, ods_read);
    else if (status == STATUS_NOT_FOUND)
        status = read_kmz(places, &archive, read_file);
    import_archive_close(&archive);
    return status;
}
