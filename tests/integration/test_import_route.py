"""POST /v1/hunts/{hunt}/import on a real node: its result is that of cairnctl, and each of its limits holds."""

import contextlib
import gzip
import io
import json
import re
import select
import time
import uuid
import zipfile

from harness import WAIT_S, Node, head_of, receive, run, send, wait_until
from harness.cases import fixture, main

TOKEN = "a-token-for-the-import-test"
ADMIN = ("Authorization", "Bearer " + TOKEN)
GZIP = ("Content-Encoding", "gzip")
JSON = ("Content-Type", "application/json")
TEXT_BYTES_MAX = 16 << 20

TABLE = """Ort;Breite;Länge;Frage;Antwort;Code;Vorrat
Hauptbühne;52,5163;13,3777;Wer singt?;Öl | "Eis";;
Alte Schmiede;52,5170;;;;;
Keller;;;;;K7QX M2PL RA;3
Brunnen;52;13;;;;
""".encode("cp1252")
KML = b"<kml><Placemark><name>Oak</name><Point><coordinates>4.85,45.7800</coordinates></Point></Placemark></kml>"
TRACK = b"".join(b'<trkpt lat="45.%06d" lon="4.%06d"><ele>170.5</ele></trkpt>\n' % (i, 3 * i) for i in range(30000))
GPX = b'<gpx><trk><trkseg>%s</trkseg></trk><wpt lat="45.7800" lon="4.85"><name>Oak</name></wpt></gpx>' % TRACK
GEOJSON = b'{"type":"Feature","properties":{"name":"Oak"},"geometry":{"type":"Point","coordinates":[4.85,45.7800]}}'
QUIZ = b"Question,Choice 1,Choice 2,Answer,Tip 1\nTree?,oak,elm,B,Look up\nHow many?,,,50,\n"
SHEET = "".join("<table-row><table-cell><p>%s</p></table-cell></table-row>"
                % row.replace(",", "</p></table-cell><table-cell><p>") for row in QUIZ.decode().splitlines())
