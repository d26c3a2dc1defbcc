"""Properties of compose.yaml that matter only to a container engine. test_package.py runs its commands.

    test_compose.py FILE
"""

import re
from pathlib import Path

import yaml

from harness.cases import ARGUMENTS, main


def test_one_image_is_built_and_three_nodes_run_it():
    services = yaml.safe_load(Path(ARGUMENTS[0]).read_text())["services"]
    builders = [name for name, service in services.items() if "build" in service]
    assert len(builders) == 1, "parallel builds of one tag can collide: %s" % builders
    builder = services.pop(builders[0])
    assert "restart" not in builder, "the nodes wait for it to exit"
    assert len(services) == 3
    for name, service in services.items():
        assert service["image"] == builder["image"], name
        assert service.get("pull_policy") == "never", name + " would look for the local image in a registry"
        assert service["depends_on"][builders[0]]["condition"] == "service_completed_successfully", name
        assert service["restart"] == "unless-stopped", name + " would stay down after a reboot"
        assert service["logging"]["options"]["mode"] == "non-blocking", name + " would wait for a stalled log driver"


def test_the_nodes_share_a_photo_store_that_the_images_user_owns():
    compose = yaml.safe_load(Path(ARGUMENTS[0]).read_text())
    nodes = [compose["services"][name] for name in ("n1", "n2", "n3")]
    [store] = {node["environment"]["CAIRN_PHOTOS_STORE"] for node in nodes}
    assert "photos" in compose["volumes"] and all("photos:" + store in node["volumes"] for node in nodes), nodes
    owned = re.search(r"install -d -o 999 .*", Path(ARGUMENTS[0]).with_name("Dockerfile").read_text())[0]
    assert store in owned.split(), owned


if __name__ == "__main__":
    main()
