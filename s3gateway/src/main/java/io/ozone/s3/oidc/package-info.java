/**
 * Identities that an OpenID Connect provider vouches for. Start at {@link io.ozone.s3.oidc.WebIdentities}, which turns
 * a provider's token into the session of a role, for STS and for the console.
 */
@NullMarked
package io.ozone.s3.oidc;

import org.jspecify.annotations.NullMarked;
