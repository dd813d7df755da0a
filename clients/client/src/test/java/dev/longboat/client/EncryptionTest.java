package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.api.Key;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

/// A client that trusts somebody sends nothing to anybody else, says what to do, and does not try
/// again (K11). The server's tests show the same with real certificates.
final class EncryptionTest {
    /// A client that tried again would hang.
    private static final ClientOptions PATIENT =
            ClientOptions.DEFAULTS.deadline(Duration.ofDays(2)).retryDelays(Duration.ofDays(1), Duration.ofDays(1));

    /// Returns one of the authorities that Java trusts.
    private static byte[] someAuthority() throws Exception {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        X509Certificate first = ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()[0];
        String body = Base64.getMimeEncoder().encodeToString(first.getEncoded());
        return ("-----BEGIN CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void serverInPlaintext_getsNothing() throws Exception {
        try (MemoryServer server = MemoryServer.start();
                LongboatClient open = TestClients.connect(server.endpoint());
                LongboatClient client = LongboatClient.connect(server.endpoint(), PATIENT.withTrust(someAuthority()))) {
            assertThat(catchThrowableOfType(LongboatException.Unavailable.class, () -> client.put("key", "value")))
                    .hasMessageContaining("the server speaks plaintext, and this client wants TLS");
            assertThat(open.get(Key.of("key"))).isEmpty();
        }
    }

    @Test
    void innermostCause_saysWhatToDo() {
        SSLHandshakeException thrown = new SSLHandshakeException("PKIX path validation failed");
        thrown.initCause(new CertificateExpiredException("NotAfter: yesterday"));
        assertThat(Encryption.fault(new IllegalStateException(thrown)))
                .hasValueSatisfying(sentence -> assertThat(sentence).contains("has expired"));
        assertThat(Encryption.fault(new IllegalStateException("Connection refused")))
                .isEmpty();
    }

    @Test
    void trust_thatIsNoCertificate_isRefused() {
        ClientOptions options = PATIENT.withTrust("nothing".getBytes(StandardCharsets.US_ASCII));
        assertThatThrownBy(() -> LongboatClient.connect("localhost:1", options))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("PEM");
    }

    /// The description is the one that gRPC gives to the answer of a web server.
    @Test
    void portOfTheConsole_isExplainedInOneLine() {
        Status answer = Status.PERMISSION_DENIED.withDescription(
                "HTTP status code 403\ninvalid content-type: application/json\nheaders: Metadata(:status=403)");
        ManagedChannel channel =
                ManagedChannelBuilder.forTarget("localhost:8080").usePlaintext().build();
        try {
            assertThat(Failures.of(answer.asRuntimeException(), Effect.WRITE, true, channel))
                    .isInstanceOf(LongboatException.InvalidRequest.class)
                    .hasMessageContainingAll("HTTP status code 403", "console")
                    .hasMessageNotContaining("\n");
        } finally {
            channel.shutdownNow();
        }
    }

    /// Tests invariant K2. Netty says this of every record whose head is damaged, not only of the
    /// first.
    @Test
    void writeWhoseAnswerIsGarbled_isNotToldAsUndone() {
        Status garbled = Status.UNAVAILABLE.withCause(new NotSslRecordException());
        ManagedChannel channel =
                ManagedChannelBuilder.forTarget("localhost:1").usePlaintext().build();
        try {
            assertThat(Failures.of(garbled.asRuntimeException(), Effect.WRITE, true, channel))
                    .isInstanceOf(LongboatException.OutcomeUnknown.class);
        } finally {
            channel.shutdownNow();
        }
    }
}
