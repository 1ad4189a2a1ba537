/** Commands that call the HTTP consoles: {@code daemonlog}, {@code admin reload} and {@code admin bug-report}. */
package io.ozone.cli.console;
