package io.ozone.s3.mirror;

import io.ozone.client.KeyInfo;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.time.Clock;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.MirrorPass;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/** Names the differences of one key, by what both sides answer now. It changes nothing. */
record KeyComparison(
        SourceObjects source,
        Target target,
        ObjectEncryption encryption,
        boolean readsBytes,
        IntConsumer pace,
        Clock clock)
        implements KeyStep {
    @Override
    public boolean isNeeded(KeyWalk.Key key) {
        return true;
    }

    @Override
    public void run(KeyWalk.Key key, MirrorPass.Builder counts) throws IOException {
        Map<String, Version> unmatched = new LinkedHashMap<>();
        key.local().forEach(version -> unmatched.put(version.id(), version));
        List<String> shared = new ArrayList<>();
        for (Version version : key.source()) {
            Version local = unmatched.remove(version.id());
            if (local == null) {
                counts.addFindings(KeyStep.finding(version, "Only the source has it"));
            } else {
                shared.add(version.id());
                differences(version, local).forEach(reason -> counts.addFindings(KeyStep.finding(version, reason)));
            }
        }
        unmatched.values().forEach(local -> counts.addFindings(KeyStep.finding(local, "Only the mirror has it")));
        if (!shared.equals(key.local().stream()
                .map(Version::id)
                .filter(id -> !unmatched.containsKey(id))
                .toList())) {
            counts.addFindingsBuilder().setKey(key.name()).setReason("The order of its versions differs");
        }
    }

    private List<String> differences(Version version, Version listed) throws IOException {
        List<String> found = new ArrayList<>();
        compare(
                found,
                "time",
                Instant.ofEpochMilli(version.modifiedMillis()),
                Instant.ofEpochMilli(listed.modifiedMillis()));
        compare(found, "kind", kind(version), kind(listed));
        if (version.isMarker() || listed.isMarker()) {
            return found;
        }
        KeyInfo local = target.store().lookup(target.bucket(), version.key(), version.id());
        compare(found, "length", version.length(), local.length());
        if (!version.etag().isEmpty()) {
            compare(found, "ETag", version.etag(), local.etag());
        }
        Map<String, String> metadata = new TreeMap<>(local.metadata());
        metadata.keySet().removeIf(name -> GatewayMetadata.isChecksum(name) || name.startsWith("ozone-"));
        compare(found, "metadata", new TreeMap<>(SourceObjects.metadataOf(source.head(version))), metadata);
        compare(found, "set of tags", new TreeMap<>(source.tags(version)), new TreeMap<>(local.tags()));
        long now = clock.millis();
        if (!SourceObjects.inForce(source.lock(version), now).equals(SourceObjects.inForce(local.lock(), now))) {
            found.add("Its retention or legal hold differs");
        }
        if (readsBytes) {
            compare(found, "SHA-256", hashAtSource(version), hashOf(local));
        }
        return found;
    }

    private static String kind(Version version) {
        return version.isMarker() ? "a delete marker" : "an object";
    }

    private static void compare(List<String> found, String what, Object atSource, Object here) {
        if (!atSource.equals(here)) {
            found.add("Its %s is %s at the source, and %s here".formatted(what, atSource, here));
        }
    }

    private String hashAtSource(Version version) throws IOException {
        try (Transfer transfer = new Transfer(source.read(version), pace)) {
            return transfer.passTo(data -> {}, version.length(), Transfer.digest("SHA-256"));
        }
    }

    private String hashOf(KeyInfo local) throws IOException {
        MessageDigest digest = Transfer.digest("SHA-256");
        try (ObjectStore.Reader reader =
                encryption.keyOf(local.encryption()).read(target.store(), local, 0, local.length())) {
            for (ByteBuffer data = reader.next(); data != null; data = reader.next()) {
                digest.update(data);
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
