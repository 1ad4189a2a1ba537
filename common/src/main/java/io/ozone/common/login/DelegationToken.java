package io.ozone.common.login;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.settings.KerberosSettings;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.text.TextFile;
import io.ozone.wire.security.DelegationGrant;
import io.ozone.wire.security.HeldToken;
import io.ozone.wire.security.Token;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A token by which its holder signs in as the user for whom it was made. It has all that this takes: the addresses of
 * the Ozone Managers, and how to know them. Who has its text can act for the user until it expires or is cancelled.
 */
public final class DelegationToken {
    private final HeldToken held;
    private final DelegationGrant grant;

    private DelegationToken(HeldToken held, DelegationGrant grant) {
        this.held = held;
        this.grant = grant;
    }

    /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT when it is none */
    public static DelegationToken of(HeldToken held) {
        return of("The token", held);
    }

    private static DelegationToken of(String source, HeldToken held) {
        try {
            DelegationGrant grant =
                    DelegationGrant.parseFrom(Token.parseFrom(held.getGrant()).getContent());
            if (!grant.getId().isEmpty() && held.getAddressesCount() > 0) {
                return new DelegationToken(held, grant);
            }
        } catch (InvalidProtocolBufferException e) {
            throw notOne(source, e.getMessage());
        }
        throw notOne(source, "it lacks its content");
    }

    /**
     * @param source for messages, which do not repeat the text
     * @param text as {@link #text} gives it; white space around it does not count
     * @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT when it is none
     */
    public static DelegationToken parse(String source, String text) {
        try {
            return of(source, HeldToken.parseFrom(Base64.getUrlDecoder().decode(text.strip())));
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw notOne(source, e instanceof IllegalArgumentException ? "it has other characters" : "it is cut");
        }
    }

    /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT when the file can't be read or holds no token */
    public static DelegationToken read(Path file) {
        try {
            return parse(file.toString(), TextFile.read(file));
        } catch (IOException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure("The token in %s can't be read: %s", file, IoReason.of(e));
        }
    }

    private static RuntimeException notOne(String source, String reason) {
        return ErrorCode.INVALID_ARGUMENT.failure(
                "%s is not what 'ozone sh token get' has written: %s. Get a new one", source, reason);
    }

    /** The whole token: letters, digits, {@code -} and {@code _}. */
    public String text() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(held.toByteArray());
    }

    /** Whether its holder may set S3 secrets. */
    public boolean maySetS3Secrets() {
        return grant.getMaySetS3Secrets();
    }

    /** The token in the form of the wire. */
    public HeldToken held() {
        return held;
    }

    /** What proves to an OM that the cluster has made the token. */
    public ByteString proof() {
        return held.getGrant();
    }

    /** Not secret. */
    public String id() {
        return grant.getId();
    }

    /** As whom its holder signs in. */
    public String owner() {
        return grant.getOwner();
    }

    /** Who got it for the owner; empty = the owner. */
    public String realUser() {
        return grant.getRealUser();
    }

    /** Who may renew it. */
    public String renewer() {
        return grant.getRenewer();
    }

    public long issuedMillis() {
        return grant.getIssuedMillis();
    }

    /** When it ends, however often it is renewed. */
    public long maxMillis() {
        return grant.getMaxMillis();
    }

    /** Logical name of the OM group that has made it. */
    public String serviceId() {
        return held.getServiceId();
    }

    /** host:port of each OM. */
    public List<String> omAddresses() {
        return held.getAddressesList();
    }

    /** The settings for clients of the cluster that has made the token, whatever cluster the given ones are for. */
    public Settings clusterOf(Settings settings) {
        String service = serviceId();
        List<String> nodes = new ArrayList<>();
        Settings changed = settings.with(SecuritySettings.ENABLED, true)
                .with("ozone.om.service.ids", service)
                .with("ozone.om.internal.service.id", service);
        for (String address : omAddresses()) {
            nodes.add("om" + (nodes.size() + 1));
            changed = changed.with("ozone.om.address." + service + "." + nodes.get(nodes.size() - 1), address);
        }
        if (!held.getPrincipal().isEmpty()) {
            changed = changed.with(KerberosSettings.OM_PRINCIPAL, held.getPrincipal());
        }
        return changed.with("ozone.om.nodes." + service, String.join(",", nodes))
                .with("ozone.om.decommissioned.nodes." + service, "");
    }

    @Override
    public String toString() {
        return "delegation token " + id() + " of " + owner();
    }
}
