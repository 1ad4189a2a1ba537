"""The other stores, each with one disk on each host."""
import ctypes.util
import json
import secrets
import shutil
import sys
import uuid

from . import s3
from .hosts import ADDRESSES
from .store import Store


class Minio(Store):
    programs = ("minio",)
    endpoint = f"http://{ADDRESSES[0]}:9000"

    def start(self) -> None:
        scheme = self.endpoint.partition(":")[0]
        disks = [f"{scheme}://{address}:9000{self.home(f'minio{host}/disk')}" for host, address in enumerate(ADDRESSES)]
        for host in range(len(ADDRESSES)):
            # Without MINIO_CI_CD, it refuses directories on the system's disk.
            self.spawn(f"minio{host}", host, "minio", "server", "--quiet", "--certs-dir", self.home("keys"), *disks,
                       MINIO_ROOT_USER=s3.ACCESS_ID, MINIO_ROOT_PASSWORD=s3.SECRET, MINIO_CI_CD="1",
                       MINIO_UPDATE="off", MINIO_BROWSER="off")
        endpoints = [f"{scheme}://{address}:9000" for address in ADDRESSES]
        self.wait_for("MinIO", lambda: all(map(s3.answers, endpoints)) and all(map(self.is_dispensable, endpoints)))

    @staticmethod
    def is_dispensable(endpoint: str) -> bool:
        """Whether this host reaches the disks of both others. MinIO answers requests earlier, but may refuse writes."""
        with s3.connect(endpoint) as connection:
            connection.request("GET", "/minio/health/cluster?maintenance=true")
            return connection.getresponse().status == 200


class MinioWithTls(Minio):
    endpoint = f"https://{ADDRESSES[0]}:9000"

    def start(self) -> None:
        keys = self.home("keys")
        self.certify(keys / "private.key", keys / "public.crt")
        shutil.copy(keys / "public.crt", self.home("keys/CAs"))
        super().start()


class Garage(Store):
    programs = ("garage",)
    endpoint = f"http://{ADDRESSES[0]}:3900"

    def start(self) -> None:
        secret = secrets.token_hex(32)
        for host, address in enumerate(ADDRESSES):
            home = self.home(f"garage{host}")
            (home / "garage.toml").write_text(f"""
                metadata_dir = "{home}/metadata"
                data_dir = "{home}/data"
                metadata_fsync = true
                data_fsync = true
                replication_factor = 3
                compression_level = "none"
                rpc_bind_addr = "{address}:3901"
                rpc_public_addr = "{address}:3901"
                rpc_secret = "{secret}"
                [s3_api]
                s3_region = "{s3.REGION}"
                api_bind_addr = "{address}:3900"
                """)
            self.spawn(f"garage{host}", host, "garage", "--config", "garage.toml", "server")
        self.wait_for("Garage", lambda: all("S3 API server listening" in self.output(name) for name in self.processes))

        nodes = [self.administer(host, "node", "id", "--quiet").strip() for host in range(len(ADDRESSES))]
        for node in nodes[1:]:
            self.administer(0, "node", "connect", node)
        for host, node in enumerate(nodes):
            self.administer(0, "layout", "assign", "--zone", f"host{host}", "--capacity", "100G", node[:16])
        self.administer(0, "layout", "apply", "--version", "1")
        self.administer(0, "key", "import", "--yes", s3.ACCESS_ID, s3.SECRET)
        self.administer(0, "key", "allow", "--create-bucket", s3.ACCESS_ID)
        self.wait_for("the key", lambda: s3.answers(self.endpoint))

    def administer(self, host: int, *words: str) -> str:
        return self.run("garage", "--config", self.home(f"garage{host}") / "garage.toml", *words)


class SeaweedFs(Store):
    programs = ("weed",)
    # It refuses writes while it creates the volumes of a bucket.
    spare_attempts = 30
    endpoint = f"http://{ADDRESSES[0]}:8333"
    THREE_COPIES = "002"

    def start(self) -> None:
        first = ADDRESSES[0]
        master = f"-master={first}:9333"
        self.spawn("master", 0, "weed", "master", f"-ip={first}", "-peers=none", "-mdir=.", "-telemetry=false",
                   f"-defaultReplication={self.THREE_COPIES}", "-volumeSizeLimitMB=4000")
        for host, address in enumerate(ADDRESSES):
            self.spawn(f"volume{host}", host, "weed", "volume", f"-ip={address}", "-dir=.", "-max=30", master)
        self.spawn("filer", 0, "weed", "filer", f"-ip={first}", master, "-defaultStoreDir=.", "-s3",
                   f"-defaultReplicaPlacement={self.THREE_COPIES}", "-localSocket=filer.sock",
                   "-s3.localSocket=s3.sock", AWS_ACCESS_KEY_ID=s3.ACCESS_ID, AWS_SECRET_ACCESS_KEY=s3.SECRET)
        self.wait_for("the filer", lambda: s3.answers(self.endpoint))
        self.wait_for("three volume servers", lambda: self.output("master").count("added volume server") >= 3)

        printed = self.run("weed", "shell", master, f"-filer={first}:8888",
                           typed="fs.configure -locationPrefix=/buckets/ -fsync -apply\n")
        if '"fsync":true' not in "".join(printed.split()):
            sys.exit(f"SeaweedFS has not turned syncs on:\n{printed}")


