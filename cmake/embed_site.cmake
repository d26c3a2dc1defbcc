# cmake -D FOLDER=folder -D OUT=file.c -P embed_site.cmake
# Writes C that defines site_files[]: those files below the folder that browsers are given. What else
# lies there, such as types for a checker, stays out.
set(given "\\.(html|css|js|svg|txt|webmanifest)$")
file(GLOB_RECURSE paths RELATIVE "${FOLDER}" "${FOLDER}/*")
list(FILTER paths INCLUDE REGEX "${given}")
list(SORT paths)

# Comments are a third of our compressed scripts, and /play has a size budget. This blanks those that
# have their lines to themselves, so line numbers stay as in the source. It does not know template
# literals: tests/browser/test_look.js checks that every script keeps its tokens.
function(read_without_comments path ret_hex)
    file(READ "${path}" text)
    set(text "\n${text}")
    while(text MATCHES "\n *(//[^\n]*|/\\*([^*]|\\*+[^*/])*\\*+/)\n")
        set(comment "${CMAKE_MATCH_0}")
        string(REGEX REPLACE "[^\n]+" "" lines "${comment}")
        string(REPLACE "${comment}" "${lines}" text "${text}")
    endwhile()
    string(SUBSTRING "${text}" 1 -1 text)
    string(HEX "${text}" hex)
    set(${ret_hex} "${hex}" PARENT_SCOPE)
endfunction()

set(arrays "")
set(table "")
set(number 0)
foreach(path IN LISTS paths)
    if(path MATCHES "\\.js$" AND NOT path MATCHES "^vendor/")
        read_without_comments("${FOLDER}/${path}" hex)
    else()
        file(READ "${FOLDER}/${path}" hex HEX)
    endif()
    string(REGEX REPLACE "(................................)" "\\1\n" hex "${hex}")
    string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," bytes "${hex}")
    string(APPEND arrays "static const unsigned char file_${number}[] = {\n${bytes}\n};\n")
    string(APPEND table "    {\"${path}\", file_${number}, sizeof file_${number}},\n")
    math(EXPR number "${number} + 1")
endforeach()
file(WRITE "${OUT}" "#include \"node/routes/handlers/site_files.h\"\n\n${arrays}\n"
    "const struct site_file site_files[] = {\n${table}};\n"
    "const size_t site_files_count = ${number};\n")
