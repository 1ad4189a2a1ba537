"""Prints the results, and how they compare."""
import dataclasses
import json
from collections import defaultdict

from .load import Load
from .result import Result

HEADER = (f"{'load':11}{'clients':>7}  {'store':15}{'1/s':>8}{'MB/s':>7}{'p50 ms':>9}{'p99 ms':>9}{'max ms':>9}"
          f"{'CPU ms':>9}{'wake-ups':>9}{'PSS MB':>8}{'probe ms':>9}{'other %':>8}")


class Report:
    def __init__(self, as_json: bool) -> None:
        self.as_json = as_json
        # For each load and number of clients, the results of each store in the order of the rounds.
        self.rows: dict[tuple[Load, int], dict[str, list[Result]]] = defaultdict(lambda: defaultdict(list))
        self.figures: dict[str, dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))

    def add(self, store: str, load: Load, clients: int, result: Result) -> None:
        if not self.rows and not self.as_json:
            print(HEADER)
        rounds = self.rows[load, clients][store]
        rounds.append(result)
        self.show(line(store, load, clients, result), store=store, round=len(rounds), load=load.name, clients=clients,
                  **dataclasses.asdict(result))

    def add_figure(self, store: str, name: str, value: float) -> None:
        rounds = self.figures[name][store]
        rounds.append(value)
        self.show(f"{name:45}{store:15}{value:10.2f}", store=store, round=len(rounds), figure=name, value=value)

    def show(self, text: str, **fields: object) -> None:
        print(json.dumps(fields) if self.as_json else text, flush=True)

    def compare(self, order: list[str]) -> None:
        if self.as_json:
            return
        print("\nEach store's fastest round, and its rate over the first store's in each round. A store with TLS"
              "\ncompares with the first store with TLS.\n")
        print(f"{HEADER}  ratios")
        for (load, clients), stores in self.rows.items():
            for store, rounds in stores.items():
                first = next(name for name in order
                             if name in stores and name.endswith("-tls") == store.endswith("-tls"))
                # A store with one round has run after the others' last.
                others = stores[first][-len(rounds):]
                print(line(store, load, clients, max(rounds, key=lambda result: result.rate)) + "  "
                      + " ".join(f"{own.rate / other.rate:.2f}" for own, other in zip(rounds, others)))
        for name, values in self.figures.items():
            for store, numbers in values.items():
                print(f"{name:45}{store:15}" + "".join(f"{number:10.2f}" for number in numbers))


def line(store: str, load: Load, clients: int, result: Result) -> str:
    times = (result.p50_ms, result.p99_ms, result.slowest_ms, result.processor_ms)
    return (f"{load.name:11}{clients:7}  {store:15}{result.rate:8.1f}{result.rate * load.size / 1e6:7.0f}"
            + "".join("-".rjust(9) if ms is None else f"{ms:9.2f}" for ms in times)
            + f"{result.wake_ups:9.1f}{result.memory_mb:8.0f}{result.probe_ms:9.2f}"
            + f"{result.others_percent:8.0f}")
