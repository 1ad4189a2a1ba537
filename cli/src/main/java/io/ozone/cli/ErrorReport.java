package io.ozone.cli;

import io.ozone.client.DatanodeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Turns a failed command into one line, {@code ERROR_CODE: message} or under {@code --json} an object, and the exit
 * code of the error's row. {@code --verbose} adds the stack.
 */
public final class ErrorReport implements IExecutionExceptionHandler, IParameterExceptionHandler {
    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
        boolean verbose = parsed.asCommandLineList().stream()
                .anyMatch(line -> line.getParseResult().hasMatchedOption("--verbose"));
        boolean json = parsed.asCommandLineList().stream()
                .anyMatch(line -> line.getParseResult().hasMatchedOption("--json"));
        OzoneException error = error(failure);
        PrintWriter err = command.getErr();
        if (error.code() == ErrorCode.CONFIGURATION) {
            // Each wrong setting has a line of its own.
            text(error, json).lines().forEach(err::println);
        } else {
            err.println(text(error, json));
        }
        if (verbose) {
            failure.printStackTrace(err);
        }
        err.flush();
        return error.code().exitCode();
    }

    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        PrintWriter err = command.getErr();
        OzoneException error = ErrorCode.INVALID_ARGUMENT.failure(WrongArguments.message(failure));
        boolean json = wantsJson(arguments);
        err.println(text(error, json));
        if (!json) {
            UnmatchedArgumentException.printSuggestions(failure, err);
            err.printf(
                    "'%s --help' shows the options.%n", command.getCommandSpec().qualifiedName());
        }
        err.flush();
        return error.code().exitCode();
    }

    /** Whether a command line that can't be parsed has {@code --json}. */
    public static boolean wantsJson(String... arguments) {
        return Arrays.stream(arguments).takeWhile(word -> !word.equals("--")).anyMatch("--json"::equals);
    }

    /** The line that a user sees; for programs an object on one line. */
    public static String text(OzoneException error, boolean json) {
        String line = line(error);
        if (!json) {
            return line;
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("code", error.code());
        fields.put("message", line.substring(error.code().name().length() + 2));
        fields.put("exitCode", error.code().exitCode());
        return Json.line(fields);
    }

    /** The line that a user sees. */
    public static String line(OzoneException error) {
        String hint = error.code() == ErrorCode.UNREACHABLE && !(error instanceof DatanodeException)
                ? " - is the cluster running? 'ozone local' starts one here; --config, -D or the address name another"
                        + (String.valueOf(error.getMessage()).startsWith("OM ")
                                ? ". Of nodes, only the peers run OM"
                                : "")
                : "";
        return error.code() + ": " + error.getMessage() + hint;
    }

    /** The row of the error table inside any failure. */
    public static OzoneException error(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OzoneException known) {
                return known;
            }
        }
        Throwable cause = Rpc.unwrap(failure);
        if (cause instanceof UncheckedIOException unchecked) {
            cause = unchecked.getCause();
        }
        if (cause instanceof NoSuchFileException || cause instanceof FileNotFoundException) {
            return new OzoneException(ErrorCode.INVALID_ARGUMENT, "there is no file " + cause.getMessage(), cause);
        }
        if (cause instanceof FileAlreadyExistsException) {
            return new OzoneException(ErrorCode.INVALID_ARGUMENT, cause.getMessage() + " exists already", cause);
        }
        if (cause instanceof IOException) {
            return new OzoneException(ErrorCode.IO_ERROR, cause.toString(), cause);
        }
        return new OzoneException(ErrorCode.INTERNAL_ERROR, String.valueOf(cause), cause);
    }
}
