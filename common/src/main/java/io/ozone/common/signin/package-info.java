/**
 * How a client gets its credentials. {@link io.ozone.common.signin.ClientCredentials} chooses by the settings, and
 * {@link io.ozone.common.signin.Logins} signs in at OM.
 */
package io.ozone.common.signin;
