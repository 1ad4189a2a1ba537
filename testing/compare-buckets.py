#!/usr/bin/env python3
"""Compares a bucket with its copy, as an S3 client sees them. It shares no code with Ozone.

usage: compare-buckets.py SOURCE_URL/BUCKET COPY_URL/BUCKET

It compares the versions of each key with their order, ids, times, ETags, metadata, tags, locks, parts and bytes.
It prints a line for each difference. It exits with 0 without differences, with 1 otherwise, and with 2 if it fails.

SOURCE_ACCESS_KEY, SOURCE_SECRET_KEY, COPY_ACCESS_KEY and COPY_SECRET_KEY are the keys. SOURCE_CA_FILE and COPY_CA_FILE
can name private certificate authorities. Both listings are kept in memory, and are believed. Times are those of the
listings, because Ceph changes the header Last-Modified with a lock.
"""

import hashlib
import os
import sys
import traceback
from datetime import datetime
from urllib.parse import unquote_plus
from xml.etree import ElementTree

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError

HEADERS = ("ContentType", "CacheControl", "ContentDisposition", "ContentEncoding", "ContentLanguage", "ExpiresString",
           "WebsiteRedirectLocation", "Metadata")

# What S3 answers for an object that was stored without a type. Garage answers nothing.
NO_TYPE = "binary/octet-stream"

ABSENT = {"NotImplemented", "NoSuchObjectLockConfiguration", "ObjectLockConfigurationNotFoundError",
          "NoSuchObjectLegalHold", "NoSuchTagSet"}


class Bucket:
    def __init__(self, side, url):
        endpoint, self.name = url.rsplit("/", 1)
        self.s3 = boto3.client(
            "s3", endpoint_url=endpoint, region_name="us-east-1", verify=os.environ.get(f"{side}_CA_FILE"),
            aws_access_key_id=os.environ[f"{side}_ACCESS_KEY"], aws_secret_access_key=os.environ[f"{side}_SECRET_KEY"],
            config=Config(s3={"addressing_style": "path"}, proxies={}))
        self.document = None
        self.s3.meta.events.register("before-parse.s3.*", self.keep_document)
        self.versioning = self.s3.get_bucket_versioning(Bucket=self.name).get("Status")
        self.lock = self.optional(self.s3.get_object_lock_configuration, "ObjectLockConfiguration", Bucket=self.name)

    def keep_document(self, response_dict, **_):
        """boto3 has separate lists for versions and delete markers, so only the document has their order."""
        self.document = response_dict["body"]

    @staticmethod
    def optional(call, field, **request):
        try:
            return call(**request).get(field) or {}
        except ClientError as error:
            if error.response["Error"]["Code"] not in ABSENT:
                raise
            return {}

    def listed(self):
        """Yields the key and the listed facts of each version."""
        call = self.s3.list_object_versions if self.versioning else self.s3.list_objects_v2
        marker = {}
        while True:
            call(Bucket=self.name, EncodingType="url", **marker)
            page = ElementTree.fromstring(self.document)
            decoded = unquote_plus if page.findtext("{*}EncodingType") == "url" else str
            for entry in page:
                kind = entry.tag.rpartition("}")[2]
                if kind in ("Contents", "Version", "DeleteMarker"):
                    key, version = decoded(entry.findtext("{*}Key")), entry.findtext("{*}VersionId") or "null"
                    yield key, {"id": version, "is a delete marker": kind == "DeleteMarker",
                                "time": datetime.fromisoformat(entry.findtext("{*}LastModified")),
                                "listed size": entry.findtext("{*}Size") if kind != "DeleteMarker" else None}
            if page.findtext("{*}IsTruncated") == "false":
                return
            marker = ({"KeyMarker": key, "VersionIdMarker": version} if self.versioning
                      else {"ContinuationToken": page.findtext("{*}NextContinuationToken")})

    def versions(self):
        """By key and id, the newest first. SeaweedFS lists the null version last, so only its time has its place."""
        keys = {}
        for key, facts in self.listed():
            keys.setdefault(key, []).append(facts)
        for listed in keys.values():
            if listed[-1]["id"] == "null":
                null = listed.pop()
                listed.insert(sum(1 for facts in listed if facts["time"] >= null["time"]), null)
        return {key: {facts["id"]: facts for facts in listed} for key, listed in keys.items()}

    def request(self, key, version):
        return {"Bucket": self.name, "Key": key} | ({"VersionId": version} if self.versioning else {})

    def current(self, key):
        try:
            head = self.s3.head_object(Bucket=self.name, Key=key)
            return head.get("VersionId", "null"), head["ETag"]
        except ClientError as error:
            if error.response["ResponseMetadata"]["HTTPStatusCode"] != 404:
                raise
            return None

    def read(self, key, version):
        request = self.request(key, version)
        response = self.s3.get_object(**request)
        digest = hashlib.sha256()
        for piece in response["Body"].iter_chunks(1 << 20):
            digest.update(piece)
        facts = {name: response.get(name) for name in HEADERS + ("ETag", "ContentLength")}
        # Some stores keep this coding of the upload, although it says nothing about the stored bytes.
        codings = (facts["ContentEncoding"] or "").replace(" ", "").split(",")
        facts["ContentEncoding"] = [coding for coding in codings if coding not in ("", "aws-chunked")]
        facts["ContentType"] = facts["ContentType"] or NO_TYPE
        facts["Metadata"] = {name.lower(): value for name, value in facts["Metadata"].items()}
        facts["SHA-256"] = digest.hexdigest()
        tags = self.optional(self.s3.get_object_tagging, "TagSet", **request)
        facts["tags"] = {tag["Key"]: tag["Value"] for tag in tags}
        if self.lock:
            facts["retention"] = self.optional(self.s3.get_object_retention, "Retention", **request)
            hold = self.optional(self.s3.get_object_legal_hold, "LegalHold", **request)
            facts["legal hold"] = hold.get("Status") == "ON"
        return facts

    def parts(self, key, version):
        """Their lengths. Empty = the store does not show them."""
        request = self.request(key, version)
        count = self.s3.head_object(PartNumber=1, **request).get("PartsCount", 0)
        # For a HEAD, SeaweedFS names the length of the whole object.
        return [len(self.s3.get_object(PartNumber=number + 1, **request)["Body"].read()) for number in range(count)]


