/** Follows a request through the daemons: its id in their logs, and its spans in OpenTelemetry. */
package io.ozone.server.trace;
