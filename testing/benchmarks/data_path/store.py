"""What all measured stores share: their processes on three hosts."""
import os
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

from .hosts import ADDRESSES, Hosts
from .usage import Usage, memory_mb

START_SECONDS = 300


class Store:
    """The first host gets all requests."""

    programs: tuple[str, ...] = ()
    compiles_at_run_time = False
    # The store deletes overwritten data in bursts at this interval.
    deletion_seconds = 0
    # How often a load may be repeated because requests have failed.
    spare_attempts = 0
    endpoint: str

    def __init__(self, directory: Path, hosts: Hosts) -> None:
        self.directory = directory
        self.hosts = hosts
        self.environment = dict(os.environ)
        self.processes: dict[str, subprocess.Popen[bytes]] = {}

    def start(self) -> None:
        """Returns when all daemons are up, and a bucket can be created."""
        raise NotImplementedError

    def home(self, name: str) -> Path:
        (self.directory / name).mkdir(parents=True, exist_ok=True)
        return self.directory / name

    def spawn(self, name: str, host: int, *words: str | Path, **variables: str) -> None:
        with open(self.home(name) / "output", "w") as output:
            self.processes[name] = subprocess.Popen([*self.hosts.on(host), *words], stdin=subprocess.DEVNULL,
                                                    stdout=output, stderr=output, cwd=self.home(name),
                                                    env={**self.environment, **variables})

    def run(self, *words: str | Path, typed: str = "") -> str:
        ended = subprocess.run(words, input=typed, capture_output=True, text=True, timeout=START_SECONDS,
                               cwd=self.directory, env=self.environment, check=False)
        if ended.returncode != 0:
            sys.exit(f"{' '.join(map(str, words))} has failed:\n{ended.stdout}{ended.stderr}")
        return ended.stdout

    def certify(self, key: Path, certificate: Path) -> None:
        """One certificate for HTTPS on all hosts."""
        self.run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                 "-subj", "/CN=benchmark", "-addext", "subjectAltName=" + ",".join(f"IP:{one}" for one in ADDRESSES),
                 "-keyout", key, "-out", certificate)

    def output(self, name: str) -> str:
        return (self.home(name) / "output").read_text(errors="replace")

    def last_words(self) -> str:
        return "".join(f"\n{name}:\n{self.output(name)[-1500:]}" for name in self.processes)

    def pids(self) -> list[int]:
        for name, process in self.processes.items():
            if process.poll() is not None:
                sys.exit(f"{name} has ended with status {process.returncode}")
        return [process.pid for process in self.processes.values()]

    def wait_for(self, what: str, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + START_SECONDS
        while self.pids() and not condition():
            if time.monotonic() > deadline:
                sys.exit(f"Gave up waiting for {what} after {START_SECONDS} s")
            time.sleep(0.2)

    def usage(self) -> Usage:
        return Usage.of(self.pids())

    def memory_mb(self) -> float:
        return memory_mb(self.pids())

    def close(self) -> None:
        for process in self.processes.values():
            process.kill()
            process.wait()
