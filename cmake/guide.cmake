# The organiser's guide as web pages, for embed_site.cmake. GUIDE lists its Markdown files in reading order, and CMARK
# is cmark-gfm. The pages and their pictures are served in one folder, so that relative links work as they do in docs/.
# checklist-LANGUAGE.md translates the checklist of event-day.md.

set(guide_template [[<!doctype html>
<html lang="@language@">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>@title@ – Cairn</title>
<link rel="icon" href="../icon.svg">
<link rel="stylesheet" href="../style.css">
<link rel="stylesheet" href="../admin-help.css">
</head>
<body>
<header lang="en"><nav aria-label="Organiser's guide">@pages@</nav></header>
<main>
@body@</main>
</body>
</html>
]])

# Gives each heading the id that GitHub gives it, and lists the sections below the title.
function(add_anchors html ret_html)
    set(sections "")
    while(html MATCHES "<(h[1-6])>([^\n]*)</h[1-6]>")
        set(tag "${CMAKE_MATCH_1}")
        set(text "${CMAKE_MATCH_2}")
        string(TOLOWER "${text}" id)
        string(REGEX REPLACE "<[^>]*>|&[a-z]+;|[^a-z0-9_ -]" "" id "${id}")
        string(REPLACE " " "-" id "${id}")
        string(REPLACE "<${tag}>${text}</" "<${tag} id=\"${id}\">${text}</" html "${html}")
        if(tag STREQUAL "h2")
            string(APPEND sections "<a href=\"#${id}\">${text}</a>")
        endif()
    endwhile()
    string(REPLACE "</h1>" "</h1>\n<nav aria-label=\"On this page\">${sections}</nav>" html "${html}")
    set(${ret_html} "${html}" PARENT_SCOPE)
endfunction()

function(title_of file ret_title)
    file(STRINGS "${file}" title LIMIT_COUNT 1 ENCODING UTF-8)
    string(REGEX REPLACE "^# " "" title "${title}")
    set(${ret_title} "${title}" PARENT_SCOPE)
endfunction()

function(guide_page file ret_html)
    execute_process(COMMAND "${CMARK}" --extension table "${file}" OUTPUT_VARIABLE body COMMAND_ERROR_IS_FATAL ANY)
    set(pages "")
    foreach(other IN LISTS GUIDE)
        cmake_path(GET other STEM name)
        title_of("${other}" title)
        set(current false)
        if(other STREQUAL file)
            set(current page)
        endif()
        string(APPEND pages "<a href=\"${name}.html\" aria-current=\"${current}\">${title}</a>")
        string(REPLACE "href=\"${name}.md" "href=\"${name}.html" body "${body}")
    endforeach()
    # The rest of the manual is not served, so links to it become text.
    string(REGEX REPLACE "<a href=\"[^\":]*\\.md(#[^\"]*)?\">(([^<]|</?code>)*)</a>" "\\2" body "${body}")
    if(file MATCHES "/checklist-([a-z][a-z])\\.md$")
        set(language "${CMAKE_MATCH_1}")
    else()
        set(language en)
        add_anchors("${body}" body)
    endif()
    title_of("${file}" title)
    string(CONFIGURE "${guide_template}" html @ONLY)
    set(${ret_html} "${html}" PARENT_SCOPE)
endfunction()

function(guide_pictures html ret_names)
    string(REGEX MATCHALL "<img src=\"[^\"]*\\.png" names "${html}")
    list(TRANSFORM names REPLACE "<img src=\"" "")
    set(${ret_names} "${names}" PARENT_SCOPE)
endfunction()