class Ceph(Store):
    programs = ("ceph", "ceph-mon", "ceph-osd", "monmaptool", "rados", "radosgw", "radosgw-admin")
    PLACEMENT_GROUPS = {"default.rgw.buckets.data": "64", "default.rgw.buckets.index": "32"}
    endpoint = f"http://{ADDRESSES[0]}:7480"

    def start(self) -> None:
        host, cluster = ADDRESSES[0], str(uuid.uuid4())
        monitor = f"[v2:{host}:3300,v1:{host}:6789]"
        self.configure(host, cluster, monitor)
        # Ceph's own builds use tcmalloc, and Debian's are slower without it.
        allocator = ctypes.util.find_library("tcmalloc")
        if not allocator:
            sys.exit("Ceph needs tcmalloc to be measured fairly (Debian: apt-get install libgoogle-perftools4)")

        self.run("monmaptool", "--create", "--fsid", cluster, "--addv", "a", monitor, "monmap")
        self.run("ceph-mon", "--mkfs", "-i", "a", "--monmap", "monmap")
        self.spawn("mon", 0, "ceph-mon", "-f", "-i", "a", LD_PRELOAD=allocator)
        for osd in "012":
            self.create_osd(osd)
            self.spawn(f"osd{osd}", int(osd), "ceph-osd", "-f", "-i", osd, LD_PRELOAD=allocator)
        self.wait_for("three OSDs", lambda: json.loads(self.run("ceph", "osd", "stat", "-fjson"))["num_up_osds"] == 3)

        for pool, groups in self.PLACEMENT_GROUPS.items():
            self.run("ceph", "osd", "pool", "create", pool, groups)
            # A listing waits for every placement group.
            self.run("rados", "-p", pool, "ls")
        self.run("radosgw-admin", "user", "create", "--uid", s3.ACCESS_ID, "--display-name", s3.ACCESS_ID,
                 "--access-key", s3.ACCESS_ID, "--secret-key", s3.SECRET)
        self.spawn("rgw", 0, "radosgw", "-f", LD_PRELOAD=allocator)
        self.wait_for("the gateway", lambda: s3.answers(self.endpoint))

    def create_osd(self, osd: str) -> None:
        identity = str(uuid.uuid4())
        self.home(f"osd{osd}")
        self.run("ceph", "osd", "new", identity, osd)
        self.run("ceph", "osd", "crush", "create-or-move", f"osd.{osd}", "1", "root=default", f"host=host{osd}")
        self.run("ceph-osd", "--mkfs", "-i", osd, "--osd-uuid", identity)

    def configure(self, host: str, cluster: str, monitor: str) -> None:
        settings = {
            "fsid": cluster,
            "mon_host": monitor,
            "public_network": f"{host}/24",
            **{f"auth_{party}_required": "none" for party in ("cluster", "service", "client")},
            # The gateway's default mode needs authentication.
            "ms_mon_client_mode": "crc",
            "run_dir": self.home("run"),
            "crash_dir": self.home("run"),
            "log_file": self.home("logs") / "$name.log",
            "mon_cluster_log_file": self.home("logs") / "cluster.log",
            "mon_data": self.home("mon") / "store",
            "osd_data": self.directory / "osd$id",
            "rgw_data": self.home("rgw"),
            "rgw_frontends": f"beast endpoint={host}:7480 tcp_nodelay=1",
            "osd_pool_default_size": 3,
            "osd_pool_default_pg_num": 16,
            "osd_pool_default_pg_autoscale_mode": "off",
            "osd_crush_update_on_start": "false",
            "bluestore_block_size": 20 << 30,
            # Only a build with tcmalloc sizes its caches by itself.
            "bluestore_cache_size": 2560 << 20,
            "bluestore_cache_meta_ratio": 0.25,
            "bluestore_cache_kv_ratio": 0.25,
        }
        file = self.directory / "ceph.conf"
        file.write_text("[global]\n" + "".join(f"{name} = {value}\n" for name, value in settings.items()))
        self.environment.update(CEPH_CONF=str(file), CEPH_ARGS="",
                                TCMALLOC_MAX_TOTAL_THREAD_CACHE_BYTES=str(128 << 20))


PEERS: dict[str, type[Store]] = {
    "minio": Minio,
    "minio-tls": MinioWithTls,
    "garage": Garage,
    "seaweedfs": SeaweedFs,
    "ceph": Ceph,
}
