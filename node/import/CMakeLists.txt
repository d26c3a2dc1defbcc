cairn_library(cairn_import SYSTEM
    LINKS cairn_node csv PkgConfig::EXPAT PkgConfig::UTF8PROC
    SOURCES
        angle.c
        csv_read.c
        csv_rows.c
        decode.c
        geojson_read.c
        heading.c
        hunt_yaml.c
        import.c
        places.c
        plain.c
        slug.c
        xml_read.c)
