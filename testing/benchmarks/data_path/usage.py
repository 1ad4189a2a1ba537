"""What processes use, as Linux counts it."""
import contextlib
import os
import re
import threading
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

PROBE_NUMBERS = 20_000
PROBE_INTERVAL_SECONDS = 0.5


@dataclass(frozen=True)
class Usage:
    """The counters at one moment."""

    processor_ms: float
    # By thread id: how often the thread has waited for something.
    waits: dict[int, int]

    @staticmethod
    def of(pids: Iterable[int]) -> "Usage":
        ticks, waits = 0, {}
        for pid in pids:
            ticks += sum(map(int, Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]))
            for thread in Path(f"/proc/{pid}/task").iterdir():
                with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                    waits[int(thread.name)] = field(thread / "status", "voluntary_ctxt_switches")
        return Usage(ticks * 1000 / os.sysconf("SC_CLK_TCK"), waits)

    def wake_ups_since(self, earlier: "Usage") -> int:
        """Without those of threads that have ended meanwhile."""
        return sum(count - earlier.waits.get(thread, 0) for thread, count in self.waits.items())


def probe_ms() -> float:
    """The CPU time of a fixed computation. It shows when other guests of the machine's host slow its cores down."""
    start = time.thread_time()
    sum(number * number for number in range(PROBE_NUMBERS))
    return 1000 * (time.thread_time() - start)


def memory_mb(pids: Iterable[int]) -> float:
    """The proportional set size: a page that three processes share counts a third for each."""
    return sum(field(Path(f"/proc/{pid}/smaps_rollup"), "Pss") for pid in pids) * 1024 / 1e6


@contextlib.contextmanager
def probing() -> Iterator[list[float]]:
    """Gives a list that gets a probe_ms() twice a second, and at least one."""
    probes, ended = [probe_ms()], threading.Event()

    def repeat() -> None:
        while not ended.wait(PROBE_INTERVAL_SECONDS):
            probes.append(probe_ms())

    thread = threading.Thread(target=repeat)
    thread.start()
    try:
        yield probes
    finally:
        ended.set()
        thread.join()


def field(file: Path, name: str) -> int:
    return int(re.findall(rf"^{name}:\s*(\d+)", file.read_text(), re.MULTILINE)[0])
