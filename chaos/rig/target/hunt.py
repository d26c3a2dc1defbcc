"""The hunt that the rig creates on a target, and deletes.

Its title ends in a random mark. By that the rig recognises it after a lost response, and never deletes another hunt
that has the same id."""

import itertools
import secrets
import time
from typing import Any

from asking import RETRIED, Answer
from host import Failure
from target.service import Service

Json = dict[str, Any]

TITLE_BYTES_MAX = 200
DELETE_S = 60.0
ABSENT_S = 3.0  # a node that lags behind does not know the hunt either


class TemporaryHunt:
    def __init__(self, service: Service, chosen_id: str | None) -> None:
        self.service = service
        self.id = chosen_id or f"chaos-{secrets.token_hex(8)}"
        self.path = f"/v1/hunts/{self.id}"
        self.signature = f" (rehearsal {secrets.token_hex(6)}"
        self.creations = itertools.count(1)
        self._reset()

    def _reset(self) -> None:
        self.mark = f"{self.signature}-{next(self.creations)})"
        self.may_exist = False  # a request may have created it
        self.confirmed = False
        self.version = 0  # the latest that a response has named

    def _taken(self) -> Failure:
        return Failure(f"the hunt {self.id} already exists, and the judge needs a new one: choose another --hunt, "
                       "or omit that option")

    def _rejected(self, answer: Answer) -> Failure:
        return Failure(f"the hunt {self.id} was rejected: {answer.value.get('detail')}")

    def _is_ours(self, hunt: Json) -> bool:
        return self.signature in hunt.get("title", "")

    def check_unused(self) -> None:
        if self.service.insist(f"{self.path}/info").status == 200:
            raise self._taken()

    def _marked(self, hunt: Json) -> Json:
        title = str(hunt.get("title") or self.id).encode()[:TITLE_BYTES_MAX - len(self.mark)].decode(errors="ignore")
        return {**hunt, "title": title + self.mark, "listed": False}

    def _try_create(self, hunt: Json) -> bool:
        in_doubt, self.may_exist = self.may_exist, True
        answer = self.service.request("PUT", self.path, hunt, more={"If-None-Match": "*"})
        if answer is None or answer.status in RETRIED:
            return False
        if answer.status == 200:
            return True
        self.may_exist = in_doubt
        if answer.status == 409:  # a version is still being committed
            return False
        if answer.status != 412:
            raise self._rejected(answer)
        info = self.service.get(f"{self.path}/info")
        if info is None or info.status != 200:
            return False
        if not self._is_ours(info.value):
            self.may_exist = False
            raise self._taken()
        return True

    def _try_replace(self, hunt: Json) -> bool:
        answer = self.service.request("PUT", self.path, hunt)
        if answer is not None and answer.status not in (200, 409, *RETRIED):
            raise self._rejected(answer)
        if answer is not None and answer.status == 200:
            self.version = answer.value["version"]
        return answer is not None and answer.status == 200

    def _shown(self) -> Json | None:
        hunt: Json | None = self.service.page(self.path)
        return hunt if hunt and hunt.get("title", "").endswith(self.mark) and hunt["version"] >= self.version else None

    def publish(self, hunt: Json) -> Json:
        """Creates the hunt, or its next version. Returns it as stored."""
        attempt = self._try_replace if self.confirmed else self._try_create
        self.confirmed = self.service.wait("the hunt to be published", lambda: attempt(self._marked(hunt)))
        return self.wait_shown()

    def wait_shown(self) -> Json:
        return self.service.wait("the hunt to be shown", self._shown)

    def delete(self) -> bool:
        """Returns whether the hunt existed. Raises Failure if it may remain."""
        absent_since: float | None = None
        sent = False

        def attempt() -> str | None:
            nonlocal absent_since, sent
            info = self.service.get(f"{self.path}/info")
            if info is not None and info.status == 404:
                absent_since = absent_since or time.monotonic()
                return "absent" if time.monotonic() - absent_since >= ABSENT_S else None
            if info is None or info.status != 200:
                return None
            if not self._is_ours(info.value):
                return "replaced"
            absent_since, sent = None, True
            answer = self.service.request("DELETE", self.path)
            if answer is not None and answer.status not in (200, 404, 409, *RETRIED):
                raise Failure(f"status {answer.status}: {answer.value.get('detail')}")
            return "deleted" if answer is not None and answer.status in (200, 404) else None

        outcome = self.service.wait("the hunt to be deleted", attempt, min(DELETE_S, self.service.patience_s))
        if outcome == "absent" and not (sent or self.confirmed):
            raise Failure("no node shows it, but the request to create it may still take effect")
        self._reset()
        return outcome == "deleted" or sent
