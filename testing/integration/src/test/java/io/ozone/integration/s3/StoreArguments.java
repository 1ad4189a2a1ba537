package io.ozone.integration.s3;

import com.google.protobuf.ByteString;
import io.ozone.client.KeyInfo;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.DefaultRetention;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.EncryptionScheme;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.Lifecycle;
import io.ozone.wire.om.LifecycleRule;
import io.ozone.wire.om.NotificationRules;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Random arguments for a store, from few values, so that calls meet. Nothing expires while a test runs. */
final class StoreArguments {
    /** The last two are in one order as UTF-8, and in the other as UTF-16. */
    private static final List<String> KEYS = List.of("a", "a/", "a/b", "a/c/d", "b-c", "\uff5e", "\ud83d\ude00");

    private final Random random;

    StoreArguments(long seed) {
        random = new Random(seed);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    <T> T oneOf(List<T> values) {
        return values.get(below(values.size()));
    }

    String key() {
        return oneOf(KEYS);
    }

    String prefix() {
        return oneOf(List.of("", "", "", "", "a", "a/", "z"));
    }

    String delimiter() {
        return oneOf(List.of("", "", "/", "/", "-", "/c"));
    }

    String marker() {
        return oneIn(3) ? oneOf(List.of(key(), "a/c/", "b")) : "";
    }

    int limit() {
        return oneOf(List.of(1, 1, 2, 3, 1000));
    }

    byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    Map<String, String> entries() {
        return oneOf(List.of(Map.of(), Map.of("k", "1"), Map.of("k", "2", "l", "")));
    }

    /** @param there what the condition may hold for; null = nothing */
    Condition condition(KeyInfo there) {
        Condition.Builder condition = Condition.newBuilder();
        for (int i = oneOf(List.of(0, 0, 0, 1, 1, 2)); i > 0; i--) {
            boolean fits = oneIn(2) && there != null;
            switch (below(7)) {
                case 0 -> condition.setExists(true);
                case 1 -> condition.setAbsent(true);
                case 2 -> condition.setEtag(fits ? there.etag() : "0".repeat(32));
                case 3 -> condition.setNotEtag(fits ? there.etag() : "0".repeat(32));
                case 4 -> condition.setModifiedSeconds(fits ? there.modifiedMillis() / 1000 : 1);
                case 5 -> condition.setSize(fits ? there.length() : 0);
                // The largest number would mark an object that is still at its source.
                default -> condition.setUpdateId(fits ? there.generation() : Long.MAX_VALUE - 1);
            }
        }
        return condition.build();
    }

    KeyLock lock() {
        KeyLock.Builder lock = KeyLock.newBuilder();
        if (oneIn(3)) {
            return lock.setLegalHold(oneIn(2)).build();
        }
        long untilMillis = oneIn(8) ? 1 : StoreTexts.FAR_MILLIS + below(3);
        return lock.setRetention(Retention.newBuilder().setMode(mode()).setUntilMillis(untilMillis))
                .build();
    }

    private RetentionMode mode() {
        return oneIn(3) ? RetentionMode.COMPLIANCE : RetentionMode.GOVERNANCE;
    }

    ByteString nonce() {
        return ByteString.copyFrom(bytes(16));
    }

    Encryption encryption(ByteString nonce) {
        return oneIn(5)
                ? Encryption.newBuilder()
                        .setScheme(EncryptionScheme.SSE_C)
                        .setWrappedKey(ByteString.copyFrom(bytes(4)))
                        .setNonce(nonce)
                        .build()
                : Encryption.getDefaultInstance();
    }

    BucketConfigurationKind kind() {
        return oneIn(2)
                ? oneOf(List.of(BucketConfigurationKind.LIFECYCLE, BucketConfigurationKind.OBJECT_LOCK))
                : oneOf(List.of(BucketConfigurationKind.values()).stream()
                        .filter(kind -> kind != BucketConfigurationKind.UNRECOGNIZED && kind.getNumber() != 0)
                        .toList());
    }

    BucketConfiguration configuration(BucketConfigurationKind kind) {
        BucketConfiguration.Builder configuration =
                BucketConfiguration.newBuilder().setKind(kind).setDocument(ByteString.copyFromUtf8("d" + below(100)));
        if (kind == BucketConfigurationKind.LIFECYCLE) {
            configuration.setLifecycle(
                    Lifecycle.newBuilder().addRules(rule("one")).addRules(rule("two")));
        } else if (kind == BucketConfigurationKind.NOTIFICATION) {
            configuration.setNotification(NotificationRules.getDefaultInstance());
        } else if (kind == BucketConfigurationKind.OBJECT_LOCK && oneIn(2)) {
            configuration.setDefaultRetention(
                    DefaultRetention.newBuilder().setMode(mode()).setDays(1 + below(3)));
        }
        return configuration.build();
    }

    private LifecycleRule rule(String id) {
        LifecycleRule.Builder rule =
                LifecycleRule.newBuilder().setId(id).setEnabled(!oneIn(5)).setPrefix(prefix());
        switch (below(5)) {
            case 0 -> rule.addTags(KeyValue.newBuilder().setKey("k").setValue("1"));
            case 1 -> rule.setSizeGreaterThan(3);
            case 2 -> rule.setSizeLessThan(3);
            default -> rule.setAbortUploadDays(1 + below(3));
        }
        return (oneIn(4) ? rule.setExpirationDateMillis(StoreTexts.FAR_MILLIS) : rule.setExpirationDays(1 + below(3)))
                .build();
    }
}
