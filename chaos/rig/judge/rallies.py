"""Checks of the team hunts that play/rally.py records."""

import json
import re

from judge.evidence import Json
from judge.findings import Findings
from judge.operations import Operation, event

REJECTED = (401, 403, 404)
VOUCHER_CODE = re.compile("[0-9A-HJKMNP-TV-Z]{8}")
RENEWED = ("version", "active_from_epoch", "play", "paused_since_ms", "message")  # a rerun keeps the rest of a hunt


def check_grants(rally: Json, team: Json, at: list[Operation], findings: Findings) -> None:
    where = f"team {team['name']} of {rally['hunt']}"
    for station, (first, again) in team["grants"].items():
        if (first["outcome"], first.get("how"), first["points"]) != ("found", "granted", rally["granted"][station]):
            findings.add("exact", f"the grant of {station} to {where} has a wrong receipt", at, receipt=first)
        if not again["replayed"] or (again["seq"], again["hlc"]) != (first["seq"], first["hlc"]):
            findings.add("once", f"{station} was granted twice to {where}", at, receipts=[first, again])
    if team["prize_grant"] != 422:
        findings.add("supply", f"a grant of the prize to {where} got status {team['prize_grant']}, not 422", at)


def check_team(rally: Json, team: Json, at: list[Operation], findings: Findings) -> None:
    where = f"team {team['name']} of {rally['hunt']}"
    for station in rally["stations"]:
        found = sum(one == {"treasure": station, "outcome": "found"} for one in team["results"])
        if found != 1:
            findings.add("once", f"the phones of {where} found {station} {found} times", at, team=team)
    granted = rally.get("granted", {})
    if team["page"].get("how", {}) != dict.fromkeys(granted, "granted"):
        findings.add("kept", f"{where} does not hold exactly the stations that were granted", at, team=team)
    score = sum(rally["stations"].values()) + sum(granted.values()) + rally["prize_points"] * len(team["page"]["won"])
    if int(team["page"]["score"]) != score:
        findings.add("kept" if int(team["page"]["score"]) < score else "once",
                     f"{where} has {team['page']['score']} points instead of {score}", at, team=team)
    if team["page"].get("name") != team["name"]:
        findings.add("kept", f"{where} has lost its name", at, team=team)
    if team["first_seq"] != 1:
        findings.add("erased", f"{where} inherited claims from an earlier run", at, team=team)


def voucher_of(rally: Json) -> str:
    """The code that the winner was shown first, or ""."""
    return next((one["code"] for shown in rally.get("desk", {}).get("winner", ()) for one in shown), "")


def check_desk(rally: Json, at: list[Operation], findings: Findings) -> None:
    """`winner`, `losers` and `handed` have a list of vouchers for each page that was read."""
    desk, code, voucher = rally["desk"], voucher_of(rally), f"the voucher of {rally['hunt']}"
    if not VOUCHER_CODE.fullmatch(code) or any(len(shown) != 1 for shown in desk["winner"] + desk["handed"]):
        findings.add("kept", f"the winner of {rally['hunt']} does not have exactly one voucher", at, desk=desk)
        return
    if any(desk["losers"]):
        findings.add("supply", f"a team that lost in {rally['hunt']} has a voucher", at, desk=desk)
    if any(one["code"] != code for [one] in desk["winner"]) or [one.get("voucher") for one in desk["listed"]] != [code]:
        findings.add("same", f"{voucher} differs between nodes, or from the list of winners", at, desk=desk)
    if code in json.dumps(desk["public"]):
        findings.add("exact", f"{voucher} was shown to a stranger", at, desk=desk)
    if any("collected_ms" in one for [one] in desk["winner"]):
        findings.add("exact", f"{voucher} was collected before its handover", at, desk=desk)
    if not all("collected_ms" in one for [one] in desk["handed"]):
        findings.add("kept", f"{voucher} is still valid after its handover", at, desk=desk)
    elif len({one["collected_ms"] for [one] in desk["handed"]}) > 1:
        findings.add("once", f"{voucher} was handed over twice", at, desk=desk)
    if any(one["code"] != code for [one] in desk["handed"]):
        findings.add("final", f"{voucher} changed at its handover", at, desk=desk)
    if any(one.get("voucher") == code for one in desk.get("erased", ())):
        findings.add("erased", f"{voucher} survived the erasure of its winner", at, desk=desk)
    if "voided" in desk and [(one.get("voided"), one.get("voucher")) for one in desk["voided"]] != [(True, None)]:
        findings.add("erased", f"{voucher} survived the void of its win", at, desk=desk)


