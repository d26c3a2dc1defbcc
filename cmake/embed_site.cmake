# cmake -D FOLDER=folder -D GUIDE=pages -D OPERATOR_HELP=pages -D CMARK=program -D OUT=file.c -P embed_site.cmake
# Writes C that defines site_files[]: those files below the folder that browsers are given. What else
# lies there, such as types for a checker, stays out. The organiser's guide and the operator's help are added as help/.
# Each file is also compressed here, which would otherwise take most of the CPU time of a node's start.
cmake_minimum_required(VERSION 4.4)
include("${CMAKE_CURRENT_LIST_DIR}/guide.cmake")
set(given "\\.(html|css|js|svg|png|txt)$")
file(GLOB_RECURSE paths RELATIVE "${FOLDER}" "${FOLDER}/*")
list(FILTER paths INCLUDE REGEX "${given}")
list(SORT paths)

# URLs are flat and do not follow the folders: play/game.js is served as /pages/play-game.js. Cached
# pages, open tabs and the other nodes of a rolling upgrade know a file only by its URL, so that must
# not change when the file moves. The first pattern that matches a path gives its name.
set(names
    # Files whose URLs are older than their names. A new file needs no entry.
    "admin/editor/(dialogs|forms|publish|state|summary|words|yaml)\\.js" "admin-editor-\\1.js"
    "admin/editor/import/(faults|pack)\\.js" "admin-import-\\1.js"
    "admin/editor/stations/(card|edits|links|places|words)\\.js" "admin-station-\\1.js"
    "admin/.*(picture-(drafts|hash)\\.js)" "\\1"
    "play/dock\\.js" "play-deck.js"
    "play/lobby\\.js" "play-greetings.js"
    "play/ranking\\.js" "play-neighbours.js"
    "play/result\\.css" "play-finale.css"
    "play/trail\\.js" "play-cairn.js"
    "play/preview/(.*)" "preview-\\1"
    "shared/(picture-format|seen|start-rules)\\.js" "admin-\\1.js"
    "shared/(event|join)-(feed|stream|link)\\.js" "screen-\\2.js"
    "shared/hunt-model\\.js" "screen-state.js"
    # All others.
    ".*(vendor/.*|words/.*)" "\\1"
    "[a-z]+/((admin|index|play|screen)\\.[a-z]+)" "\\1"
    "shared/(.*/)?(.*)" "\\2"
    "([a-z]+)/(.*/)?(.*)" "\\1-\\3")

function(name_of path ret_name)
    while(names)
        list(POP_FRONT names pattern name)
        if(path MATCHES "^${pattern}$")
            string(REGEX REPLACE "^${pattern}$" "${name}" name "${path}")
            set(${ret_name} "${name}" PARENT_SCOPE)
            return()
        endif()
    endwhile()
    message(FATAL_ERROR "${path} is in no page's folder")
endfunction()

# Comments are a third of our compressed scripts, and /play has a size budget. This blanks those that
# have their lines to themselves, so line numbers stay as in the source. It does not know template
# literals: tests/browser/test_look.js checks that every script keeps its tokens.
function(read_without_comments path ret_text)
    file(READ "${FOLDER}/${path}" text)
    set(text "\n${text}")
    while(text MATCHES "\n *(//[^\n]*|/\\*([^*]|\\*+[^*/])*\\*+/)\n")
        set(comment "${CMAKE_MATCH_0}")
        string(REGEX REPLACE "[^\n]+" "" lines "${comment}")
        string(REPLACE "${comment}" "${lines}" text "${text}")
    endwhile()
    string(SUBSTRING "${text}" 1 -1 text)
    set(${ret_text} "${text}" PARENT_SCOPE)
endfunction()

# What else /play can do without: indentation, type casts, and the layout of its style sheets.
function(compact path text ret_text)
    if(path MATCHES "^(play|shared)/")
        string(REGEX REPLACE "/\\*\\* @type [^*\n]*\\*/ " "" text "${text}")
        string(REGEX REPLACE "\n +" "\n" text "${text}")
    endif()
    if(path MATCHES "^(play|shared)/.*\\.css$")
        string(REGEX REPLACE "\n([-a-z0-9]+): " "\n\\1:" text "${text}")
        string(REGEX REPLACE " ?([{};,])\n+" "\\1" text "${text}")
    endif()
    set(${ret_text} "${text}" PARENT_SCOPE)
