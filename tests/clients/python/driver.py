"""The conformance driver of the Python client. ../driver.py describes the protocol.

    driver.py sync|asyncio

Both variants share the operations, which are coroutines. With the blocking client, each runs on its own thread.
"""

import asyncio
import inspect
import json
import sys
import threading
import time
from base64 import b64decode
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from queue import SimpleQueue

from cairn import Cairn, Device, Problem, Unavailable, player_id
from cairn.aio import AsyncCairn, AsyncDevice

IS_ASYNC = sys.argv[1] == "asyncio"
clients = {}
output_lock = threading.Lock()


async def result_of(value):
    return await value if inspect.isawaitable(value) else value


def run_blocking(coroutine):
    """With the blocking client, an operation never suspends."""
    try:
        coroutine.send(None)
    except StopIteration as stop:
        return stop.value


async def report(operation):
    try:
        return {"value": await result_of(operation())}
    except Problem as problem:
        error = {**problem.members, "kind": "problem", "message": str(problem), "status": problem.status,
                 "code": problem.code, "field": problem.field}
    except Unavailable as unavailable:
        error = {"kind": "unavailable", "message": str(unavailable)}
    except (ValueError, TypeError) as invalid:
        error = {"kind": "argument", "message": str(invalid)}
    except Exception as crash:
        error = {"kind": "crash", "message": repr(crash)}
    return {"error": {name: value for name, value in error.items() if value is not None}}


def actions_of(args):
    return next(args[name] for name in ("claim", "claims", "reaction") if name in args)


async def events(client, hunt, count, cursor="", types=()):
    pages, seen = client.events(hunt, cursor, types=types), []
    while True:
        page = await anext(pages) if IS_ASYNC else next(pages)
        seen += page["events"]
        if len(seen) >= count:
            return {"events": seen, "next_cursor": page["next_cursor"]}


async def device(client, hunt, player, attempts, queue=None):
    phone, results = (AsyncDevice if IS_ASYNC else Device)(client, hunt, player, queue), []
    for attempt in attempts:
        await result_of(phone.add(attempt))
    while result := await result_of(phone.send_next()):
        results.append(result)
    return {"results": results, "queue": phone.queue}


async def failing_device(client, hunt, player, attempts, disk_full):
    def save(_):
        if is_full:
            raise OSError("disk full")

    phone, is_full = (AsyncDevice if IS_ASYNC else Device)(client, hunt, player, None, save), False
    for attempt in attempts:
        await result_of(phone.add(attempt))
    is_full = disk_full
    return {"failures": sum(["error" in await report(phone.send_next) for _ in attempts]), "queue": phone.queue}


async def progress(client, hunt, epoch, cursor=""):
    pages = client.events(hunt, cursor, progress=True)
    while True:
        page = await anext(pages) if IS_ASYNC else next(pages)
        if int(page["told_through_epoch"]) >= epoch:
            return page


async def together(client, calls):
    if IS_ASYNC:
        return await asyncio.gather(*(report(lambda call=call: perform(client, call)) for call in calls))
    submit = {"claim": client.submit, "react": client.submit_reaction}
    started = [await report(lambda: submit[call["op"]](call["args"]["hunt"], actions_of(call["args"])))
               for call in calls]
    return [await report(each["value"].result) if "value" in each else each for each in started]


async def load(client, hunt, players, first_seq, claim, seconds):
    async def play(player, start):
        until = start.get()
        outcomes, seq = Counter(), first_seq - 1
        while seq < first_seq or time.monotonic() < until:
            seq += 1
            action = {**claim, "player": player, "seq": seq, "time_ms": int(time.time() * 1000)}
            try:
                outcomes[(await result_of(client.claim_one(hunt, action)))["outcome"]] += 1
            except Exception:
                outcomes["error"] += 1
        return outcomes, seq

    # Starting a thread, or waking it from a shared barrier, takes long while others are busy.
    starts = [SimpleQueue() for _ in players]
    with ThreadPoolExecutor(len(players)) as pool:
        callers = map(play, players, starts)
        running = asyncio.gather(*callers) if IS_ASYNC else pool.map(run_blocking, callers)
        until = time.monotonic() + seconds
        for start in starts:
            start.put(until)
        played = list(await result_of(running))
    return {"outcomes": sum((outcomes for outcomes, _ in played), Counter()), "last_seqs": [seq for _, seq in played]}


# Any other operation is a method with the same arguments.
OPERATIONS = {
    "claim": lambda client, **args: (client.claim if "claims" in args else client.claim_one)(**args),
    "wait_for_prize": lambda client, timeout_ms, **args: client.wait_for_prize(**args, timeout_s=timeout_ms / 1000),
    "upload_photo": lambda client, photo, thumbnail, **args: client.upload_photo(
        **args, photo=b64decode(photo), thumbnail=b64decode(thumbnail)),
    "player_id": lambda client, **args: player_id(**args),
    "events": events, "progress": progress, "device": device, "failing_device": failing_device, "together": together,
    "load": load,
}


def perform(client, request):
    name, args = request["op"], request.get("args", {})
    return OPERATIONS[name](client, **args) if name in OPERATIONS else getattr(client, name)(**args)


def client_of(options):
    key = json.dumps(options, sort_keys=True)
    return clients.get(key) or clients.setdefault(key, (AsyncCairn if IS_ASYNC else Cairn)(
        options["nodes"], options.get("patience_ms", 30000) / 1000, options.get("token", ""),
        attempt_s=options.get("attempt_ms", 5000) / 1000, batch=options.get("batch", True)))


async def serve(line):
    request = json.loads(line)
    response = await report(lambda: perform(client_of(request["client"]) if "client" in request else None, request))
    with output_lock:
        print(json.dumps({"id": request["id"], **response}), flush=True)


async def main_async():
    tasks = []
    while line := await asyncio.to_thread(sys.stdin.buffer.readline):
        tasks.append(asyncio.create_task(serve(line)))
    await asyncio.gather(*tasks)


def main_sync():
    threads = []
    for line in sys.stdin.buffer:
        threads.append(threading.Thread(target=run_blocking, args=(serve(line),)))
        threads[-1].start()
    for thread in threads:
        thread.join()


if __name__ == "__main__":
    asyncio.run(main_async()) if IS_ASYNC else main_sync()