ODS = {"content.xml": "<document><body><spreadsheet><table>%s</table></spreadsheet></body></document>" % SHEET}
# Each row is a header, and is looked up in every language. That exceeds the limit many times over.
SLOW = gzip.compress(b"name,lat,lon\n" * (TEXT_BYTES_MAX // 13))


def expect(have, want):
    assert have == want, "%r, not %r" % (have, want)


def archive(files):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as file:
        for name, data in files.items():
            file.writestr(name, data)
    return content.getvalue()


def post(node, body, status, headers=(GZIP,), query=""):
    """Compresses the body, unless `headers` is given."""
    answer = send(node, "POST", "/v1/hunts/park/import" + query, [ADMIN, *headers],
                  gzip.compress(body, 1) if headers == (GZIP,) else body)
    assert answer.status == status, (answer.status, answer.body[:500])
    return json.loads(answer.body)


def only_error(node, body, **options):
    error, = post(node, body, 422, **options)["errors"]
    return error["detail"]


def test_the_result_is_that_of_cairnctl(node):
    for body in (TABLE, KML, GPX, GEOJSON, archive({"doc.kml": KML, "oak.jpg": b"photo"}), archive(ODS)):
        done = run("cairnctl", "hunts", "import", "-", "--json", stdin=body)
        result = post(node, body, 200)
        expect(result["treasures"], json.loads(done.stdout)["treasures"])
        expect(["standard input:%(line)d: %(field)s: %(detail)s" % one for one in result["errors"] + result["notes"]],
               [line for line in done.stderr.split("Questions:")[0].splitlines()
                if re.match(r"standard input:\d", line)])
        expect(result["error_count"], 1 if body == TABLE else 0)
        expect(result["ignored"]["lines"], 1 if body == GPX else 0)
    expect(post(node, TABLE, 200, headers=[]), post(node, TABLE, 200))
    # A line is parsed in chunks of 64 KiB, and this one's position spans two.
    wide = b"photo,lat,lon\n" + b"x" * 65532 + b",52.5163,13.3777"
    expect(post(node, wide, 200)["treasures"][0]["at"], {"lat": 52.5163, "lon": 13.3777})


def test_a_position_is_read_in_any_notation(node):
    for text in ("52.5163, 13.3777", " 52,5163 13,3777\r\n", "N 52° 30.978' E 13° 22.662'", "POINT (13.3777 52.5163)",
                 "https://www.google.com/maps/place/Tor/@52.5,13.3,17z/data=!3d52.5163!4d13.3777"):
        result = post(node, text.encode(), 200, query="?position=true")
        expect((result["treasures"][0]["at"], result["notes"]), ({"lat": 52.5163, "lon": 13.3777}, []))
    for text, why in ((b"https://maps.app.goo.gl/abc", "a short link"), (b"Main Street 1", "addresses are not"),
                      (b"", "cannot be parsed"), (b"52.5,13.4\xff", "cannot be parsed"),
                      (b"52.5,13.4\0", "cannot be parsed"), (b"LINESTRING (1 2, 3 4)", "cannot be parsed"),
                      (b" " * 8192 + b"52.5,13.4", "cannot be parsed")):
        assert why in only_error(node, text, query="?position=true"), text


def test_a_stranger_is_rejected_before_the_body_is_read(node):
    with node.connect() as connection:
        connection.sendall(head_of("POST", "/v1/hunts/park/import", [("Content-Length", "500000")]))
        expect(receive(connection, "POST").status, 401)


def test_sizes_are_limited(node):
    answer = send(node, "POST", "/v1/hunts/park/import", [ADMIN, ("Content-Length", str(len(GPX)))])
    expect((answer.status, json.loads(answer.body)["detail"]),
           (413, "the body is too large: the limit is 1048576 bytes"))
    post(node, KML.ljust(TEXT_BYTES_MAX), 200)
    assert "exceeds 16 MiB" in post(node, KML.ljust(TEXT_BYTES_MAX + 1), 413)["detail"]
    assert "exceeds 16 MiB" in only_error(node, archive({"doc.kml": KML.ljust(TEXT_BYTES_MAX + 1)}))
    for body in (b"", KML, gzip.compress(KML)[:-1], gzip.compress(KML) + b"x"):
        assert "gzip" in post(node, body, 400, headers=[GZIP])["detail"]
    rows = [b"%d,52.5%04d,13.4\n" % (i, i) for i in range(1025)]
    expect(len(post(node, b"name,lat,lon\n" + b"".join(rows[1:]), 200)["treasures"]), 1024)
    expect(only_error(node, b"name,lat,lon\n" + b"".join(rows)),
           "the file has 1025 places; a hunt can have at most 1024")
    result = post(node, b"name,lat,lon\n" + rows[0] + b"x,52.5,\n" * 1001, 200)
    expect((len(result["errors"]), result["error_count"]), (1000, 1001))


def test_the_parsers_memory_is_limited(node):
    assert "more than 32 MiB of memory" in only_error(node, b"<kml>" + b"<a>" * 1000000)
    # The parser has given all of it back.
    post(node, b"<kml>" + b"<a>" * 100000 + b"</a>" * 100000 + KML[5:], 200)
    assert "too many files" in only_error(node, archive({"doc.kml": KML, **{str(i): b"" for i in range(20000)}}))
    kmz = archive({"doc.kml": KML})
    assert "too many files" in only_error(node, kmz + kmz[-22:] * 8)


def begin_slow(node, stack, hunt):
    connection = stack.enter_context(node.connect())
    head = head_of("POST", "/v1/hunts/%s/import" % hunt, [ADMIN, GZIP, ("Content-Length", str(len(SLOW)))])
    connection.sendall(head + SLOW)
    return connection


def first_answer(connections):
    """Removes the connection from the list."""
    connection = select.select(connections, [], [], WAIT_S)[0][0]
    connections.remove(connection)
    answer = receive(connection, "POST")
    return answer.status, json.loads(answer.body)


def send_large_batch(node):
    claims = [{"player": str(uuid.uuid4()), "seq": 1, "x": 0, "y": 0, "time_ms": int(time.time() * 1000)}
              for _ in range(500)]
    body = json.dumps({"claims": claims}).encode()
    assert len(body) > 32 << 10
    answer = send(node, "POST", "/v1/hunts/race/claims", [ADMIN, JSON], body)
    return answer.status == 200 and json.loads(answer.body)["results"][0]["outcome"] == "found"


def test_slow_imports_delay_neither_claims_nor_stopping(node):
    hunt = {"hunt": "race", "plane": "flat",
            "treasures": [{"id": "a", "at": {"x": 0, "y": 0}, "radius": 1, "points": 1}]}
    expect(send(node, "PUT", "/v1/hunts/race", [ADMIN, JSON], json.dumps(hunt).encode()).status, 200)
    wait_until("the hunt to open", lambda: send_large_batch(node))
    with contextlib.ExitStack() as stack:
        waiting = [begin_slow(node, stack, "one") for _ in range(3)]
        status, problem = first_answer(waiting)
        expect((status, problem["detail"]), (503, "too many imports are in progress for this hunt; retry shortly"))
        waiting += [begin_slow(node, stack, "other-%d" % i) for i in range(7)]
        status, problem = first_answer(waiting)
        expect((status, problem["detail"]), (503, "too many imports are in progress on this node; retry shortly"))
        assert send_large_batch(node)
        expect(select.select(waiting, [], [], 0)[0], [])
        status, problem = first_answer(waiting)
        expect((status, problem["errors"]),
               (422, [{"detail": "reading the file takes too long: export only the places",
                       "code": "file_too_large", "args": {}}]))
        node.process.terminate()
        while waiting:
            status, problem = first_answer(waiting)
            expect((status, problem["detail"]), (503, "this node is stopping; try another"))
        expect(node.process.wait(WAIT_S), 0)


@fixture
def node(stack):
    return stack.enter_context(Node(token=TOKEN, players_max=10000))


if __name__ == "__main__":
    main()
