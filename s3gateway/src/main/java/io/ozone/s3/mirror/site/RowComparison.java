package io.ozone.s3.mirror.site;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.ozone.client.KeyInfo;
import io.ozone.client.VersionName;
import io.ozone.common.snapshot.PortableKeys;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.mirror.Failures;
import io.ozone.s3.mirror.NotCopied;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.PortableRow;
import io.ozone.wire.om.SiteReply;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the differences of one name between the source's snapshot and the mirror.
 * It repairs only bad bytes, which no round would notice. */
record RowComparison(SiteTarget target, RowCopy copies, DataKeys keys, boolean readsBytes) implements RowStep {
    @Override
    public boolean isNeeded(Name name) {
        return readsBytes || !name.isEqual();
    }

    @Override
    public void run(Name name, MirrorPass.Builder counts) throws IOException {
        List<PortableRow> local = name.local().orElseThrow();
        Map<String, PortableRow> unmatched = new LinkedHashMap<>();
        local.forEach(one -> unmatched.put(idOf(one), one));
        List<String> shared = new ArrayList<>();
        for (PortableRow version : name.source()) {
            PortableRow copy = unmatched.remove(idOf(version));
            if (copy == null) {
                counts.addFindings(RowStep.finding(version, "Only the source has it"));
            } else {
                shared.add(idOf(version));
                difference(version, copy, copy.equals(local.getLast()))
                        .ifPresent(reason -> counts.addFindings(RowStep.finding(version, reason)));
            }
        }
        unmatched.values().forEach(one -> counts.addFindings(RowStep.finding(one, "Only the mirror has it")));
        if (!shared.equals(local.stream()
                .map(RowComparison::idOf)
                .filter(id -> !unmatched.containsKey(id))
                .toList())) {
            counts.addFindingsBuilder().setKey(name.name()).setReason("The order of its versions differs");
        }
    }

    private static String idOf(PortableRow version) {
        return version.getRow().getVersionId();
    }

    private Optional<String> difference(PortableRow version, PortableRow copy, boolean isNewest) throws IOException {
        Key wanted = comparable(version.getRow());
        Key found = comparable(copy.getRow());
        if (!wanted.equals(found)) {
            return Optional.of("These differ: " + fieldsThatDiffer(wanted, found));
        }
        try {
            Optional<String> damage = readsBytes && !wanted.getDeleteMarker() ? findDamage(version) : Optional.empty();
            // Only this version can be replaced in one step, so that a failure leaves what there is.
            if (damage.isPresent() && isNewest && idOf(version).equals(VersionName.NULL_ID)) {
                copies.copy(version);
                return Optional.of(damage.get() + ". It was copied again");
            }
            return damage;
        } catch (NotCopied e) {
            return Optional.of(Failures.describe(e));
        }
    }

    private Optional<String> findDamage(PortableRow version) {
        try {
            return differenceOfBytes(version);
        } catch (IOException | S3Exception e) {
            return Optional.of("The mirror can't read it: " + Failures.describe(e));
        }
    }

    private static Key comparable(Key row) {
        return PortableKeys.withAttributes(PortableKeys.content(row).toBuilder(), row)
                .build();
    }

    /** The names of the fields, for people. */
    private static String fieldsThatDiffer(Message one, Message other) {
        return one.getDescriptorForType().getFields().stream()
                .filter(field -> !Objects.equals(
                        one.getAllFields().get(field), other.getAllFields().get(field)))
                .map(FieldDescriptor::getName)
                .map(name -> name.replace("_millis", " time").replace('_', ' '))
                .collect(Collectors.joining(", "));
    }

    private Optional<String> differenceOfBytes(PortableRow version) throws IOException {
        long length = version.getRow().getLength();
        if (length == 0) {
            return Optional.empty();
        }
        KeyInfo copy = target.keys().lookup(version.getName(), idOf(version));
        SiteReply piece = SiteReply.getDefaultInstance();
        try (InputStream stored = target.keys().getStored(copy, 0, length)) {
            for (long offset = 0; offset < length; offset += SiteService.MOST_READ_BYTES) {
                piece = copies.read(version, offset, (int) Math.min(SiteService.MOST_READ_BYTES, length - offset));
                byte[] own = SiteService.readFully(stored, piece.getData().size());
                if (!piece.getData().equals(UnsafeByteOperations.unsafeWrap(own))) {
                    return Optional.of("Its bytes differ");
                }
            }
        }
        boolean hasSameKey = DataKeys.travels(copy.encryption())
                ? MessageDigest.isEqual(
                        piece.getDataKey().toByteArray(), keys.unwrap().apply(copy.encryption()))
                : copy.encryption().equals(version.getRow().getEncryption());
        return hasSameKey ? Optional.empty() : Optional.of("Its data key differs");
    }
}
