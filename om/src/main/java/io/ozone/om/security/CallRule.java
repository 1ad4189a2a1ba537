package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.RevokeS3SecretCommand;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SetS3SecretCommand;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Who may do an operation, besides administrators.
 *
 * @param demands rights that the caller needs; only for {@link Who#HOLDERS}
 */
record CallRule(Who who, List<Demand> demands) {
    enum Who {
        HOLDERS(""),
        EVERYBODY("nothing"),
        ADMINISTRATORS("an administrator"),
        READING_ADMINISTRATORS("an administrator, or a read-only one"),
        USER_OF_SECRET("the secret's user, or an administrator"),
        USER_OF_VOLUMES("nothing; with `ozone.om.volume.listall.allowed=false` their owner, or an administrator"),
        OM_ITSELF("OM itself: background work");

        private final String text;

        Who(String text) {
            this.text = text;
        }
    }

    static CallRule of(Who who) {
        return new CallRule(who, List.of());
    }

    static CallRule of(Demand... demands) {
        return new CallRule(Who.HOLDERS, List.of(demands));
    }

    /** For the documentation. */
    String text() {
        return who == Who.HOLDERS ? demands.stream().map(Demand::text).collect(Collectors.joining("; ")) : who.text;
    }

    /** For a native sign-in, and an operation that no entry allows. */
    void requireRole(Actor actor, Reader rows, Message message) {
        Subject subject = actor.subject(false);
        boolean allowed = switch (who) {
            case EVERYBODY -> true;
            case READING_ADMINISTRATORS -> actor.isReadOnlyAdministrator();
            case USER_OF_SECRET -> isUserOfSecret(subject, rows, message);
            case USER_OF_VOLUMES ->
                actor.options().listsAllVolumes()
                        || (!subject.anonymous() && Demand.text(message, "user").equals(subject.user()))
                        || actor.isReadOnlyAdministrator();
            case HOLDERS, ADMINISTRATORS, OM_ITSELF -> false;
        };
        if (!allowed) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    subject + " may not call " + nameOf(message) + ". That takes " + text().replace("`", "")
                            + "; administrators are named by ozone.administrators");
        }
    }

    static String nameOf(Message call) {
        return call.getDescriptorForType().getName().replaceAll("(Command|Query)$", "");
    }

    /** Users have secrets under their own name, and under access ids that an administrator made for them. */
    private static boolean isUserOfSecret(Subject subject, Reader rows, Message message) {
        String id = Demand.text(message, "access_id");
        String user = rows.get(OmTables.S3_SECRETS, id).map(S3Secret::getUser).orElse(id);
        boolean givesAway = message instanceof SetS3SecretCommand set
                && !(set.getUser().isEmpty() ? id : set.getUser()).equals(subject.user());
        // A user whom IAM manages gets keys there, where they can be deactivated and can expire.
        boolean managed = !(message instanceof RevokeS3SecretCommand)
                && rows.get(OmTables.IDENTITIES, IdentityNames.user(user))
                        .filter(row -> !row.getUser().getDefaultRights())
                        .isPresent();
        return !subject.anonymous() && user.equals(subject.user()) && !givesAway && !managed;
    }
}
