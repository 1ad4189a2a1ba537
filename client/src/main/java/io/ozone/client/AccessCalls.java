package io.ozone.client;

import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.om.CheckEntriesQuery;
import io.ozone.wire.om.EntryGrant;
import io.ozone.wire.om.InfoBucketQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.PlanUnificationQuery;
import io.ozone.wire.om.UnificationPlan;
import io.ozone.wire.om.UnifyCommand;
import io.ozone.wire.security.KeyLoginReply;
import io.ozone.wire.security.KeyLoginRequest;
import org.jspecify.annotations.NullMarked;

/** The calls by which gateways and administrators apply and examine the rules of access. */
@NullMarked
public final class AccessCalls {
    private static final String UNIFYING = "A unified bucket";

    private final OmCalls om;

    AccessCalls(OmCalls om) {
        this.om = om;
    }

    /** Only for gateways: gets an access token for a caller whom the gateway has authenticated. */
    public KeyLoginReply logIn(KeyLoginRequest request) {
        om.requireVersion("Signing in with an access key", ClusterVersion.ONE_ACCESS_MODEL);
        return om.login(service -> service.logInKey(request));
    }

    /** Only for gateways: what the native entries allow the user of this client. */
    public EntryGrant checkEntries(CheckEntriesQuery query) {
        return om.query(OmQuery.newBuilder().setCheckEntries(query)).getEntryGrant();
    }

    /**
     * One page of the answers that differ between the split and the unified bucket.
     *
     * @param position {@code next} of the previous page; empty = from the start
     */
    public UnificationPlan planUnification(String volume, String bucket, String position) {
        om.requireVersion(UNIFYING, ClusterVersion.ONE_ACCESS_MODEL);
        return om.query(OmQuery.newBuilder()
                        .setPlanUnification(PlanUnificationQuery.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setPosition(position)))
                .getUnification();
    }

    public boolean isUnified(String volume, String bucket) {
        return om.query(OmQuery.newBuilder()
                        .setInfoBucket(
                                InfoBucketQuery.newBuilder().setVolume(volume).setBucket(bucket)))
                .getBucket()
                .getUnified();
    }

    /** @param unified false = the bucket becomes split */
    public void setUnified(String volume, String bucket, boolean unified) {
        om.requireVersion(UNIFYING, ClusterVersion.ONE_ACCESS_MODEL);
        om.submit(OmCommand.newBuilder()
                .setUnify(UnifyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setUnified(unified)));
    }

    public void setNewBucketsUnified(boolean unified) {
        setUnified("", "", unified);
    }
}
