"""What one load has measured."""
import bisect
import itertools
from collections.abc import Callable, Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class Slice:
    """One run of wrk. The counters are those of all servers."""

    count: int
    seconds: float
    # Evenly spaced; none when wrk can't measure latencies.
    quantiles_ms: list[float]
    slowest_ms: float
    processor_ms: float
    wake_ups: int
    memory_mb: float
    probe_ms: float
    # The CPU time of the stores that had no load meanwhile.
    others_ms: float


@dataclass(frozen=True)
class Result:
    count: int
    seconds: float
    p50_ms: float | None
    p99_ms: float | None
    slowest_ms: float | None
    # These two are of all servers, for one request.
    processor_ms: float
    wake_ups: float
    memory_mb: float
    probe_ms: float
    others_percent: float

    @property
    def rate(self) -> float:
        return self.count / self.seconds

    @staticmethod
    def of(slices: Sequence[Slice]) -> "Result":
        def total(figure: Callable[[Slice], float]) -> float:
            return sum(map(figure, slices))

        count, seconds = sum(one.count for one in slices), total(lambda one: one.seconds)
        return Result(count, seconds, quantile(slices, 0.5), quantile(slices, 0.99),
                      max((one.slowest_ms for one in slices if one.quantiles_ms), default=None),
                      processor_ms=total(lambda one: one.processor_ms) / count,
                      wake_ups=total(lambda one: one.wake_ups) / count,
                      memory_mb=max(one.memory_mb for one in slices),
                      probe_ms=total(lambda one: one.probe_ms) / len(slices),
                      others_percent=total(lambda one: one.others_ms) / 10 / seconds)


def quantile(slices: Sequence[Slice], share: float) -> float | None:
    weighted = sorted((ms, one.count) for one in slices for ms in one.quantiles_ms)
    sums = list(itertools.accumulate(count for _, count in weighted))
    return weighted[bisect.bisect_left(sums, share * sums[-1])][0] if weighted else None
