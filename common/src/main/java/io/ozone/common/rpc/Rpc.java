package io.ozone.common.rpc;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.ErrorDetail;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Errors of gRPC calls: converts {@link OzoneException} to a status with {@link ErrorDetail}, and back. */
public final class Rpc {
    private static final Logger LOG = LoggerFactory.getLogger(Rpc.class);
    private static final Metadata.Key<ErrorDetail> DETAIL =
            Metadata.Key.of("ozone-error-bin", ProtoUtils.metadataMarshaller(ErrorDetail.getDefaultInstance()));

    /** Characters. All trailers of a call must fit into the 8 KB that the transport accepts. */
    private static final int LONGEST_MESSAGE = 1500;

    /** The description is for tools that do not read the detail. It is percent-encoded. */
    private static final int LONGEST_DESCRIPTION = 100;

    /**
     * A server that expects TLS closes the connection without a word. That is a reset when it has left bytes unread
     * (RFC 2525, 2.17), and a broken pipe for a client that still writes.
     */
    private static final Pattern CLOSED =
            Pattern.compile("Network closed for unknown reason|Connection reset|Broken pipe|[Cc]hannel closed");

    private Rpc() {}

    /**
     * The error for a service's observer. An exception without an error code is logged and becomes INTERNAL_ERROR.
     */
    public static StatusRuntimeException toStatus(Throwable failure) {
        Throwable cause = unwrap(failure);
        if (isStatus(cause)) {
            cause = fromStatus(cause);
        }
        OzoneException error;
        if (cause instanceof OzoneException known) {
            error = known;
        } else {
            LOG.error("A request failed for a reason that has no error code", cause);
            error = new OzoneException(ErrorCode.INTERNAL_ERROR, cause.toString(), cause);
        }
        String message = cut(error.getMessage() == null ? "" : error.getMessage(), LONGEST_MESSAGE);
        Metadata trailers = new Metadata();
        trailers.put(
                DETAIL,
                ErrorDetail.newBuilder()
                        .setCode(error.code().name())
                        .setMessage(message)
                        .setLeader(error.leader().orElse(""))
                        .build());
        return Status.fromCode(error.code().grpc())
                .withDescription(cut(message, LONGEST_DESCRIPTION))
                .asRuntimeException(trailers);
    }

    /** The error that a client throws for a failed call. */
    public static OzoneException fromStatus(Throwable failure) {
        Throwable cause = unwrap(failure);
        if (cause instanceof OzoneException known) {
            return known;
        }
        if (cause.getCause() instanceof OzoneException known && isStatus(cause)) {
            // The call failed in this process, before it was sent.
            return known;
        }
        if (cause instanceof TimeoutException) {
            return new OzoneException(ErrorCode.TIMEOUT, "No answer in time", cause);
        }
        if (hasDetail(cause)) {
            return fromDetail(Status.trailersFromThrowable(cause).get(DETAIL), cause);
        }
        Status status = Status.fromThrowable(cause);
        Optional<String> refusal = TlsRefusal.find(status);
        if (refusal.isPresent()) {
            ErrorCode code = TlsRefusal.isOfRevokedServer(status) ? ErrorCode.UNREACHABLE : ErrorCode.PERMISSION_DENIED;
            return new OzoneException(code, refusal.get(), cause);
        }
        return new OzoneException(codeOf(status), status.getCode() + describe(status), cause);
    }

    /**
     * The error that a client throws for a failed call.
     *
     * @param peer the called service and its address, for messages; named when the peer sent no error of its own
     */
    public static OzoneException fromStatus(Throwable failure, String peer) {
        OzoneException error = fromStatus(failure);
        Throwable cause = unwrap(failure);
        boolean hasOwnMessage = cause instanceof OzoneException
                || cause.getCause() instanceof OzoneException
                || !isStatus(cause)
                || hasDetail(cause);
        if (hasOwnMessage) {
            return error;
        }
        String message = switch (error.code()) {
            case UNREACHABLE -> peer + " can't be reached: " + reason(Status.fromThrowable(cause));
            case TIMEOUT -> peer + " did not answer in time";
            default -> peer + " failed: " + error.getMessage();
        };
        return new OzoneException(error.code(), message, cause);
    }

