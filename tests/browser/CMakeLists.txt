cairn_test(unit_play_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/rules/play.js")
cairn_test(unit_screen_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/rules/screen.js")
cairn_test(unit_station_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/rules/stations.js")
cairn_test(unit_event_day_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/rules/event_day.js")
cairn_test(unit_editor_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/rules/editor.js")
cairn_test(unit_page_colour unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/rules/colour.js")
cairn_test(unit_page_words unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/rules/words.js")

set(run "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/run.js")
foreach(part RANGE 1 2)
    cairn_test(integration_browser_${part} integration 1200 COMMAND ${run} --part=${part}/2 NEEDS cairnd cairnctl)
    cairn_slow_tests(integration_browser_${part} 300)
endforeach()
foreach(part RANGE 1 4)
    cairn_test(integration_browser_${part}_long integration 1200
        COMMAND ${run} --long --part=${part}/4 NEEDS cairnd cairnctl)
    cairn_slow_tests(integration_browser_${part}_long 240)
endforeach()

# ./dev soak browsers installs these browsers and runs the tests.
set(journey "${CMAKE_CURRENT_SOURCE_DIR}/journey")
foreach(engine IN ITEMS firefox webkit)
    cairn_test(integration_journey_${engine} integration 180
        COMMAND "${journey}/isolate" "${nodejs}" "${journey}/journey.js" ${engine} NEEDS cairnd)
endforeach()
