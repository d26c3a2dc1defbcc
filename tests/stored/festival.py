"""Hunts with what came with level 13: changed supplies, backdated grants, cards, desks, photos and solutions.

Each function returns the questions that the data must answer."""

import datetime
import json
import time

from harness import insist, wait_until
from harness.photos import Phone, new_body, photo_id
from stored.club import Member, join
from stored.directory import ask, wait_for_boards
from stored.island import LOGO, PICTURES
from stored.park import succeed
from stored.quiz import OAK, hunt_file

CUP = {"x": 1000, "y": 0}
FIVE = {"id": "five", "answers": ["5"], "match": "auto", "points": 5}
SELFIE = {"id": "selfie", "photo": True, "points": 7, "link": "https://example.org/poses"}
DECAYING = {**OAK, "points": 50, "decay": {"per_ms": 1, "points": 30, "floor": 20}}


def prizes_file(hunt, supply):
    return hunt_file(hunt, [{"id": "cup", "at": CUP, "radius": 10, "points": 100, "supply": supply, "voucher": True}])


def claim_together(node, hunt, members):
    """Returns the members in the order of their claims, once those are settled."""
    base = "/v1/hunts/" + hunt
    results = succeed(node, "POST", base + "/claims", claims=[one.claims(**CUP) for one in members])["results"]
    assert {one["outcome"] for one in results} == {"pending"}, results
    for one in members:
        one.becomes()
    order = [row["player"] for row in succeed(node, "GET", base + "/treasures/cup/finders")["finders"]]
    return sorted(members, key=lambda one: order.index(one.player))


def play_prizes(node, publish, hunt):
    """The supply falls to one, and that cup is passed on. It then rises to three, of which one is left."""
    base = "/v1/hunts/" + hunt
    for supply in (2, 1):
        publish(node, hunt, prizes_file(hunt, supply))
    *rivals, dora = members = [Member(node, hunt, name) for name in ("Anna", "Bo", "Cleo", "Dora")]
    winner, heir, _ = rivals = claim_together(node, hunt, rivals)
    assert [one.becomes() for one in rivals] == ["won", "lost", "lost"]
    succeed(node, "PUT", base + "/pause", reason="inquiry")
    succeed(node, "PUT", winner.page + "/actions/1/void", reason="two phones")
    succeed(node, "PUT", heir.page + "/finds/cup", as_of=succeed(node, "GET", heir.page + "/actions/1")["hlc"])
    heir.seq += 1
    assert heir.becomes() == "won"
    succeed(node, "DELETE", base + "/pause")
    publish(node, hunt, prizes_file(hunt, 3))
    dora.finds("pending", **CUP)
    assert dora.becomes() == "won"
    pages = ("", "/leaderboard", "/awards", "/events", "/proof", "/treasures/cup/finders")
    return [*(base + page for page in pages), heir.page + "/corrections",
            *(question for one in members for question in one.questions())]


def play_end(node, publish, hunt):
    """Bo's right answer and Cleo's wrong one arrive after the end. Bo's is credited.

    The solutions are then released, so Dora's late answer is not kept."""
    base = "/v1/hunts/" + hunt
    treasures = [{**FIVE, "question": "How many?", "scan": "K7QXM2PLRA", "picture": LOGO, "alt": "A hand"}]
    publish(node, hunt, hunt_file(hunt))
    insist(node, "PUT", f"{base}/files/{LOGO}", PICTURES[0], headers=[("Content-Type", "image/png")], status=200)
    publish(node, hunt, hunt_file(hunt, treasures, keep_answers=True))
    anna, bo, cleo, dora = members = [Member(node, hunt, name) for name in ("Anna", "Bo", "Cleo", "Dora")]
    for outcome, answer in (("nothing", "5 million"), ("nothing", "6"), ("found", "5.0")):
        anna.finds(outcome, treasure="five", answer=answer)
    closes_ms = int(time.time() * 1000) + 100
    closing = datetime.datetime.fromtimestamp(closes_ms / 1000, datetime.timezone.utc)
    ended = {"keep_answers": True, "closes_at": closing.isoformat("T", "milliseconds")}
    publish(node, hunt, hunt_file(hunt, treasures, **ended))
    for one, answer in ((bo, "5"), (cleo, "4")):
        one.finds("ended", treasure="five", answer=answer, time_ms=closes_ms - 1)
    late, = succeed(node, "GET", f"{base}/wrong-answers?late=true&player={bo.player}")["wrong_answers"]
    assert succeed(node, "PUT", bo.page + "/finds/five", as_of=late["hlc"])["score"] == "5"
    publish(node, hunt, hunt_file(hunt, treasures, **ended, solutions=succeed(node, "GET", base + "/info")["instance"]))
    dora.finds("ended", treasure="five", answer="5", time_ms=closes_ms - 1)
    assert not succeed(node, "GET", f"{base}/wrong-answers?late=true&player={dora.player}")["wrong_answers"]
    wait_for_boards(node)
    wait_until("the solutions", lambda: ask(node, cleo.page + "/solutions")[0] == 200)
    stranger = join(hunt, "Stranger")
    assert ask(node, stranger) == [403, "join_closed"]
    pages = ("", "/info publicly", "/leaderboard", "/wrong-answers", "/wrong-answers?late=true")
    return [*(base + page for page in pages), stranger, f"{cleo.page}/solutions as {cleo.tokens[0]}",
            *(question for one in members for question in one.questions())]


