/**
 * The tree of all commands. {@link io.ozone.cli.main.OzoneCommand} is the entry point, and {@code ShellCommands} lists
 * those of {@code ozone sh}.
 */
package io.ozone.cli.main;
