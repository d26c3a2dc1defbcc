"""Photos: every response that their routes describe. test_photo_routes.py has the limits and the rights."""

import json

from harness import Node, wait_until
from harness.photos import OCTETS, Phone, body_of, join, jpeg, new_body, photo_id
from integration.contract.asking import BACKEND, GZIP, JSON, SIMPLE, YAML, Contract, expect, tag_of
from integration.contract.steps_teams import bearer

CODE = "SAFARI2345678901"
PHOTOS = "/v1/hunts/safari/photos"
FILE = "hunt: %s\nplane: flat\njoin: { code: " + CODE + " }\ntreasures:\n" + "".join(
    f"  - {{ id: s{number}, photo: true, points: 1 }}\n" for number in range(8))
# The ids of the photos that stay, for the steps that visit every path.
KEPT: list[str] = []
UNKNOWN = "1" * 13 + "-" + "0" * 64


def upload(contract: Contract, phone: Phone, treasure: str, status: int, body: bytes) -> dict[str, str]:
    return dict(contract.ask("POST", phone.target(treasure), status, [OCTETS, bearer(phone.token)], body).value)


def photos_are_uploaded_claimed_listed_and_read(contract: Contract) -> None:
    contract.put(FILE % "safari")
    phone, photo, thumbnail = join(contract.node, "safari", CODE, "Owls"), jpeg(), jpeg()
    for number in range(8):
        ticket = upload(contract, phone, f"s{number}", 200, body_of(photo, thumbnail))["photo"]
        expect(contract.outcome("safari", phone.claim_of(f"s{number}", ticket, number + 1)), "found")
        KEPT.append(photo_id(ticket))
    page = contract.get(PHOTOS, headers=[GZIP])
    expect([one["id"] for one in page.value["photos"]], KEPT)
    contract.get(PHOTOS, 304, [GZIP, tag_of(page)])
    expect(contract.get(f"{PHOTOS}/{KEPT[0]}").body, photo)
    expect(contract.get(f"{PHOTOS}/{KEPT[0]}?thumbnail=true").body, thumbnail)
    contract.refused("POST", "/v1/hunts/safari/claims", 422, "invalid_ticket", [JSON, bearer(phone.token)],
                     json.dumps({"claims": [phone.claim_of("s0", ticket, 9)]}).encode())


def bad_requests_for_photos_are_rejected(contract: Contract) -> None:
    phone, body = join(contract.node, "safari", CODE), new_body()
    for target, status, code in ((PHOTOS + "?limit=0", 422, "out_of_range"),
                                 (f"{PHOTOS}/{UNKNOWN}", 404, "unknown_photo"),
                                 (PHOTOS + "/logo.jpg", 400, "malformed"),
                                 ("/v1/hunts/none/photos", 404, "unknown_hunt")):
        contract.refused("GET", target, status, code)
    for target in (PHOTOS, f"{PHOTOS}/{UNKNOWN}"):
        contract.refused("GET", target, 401, "unauthorized", node=contract.small)
        contract.refused("GET", target, 403, "admin_only", [bearer(BACKEND)], node=contract.small)
    contract.refused("POST", PHOTOS, 400, "missing_field", [OCTETS, bearer(phone.token)], body)
    contract.refused("POST", phone.target("s0"), 415, "unsupported_type", [JSON, bearer(phone.token)], body)
    for sender, treasure, status, code in ((phone, "S!", 400, "malformed"), (phone, "s9", 409, "no_photo_task"),
                                           (phone._replace(token="p1."), "s0", 401, "unauthorized"),
                                           (phone._replace(hunt="none"), "s0", 404, "unknown_hunt")):
        expect(upload(contract, sender, treasure, status, body)["code"], code)
    expect(upload(contract, phone, "s0", 422, body[1:])["code"], "invalid_photo")
    wait_until("the limit", lambda: phone.send(contract.node, "s0", body).status == 429, pause_s=0)
    expect(upload(contract, phone, "s0", 429, body)["code"], "too_many_photos")
    banned = join(contract.node, "safari", CODE)
    contract.ask("PUT", f"/v1/hunts/safari/players/{banned.player}/ban", 200, [JSON], b"{}")
    expect(upload(contract, banned, "s0", 403, body)["code"], "banned")
    contract.put(FILE % "safari" + "closes_at: 2020-01-01T00:00:00Z\n")
    expect(upload(contract, banned, "s0", 409, body)["code"], "hunt_ended")


def photos_need_a_store(contract: Contract) -> None:
    with Node(config={"photos.store": "/nonexistent/photos"}) as node:
        contract.refused("PUT", "/v1/hunts/safari", 409, "photo_store", [YAML], (FILE % "safari").encode(), node)
        contract.put(SIMPLE % ("safari", ""), node)
        contract.refused("GET", f"{PHOTOS}/{UNKNOWN}", 503, "photos_unavailable", node=node)
