"""The organiser of the hunt of `timers 1`, who also assigns divisions and repairs times, and their runners.

A run lasts seconds, but penalties count minutes. So scripted runners set off again and again while things break, and
send claims with earlier times, as phones without a signal do. Each takes other paths through judge/timer.py."""

from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor

from clock import now_us
from play.hunt import CODES, DIVISIONS, DOOR
from play.organiser import Json, Organiser
from play.script import Parts, Script
from play.watch import Watch
from stage.server import Server

WAVE_S = 2.0  # between two waves of runners
SEQS = 10000  # for each stage of a wave. A repair takes the next seq, which no claim must then have
REPAIR_AGE_MS = 30000  # every range knows the pauses before a finish that is so old


def scan(treasure: str, time_ms: int) -> Json:
    return {"code": CODES[treasure], "time_ms": time_ms}


class Timekeeper(Organiser):
    def __init__(self, nodes: Callable[[], list[Server]], hunt: str, seed: int, seconds: int, watch: Watch) -> None:
        super().__init__(nodes, hunt, seed, seconds, watch)
        self.script = Script(nodes, {"hunt": hunt, "treasures": []}, seed, "runners")
        self.lines = self.script.lines
        self.divided: set[str] = set()
        self.pool = ThreadPoolExecutor(1)
        self.running: Future[None] | None = None
        self.repaired: list[str] = []

    def __exit__(self, *details: object) -> None:
        self.script.cancelled.set()
        super().__exit__(*details)
        self.pool.shutdown()

    def start(self) -> None:
        super().start()
        self.running = self.pool.submit(self._run)

    def finish(self) -> None:
        """The runners wait for a pause to end, and may then leave more operations unanswered."""
        super().finish()
        assert self.running is not None
        self.running.result()
        super().finish()
        self.script.play({player: [scan("pond", now_us() // 1000)] for player in self.repaired}, 3 * SEQS)

    def name(self, player: str = "") -> None:
        """Whoever is named gets a division, which their erasure must then keep."""
        player = player or self._somebody()
        super().name(player)
        if player in self.regulars and player not in self.divided:
            self.divided.add(player)
            self._divide(player, self.chance.choice(DIVISIONS))

    def _divide(self, player: str, division: str) -> None:
        if player not in self.retried:
            self.of_player("division", "PUT", player, "/division", {"division": division}, division=division)

    def _repair(self, player: str, **times: int) -> None:
        """The second request must change nothing."""
        self.repaired.append(player)
        for _ in range(2):
            if not self.of_player("repair", "PUT", player, "/timer", {**times, **self._why()}, **times):
                return

    def _courses(self, end_ms: int) -> Parts:
        """By role. Only those who find the gate can be erased, and nobody repairs them."""
        def course(*scans: tuple[str, float]) -> list[Json]:
            return [scan(treasure, end_ms - int(1000 * before_s)) for treasure, before_s in scans]

        def runs(seconds: float, *more: Json) -> list[Json]:
            return [*course(("go", seconds), ("hill", seconds - 1)), *({**one, "time_ms": end_ms - 1} for one in more),
                    *course(("home", 0))]

        def at_door(**request: object) -> Json:
            return {"treasure": DOOR, "time_ms": end_ms - 7000, **request}

        gate = {"x": 0, "y": 0}
        prize = {"x": self.chance.randrange(10) * 1000, "y": self.chance.randint(1, 4) * 1000}
        return {"punctual": runs(6, gate), "equal": runs(6.9, gate), "faster": runs(5, gate), "winner": runs(7, prize),
                "late": runs(self.chance.choice((9, 68.9, 69, 130))) + course(("pond", 0)),
                "cut off": runs(250),
                "no start": course(("hill", 40), ("go", 39), ("home", 35)),
                "team": course(("hill", 20), ("go", 21), ("finale", 1), ("home", 3), ("pond", 4), ("finale", 3)),
                "hasty": [*course(("go", 9), ("home", 8)),
                          *(at_door(tip=tip) for tip in (1, 2, 3)), at_door(answer=DOOR),
                          *course(("pond", 6), ("finale", 2), ("home", 3))]}

    def _run_wave(self) -> None:
        end_ms = now_us() // 1000 - self.chance.choice((0, 0, 20000))
        courses = self._courses(end_ms)
        ids = {role: self.script.player() for role in courses}
        self.divided.update(ids.values())
        self.script.play({ids[role]: course[:1] for role, course in courses.items()})
        for at, player in enumerate(ids.values()):
            self._divide(player, DIVISIONS[at // 2 % len(DIVISIONS)])
        results = self.script.play({ids[role]: course[1:] for role, course in courses.items()}, SEQS)
        self._repair(ids["cut off"], finish_ms=end_ms - REPAIR_AGE_MS)
        self._repair(ids["no start"], start_ms=end_ms - 50000)
        self._divide(ids["team"], self.chance.choice(("", *DIVISIONS)))
        for result in results:
            if (result["player"], result.get("treasure"), result["outcome"]) == (ids["late"], "home", "found"):
                self._void(result)
        self.script.play({ids["late"]: [scan("pond", end_ms + 1), scan("home", end_ms + 2)]}, 2 * SEQS)

    def _run(self) -> None:
        self._run_wave()
        while not self.over.wait(WAVE_S):
            self._run_wave()