def extend(node, hunt):
    succeed(node, "PUT", f"/v1/hunts/{hunt}/pause", reason="rain")
    succeed(node, "DELETE", f"/v1/hunts/{hunt}/pause?extend=true")
    wait_for_boards(node)
    assert "delay_ms" in succeed(node, "GET", "/v1/hunts/" + hunt)["treasures"][0]["decay"]


def run_again(node, hunt):
    """The new run drops the delay of the pause."""
    base = "/v1/hunts/" + hunt
    current = insist(node, "GET", base, status=200).header("ETag")
    insist(node, "POST", base + "/runs", b"", headers=[("If-Match", current)], status=200,
           retry=lambda answer: answer.status in (409, 503))
    wait_for_boards(node)
    decay = succeed(node, "GET", base)["treasures"][0]["decay"]
    assert decay == DECAYING["decay"], decay


def play_cards(node, publish, hunt):
    """The Owls are kept for a second run, and get a new card. A pause delays the decay in each run."""
    base = "/v1/hunts/" + hunt
    publish(node, hunt, hunt_file(hunt, [DECAYING]))
    owls = succeed(node, "POST", base + "/join", key="Owls".ljust(22, "0"), name="Owls")
    extend(node, hunt)
    run_again(node, hunt)
    kept = insist(node, "POST", base + "/join", {"token": owls["token"]}, status=200).value
    assert kept["player"] == owls["player"], (kept, owls)
    page = f"{base}/players/{owls['player']}"
    cards = [succeed(node, "PUT", f"{page}/token?keep={keep}") for keep in ("true", "false")]
    extend(node, hunt)
    codes = ["/v1/enter " + json.dumps({"code": card["code"]}) for card in cards]
    assert [ask(node, code)[0] for code in codes] == [403, 200]
    return [base, *codes, *(f"{page} as {one['token']}" for one in (owls, *cards))]


def play(node, publish, hunt):
    return [*play_prizes(node, publish, hunt), *play_end(node, publish, hunt + "-end"),
            *play_cards(node, publish, hunt + "-cards")]


def play_photos(node, publish, hunt):
    """Anna's photo is kept, Bo's first is rejected, and Cleo is erased.

    Returns two lists of questions: those for any time, and those for before the photos and the desk's link expire."""
    base = "/v1/hunts/" + hunt
    publish(node, hunt, hunt_file(hunt, [SELFIE], photo_days=365, look={"privacy": "https://example.org/privacy"},
                                  join={"code": "HAFEN", "max": 10}))
    succeed(node, "PUT", base + "/organiser", players_max=10, photos_mib=3)
    anna, bo, cleo = (Member(node, hunt, name) for name in ("Anna", "Bo", "Cleo"))

    def send(one):
        ticket = Phone(hunt, one.player, one.tokens[0]).upload(node, "selfie", new_body())
        one.finds("found", treasure="selfie", photo=ticket)
        return f"{base}/photos/{photo_id(ticket)}"

    kept, *_ = (send(one) for one in (anna, bo, cleo))
    succeed(node, "PUT", bo.page + "/actions/1/void", reason="blurred")
    photos = [kept, send(bo)]
    succeed(node, "DELETE", cleo.page)
    assert len(succeed(node, "GET", base + "/photos")["photos"]) == 2
    desk = f"{base}/awards as {succeed(node, 'POST', base + '/desk', hours=24)['token']}"
    assert ask(node, desk)[0] == 200
    return ([base, base + "/info publicly", base + "/organiser", base + "/leaderboard", *anna.questions(),
             *bo.questions()],
            [base + "/photos", *photos, kept + "?thumbnail=true", desk])


def play_on(node, hunt):
    """The last cup goes to one of two, and the next run forgets the pause that the sample has stored."""
    rivals = claim_together(node, hunt, [Member(node, hunt, name) for name in ("Emil", "Fay")])
    assert [one.becomes() for one in rivals] == ["won", "lost"]
    run_again(node, hunt + "-cards")
