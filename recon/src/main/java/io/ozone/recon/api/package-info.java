/**
 * The routes below {@code /api/v1}. Each answers with a record, from which {@link io.ozone.recon.api.OpenApi} makes its
 * description. Start at {@link io.ozone.recon.api.Api}.
 */
package io.ozone.recon.api;
