package dev.longboat.s3;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// What an exception of the SDK means. Immutable.
///
/// @param reason what a user is told
record S3Failure(Kind kind, String reason) {
    /// S3 gives 409 while another request writes the same name, and asks for the upload again.
    private static final Set<Integer> TEMPORARY_STATUSES = Set.of(408, 409, 429);

    private static final Set<String> TEMPORARY_CODES =
            Set.of("RequestTimeout", "BadDigest", "IncompleteBody", "IDPCommunicationError");
    private static final int SERVER_ERROR_MIN = 500;
    static final int NOT_IMPLEMENTED = 501;

    enum Kind {
        /// The service has responded that it cannot serve now.
        BUSY,
        UNREACHABLE,
        STALLED,
        /// The same request would fail again.
        PERMANENT
    }

    static S3Failure of(RuntimeException failure) {
        return find(failure, AwsServiceException.class)
                .map(S3Failure::ofResponse)
                .or(() -> find(failure, CertificateException.class).map(S3Failure::ofCertificate))
                .or(() -> find(failure, HttpTimeoutException.class).flatMap(_ -> ofNetwork(failure, Kind.STALLED)))
                .or(() -> ofNetwork(failure, Kind.UNREACHABLE))
                .orElseGet(() -> new S3Failure(
                        failure instanceof SdkException ? Kind.UNREACHABLE : Kind.PERMANENT,
                        String.valueOf(failure.getMessage())));
    }

    private static Optional<S3Failure> ofNetwork(RuntimeException failure, Kind kind) {
        return find(failure, IOException.class).map(cause -> new S3Failure(kind, String.valueOf(cause.getMessage())));
    }

    private static S3Failure ofResponse(AwsServiceException response) {
        Optional<AwsErrorDetails> details =
                Optional.ofNullable(response.awsErrorDetails()).filter(found -> found.errorCode() != null);
        int status = response.statusCode();
        boolean isTemporary = (status >= SERVER_ERROR_MIN && status != NOT_IMPLEMENTED)
                || TEMPORARY_STATUSES.contains(status)
                || details.filter(found -> TEMPORARY_CODES.contains(found.errorCode()))
                        .isPresent()
                || response.isThrottlingException()
                || response.isClockSkewException(); // The SDK signs the next one with the service's time.
        String reason = details.map(found -> found.errorCode() + ": " + found.errorMessage())
                .orElse("HTTP status " + status);
        return new S3Failure(
                isTemporary ? Kind.BUSY : Kind.PERMANENT,
                response instanceof S3Exception ? reason : "STS gives no keys: " + reason);
    }

    private static S3Failure ofCertificate(CertificateException refusal) {
        String why = causes(refusal).toList().getLast().getMessage();
        return new S3Failure(
                Kind.PERMANENT,
                "its certificate is not trusted (" + why
                        + "); if a private CA has issued it, name that CA's PEM file in AWS_CA_BUNDLE");
    }

    /// Returns the outermost exception of a type in a chain of causes.
    static <T extends Throwable> Optional<T> find(Throwable failure, Class<T> type) {
        return causes(failure).filter(type::isInstance).map(type::cast).findFirst();
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
