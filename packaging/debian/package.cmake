# The Debian package. `./dev package` runs cpack and passes the version.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME cairn)
string(REPLACE "-" "~" CPACK_PACKAGE_VERSION "${CAIRN_VERSION}")
set(CPACK_PACKAGE_CONTACT "Cairn <cairn@cairn.example>")
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_CMAKE_PROJECTS
    "${PROJECT_BINARY_DIR};cairn;cairn;/;${PROJECT_BINARY_DIR};cairn;manual;/;${PROJECT_BINARY_DIR};cairn;debian;/")
# Files under /etc are outside the prefix.
set(CPACK_SET_DESTDIR ON)
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_DIRECTORY "${PROJECT_BINARY_DIR}/package")

set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION "clustered engine for live treasure hunts
Apps send claims with a player's position or click. Cairn decides what was
found, keeps the leaderboard, and can prove who was first. It runs as a cluster
of identical nodes that replicate with Raft: a claim is fsynced on two of three
nodes before it is acknowledged, and the cluster survives the loss of a node.
.
This package contains the server (cairnd), its set-up command (cairn-setup),
the administration tool (cairnctl), a log replay tool (cairn-replay), a load
generator (cairn-load) and an engine benchmark (cairn-bench).")
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# systemd-sysusers creates the user. The standalone package spares containers the rest of systemd.
set(CPACK_DEBIAN_PACKAGE_DEPENDS "systemd-standalone-sysusers | systemd-sysusers")
# Only cairn-setup needs certbot, iproute2 and openssl, and only a photo store with HTTPS needs ca-certificates.
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "ca-certificates, certbot, iproute2, openssl, chrony | time-daemon")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "bash-completion, cairn-chaos")
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(control "${PROJECT_SOURCE_DIR}/packaging/debian")
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA
    "${control}/conffiles;${control}/postinst;${control}/prerm;${control}/postrm")

# postinst copies this to /etc/cairn/cairnd.yaml. It is not a conffile, because both the operator and
# most releases change it, so dpkg would prompt on every upgrade.
install(FILES "${configuration}" DESTINATION "${CMAKE_INSTALL_DATADIR}/cairn" COMPONENT debian EXCLUDE_FROM_ALL)
install(FILES packaging/debian/needrestart.conf DESTINATION /etc/needrestart/conf.d RENAME cairn.conf
    COMPONENT debian EXCLUDE_FROM_ALL)
install(FILES packaging/debian/README.Debian DESTINATION "${documents}" COMPONENT debian EXCLUDE_FROM_ALL)
install(FILES "${PROJECT_BINARY_DIR}/changelog.gz" DESTINATION "${documents}"
    COMPONENT debian EXCLUDE_FROM_ALL)

# The other packages: cairn-NAME is described by NAME.cmake.
set(others chaos)
if(TARGET cairn-relay)
    list(APPEND others relay)
endif()
foreach(name IN LISTS others)
    install(FILES packaging/debian/copyright "${PROJECT_BINARY_DIR}/changelog.gz"
        DESTINATION "${CMAKE_INSTALL_DATADIR}/doc/cairn-${name}" COMPONENT debian-${name} EXCLUDE_FROM_ALL)
    configure_file(packaging/debian/${name}.cmake "${PROJECT_BINARY_DIR}/CPack-${name}.cmake" @ONLY)
endforeach()

include(CPack)
