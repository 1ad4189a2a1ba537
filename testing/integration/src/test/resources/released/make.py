#!/usr/bin/env python3
"""Makes an archive of a small cluster's data for StoredDataIT, with a build of the release that wrote it.

  make.py OZONE ARCHIVE stop|kill [keys|containers|features]

OZONE is the release's bin/ozone. The cluster is stopped cleanly or ended by SIGKILL. Needs boto3.

  keys        one datanode; keys, versions and uploads. stopped.zip and killed.zip have these in format 1.
  containers  three datanodes; closed and open containers, with copies and erasure-coded. containers.zip has these in
              format 2, killed.
  features    as keys, and also a snapshot, an IAM user, a link and an appended file. features.zip has these in format 3,
              from release 0.3, killed.
"""

import json
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import time
import zipfile

import boto3
from botocore.config import Config

ACCESS, SECRET = "released", "released-secret"
# The exit code of a command that got no answer in time, as on a busy machine.
TIMEOUT = 8
# Text that nobody reads back: logs, and a client's settings.
LEFT_OUT = re.compile(r"(logs|conf)/|.*/LOG(\.old\.\d+)?$|in_use\.lock$")


def content(name, length):
    """The same bytes as StoredDataIT.content."""
    lines = []
    for line in range(length // 200 + 1):
        lines.append(f"{name} {line:08d} ".ljust(199, ".") + "\n")
    return "".join(lines)[:length].encode()


def gateway_client(directory, service="s3"):
    port = re.search(r"^s3g\.http=(\d+)", (directory / "ports.properties").read_text(), re.M).group(1)
    return boto3.client(
        service,
        endpoint_url=f"http://127.0.0.1:{port}",
        region_name="us-east-1",
        aws_access_key_id=ACCESS,
        aws_secret_access_key=SECRET,
        config=Config(s3={"addressing_style": "path"}),
    )


def fill_keys(ozone, directory):
    def sh(*words):
        subprocess.run([ozone, "--config", directory / "conf", "sh", *words], check=True, timeout=300)

    sh("volume", "create", "volume1")
    sh("bucket", "create", "volume1/bucket1")
    with tempfile.TemporaryDirectory() as scratch:
        for name, length in (("empty", 0), ("small", 4096), ("large", 1 << 20)):
            file = pathlib.Path(scratch, name)
            file.write_bytes(content(name, length))
            sh("key", "put", f"volume1/bucket1/{name}", file)

    s3 = gateway_client(directory)
    bucket = {"Bucket": "versions"}
    s3.create_bucket(**bucket)
    s3.put_bucket_versioning(**bucket, VersioningConfiguration={"Status": "Enabled"})
    for version in (1, 2, 3):
        body = content(f"version{version}", 1000 * version)
        s3.put_object(**bucket, Key="key", Body=body, Metadata={"number": str(version)}, Tagging=f"n={version}")
    s3.put_object(**bucket, Key="deleted", Body=b"x")
    s3.delete_object(**bucket, Key="deleted")
    s3.put_object(**bucket, Key="encrypted", Body=content("encrypted", 5000), ServerSideEncryption="AES256")

    upload = {**bucket, "Key": "parts"}
    upload["UploadId"] = s3.create_multipart_upload(**upload, Metadata={"colour": "green"})["UploadId"]
    parts = []
    for number, length in ((1, 5 << 20), (2, 1 << 20)):
        etag = s3.upload_part(**upload, PartNumber=number, Body=content(f"part{number}", length))["ETag"]
        parts.append({"PartNumber": number, "ETag": etag})
    s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})

    upload = {**bucket, "Key": "unfinished"}
    upload["UploadId"] = s3.create_multipart_upload(**upload)["UploadId"]
    s3.upload_part(**upload, PartNumber=1, Body=content("unfinished", 70000))


