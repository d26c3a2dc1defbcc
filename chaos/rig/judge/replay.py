"""Everything once more: the answers tell where each action lies in its range's log (hlc), so the
judge goes through the logs epoch by epoch, says what each answer and each board must be.
prizes.py says who has won.

One thing no answer tells: when a range has learned that an epoch is settled. That moment is a place
in its log, and the judge holds it to one: `settled` only rises in a range, it is always below the
open epoch, and the lowest value that explains an answer is taken. An answer that none explains is
wrong."""

from collections import Counter
from collections.abc import Container
from dataclasses import replace
from typing import Any

from judge.erasures import OFF_US
from judge.evidence import Action, Evidence, Json, may_be_judged_late
from judge.findings import Findings
from judge.hand import LATE_US, REPAIR_STAMPS, Correction, Hand
from judge.operations import differences, showing
from judge.ranks import allowed_ranks, division_ranks_of, ranks_of, stamp_of
from judge.rules import (UPLOAD, Claim, Player, Ruling, View, brings, bucket_units, is_upload_expired, judge,
                         place_reached, repair, why_too_late, write_down)
from judge.timeline import Stamp
from judge.timer import CUTOFF, TOO_LATE
from judge.versions import STRANGER
from judge.views import showing_winners

# Of a stored answer: what may have become of a claim since.
LATER = {"pending": ("pending", "won", "lost")}

BOARD_MAX = 1000  # entries


