"""The loads, and their measurement with wrk."""
import functools
import json
import math
import os
import random
import statistics
import subprocess
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from . import s3
from .result import Result, Slice
from .store import Store
from .usage import probing

BUCKET = "/benchmark"
SMALL = 4 << 10
FILLING_CLIENTS = 32
SLOWEST_FILL_RATE = 20
MOST_VERIFIED_KEYS = 500
TIMEOUT_SECONDS = 30
CACHING_SECONDS = 2


@dataclass(frozen=True)
class Load:
    name: str
    method: str
    size: int
    keys: int
    clients: tuple[int, ...]

    @property
    def is_small_put(self) -> bool:
        return self.method == "PUT" and self.size == SMALL


def all_loads(spread_keys: int) -> list[Load]:
    """Writes go over the same keys again and again. Small ones come last, because they leave the most deletions."""
    return [
        Load("GET 4 KB", "GET", SMALL, 2000, (1, 8, 32)),
        Load("GET spread", "GET", SMALL, spread_keys, (1, 8, 32)),
        Load("GET 1 MB", "GET", 1 << 20, 64, (1, 8, 32)),
        Load("GET 64 MB", "GET", 64 << 20, 4, (1, 4)),
        Load("PUT 1 MB", "PUT", 1 << 20, 64, (1, 8, 32)),
        Load("PUT 64 MB", "PUT", 64 << 20, 4, (1, 4)),
        Load("PUT 4 KB", "PUT", SMALL, 2000, (1, 8, 32)),
    ]


class Objects:
    """The keys of one size, which all have the same random bytes."""

    def __init__(self, store: Store, size: int, keys: int) -> None:
        self.store, self.size = store, size
        self.prefix = f"{keys}-of-{size}/"
        self.paths = [f"{BUCKET}/{self.prefix}{n}" for n in range(keys)]
        self.body = store.directory / f"body-{keys}-of-{size}"
        self.body.write_bytes(os.urandom(size))
        self.signed = functools.cache(lambda method: [s3.presign(store.endpoint, method, path) for path in self.paths])
        self.fill()

    def fill(self) -> None:
        keys = len(self.paths)
        if self.size > SMALL:
            with s3.connect(self.store.endpoint) as connection:
                for target in self.signed("PUT"):
                    s3.exchange(connection, "PUT", target, self.body.read_bytes())
            return
        while True:
            printed = self.wrk("fill", "PUT", min(keys, FILLING_CLIENTS), 1 + keys // SLOWEST_FILL_RATE)
            if "written" in printed.splitlines():
                return
            if not self.store.spare_attempts:
                sys.exit(f"The keys were not written:\n{printed}")
            self.store.spare_attempts -= 1
            time.sleep(1)

    def wrk(self, script: str, method: str, clients: int, seconds: int) -> str:
        # Each client of a large PUT has its own thread and key.
        threads = clients if method == "PUT" and self.size > SMALL else 1
        # On the disk, the write-back of this list would stall a later load.
        with open(os.memfd_create("paths"), "w") as paths:
            # A short load reaches only the first keys, and the next one must not find them in a cache.
            print("\n".join(random.sample(self.signed(method), len(self.paths))), file=paths, flush=True)
            return subprocess.check_output(
                ["wrk", f"-t{threads}", f"-c{clients}", f"-d{seconds + TIMEOUT_SECONDS}", "--timeout", str(TIMEOUT_SECONDS),
                 "-s", Path(__file__).with_name(f"{script}.lua"), self.store.endpoint,
                 "--", method, "/dev/stdin", self.body, str(clients), str(seconds), str(threads)],
                stdin=paths, text=True)

    def load(self, method: str, clients: int, seconds: int) -> Result:
        return Result.of([self.slice(method, clients, seconds)])

    def slice(self, method: str, clients: int, seconds: int, others: Sequence[Store] = ()) -> Slice:
        """The others are stores that run beside this one."""
        others_before, before = sum(other.usage().processor_ms for other in others), self.store.usage()
        with probing() as probes:
            printed = self.wrk("load", method, clients, seconds)
        after, others_after = self.store.usage(), sum(other.usage().processor_ms for other in others)
        figures = json.loads(printed.splitlines()[-1])
        errors = figures.pop("errors")
        if method == "PUT" and self.size > SMALL and self.store.endpoint.startswith("https:"):
            # wrk restarts a request's clock whenever TLS has to wait for the socket.
            figures.update(quantiles_ms=[])
        if errors and self.store.spare_attempts:
            self.store.spare_attempts -= 1
            print(f"{errors} requests have failed; writing the keys and measuring again", file=sys.stderr)
            self.fill()
            return self.slice(method, clients, seconds, others)
        if errors or not figures["count"]:
            sys.exit(f"{method} has failed, or none has ended:\n{printed}")
        return Slice(**figures, processor_ms=after.processor_ms - before.processor_ms,
                     wake_ups=after.wake_ups_since(before), memory_mb=self.store.memory_mb(),
                     probe_ms=statistics.mean(probes), others_ms=others_after - others_before)

    def read_all(self, clients: int) -> None:
        """Other loads may have displaced the keys from the store's caches, and their files from the kernel's."""
        first = self.load("GET", clients, CACHING_SECONDS)
        if first.count < len(self.paths):
            self.load("GET", clients, math.ceil(len(self.paths) / first.rate))

    def verify(self) -> None:
        content, paths = self.body.read_bytes(), random.sample(self.paths, min(len(self.paths), MOST_VERIFIED_KEYS))
        for path, read in zip(paths, s3.call(self.store.endpoint, "GET", paths)):
            if read != content:
                sys.exit(f"{path} reads back with other bytes")
