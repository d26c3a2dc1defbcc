"""Converting a file of places. test_import_route.py tests the limits."""

import gzip

from integration.contract.asking import BACKEND, TOKEN, expect

TARGET = "/v1/hunts/none/import"
TABLE = b"""Name,Lat,Lon,Description,Photo
Gate,52.5163,13.3777,By the road,gate.jpg
Pond,52.5170,,,
Oak,52,13,,
"""


def places_are_imported(contract):
    result = contract.ask("POST", TARGET, 200, [("Content-Encoding", "gzip")], gzip.compress(TABLE)).value
    expect([treasure["id"] for treasure in result["treasures"]], ["gate", "oak"])
    expect(result["places"], [{"line": 2, "name": "Gate", "description": "By the road"}, {"line": 4, "name": "Oak"}])
    expect(result["errors"], [{"line": 3, "field": '"Pond"', "detail": "the longitude is missing",
                               "code": "no_position", "args": {"axis": "longitude"}}])
    expect(([note["line"] for note in result["notes"]], result["ignored"]["names"]), ([4], ["Photo"]))
    result = contract.ask("POST", TARGET + "?position=true", 200, body=b"geo:52.5163,13.3777").value
    expect(result["treasures"][0]["at"], {"lat": 52.5163, "lon": 13.3777})
    answer = contract.refused("POST", TARGET, 422, "invalid_import", body=b"")
    expect(answer.value["errors"], [{"detail": "the file is empty", "code": "no_places", "args": {}}])
    contract.refused("POST", TARGET, 415, "unsupported_coding", [("Content-Encoding", "lz4")], TABLE)
    contract.refused("POST", "/v1/hunts/No!/import", 400, "malformed", body=TABLE)
    contract.refused("GET", "/v1/hunts/none", 404, "unknown_hunt")
    node = contract.small
    contract.refused("POST", TARGET, 401, "unauthorized", body=TABLE, node=node)
    contract.refused("POST", TARGET, 403, "admin_only", [("Authorization", "Bearer " + BACKEND)], TABLE, node)
    contract.ask("POST", TARGET, 200, [("Authorization", "Bearer " + TOKEN)], TABLE, node)