class Replay:
    def __init__(self, evidence: Evidence, actions: dict[tuple[str, int], Action], hand: Hand,
                 findings: Findings, won: Container[Stamp] = ()) -> None:
        self.evidence, self.findings, self.hand, self.won = evidence, findings, hand, won
        self.orders = evidence.shown("hand")
        self.epoch_ms: int = evidence.run["epoch_ms"]
        self.hunt = hand.versions.hunts[0]  # for what no later version changes
        self.players: dict[str, Player] = {}
        self.joined: dict[str, str] = evidence.run.get("hunt_file", {}).get("joined", {})  # names, by player
        self.members: dict[int, list[Player]] = {}  # by range
        self.reacted: list[tuple[int, str, str, bool]] = []  # epoch, to, emoji, for certain: not settled yet
        self.awarded: dict[int, dict[str, int]] = {}  # after each epoch
        self.winners: dict[str, list[Json]] = {one.id: [] for one in self.hunt.treasures
                                               if one.supply}
        self.returned: dict[str, list[int]] = {}  # epochs in which wins were voided, by treasure
        self.epochs: dict[int, list[tuple[int, Action | Correction | Json]]] = {}  # by stamp
        self.erased = {one.player: one for one in hand.erased.values()}  # by the old id
        self.outcomes: dict[str, int] = {}
        self.paths: Counter[str] = Counter()  # of rules.PATHS
        self.late_tries: Counter[str] = Counter()  # by player: tries that may have been judged unnoticed
        self.late_until: dict[str, int] = {}  # by player: until when that may have happened
        self.late_places: dict[str, list[tuple[tuple[int, int], int]]] = {}  # of such tries, and when they were sent
        for action in actions.values():
            if action.answers and "hlc" in action.first:
                self.enter(int(action.first["hlc"]), action)
            for line in action.held:
                self.enter(int(line["result"]["hlc"]), line)
        for one in hand.corrections:
            if not one.is_replaced:
                self.enter(one.hlc, one)
        self.division_ranks: dict[int, dict[str, int]] = {}  # by epoch and player, of complete boards
        self.ranked: dict[int, Json] = {}  # those boards, by epoch
        self.first = min(self.epochs, default=0)
        self.last = max(self.epochs, default=0)
        # Players of whom no more can be said: one wrong answer is told once, not for ever after, and
        # an action without an answer may have been judged or not.
        self.wrong = {player for (player, _), action in actions.items()
                      if not action.answers and not action.held}
        self.all_known = not self.wrong
        self.settled = {number: self.first - 1 for number in range(evidence.run["ranges"])}

    def epoch_of(self, hlc: int) -> int:
        return (hlc >> 12) // 1000 // self.epoch_ms

    def enter(self, hlc: int, what: Action | Correction | Json) -> None:
        self.epochs.setdefault(self.epoch_of(hlc), []).append((hlc, what))

    def claim_lines(self, player: Player, treasures: Container[str | None], points: int) -> list[Json | None]:
        """For a violation: the player's accepted claims of these treasures, or else those worth the missing points."""
        claims = [claim for claim in player.claims if claim.treasure in treasures] or [
            claim for claim in player.claims if claim.points == points > 0]
        return [self.evidence.line_of(player.id, claim.hlc) for claim in claims]

    # --- Answers ----------------------------------------------------------------------------------

    def received(self, player: Player, settled: int) -> tuple[int, ...]:
        """How many emoji; two numbers where he may not have been known yet when one arrived."""
        most = [sure for epoch, _, sure in player.given if epoch <= settled]
        sure = sum(most)
        return (sure,) if sure == len(most) else (sure, len(most))

    def rulings(self, player: Player, action: Action, settled: int) -> list[Ruling]:
        awarded = self.awarded.get(settled, {})
        t_us = int(action.first["hlc"]) >> 12
        # A miss leaves no receipt, so a late try may or may not have moved the player.
        positions = [(place, since_us) for place, sent_us in self.late_places.get(player.id, ())
                     for since_us in (min(sent_us, t_us), t_us)
                     if self.hunt.max_speed_misses and t_us < self.late_until[player.id]]
        return [ruling
                for hunt in self.hand.versions.closing(player, action.sent, action.first) if hunt is not None
                for moved in (player, *(replace(player, position=position) for position in positions))
                for received in self.received(player, settled)
                for ruling in judge(hunt, moved, action.sent, t_us, View(
                    settled, lambda one: awarded.get(one, 0) - self.back(one, settled + 1), received))]

    def may_lack_token(self, player: Player, t_us: int) -> bool:
        """A late try may have taken one of `rate`. A player who keeps to the limit never regains it."""
        hunt, late = self.hunt, self.late_tries[player.id]
        return hunt.rate is not None and bucket_units(hunt, player, t_us) < (1 + late) * hunt.rate[1] * 1000

    def back(self, treasure: str, before: int) -> int:
        """So many wins were voided in earlier epochs."""
        return sum(epoch < before for epoch in self.returned.get(treasure, ()))

    @staticmethod
    def explains(ruling: Ruling, player: Player, settled: int, answer: Json) -> str:
        """Empty, or what the answer should say."""
        outcomes = LATER.get(ruling.outcome, (ruling.outcome,)) if answer["replayed"] else (
            ruling.outcome,)
        treasure = ruling.treasure.id if ruling.treasure else None
        if answer["outcome"] not in outcomes or answer.get("treasure") != treasure:
            return f"{ruling.outcome} {treasure or ruling.why}".rstrip()
        if answer.get("how", "") != ruling.how:
            return f"how: {ruling.how or 'none'}"
        if not answer["replayed"] and answer.get("why", "") != ruling.why:
            return f"why: {ruling.why or 'none'}"
        points = 0 if answer["outcome"] == "lost" or answer.get("voided") else ruling.points
        if answer["points"] != points:
            return f"{points} points"
        score = player.score(settled, ruling.points if ruling.outcome == "found" else 0)
        if not answer["replayed"] and int(answer["score"]) != score:
            return f"a score of {score}"
        return ""

    def step(self, epoch: int, action: Action) -> None:
        answer, sent = action.first, action.sent
        player = self.players.get(sent["player"])
        if player is None:
            erasure = self.hand.erased.get(sent["player"])
            player = Player(sent["player"], answer["range"], epoch, former_id=erasure.player if erasure else "")
        if player.range != answer["range"] or int(answer["epoch"]) != epoch:
            self.findings.add("exact", "a result names the wrong range or epoch", action=sent,
                              answer=answer, at=action.answers[:1])
            return
        right = ""
        if player.banned:
            self.findings.add("exact", f"player {player.id[:8]} is banned but got {answer['outcome']}",
                              action=sent, answer=answer, at=action.answers[:1])
        if player.id in self.wrong:
            self.accept(epoch, player, action, self.as_told(answer))
            return
        for settled in range(self.settled[player.range], max(epoch, self.first)):
            for ruling in self.rulings(player, action, settled):
                wrong = self.explains(ruling, player, settled, answer)
                right = right or wrong
                if not wrong:
                    self.settled[player.range] = settled
                    self.accept(epoch, player, action, ruling)
                    return
        if answer["outcome"] == "rate_limited" and self.may_lack_token(player, int(answer["hlc"]) >> 12):
            self.accept(epoch, player, action, Ruling("rate_limited", rule=3))
            return
        self.wrong.add(player.id)
        told = f"{answer['outcome']} {answer.get('treasure', '')}".rstrip()
        missing = player.score(self.settled[player.range], answer["points"] * (answer["outcome"] == "found")) - int(
            answer.get("score", 0))
        self.findings.add("exact", f"player {player.id[:8]} got {told}, {answer['points']} points "
                          f"and a score of {answer.get('score')}; expected {right}",
                          action=sent, answer=answer, node=action.answers[0]["node"],
                          at=[action.answers[0], *self.claim_lines(player, [answer.get("treasure")], missing)])
        self.accept(epoch, player, action, self.as_told(answer))

    def as_told(self, answer: Json) -> Ruling:
        """What the player and the judge go on from after a wrong answer."""
        treasure = next((one for one in self.hunt.treasures if one.id == answer.get("treasure")),
                        None)
        return Ruling(answer["outcome"], treasure, answer["points"], rule=9, how=answer.get("how", ""))

    def accept(self, epoch: int, player: Player, action: Action, ruling: Ruling) -> None:
        if player.id not in self.players:
            self.players[player.id] = player
            self.members.setdefault(player.range, []).append(player)
        self.outcomes[ruling.outcome] = self.outcomes.get(ruling.outcome, 0) + 1
        self.paths.update(ruling.paths)
        write_down(self.hunt, player, action.sent, int(action.first["hlc"]), epoch, ruling)
        if ruling.outcome == "reacted":
            self.reacted.append((epoch, action.sent["to"], action.sent["emoji"], True))
            # It reaches whichever record has the id when its epoch is settled.
            erasure = self.erased.get(action.sent["to"])
            if erasure is not None and epoch * self.epoch_ms * 1000 < erasure.told_us + OFF_US:
                self.reacted.append((epoch, erasure.alias, action.sent["emoji"], False))

    # --- What was done by hand --------------------------------------------------------------------

    def hold(self, epoch: int, line: Json) -> None:
        """An answer that the action was not judged. If a late try was, a find has left a receipt;
        other outcomes show only in what follows."""
        if may_be_judged_late(line, self.orders):
            self.late_tries[line["player"]] += 1
            self.late_until[line["player"]] = int(line["returned_us"]) + LATE_US
            if (place := place_reached(line)) is not None:
                self.late_places.setdefault(line["player"], []).append((place, int(line["invoked_us"])))
            if "emoji" in line:
                self.reacted.append((epoch, line["to"], line["emoji"], False))
        player = self.players.get(line["player"])
        if line["result"]["why"] == "paused":
            self.hand.check_pause(line)
        elif line["result"]["why"] == UPLOAD:
            if not is_upload_expired(line, int(line["result"]["hlc"]) >> 12):
                self.findings.add("exact", f"player {line['player'][:8]} was told that a recent upload had expired",
                                  answer=line)
        elif line["result"]["why"] in TOO_LATE:
            self.check_too_late(player, line)
        elif line["result"]["why"] != STRANGER and (player is None or not player.banned):
            self.findings.add("exact", f"player {line['player'][:8]} was wrongly rejected as banned", answer=line)

    def check_too_late(self, player: Player | None, line: Json) -> None:
        result = line["result"]
        right = {why_too_late(hunt, player, line, int(result["hlc"]) >> 12) if player else ""
                 for hunt in self.hand.versions.judging(result)}
        self.paths[result["why"]] += 1
        if line["player"] not in self.wrong and (result["why"] not in right or result["outcome"] != "ended"):
            self.findings.add("exact", f"player {line['player'][:8]} got {result['outcome']} {result['why']}; expected "
                              f"{max(right) or 'the claim to be judged'}", answer=line)

    def correct(self, epoch: int, one: Correction) -> None:
        """Once more, as the range did it; the same is never done twice."""
        player = self.players.get(one.player)
        if player is None:
            self.findings.add("exact", f"a player who never played was {one.type}", done=one.__dict__,
                              at=[self.hand.source_of(one)])
            return
        done = {"banned": self.ban, "unbanned": self.ban, "adjusted": self.adjust,
                "voided": self.void, "timed": self.repair}[one.type](player, one, epoch)
        if not done:
            self.findings.add("once", f"player {player.id[:8]} was {one.type} twice, or with the wrong points",
                              done=one.__dict__, at=[self.hand.source_of(one), one.operation])
        scores = {player.score(settled) for settled in range(self.settled[player.range], max(epoch, self.first))}
        order = self.hand.order_of(one)
        told = order.answer.get("score") if order is not None and order.done and order.body["tries"] == 1 else None
        if told is not None and int(told) not in scores and player.id not in self.wrong:
            self.findings.add("exact", f"player {player.id[:8]} was {one.type} and has the wrong score",
                              told=told, right=sorted(scores), done=one.__dict__, at=[self.hand.source_of(one)])

    @staticmethod
    def ban(player: Player, one: Correction, _: int) -> bool:
        changes = player.banned != (one.type == "banned")
        player.banned = one.type == "banned"
        return changes

    @staticmethod
    def adjust(player: Player, one: Correction, _: int) -> bool:
        """The opposite of what he has under the key takes it back."""
        before = player.adjustments.pop(one.key, None)
        if before is None:
            player.adjustments[one.key] = (one.points, one.hlc)
        return before is None or before[0] == -one.points

    def void(self, player: Player, one: Correction, epoch: int) -> bool:
        """What is won is settled, so the range has come so far."""
        claim = next((claim for claim in player.claims if claim.seq == one.seq), None)
        if claim is None:
            return player.id in self.wrong
        if claim.limited:
            self.settled[player.range] = max(self.settled[player.range], claim.epoch)
            self.returned.setdefault(claim.treasure, []).append(epoch)
        good = brings(claim, epoch) and claim.points == -one.points
        claim.voided = True
        self.paths["finish_voided"] += claim.finish is not None
        return good

    def repair(self, player: Player, one: Correction, _: int) -> bool:
        """The times come from the request. All pauses count, because one in force does too."""
        order, hunt = self.hand.order_of(one), self.hand.versions.hunts[-1]
        if order is None or hunt.timer is None or player.id in self.wrong:
            return True  # hand.py reports a repair that nobody asked for
        held = [claim.seq for claim in player.claims if claim.finish and not claim.voided]
        if not repair(hunt, player, order.body.get("start_ms"), order.body.get("finish_ms"), one.hlc):
            return False
        self.paths["repair"] += 1
        finish, shown = player.finish, player.own_clock().shown(hunt.pauses_ms, player.finish)
        right: Json = {"start_ms": shown.get("start_ms"), "finish_ms": shown.get("finish_ms"), "voided": held,
                       "points": finish.points if finish else 0, "seq": player.claims[-1].seq if finish else 0}
        told: Json = {**one.__dict__, "voided": [
            other.seq for other in self.hand.corrections
            if other.is_replaced and other.player == one.player and 0 < one.hlc - other.hlc < REPAIR_STAMPS]}
        if finish and order.done and order.body["tries"] == 1:
            told["timer"], right["timer"] = order.answer.get("timer"), shown
        if wrong := [f"{key} {told[key]}, not {value}" for key, value in right.items() if told[key] != value]:
            self.findings.add("exact", f"the repair of player {player.id[:8]} has {'; '.join(wrong)}", at=[order.page])
        return True

    # --- The end of an epoch ----------------------------------------------------------------------

    def settle(self, epoch: int) -> None:
        """Gives the winners their places, in the order of (hlc, range)."""
        awarded = dict(self.awarded.get(epoch - 1, {}))
        pending = sorted(((claim.hlc, player.range, player, claim)
                          for player in self.players.values() for claim in player.claims
                          if claim.limited and claim.epoch == epoch), key=lambda one: one[:2])
        for hlc, number, player, claim in pending:
            if (hlc, number) not in self.won:
                continue
            claim.won = True
            awarded[claim.treasure] = awarded.get(claim.treasure, 0) + 1
            self.winners[claim.treasure].append(
                {"place": awarded[claim.treasure], "player": player.id, "hlc": str(hlc),
                 "range": number, "epoch": str(epoch)})
        self.awarded[epoch] = awarded

    def deliver(self, epoch: int) -> None:
        """Who had no record when the epoch ended may or may not have been known in time."""
        waiting = []
        for sent, to, emoji, sure in self.reacted:
            player = self.players.get(to)
            if player is None:
                waiting.append((sent, to, emoji, sure))
            else:
                player.given.append((sent, emoji, sure and player.first_epoch <= sent))
        self.reacted = waiting

    # --- Boards -----------------------------------------------------------------------------------

    def standings(self, number: int, settled: int, last: tuple[int, int, int, str] | None) -> dict[str, tuple[int, int]]:
        """last: the position of the last entry, if the board is full."""
        scores = {player.id: (player.score(settled), player.score_hlc(settled))
                  for player in self.members.get(number, ()) if player.id not in self.wrong and not player.banned}
        return {id: (score, hlc) for id, (score, hlc) in scores.items()
                if score > 0 and (last is None or (-score, hlc, number, id) <= last)}

    def position_of(self, entry: Json) -> tuple[int, int, int, str]:
        """The key by which a board is sorted."""
        return -int(entry["score"]), stamp_of(entry), self.players[self.record_of(entry)].range, entry["player"]

    def check_name(self, id: str, told: str | None, until_us: int, page: Json | None) -> None:
        if id not in self.joined:
            self.hand.check_name(id, told, until_us, page)
        elif told != self.joined[id]:
            self.findings.add("kept", f"player {id[:8]} joined as {self.joined[id]}, but is named {told}", [page])

    def record_of(self, entry: Json) -> str:
        """An erased player's old id stands for the alias, unless the entry is the new player's."""
        id: str = entry["player"]
        if id not in self.erased or (id in self.players and any(
                "elapsed_ms" in entry or claim.hlc == int(entry["hlc"]) for claim in self.players[id].claims)):
            return id
        return self.erased[id].alias

    def shown(self, epoch: int, entry: Json, page: Json | None) -> Player | None:
        """The player of a board's entry, whose id, name and division are checked."""
        ends_us = (epoch + 1) * self.epoch_ms * 1000
        id = self.record_of(entry)
        self.hand.check_division(id, entry.get("division", ""), ends_us, page)
        if "elapsed_ms" in entry and ("hlc" in entry or entry["elapsed_ms"] % 1000):
            self.findings.add("exact", f"the board of epoch {epoch} has a time with a stamp, or with a fraction",
                              entry=entry, at=[page])
        if id in self.hand.erased:
            self.hand.check_erased(id, id != entry["player"], entry.get("name"), ends_us, page)
        else:
            self.check_name(id, entry.get("name"), ends_us, page)
        return self.players.get(id)

    def board(self, epoch: int, board: Json) -> None:
        shown: dict[int, dict[str, tuple[int, int]]] = {number: {} for number in self.settled}
        page = self.evidence.page_of(board)
        for entry in board["entries"]:
            player = self.shown(epoch, entry, page)
            if player is None:
                self.findings.add("exact", f"the board of epoch {epoch} has a player who never played",
                                  entry=entry, at=[page])
                return
            if player.id not in self.wrong:
                shown[player.range][player.id] = (int(entry["score"]), stamp_of(entry))
        last = max(map(self.position_of, board["entries"])) if len(board["entries"]) >= BOARD_MAX else None
        for number, low in self.settled.items():
            if number in board["missing_ranges"]:
                continue
            for settled in range(low, max(epoch, low + 1)):
                if self.standings(number, settled, last) == shown[number]:
                    self.settled[number] = settled
                    break
            else:
                right = self.standings(number, low, last)
                wrong = sorted(set(right.items()) ^ set(shown[number].items()))[:4]
                self.findings.add("exact", f"the board of epoch {epoch} disagrees with the results "
                                  f"(range {number})", differs=wrong,
                                  at=[page, *(self.evidence.line_of(id, hlc) for id, (_, hlc) in wrong)])
        self.ranks(epoch, board)

    def ranks(self, epoch: int, board: Json) -> None:
        if not self.all_known or board["missing_ranges"]:
            return
        count = sum(not player.banned for player in self.players.values()) + len(self.joined.keys() - self.players)
        if board["players"] != count:
            self.findings.add("exact", f"the board of epoch {epoch} counts {board['players']} players, "
                              f"not {count}", at=[self.evidence.page_of(board)])
        self.ranked[epoch] = board
        order = sorted(board["entries"], key=self.position_of)
        in_division = self.division_ranks[epoch] = division_ranks_of(order, self.hunt.ties_first)
        for at, (entry, rank) in enumerate(zip(order, ranks_of(order, self.hunt.ties_first))):
            if entry != board["entries"][at] or entry["rank"] != rank:
                self.findings.add("exact", f"the board of epoch {epoch} has a wrong order or rank",
                                  entry=board["entries"][at], right=rank, at=[self.evidence.page_of(board)])
                return
            if entry.get("division_rank") != in_division.get(entry["player"]):
                self.findings.add("exact", f"the board of epoch {epoch} has a wrong rank in a division", entry=entry,
                                  right=in_division.get(entry["player"]), at=[self.evidence.page_of(board)])
                return
            if "elapsed_ms" in entry and rank <= at:
                self.paths["equal_times"] += 1
            if 1 < entry.get("division_rank", 0) < rank:
                self.paths["division_rank"] += 1

    # --- What stands at the end -------------------------------------------------------------------

    def marks(self, page: Json) -> None:
        """When nothing more is done by hand: who is banned, and what was voided."""
        for treasure in page["awards"]:
            for winner in treasure["winners"]:
                player = self.players.get(winner["player"])
                if player is None:
                    continue  # `awards` has reported it
                claim = next((one for one in player.claims if one.hlc == int(winner["hlc"])), None)
                if claim is not None and (claim.voided, player.banned) != (winner.get("voided", False), winner.get("banned", False)):
                    self.findings.add("exact", f"a winner of {treasure['treasure']} is marked incorrectly",
                                      told=winner, voided=claim.voided, banned=player.banned,
                                      at=[self.evidence.page_of(page), self.evidence.line_of(player.id, claim.hlc)])

    def awards(self, page: Json) -> None:
        # A node that has just begun says nothing yet.
        through = int(page.get("settled_through_epoch", -1))
        if through < 0 and any(fault.get("recovers") for fault in self.evidence.run["faults"]):
            # A recovery decides the pending claims, before the new cluster has settled an epoch.
            through = max((int(one["epoch"]) for award in page["awards"] for one in award["winners"]), default=-1)
        for treasure in page["awards"]:
            told = [{key: winner[key] for key in ("place", "player", "hlc", "range", "epoch")}
                    for winner in treasure["winners"]]
            right = [winner for winner in self.winners.get(treasure["treasure"], [])
                     if int(winner["epoch"]) <= through]
            if "next_cursor" in page and treasure is page["awards"][-1]:
                del right[len(told):]  # the rest is on the next page
            if told != right:
                claims = [self.evidence.line_of(one["player"], one["hlc"]) for one in told + right
                          if (one in told) != (one in right)]
                self.findings.add("supply" if len(told) > len(right) else "earliest",
                                  f"{treasure['treasure']} was not awarded to the earliest claims",
                                  told=told, right=right,
                                  at=[showing_winners(self.evidence.page_of(page), treasure["treasure"], told), *claims])

    def page(self, page: Json) -> None:
        """A player's page, when nothing of his waits to be settled."""
        player, read = self.players.get(page["player"]), self.evidence.page_of(page)
        if player is None:
            # Actions after the end create no player, and an unknown player's state is empty.
            if (page["score"], page["last_seq"]) != ("0", "0") or any(
                    page.get(key) for key in ("name", "banned", "found", "pending", "won", "lost", "reactions")):
                self.findings.add("exact", "a node returned state for a player who never played", page=page, at=[read])
            return
        settled = int(page.get("settled_through_epoch", -1))
        if player.id in self.hand.erased:
            self.hand.check_erased(player.id, False, page.get("name"), 1 << 62, read)
        else:
            self.check_name(player.id, page.get("name"), 1 << 62, read)
        right: dict[str, Any] = {"score": str(player.score(settled)), "banned": player.banned,
                                 "last_seq": str(max(player.seqs))}
        for state in ("found", "pending", "won", "lost"):
            right[state] = sorted({claim.treasure for claim in player.claims
                                   if self.state(claim, settled) == state and not claim.voided})
        # Who claimed it again has what became of that: a prize that was voided may have come to him.
        right["lost"] = sorted(set(right["lost"]) - set(right["pending"]) - set(right["won"]))
        right["how"] = {claim.treasure: claim.how for claim in player.claims if claim.how and not claim.voided}
        page = {"banned": False, "how": {}, **page}
        told: dict[str, Any] = {key: sorted(page[key]) if isinstance(page[key], list) else page[key] for key in right}
        if told != right:
            gone = set(right["found"] + right["won"]) - set(told["found"] + told["won"])
            self.findings.add("kept" if gone else "exact", f"player {player.id[:8]} has a state that disagrees "
                              "with the acknowledged results", told=told, right=right,
                              at=[showing(read, differences(told, right)),
                                  *self.claim_lines(player, gone, int(right["score"]) - int(told["score"]))])
        self.reactions(player, page, settled, read)
        self.hand.check_division(player.id, page.get("division", ""), 1 << 62, read)
        if read and player.id not in self.wrong:
            self.times(player, page, read)
            self.own_rank(player, page, read)

    def own_rank(self, player: Player, page: Json, read: Json) -> None:
        """An erased player may be on the board under another id, so their rank is not checked."""
        board = self.ranked.get(int(page.get("rank_epoch", -1)))
        if board is None or "rank" not in page or player.id in self.hand.erased:
            return
        if page["rank"] not in (allowed := allowed_ranks(board, player.id, self.hunt.ties_first)):
            self.findings.add("exact", f"player {player.id[:8]} has a rank that disagrees with the board",
                              told=page["rank"], best=allowed.start, worst=allowed.stop - 1,
                              at=[showing(read, f"rank {page['rank']}"), self.evidence.page_of(board)])

    def times(self, player: Player, page: Json, read: Json) -> None:
        """The player's `timer` and `division_rank`. The time may run out during the request."""
        hunt, clock = self.hand.versions.hunts[-1], player.clock
        right: Json = {"timer": clock and clock.shown(hunt.pauses_ms, player.finish)}
        told: Json = {"timer": dict(page["timer"]) if "timer" in page else None}
        cut_off = (told["timer"] or {}).pop("cut_off", False)
        if clock and hunt.timer:
            ends = {not player.finish and clock.why_ended(hunt.timer, hunt.pauses_ms, None, at_us // 1000) == CUTOFF
                    for at_us in (read["asked_us"] - OFF_US, read["at_us"] + OFF_US)}
            if len(ends) == 1:
                told["cut_off"], right["cut_off"] = cut_off, ends.pop()
        if (ranks := self.division_ranks.get(int(page.get("rank_epoch", -1)))) is not None:
            told["division_rank"], right["division_rank"] = page.get("division_rank"), ranks.get(player.id)
        if told != right:
            self.findings.add("exact", f"player {player.id[:8]} has a wrong timer, or rank in their division",
                              told=told, right=right, at=[showing(read, differences(told, right))])

    @staticmethod
    def state(claim: Claim, settled: int) -> str:
        if not claim.limited:
            return "found"
        return "pending" if claim.epoch > settled else "won" if claim.won else "lost"

    def reactions(self, player: Player, page: Json, settled: int, read: Json | None) -> None:
        for emoji in self.hunt.emoji:
            given = [sure for epoch, one, sure in player.given if one == emoji and epoch <= settled]
            told = page["reactions"].get(emoji, 0)
            if not sum(given) <= told <= len(given):
                self.findings.add("exact", f"player {player.id[:8]} has {told} reactions {emoji}, but was "
                                  f"given {len(given)}", page=page, at=[showing(read, f"{told} reactions {emoji}")])

    def replay(self, epoch: int) -> None:
        for _, what in sorted(self.epochs.get(epoch, ()), key=lambda one: one[0]):
            if isinstance(what, Action):
                self.step(epoch, what)
            elif isinstance(what, Correction):
                self.correct(epoch, what)
            else:
                self.hold(epoch, what)

    def run(self, boards: dict[int, Json], awards: list[Json], pages: list[Json]) -> None:
        for epoch in range(self.first, self.last + 1):
            self.replay(epoch)
            self.settle(epoch)
            self.deliver(epoch)
            if epoch in boards:
                self.board(epoch, boards[epoch])
        for epoch in range(self.last + 1, max(boards, default=0) + 1):
            self.settle(epoch)
            if epoch in boards:
                self.board(epoch, boards[epoch])
        for page in awards if self.all_known else []:
            self.awards(page)
        for page in pages:
            self.page(page)
