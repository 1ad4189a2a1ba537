/**
 * What a user of a secure cluster holds. {@link io.ozone.common.login.UserLogin} has the user's access and renews it. A
 * {@link io.ozone.common.login.DelegationToken} is for places where there is nothing else to sign in with.
 */
package io.ozone.common.login;
