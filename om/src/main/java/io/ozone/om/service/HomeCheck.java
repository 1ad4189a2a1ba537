package io.ozone.om.service;

import com.google.protobuf.Message;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.BucketCalls;
import io.ozone.kv.Reader;
import io.ozone.om.group.RootRows;
import io.ozone.om.home.Homes;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.LookupPending;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.GrowingWriter;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmQuery.QueryCase;
import io.ozone.wire.om.RenewLeasesQuery;
import io.ozone.wire.om.Route;
import io.ozone.wire.om.Volume;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Whether a client's call is for this group. Each method may throw {@link LookupPending}. */
@NullMarked
final class HomeCheck {
    /** What every group serves without a bucket. */
    private static final Set<Enum<?>> OF_EACH_GROUP = Set.of(
            CommandCase.JOIN_ROOT,
            CommandCase.SET_READ_ONLY,
            QueryCase.GET_READ_ONLY,
            QueryCase.LIST_OPEN_FILES,
            QueryCase.RENEW_LEASES,
            QueryCase.SERVICE_LIST);

    /** Their {@code apply} reads the bucket's volume. */
    private static final Set<CommandCase> WITH_VOLUME = Set.of(
            CommandCase.SET_BUCKET_PROPERTY,
            CommandCase.DELETE_BUCKET,
            CommandCase.PUT_BUCKET_CONFIGURATION,
            CommandCase.DELETE_BUCKET_CONFIGURATION);

    private HomeCheck() {}

    /** @throws Refusal WRONG_GROUP */
    static void require(Reader rows, OmCommand command) {
        Route route = command.hasRoute() ? command.getRoute() : null;
        require(rows, route, command.getCommandCase(), () -> BucketLinks.follow(rows, command));
        // The root's restore may have revived revoked secrets.
        if (!Homes.stateOf(rows).getName().equals(Homes.ROOT)
                && !OF_EACH_GROUP.contains(command.getCommandCase())
                && RootRows.awaitsConfirmation(rows)) {
            throw new Refusal(
                    ErrorCode.READ_ONLY,
                    "The root group was restored, and no group takes writes until 'ozone admin restore confirm'");
        }
    }

    /** @throws Refusal WRONG_GROUP */
    static void require(Reader rows, OmQuery query) {
        Route route = query.hasRoute() ? query.getRoute() : null;
        require(rows, route, query.getQueryCase(), () -> BucketLinks.follow(rows, query));
    }

    private static void require(Reader rows, @Nullable Route route, Enum<?> kind, Supplier<Message> followed) {
        Homes homes = Homes.find(rows).orElse(null);
        String name = homes == null ? Homes.ROOT : homes.state().getName();
        if (route != null && !route.getGroup().equals(name)) {
            // The route's own OMs may have applied an earlier attempt, so the client must not try another route.
            throw route.getGroup().equals(Homes.ROOT)
                    ? notRoot(name)
                    : ErrorCode.UNREACHABLE.failure("This OM does not belong to group %s", route.getGroup());
        }
        if (homes == null) {
            return;
        }
        Optional<String> bucket = BucketCalls.bucketOf(followed.get());
        if (bucket.isPresent()) {
            homes.requireServed(bucket.get(), route);
        } else if (!homes.isRoot() && !OF_EACH_GROUP.contains(kind)) {
            throw notRoot(name);
        }
    }

    private static OzoneException notRoot(String name) {
        return ErrorCode.CONFIGURATION.failure("This OM belongs to group %s; give clients the root group's OMs", name);
    }

    /** A client that sends no route can't follow its bucket. It gets no answer that it could take for an absence. */
    static Throwable withoutRoute(Supplier<Reader> stored, Message call, Throwable failure) {
        if (!isWrongGroup(failure)) {
            return failure;
        }
        boolean mayStay = BucketCalls.bucketOf(call)
                .filter(bucket -> Homes.homeOf(stored.get(), bucket).getPhase() == Home.Phase.FROZEN)
                .isPresent();
        return mayStay
                ? ErrorCode.BUSY.failure("%s", failure.getMessage())
                : ErrorCode.NOT_IMPLEMENTED.failure(
                        "%s, and this client knows only one. Upgrade it to release 0.4 or later", failure.getMessage());
    }

    static boolean isWrongGroup(Throwable failure) {
        return (failure instanceof Refusal refusal && refusal.code() == ErrorCode.WRONG_GROUP)
                || (failure instanceof OzoneException error && error.code() == ErrorCode.WRONG_GROUP);
    }

    /**
     * Adds what {@code apply} needs from the root.
     *
     * @param command with the bucket for which its link stands
     */
    static OmCommand admit(Reader rows, OmCommand command) {
        if (!WITH_VOLUME.contains(command.getCommandCase()) && !command.hasVolumeRow()) {
            return command;
        }
        OmCommand.Builder admitted = command.toBuilder().clearVolumeRow();
        Homes homes = Homes.find(rows).orElse(null);
        String bucket = BucketCalls.bucketOf(command).orElse(null);
        if (homes == null || bucket == null) {
            return admitted.build();
        }
        // A refusal in the log would be final for this call.
        if (command.hasDeleteBucket() && homes.of(bucket).getPhase() != Home.Phase.SETTLED) {
            throw ErrorCode.BUSY.failure("Bucket %s is moving between OM groups", bucket);
        }
        if (!homes.isRoot()) {
            Volume volume = Namespace.volume(rows, bucket.substring(1, bucket.indexOf('/', 1)));
            if (volume.getSpaceQuota() > 0 && command.getSetBucketProperty().hasSpaceQuota()) {
                throw new Refusal(
                        ErrorCode.NOT_IMPLEMENTED,
                        "Volume " + volume.getName() + " has a space quota, so the quota of bucket " + bucket
                                + " can be changed only in the root group");
            }
            admitted.setVolumeRow(volume);
        }
        return admitted.build();
    }

    /** Apart from the bucket's usage. */
    static boolean changesBucketRow(OmCommand command) {
        return switch (command.getCommandCase()) {
            case DELETE_BUCKET, SET_BUCKET_PROPERTY, UNIFY -> true;
            case CHANGE_ACL -> command.getChangeAcl().getName().isEmpty();
            case SET_ATTRIBUTES -> command.getSetAttributes().getPath().isEmpty();
            default -> false;
        };
    }

    /** The client repeats these queries at the other groups. */
    static OmAnswer withGroups(Reader stored, OmQuery query, OmAnswer answer) {
        return Optional.of(stored)
                .filter(_ -> OF_EACH_GROUP.contains(query.getQueryCase()))
                .flatMap(Homes::find)
                .filter(Homes::isRoot)
                .map(homes -> answer.toBuilder().setGroups(homes.state()).build())
                .orElse(answer);
    }

    /** Leaves out the writers of other groups' buckets, whose files this group would miss. */
    static RenewLeasesQuery withOwnWriters(Reader rows, RenewLeasesQuery query) {
        Homes homes = Homes.find(rows).orElse(null);
        if (homes == null) {
            return query;
        }
        RenewLeasesQuery.Builder own = query.toBuilder().clearGrowing();
        for (GrowingWriter given : query.getGrowingList()) {
            try {
                GrowingWriter writer = (GrowingWriter) BucketLinks.follow(rows, given);
                if (homes.hasRows(Rows.bucket(writer.getVolume(), writer.getBucket()))) {
                    own.addGrowing(writer);
                }
            } catch (LookupPending pending) {
                // The leases must be renewed also while the root is silent. The next renewal checks this writer.
            } catch (Refusal loop) {
                own.addGrowing(given);
            }
        }
        return own.build();
    }
}