def fill_features(ozone, directory):
    def run(*words, data=None):
        subprocess.run([ozone, "--config", directory / "conf", *words], input=data, check=True, timeout=300)

    fill_keys(ozone, directory)
    s3 = gateway_client(directory)
    run("sh", "bucket", "create", "volume1/files", "--layout", "FILE_SYSTEM_OPTIMIZED")
    run("sh", "bucket", "link", "volume1/files", "s3v/linked")
    log = content("log", 5000)
    s3.put_object(Bucket="linked", Key="dir/log", Body=log[:3000])
    s3.put_object(Bucket="linked", Key="dir/deleted", Body=content("deleted", 4000))
    run("sh", "snapshot", "create", "volume1/files", "monday")
    s3.delete_object(Bucket="linked", Key="dir/deleted")
    run("fs", "-appendToFile", "-", "/volume1/files/dir/log", data=log[3000:])

    iam = gateway_client(directory, "iam")
    read = {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::versions/key"}
    policy = json.dumps({"Version": "2012-10-17", "Statement": [read]})
    iam.create_group(GroupName="readers")
    iam.put_group_policy(GroupName="readers", PolicyName="read", PolicyDocument=policy)
    iam.create_user(UserName="reader")
    iam.add_user_to_group(GroupName="readers", UserName="reader")
    # The key pair is random, so the test finds it in the data.
    key = iam.create_access_key(UserName="reader")["AccessKey"]
    s3.put_object(Bucket="linked", Key="key-pair", Body=f"{key['AccessKeyId']} {key['SecretAccessKey']}")


def wait_until(what, condition):
    deadline = time.monotonic() + 120
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"Timed out waiting until {what}")
        time.sleep(3)


def fill_containers(ozone, directory):
    def run(*words):
        command = [ozone, "--config", directory / "conf", *words]
        for _ in range(5):
            done = subprocess.run(command, timeout=60)
            if done.returncode != TIMEOUT:
                break
        done.check_returncode()

    def descriptors():
        return list(directory.rglob("*.container"))

    def all_say(text):
        return all(text in path.read_text() for path in descriptors())

    def freed():
        """Counts the replicas that have freed space."""
        return (directory / "logs" / "ozone-local.log").read_text().count("Reclaimer - Freed")

    def put(group):
        for bucket in buckets:
            for name, length in (("small", 4096), ("large", (2 << 20) + 5000), ("deleted", 5000), ("pending", 6000)):
                key = f"{group}/{name}"
                s3.put_object(Bucket=bucket, Key=key, Body=content(f"{bucket}/{key}", length))

    def delete(key):
        for bucket in buckets:
            s3.delete_object(Bucket=bucket, Key=key)

    s3 = gateway_client(directory)
    buckets = ("copies", "stripes")
    s3.create_bucket(Bucket="copies")
    run("sh", "bucket", "create", "s3v/stripes", "--type", "EC", "--replication", "xor-2-1-1024k")

    put("closed")
    for container in {path.stem for path in descriptors()}:
        run("admin", "container", "close", container)
    wait_until("the replicas are closed and scanned", lambda: all_say("CONTAINER_CLOSED") and all_say("scannedMillis"))
    delete("closed/deleted")
    wait_until("the blocks are deleted", lambda: freed() >= 3 * len(buckets))

    put("open")
    # The cluster ends before it has deleted the blocks of these.
    for key in ("open/deleted", "open/pending", "closed/pending"):
        delete(key)


KINDS = {
    "keys": (fill_keys, ["--datanodes", "1"]),
    "features": (fill_features, ["--datanodes", "1"]),
    "containers": (
        fill_containers,
        [
            "--datanodes=3",
            "-Dozone.om.ec.min.key.size=0",
            "-Dozone.s3g.block.lease.blocks=0",
            "-Dhdds.heartbeat.interval=1s",
            "-Dhdds.container.report.interval=2s",
            "-Dhdds.datanode.block.deleting.service.interval=2s",
            "-Dhdds.container.scrub.data.scan.interval=2s",
            "-Dhdds.container.scrub.min.gap=1s",
        ],
    ),
}


def main(ozone, archive, end, kind="keys"):
    fill, own_options = KINDS[kind]
    with tempfile.TemporaryDirectory(prefix="ozone") as scratch:
        directory = pathlib.Path(scratch, "data")
        options = ["--ephemeral", *own_options, "--s3-access-key", ACCESS, "--s3-secret-key", SECRET]
        command = [ozone, "local", *options, "--data-dir", directory]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as local:
            try:
                # The last line that it prints when it is up.
                for line in local.stdout:
                    if line.startswith("Ctrl-C"):
                        break
                fill(ozone, directory)
            finally:
                local.send_signal(signal.SIGKILL if end == "kill" else signal.SIGTERM)
        with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED, compresslevel=9) as packed:
            for path in sorted(directory.rglob("*")):
                name = path.relative_to(directory).as_posix() + ("/" if path.is_dir() else "")
                if not LEFT_OUT.match(name):
                    packed.write(path, name)


if __name__ == "__main__":
    if len(sys.argv) not in (4, 5) or sys.argv[3] not in ("stop", "kill") or not set(sys.argv[4:]) <= set(KINDS):
        sys.exit(__doc__)
    main(*sys.argv[1:])
