package io.ozone.om.block;

import com.google.protobuf.ByteString;
import io.ozone.common.time.Clock;
import io.ozone.common.token.Purpose;
import io.ozone.common.token.SecretKeys;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.security.BlockGrant;
import java.time.Duration;

/** Adds to the locations of blocks the tokens by which datanodes of a secure cluster know who may use them. */
public final class BlockTokens {
    private static final Duration OF_ACCESS_KEYS = Duration.ofMinutes(15);

    /** Null when security is off. */
    private final SecretKeys keys;

    private final Clock clock;
    private final long lifetimeMillis;

    public BlockTokens(SecretKeys keys, Duration lifetime, Clock clock) {
        this.keys = keys;
        this.clock = clock;
        this.lifetimeMillis = lifetime.toMillis();
    }

    /** For a cluster without security. */
    public static BlockTokens none() {
        return new BlockTokens(null, Duration.ZERO, Clock.SYSTEM);
    }

    /** Datanodes don't learn that a key was revoked. A reader asks OM again when its token has expired. */
    public BlockTokens forAccessKeys() {
        return new BlockTokens(keys, Duration.ofMillis(Math.min(lifetimeMillis, OF_ACCESS_KEYS.toMillis())), clock);
    }

    /** The blocks in replies are to be written. */
    public OmReply sign(OmReply reply) {
        if (keys == null) {
            return reply;
        }
        OmReply.Builder signed = reply.toBuilder();
        switch (reply.getReplyCase()) {
            case OPENED_KEY ->
                signed.getOpenedKeyBuilder().getBlocksBuilderList().forEach(block -> sign(block, true));
            case BLOCK -> sign(signed.getBlockBuilder(), true);
            default -> {
                return reply;
            }
        }
        return signed.build();
    }

    /** The blocks of a key that was looked up are to be read. Listings need no right to read, so they get no tokens. */
    public OmAnswer sign(OmAnswer answer) {
        if (keys == null || !answer.hasKey()) {
            return answer;
        }
        OmAnswer.Builder signed = answer.toBuilder();
        signed.getKeyBuilder().getLocationsBuilderList().forEach(block -> sign(block, false));
        return signed.build();
    }

    private void sign(BlockLocation.Builder location, boolean write) {
        location.setToken(of(location.getBlock().getId(), write));
    }

    public ByteString of(BlockId id, boolean write) {
        return keys == null
                ? ByteString.EMPTY
                : keys.sign(
                        Purpose.BLOCK,
                        BlockGrant.newBuilder()
                                .setContainerId(id.getContainerId())
                                .setLocalId(id.getLocalId())
                                .setWrite(write)
                                .setExpiresMillis(clock.millis() + lifetimeMillis)
                                .build());
    }
}
