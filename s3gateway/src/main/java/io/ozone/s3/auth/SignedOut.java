package io.ozone.s3.auth;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * A session of the console that has ended at this gateway.
 *
 * @param user a user's name or a role's ARN
 * @param accessId of the key that began the session; empty for a web identity
 * @param sessionName empty = none
 * @param repeated whether an earlier request has ended it
 * @param stored completes with whether OM has stored the end, for the other gateways
 */
@NullMarked
public record SignedOut(
        String user, String accessId, String sessionName, boolean repeated, CompletableFuture<Boolean> stored) {}
