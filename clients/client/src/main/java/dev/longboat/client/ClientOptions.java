package dev.longboat.client;

import dev.longboat.api.Freshness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Timeouts, retries and sizes of a client, and who it is. Immutable.
///
/// ```java
/// var options = ClientOptions.DEFAULTS.deadline(Duration.ofSeconds(3)).retryAttemptsMax(1);
/// LongboatClient client = LongboatClient.connect("localhost:50051", options);
/// ```
///
/// @param deadline             the longest time that a call may take, including its retries; calls
///     that look at any number of keys, such as a revert, may take ten times as long
/// @param idleDeadline         the longest time that a stream may stand still
/// @param retryAttemptsMax     how often a call is sent at most, 1 to 100; 1 means that it is never
///     sent again
/// @param retryDelayFirst      the longest wait before the second attempt; it doubles with each
///     further attempt
/// @param retryDelayMax        the longest wait between two attempts
/// @param windowBytes          the flow-control window of each stream, 64 KiB to 8 MiB
/// @param streamThresholdBytes the length above which a value is sent in chunks, 0 to 4 MiB
/// @param token                tells the server who calls; empty for nobody
/// @param tls                  which servers the client trusts, and its own certificate;
///     [TlsSettings#NONE] for plaintext
/// @param freshness            how fresh gets, ranges and counts must be
/// @param spreading            when gets and ranges are spread over the nodes of a cluster
public record ClientOptions(
        Duration deadline,
        Duration idleDeadline,
        int retryAttemptsMax,
        Duration retryDelayFirst,
        Duration retryDelayMax,
        int windowBytes,
        int streamThresholdBytes,
        String token,
        TlsSettings tls,
        Freshness freshness,
        Spreading spreading) {
    private static final int KIB = 1024;
    private static final int MIB = 1024 * KIB;

    /// Much longer times cannot be counted in nanoseconds.
    private static final Duration TIME_MAX = Duration.ofDays(36_500);

    /// The default options: 10 s for a call, 30 s for a silent stream, five attempts with waits
    /// from 50 ms to 2 s, a window of 4 MiB, chunks for values above 1 MiB, no token,
    /// plaintext, and the newest reads, which are spread if there are several endpoints.
    public static final ClientOptions DEFAULTS = new ClientOptions(
            Duration.ofSeconds(10),
            Duration.ofSeconds(30),
            5,
            Duration.ofMillis(50),
            Duration.ofSeconds(2),
            4 * MIB,
            MIB,
            "",
            TlsSettings.NONE,
            Freshness.NEWEST,
            Spreading.WITH_SEVERAL_ENDPOINTS);

    /// Checks that every duration is positive, every number is within its limits, and the token has
    /// only characters that tokens have. A duration above a hundred years is cut to that.
    public ClientOptions {
        deadline = usable("deadline", deadline);
        idleDeadline = usable("idleDeadline", idleDeadline);
        retryDelayFirst = usable("retryDelayFirst", retryDelayFirst);
        retryDelayMax = usable("retryDelayMax", retryDelayMax);
        within("retryAttemptsMax", retryAttemptsMax, 1, 100);
        within("windowBytes", windowBytes, 64 * KIB, 8 * MIB);
        within("streamThresholdBytes", streamThresholdBytes, 0, 4 * MIB);
        if (token.chars().anyMatch(c -> c <= ' ' || c > '~')) {
            throw new IllegalArgumentException("a token has only visible ASCII characters and no spaces");
        }
    }

    /// Returns these options with another deadline for calls.
    public ClientOptions deadline(Duration deadline) {
        return changed(copy -> copy.deadline = deadline);
    }

    /// Returns these options with another limit on how long a stream may stand still.
    public ClientOptions idleDeadline(Duration idleDeadline) {
        return changed(copy -> copy.idleDeadline = idleDeadline);
    }

    /// Returns these options with another limit on how often a call is sent.
    public ClientOptions retryAttemptsMax(int attempts) {
        return changed(copy -> copy.retryAttemptsMax = attempts);
    }

    /// Returns these options with other waits between attempts.
    public ClientOptions retryDelays(Duration first, Duration max) {
        Copy copy = new Copy();
        copy.retryDelayFirst = first;
        copy.retryDelayMax = max;
        return copy.options();
    }

    /// Returns these options with another flow-control window.
    public ClientOptions windowBytes(int bytes) {
        return changed(copy -> copy.windowBytes = bytes);
    }

    /// Returns these options with another length above which values are sent in chunks.
    public ClientOptions streamThresholdBytes(int bytes) {
        return changed(copy -> copy.streamThresholdBytes = bytes);
    }

    /// Returns these options with another freshness for all reads. [LongboatClient#reading] chooses
    /// one for some of them.
    public ClientOptions freshness(Freshness freshness) {
        return changed(copy -> copy.freshness = freshness);
    }

    /// Returns these options with another rule for when reads are spread.
    public ClientOptions spreading(Spreading spreading) {
        return changed(copy -> copy.spreading = spreading);
    }

    /// Returns these options with a token, which is sent with every call. It comes from
    /// [AccessCalls#login] or [AccessCalls#createToken].
    ///
    /// @param token the token; empty for none
    public ClientOptions withToken(String token) {
        return changed(copy -> copy.token = token);
    }

    /// Returns these options with TLS, for servers whose certificate one of these authorities has
    /// signed. Without them, the client speaks plaintext.
    ///
    /// @param authorities a file with certificates in the PEM form. It is read again for each new
    ///     connection
    /// @throws IOException if the file cannot be read
    public ClientOptions withTrust(Path authorities) throws IOException {
        return with(tls.withTrust(PemDriver.read(authorities), Optional.of(authorities)));
    }

    /// Returns these options with TLS, for servers whose certificate one of these authorities has
    /// signed.
    ///
    /// @param authorities certificates in the PEM form
    public ClientOptions withTrust(byte[] authorities) {
        return with(tls.withTrust(PemDriver.text(authorities), Optional.empty()));
    }

    /// Returns these options with a certificate that tells the server who calls. It needs
    /// [#withTrust(Path)] too.
    ///
    /// The files are read again for each new connection, and when a server no longer accepts the
    /// certificate. The client takes up a renewed one if that is valid and names the same user.
    ///
    /// @param certificate a file with the certificate in the PEM form
    /// @param key         a file with its private key in the form PKCS #8, without a password
    /// @throws IOException if a file cannot be read
    public ClientOptions withCertificate(Path certificate, Path key) throws IOException {
        return with(tls.withCertificate(
                PemDriver.read(certificate), PemDriver.read(key), Optional.of(certificate), Optional.of(key)));
    }

    private ClientOptions with(TlsSettings tls) {
        return changed(copy -> copy.tls = tls);
    }

    private ClientOptions changed(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return copy.options();
    }

    /// Returns the options as text, without the token itself.
    @Override
    public String toString() {
        return "ClientOptions[deadline=" + deadline + ", idleDeadline=" + idleDeadline + ", retryAttemptsMax="
                + retryAttemptsMax + ", retryDelayFirst=" + retryDelayFirst + ", retryDelayMax=" + retryDelayMax
                + ", windowBytes=" + windowBytes + ", streamThresholdBytes=" + streamThresholdBytes + ", token="
                + (token.isEmpty() ? "none" : "hidden") + ", tls=" + tls + ", freshness=" + freshness + ", spreading="
                + spreading + "]";
    }

    private static Duration usable(String name, Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(name + " must be positive, not " + duration);
        }
        return duration.compareTo(TIME_MAX) > 0 ? TIME_MAX : duration;
    }

    private static void within(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " must be " + min + " to " + max + ", not " + value);
        }
    }

    /// These options, while some of them are changed. Confined to one thread.
    private final class Copy {
        Duration deadline = deadline();
        Duration idleDeadline = idleDeadline();
        int retryAttemptsMax = retryAttemptsMax();
        Duration retryDelayFirst = retryDelayFirst();
        Duration retryDelayMax = retryDelayMax();
        int windowBytes = windowBytes();
        int streamThresholdBytes = streamThresholdBytes();
        String token = token();
        TlsSettings tls = tls();
        Freshness freshness = freshness();
        Spreading spreading = spreading();

        ClientOptions options() {
            return new ClientOptions(
                    deadline,
                    idleDeadline,
                    retryAttemptsMax,
                    retryDelayFirst,
                    retryDelayMax,
                    windowBytes,
                    streamThresholdBytes,
                    token,
                    tls,
                    freshness,
                    spreading);
        }
    }
}
