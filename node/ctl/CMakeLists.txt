cairn_library(cairn_ctl SYSTEM
    LINKS cairn_node PkgConfig::QRENCODE
    SOURCES
        backup_command.c
        backup_download.c
        backup_rotation.c
        backup_sources.c
        backup_stream.c
        client.c
        cluster_commands.c
        code_sheet.c
        codes_command.c
        command_table.c
        correction_commands.c
        csv_file.c
        events_command.c
        exif.c
        export_command.c
        file_commands.c
        first_command.c
        help.c
        hunt_commands.c
        import_command.c
        input.c
        joining_commands.c
        level_command.c
        node_commands.c
        organiser_commands.c
        pages.c
        pause_commands.c
        player_commands.c
        print.c
        reuse_commands.c
        scale_command.c
        screen.c
        settings_command.c
        sorted_rows.c
        stamp_text.c
        status_command.c
        team_commands.c
        team_names.c
        traffic.c
        typed_time.c
        usage_command.c
    verify_command.c
        watch_command.c)

cairn_program(cairnctl LINKS cairn_ctl cairn_option SOURCES main.c)
