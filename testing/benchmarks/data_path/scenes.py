"""Measurements that are more than a rate. Each returns its figures by their names."""
import argparse
import html
import re
import statistics
import sys
import time
from collections.abc import Callable

from . import s3
from .load import BUCKET, SMALL, Objects
from .mixed import Mixed
from .ozone import Nodes
from .store import Store
from .usage import probing

# An idle node gives memory back within this time.
SETTLING_SECONDS = 60
IDLE_SECONDS = 60
RESTART_CLIENTS = 8
RESTART_STEP_SECONDS = 5
REPAIRED_OBJECTS = 100


class Scenes:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.mixed_rate: float | None = options.mixed_rate
        # These scenes are slow, and run only in the first round.
        self.listed: set[type[Store]] = set()
        self.repaired: set[type[Store]] = set()

    def listing(self, store: Store, objects: Callable[[int, int], Objects]) -> dict[str, float]:
        """Only in the first round, because writing the keys can take an hour."""
        if type(store) in self.listed:
            return {}
        self.listed.add(type(store))
        keys = objects(SMALL, self.options.listed)
        parameters, listed, start = {"list-type": "2", "prefix": keys.prefix}, 0, time.monotonic()
        with s3.connect(store.endpoint) as connection:
            while True:
                page = s3.exchange(connection, "GET", s3.presign(store.endpoint, "GET", BUCKET, parameters)).decode()
                listed += page.count("<Key>")
                token = re.search("<NextContinuationToken>([^<]+)<", page)
                if not token:
                    break
                parameters["continuation-token"] = html.unescape(token[1])
        if listed != len(keys.paths):
            sys.exit(f"The listing has {listed:,} of {len(keys.paths):,} keys")
        return {"listed keys/s": listed / (time.monotonic() - start)}

    def mixed(self, store: Store, _: Callable[[int, int], Objects]) -> dict[str, float]:
        """All stores get the same load: half of the first store's maximum."""
        clients, seconds = Mixed(store.endpoint), self.options.seconds
        clients.load(2 * seconds)
        maximum = len(clients.load(seconds)) / seconds
        self.mixed_rate = self.mixed_rate or maximum / 2
        # The deletions of the load at the maximum must not count against the slower one.
        clients.load(2 * seconds, self.mixed_rate)
        with probing() as probes:
            latencies = clients.load(self.options.mixed_seconds, self.mixed_rate)
        return {"mixed: maximum, 1/s": maximum, "mixed: load, 1/s": self.mixed_rate,
                **{f"mixed: {name}, ms": 1000 * latencies[int(share * (len(latencies) - 1))]
                   for name, share in (("p50", 0.5), ("p99", 0.99), ("p99.9", 0.999), ("slowest", 1))},
                "mixed: memory, MB": store.memory_mb(), "mixed: probe, ms": statistics.mean(probes)}

    def idle(self, store: Store, _: Callable[[int, int], Objects]) -> dict[str, float]:
        time.sleep(SETTLING_SECONDS)
        before = store.usage()
        with probing() as probes:
            time.sleep(IDLE_SECONDS)
        after = store.usage()
        return {"idle: % of a core for each host": (after.processor_ms - before.processor_ms) / 10 / IDLE_SECONDS / 3,
                "idle: wake-ups/s": after.wake_ups_since(before) / IDLE_SECONDS, "idle: threads": len(after.waits),
                "idle: memory, MB": store.memory_mb(), "idle: probe, ms": statistics.mean(probes)}

    def restart(self, store: Store, objects: Callable[[int, int], Objects]) -> dict[str, float]:
        if not isinstance(store, Nodes):
            return {}
        keys = objects(SMALL, 2000)
        before = keys.load("PUT", RESTART_CLIENTS, 4 * RESTART_STEP_SECONDS)
        store.restart_loaded_node()
        steps = [keys.load("PUT", RESTART_CLIENTS, RESTART_STEP_SECONDS) for _ in range(12)]
        final = max(before.rate, statistics.mean(step.rate for step in steps[-2:]))
        figures = {"restart: probe before it, ms": before.probe_ms}
        for step in (1, 2, 6, 12):
            seconds, result = step * RESTART_STEP_SECONDS, steps[step - 1]
            figures[f"restart: % of the final rate after {seconds} s"] = 100 * result.rate / final
            figures[f"restart: probe after {seconds} s, ms"] = result.probe_ms
        return figures

    def repair(self, store: Store, objects: Callable[[int, int], Objects]) -> dict[str, float]:
        """The rate is that of the middle 80 % of the bytes. The whole time includes noticing the failure."""
        if not isinstance(store, Nodes) or type(store) in self.repaired:
            return {}
        self.repaired.add(type(store))
        objects(64 << 20, REPAIRED_OBJECTS)
        samples = store.repair_lost_disk()
        seconds, total = samples[-1]
        early = [sample for sample in samples if sample[1] <= 0.1 * total][-1:] or [(0.0, 0)]
        late = next(sample for sample in samples if sample[1] >= 0.9 * total)
        return {"repair: MB": total / 1e6, "repair: whole time, s": seconds,
                "repair: MB/s": (late[1] - early[0][1]) / 1e6 / (late[0] - early[0][0])}


# The rates are measured between these, when the mixed load has warmed the store up further.
BEFORE_RATES = ("mixed", "idle")
AFTER_RATES = ("repair", "restart", "listing")
NAMES = BEFORE_RATES + AFTER_RATES
