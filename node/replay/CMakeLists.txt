cairn_library(cairn_replay SYSTEM
    LINKS cairn_ctl m
    SOURCES
        against.c
        against_answer.c
        against_claims.c
        against_deleted.c
        against_mode.c
        against_program.c
        against_report.c
        against_texts.c
        against_waiting.c
        joined.c
        joined_base.c
        joined_log.c
        until.c
        what_if_mode.c
        what_if_show.c
        whole.c)

cairn_program(cairn-replay LINKS cairn_replay cairn_option SOURCES main.c)