    /** The error that a client throws for what a server has answered. */
    public static OzoneException fromDetail(ErrorDetail detail, Throwable cause) {
        ErrorCode code = ErrorCode.find(detail.getCode()).orElse(ErrorCode.INTERNAL_ERROR);
        return code == ErrorCode.NOT_LEADER
                ? OzoneException.notLeader(
                        detail.getMessage(), detail.getLeader().isEmpty() ? null : detail.getLeader())
                : new OzoneException(code, detail.getMessage(), cause);
    }

    /** The error that a call ends with, for logs. Its code is that of the status when the service gave none. */
    public static ErrorDetail detail(Status status, Metadata trailers) {
        ErrorDetail detail = trailers.get(DETAIL);
        return detail != null
                ? detail
                : ErrorDetail.newBuilder()
                        .setCode(codeOf(status).name())
                        .setMessage(status.getDescription() == null ? "" : status.getDescription())
                        .build();
    }

    /** Ends a call with an error. */
    public static void fail(StreamObserver<?> observer, Throwable failure) {
        observer.onError(toStatus(failure));
    }

    /** Ends a call with its one reply. */
    public static <T> void reply(StreamObserver<T> observer, T reply) {
        observer.onNext(reply);
        observer.onCompleted();
    }

    /** Removes the exceptions that futures wrap around a failure. */
    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private static boolean isStatus(Throwable failure) {
        return failure instanceof StatusRuntimeException || failure instanceof StatusException;
    }

    private static boolean hasDetail(Throwable failure) {
        Metadata trailers = Status.trailersFromThrowable(failure);
        return trailers != null && trailers.containsKey(DETAIL);
    }

    /** The root cause, such as "Connection refused", without the text that gRPC and Netty add. */
    static String reason(Status status) {
        String reason = status.getDescription();
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            reason = cause.getMessage() == null ? reason : cause.getMessage();
        }
        if (reason == null) {
            return "no reason is known";
        }
        if (CLOSED.matcher(reason).find()) {
            return "it closed the connection. It may have ended; if it uses TLS, set ozone.security.enabled here, too, or name a file from 'ozone sh token get' in OZONE_TOKEN_FILE";
        }
        // Netty names the system call: "finishConnect(..) failed with error(-111): Connection refused".
        return reason.replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "");
    }

    private static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 3) + "...";
    }

    private static String describe(Status status) {
        StringBuilder text = new StringBuilder();
        if (status.getDescription() != null) {
            text.append(": ").append(status.getDescription());
        }
        if (status.getCause() != null) {
            text.append(" (").append(status.getCause().getMessage()).append(')');
        }
        return text.toString();
    }

    /** A status without detail comes from the transport or from a peer of another version. */
    private static ErrorCode codeOf(Status status) {
        switch (status.getCode()) {
            case UNAVAILABLE:
                return ErrorCode.UNREACHABLE;
            case UNKNOWN:
                // gRPC reports a broken connection so, when a write notices it before a read does.
                return status.getCause() instanceof ClosedChannelException
                        ? ErrorCode.UNREACHABLE
                        : ErrorCode.INTERNAL_ERROR;
            case DEADLINE_EXCEEDED:
                return ErrorCode.TIMEOUT;
            case UNIMPLEMENTED:
                return ErrorCode.NOT_IMPLEMENTED;
            case RESOURCE_EXHAUSTED:
                return ErrorCode.BUSY;
            case PERMISSION_DENIED:
            case UNAUTHENTICATED:
                return ErrorCode.PERMISSION_DENIED;
            case CANCELLED:
            case ABORTED:
                return ErrorCode.IO_ERROR;
            default:
                return ErrorCode.INTERNAL_ERROR;
        }
    }
}