endfunction()

# Replaces the paths in a script's imports by the names under which those files are served.
function(link_imports path text ret_text)
    name_of("${path}" own)
    set(root "./")
    if(own MATCHES "/")
        set(root "../")
    endif()
    string(REGEX MATCHALL "\"\\.\\.?/[^\"\n]*\\.js\"" imports "${text}")
    foreach(import IN LISTS imports)
        string(REPLACE "\"" "" target "${path}/../${import}")
        cmake_path(NORMAL_PATH target)
        if(NOT target IN_LIST paths)
            message(FATAL_ERROR "${path} imports ${import}, which does not exist")
        endif()
        name_of("${target}" name)
        string(REPLACE "${import}" "\"<root>${name}\"" text "${text}")
    endforeach()
    string(REPLACE "<root>" "${root}" text "${text}")
    set(${ret_text} "${text}" PARENT_SCOPE)
endfunction()

set(arrays "")
set(table "")
set(number 0)
set(site_digest "")

macro(embed_array array source)
    string(APPEND arrays "static const unsigned char ${array}[] = {\n#embed \"${source}\"\n};\n")
endmacro()

macro(embed name source)
    file(SHA256 "${source}" digest)
    embed_array(file_${number} "${source}")
    set(compressed "NULL, 0")
    if(NOT "${name}" MATCHES "[.]png$")
        set(gzip "${generated}/${number}.gz")
        execute_process(COMMAND gzip -9n INPUT_FILE "${source}" OUTPUT_FILE "${gzip}" COMMAND_ERROR_IS_FATAL ANY)
        embed_array(gzip_${number} "${gzip}")
        set(compressed "gzip_${number}, sizeof gzip_${number}")
    endif()
    string(APPEND table "    {\"${name}\", file_${number}, sizeof file_${number}, ${compressed}},\n")
    string(SHA256 site_digest "${site_digest} ${name} ${digest}")
    math(EXPR number "${number} + 1")
endmacro()

cmake_path(REPLACE_FILENAME OUT site OUTPUT_VARIABLE generated)
file(REMOVE_RECURSE "${generated}")
file(MAKE_DIRECTORY "${generated}")

foreach(path IN LISTS paths)
    name_of("${path}" name)
    if(DEFINED "source_of_${name}")
        message(FATAL_ERROR "${path} and ${source_of_${name}} would both be served as ${name}; rename one")
    endif()
    set("source_of_${name}" "${path}")
    if(path MATCHES "\\.js$|^(play|shared)/.*\\.css$" AND NOT path MATCHES "^vendor/")
        read_without_comments("${path}" text)
        compact("${path}" "${text}" text)
        link_imports("${path}" "${text}" text)
        file(WRITE "${generated}/${name}" "${text}")
        embed("${name}" "${generated}/${name}")
    else()
        embed("${name}" "${FOLDER}/${path}")
    endif()
endforeach()

file(GLOB checklists "${FOLDER}/admin/help/*.md")
foreach(file IN LISTS GUIDE OPERATOR_HELP checklists)
    cmake_path(GET file STEM name)
    cmake_path(GET file PARENT_PATH docs)
    guide_page("${file}" html)
    file(WRITE "${generated}/help/${name}.html" "${html}")
    embed("help/${name}.html" "${generated}/help/${name}.html")
    guide_pictures("${html}" pictures)
    foreach(picture IN LISTS pictures)
        embed("help/${picture}" "${docs}/${picture}")
    endforeach()
endforeach()
string(SUBSTRING "${site_digest}" 0 16 site_digest)
file(WRITE "${OUT}" "#include \"node/routes/handlers/site_files.h\"\n\n${arrays}\n"
    "const struct site_file site_files[] = {\n${table}};\n"
    "const size_t site_files_count = ${number};\n"
    "const uint64_t site_digest = UINT64_C(0x${site_digest});\n")