def differing(place, source, copy):
    for name in source | copy:
        if source.get(name) != copy.get(name):
            yield f"{place}: {name} is {source.get(name)} at the source, and {copy.get(name)} in the copy"


def compare_key(source, copy, key, originals, copies):
    yield from differing(repr(key), {"versions": list(originals), "current version": source.current(key)},
                         {"versions": list(copies), "current version": copy.current(key)})
    for version in (one for one in originals if one in copies):
        original, copied = originals[version], copies[version]
        if not original["is a delete marker"] and not copied["is a delete marker"]:
            original, copied = original | source.read(key, version), copied | copy.read(key, version)
            if "-" in original["ETag"] and (parts := source.parts(key, version)):
                original["parts"], copied["parts"] = parts, copy.parts(key, version)
        yield from differing(f"{key!r} ({version})", original, copied)


def main(source_url, copy_url):
    source, copy = Bucket("SOURCE", source_url), Bucket("COPY", copy_url)
    found = list(differing("the bucket", {"versioning": source.versioning, "object lock": source.lock},
                           {"versioning": copy.versioning, "object lock": copy.lock}))
    originals, copies = source.versions(), copy.versions()
    for key in sorted(originals | copies):
        found += compare_key(source, copy, key, originals.get(key, {}), copies.get(key, {}))
    for line in found:
        print(line)
    print(f"{sum(map(len, originals.values()))} versions at the source, {len(found)} differences")
    return 1 if found else 0


if __name__ == "__main__":
    if len(sys.argv) != 3:
        print(__doc__, file=sys.stderr)
        sys.exit(2)
    os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
    try:
        sys.exit(main(*sys.argv[1:]))
    except Exception:
        traceback.print_exc()
        sys.exit(2)
