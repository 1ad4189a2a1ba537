/**
 * What all commands of {@code ozone} share. {@code main.OzoneCommand} follows the words of a command line through
 * {@link io.ozone.cli.Group}s to one {@link io.ozone.cli.Action}. Only that action is instantiated, which keeps the
 * start-up time short. Each command has a file; the groups are the packages {@code sh}, {@code admin}, {@code group},
 * {@code s3}, {@code iam}, {@code debug} and {@code freon}.
 */
package io.ozone.cli;
