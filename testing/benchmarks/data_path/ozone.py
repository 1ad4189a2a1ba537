"""The deployments of Ozone that are measured."""
import os
import secrets
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from . import s3
from .hosts import ADDRESSES, Hosts
from .store import Store


class Ozone(Store):
    compiles_at_run_time = True
    deletion_seconds = 60

    def __init__(self, directory: Path, hosts: Hosts, distribution: Path, settings: list[str]) -> None:
        """Each of the settings is NAME=VALUE."""
        super().__init__(directory, hosts)
        self.launcher = distribution / "bin/ozone"
        self.settings = list(settings)
        self.environment.update(OZONE_LOG_DIR="logs", OZONE_CLUSTER_SECRET=secrets.token_hex(32),
                                OZONE_S3_ACCESS_KEY=s3.ACCESS_ID, OZONE_S3_SECRET_KEY=s3.SECRET)

    def profile(self, library: Path, command: str) -> None:
        for name, process in self.processes.items():
            self.run("jcmd", "-J-XX:TieredStopAtLevel=1", str(process.pid), "JVMTI.agent_load", library,
                     '"' + command.replace("DAEMON", name) + '"')


class Nodes(Ozone):
    """Three times `ozone node`, with its defaults: three copies, and TLS between the hosts."""

    endpoint = f"http://{ADDRESSES[0]}:9878"

    def start(self) -> None:
        for host in range(len(ADDRESSES)):
            self.start_node(host)
        self.wait_for_nodes()

    def start_node(self, host: int) -> None:
        name = f"node{host + 1}"
        self.spawn(name, host, self.launcher, "node", "--peers", ",".join(ADDRESSES), "--host", ADDRESSES[host],
                   "--metadata-dir", self.home(f"{name}/metadata"), "--data-dir", self.home(f"{name}/disk"),
                   *(f"-D{setting}" for setting in self.settings))

    def wait_for_nodes(self) -> None:
        self.wait_for("the nodes", lambda: all(" is up at " in self.output(name) for name in self.processes))
        # A gateway in the leader's process may be twice as fast, so an election must not decide the result.
        self.administer("admin", "om", "transfer", "-n", ADDRESSES[1].replace(".", "-"))

    def administer(self, *words: str | Path) -> str:
        return self.run(self.launcher, "--config", self.home("node2/metadata") / "conf", *words)

    def repair_lost_disk(self) -> list[tuple[float, int]]:
        """Returns the seconds since the loss, and the bytes on the third node's spare disk, until the repair ends."""
        lost, spare = self.home("node3/disk"), self.home("node3/spare")
        self.administer("admin", "disk", "add", spare, ADDRESSES[2])
        lost.rename(lost.with_name("lost"))
        start, samples = time.monotonic(), []
        self.wait_for("the failure", lambda: str(lost) in self.administer("admin", "datanode", "list"))
        with ThreadPoolExecutor() as threads:
            retired = threads.submit(self.administer, "admin", "disk", "retire", lost, ADDRESSES[2])
            while not retired.done():
                time.sleep(0.5)
                # Files move while du reads, which it reports as an error.
                used = subprocess.run(["du", "-sB1", spare], capture_output=True, text=True, check=False).stdout
                samples.append((time.monotonic() - start, int(used.split()[0])))
            retired.result()
        return samples

    def restart_loaded_node(self) -> None:
        self.processes["node1"].terminate()
        self.processes["node1"].wait()
        self.start_node(0)
        self.wait_for("the node", lambda: " is up at " in self.output("node1"))


class NodesWithCode(Nodes):
    """Also HTTPS, and an erasure code that stores 1.5 times the bytes."""

    endpoint = f"https://{ADDRESSES[0]}:9879"

    def start(self) -> None:
        keys = self.home("keys")
        self.certify(keys / "tls.key", keys / "tls.crt")
        self.settings[:0] = ["ozone.http.policy=HTTPS_ONLY", f"ssl.server.keystore.location={keys}",
                             "ozone.server.default.replication=xor-2-1"]
        super().start()


class InsecureNodes(Nodes):
    def start(self) -> None:
        self.settings.insert(0, "ozone.security.enabled=false")
        super().start()


class GatewayInMemory(Ozone):
    """What HTTP, signatures and checksums cost without a cluster."""

    CLASSES = Path(__file__).resolve().parents[3] / "s3gateway/target/test-classes"
    endpoint = Nodes.endpoint

    def start(self) -> None:
        if not (self.CLASSES / "io/ozone/s3/GatewayInMemory.class").exists():
            sys.exit("The store in memory is not built; run: mvn -Dfast -DskipTests -pl s3gateway -am package")
        java = Path(os.environ["JAVA_HOME"], "bin/java") if os.environ.get("JAVA_HOME") else "java"
        self.spawn("s3g", 0, java, "-Xmx4g", "-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider",
                   "-cp", f"{self.CLASSES}:{self.launcher.parents[1]}/lib/*", "io.ozone.s3.GatewayInMemory",
                   self.endpoint.removeprefix("http://"))
        self.wait_for("the gateway", lambda: s3.answers(self.endpoint))


DEPLOYMENTS: dict[str, type[Ozone]] = {
    "ozone": Nodes,
    "ozone-tls": NodesWithCode,
    "ozone-insecure": InsecureNodes,
    "in-memory": GatewayInMemory,
}
