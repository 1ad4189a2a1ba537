/**
 * A daemon's HTTP console. Start with {@link io.ozone.server.console.HttpConsole}.
 */
package io.ozone.server.console;
