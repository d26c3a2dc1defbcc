# The cairn-relay package, as overrides of the cairn package's settings. It is separate because a node
# does not need libpq, and a relay does not need a local node.
include("@PROJECT_BINARY_DIR@/CPackConfig.cmake")
set(CPACK_PACKAGE_NAME cairn-relay)
set(CPACK_INSTALL_CMAKE_PROJECTS
    "@PROJECT_BINARY_DIR@;cairn;relay;/;@PROJECT_BINARY_DIR@;cairn;debian-relay;/")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION "event relay for Cairn treasure hunts
Delivers a hunt's events from a Cairn cluster to PostgreSQL, a NATS JetStream
stream or a webhook endpoint. No event is lost if a node, the relay or the
destination fails.")
set(CPACK_DEBIAN_PACKAGE_DEPENDS "")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "cairn")
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA "")