def check_rerun(hunt: str, rerun: Json, at: list[Operation], findings: Findings) -> None:
    """The hunt is described `before` the request, `after` it, and at the `end` of the new run."""
    before, after = rerun["before"], rerun["after"]
    old, new = before["definition"], after["definition"]
    if rerun["status"] != 200 and (rerun["status"] != 412 or rerun["tries"] == 1):
        findings.add("exact", f"running {hunt} again was rejected with status {rerun['status']}", at)
    if rerun["repeated"] != 412:
        findings.add("once", f"a repeated request to run {hunt} again got status {rerun['repeated']}, not 412", at)
    if rerun["end"] != after or rerun["version"] not in (None, new["version"]):
        findings.add("once", f"{hunt} changed again after its new run began", at, rerun=rerun)
    if not (new["version"] > old["version"] and after["first_epoch"] > before["first_epoch"]
            and after["instance"] not in (None, before["instance"]) and after["key"] != before["key"]):
        findings.add("kept", f"{hunt} was run again, but lacks a new version, instance, first epoch or proof key", at,
                     rerun=rerun)
    if changed := sorted(key for key in {*old, *new} if key not in RENEWED and old.get(key) != new.get(key)):
        findings.add("kept", f"running {hunt} again changed its {', '.join(changed)}", at, rerun=rerun)
    left = {"players": rerun["players"], "winners": rerun["winners"], "pause": new["play"] == "paused",
            "message": new.get("message")}
    if inherited := [what for what, is_left in left.items() if is_left]:
        findings.add("erased", f"the new run of {hunt} inherited the {', '.join(inherited)}", at, rerun=rerun)


def check_rally(rally: Json, at: list[Operation], findings: Findings) -> None:
    hunt = rally["hunt"]
    for team in rally["teams"]:
        check_team(rally, team, at, findings)
        if "grants" in team:
            check_grants(rally, team, at, findings)
    if "desk" in rally:
        check_desk(rally, at, findings)
    if "rerun" in rally:
        check_rerun(hunt, rally["rerun"], at, findings)
    won = sum(len(team["page"]["won"]) for team in rally["teams"])
    if won != 1:
        findings.add("supply", f"the only prize of {hunt} was awarded {won} times", at, teams=rally["teams"])
    for what, status in rally["probes"].items():
        if status not in REJECTED:
            findings.add("erased", f"{what} was not rejected in {hunt}: status {status}", at)
    if rally["erased_name"] is not None:
        findings.add("erased", f"an erased team of {hunt} still has its name", at)
    if set(rally["listed"]) - set(rally["uploaded"]):
        findings.add("erased", f"{hunt} lists a picture of a deleted hunt", at, listed=rally["listed"])
    if set(rally["uploaded"]) - set(rally["listed"]) or set(rally["downloads"]) != {rally["picture"]}:
        findings.add("kept", f"a picture of {hunt} was lost or changed", at, downloads=rally["downloads"])


def check(run: Json, findings: Findings) -> None:
    codes: set[str] = set()
    for rally in run.get("rallies", []):
        span = rally.get("begun_us", run["begun_us"]), rally.get("ended_us", run["ended_us"])
        at = [event(f"teams play the hunt {rally['hunt']}", *span)]
        check_rally(rally, at, findings)
        if (code := voucher_of(rally)) and code in codes:
            findings.add("erased", f"a voucher of an earlier run is valid in {rally['hunt']}", at, code=code)
        codes.add(code)


def proves_little(run: Json) -> list[str]:
    if not run.get("teams"):
        return []
    rallies = run["rallies"]
    happened = {"a grant": any("grants" in team for rally in rallies for team in rally["teams"]),
                "a voucher": any("voided" in rally.get("desk", {}) for rally in rallies),
                "a second run": any("rerun" in rally for rally in rallies)}
    return [f"no team hunt had {what}" for what, has_happened in happened.items() if not has_happened]
