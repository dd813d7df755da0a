package dev.longboat.grpc.method;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.Limits;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.LoginRequest;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/// Goal: a request counts as what it takes on the heap (G3). Method: requests are given to the
/// marshaller of a method that everybody may call.
final class DecodedSizeTest {
    private final ReceivedMarshaller<LoginRequest> logins = new ReceivedMarshaller<>(
                    ReceivedMarshaller.Decoder.of(LoginRequest.parser()), Limits.REQUEST_BYTES_MAX)
            .of(AccessGrpc.getLoginMethod());

    private static LoginRequest login(String password) {
        return LoginRequest.newBuilder().setUser("ada").setPassword(password).build();
    }

    private int bytesCounted(String password) {
        LoginRequest sent = login(password);
        var received = (Received.Message<LoginRequest>) logins.parse(new ByteArrayInputStream(sent.toByteArray()));
        assertThat(received.message()).isEqualTo(sent);
        return received.bytes();
    }

    @Test
    void textWithOneWideCharacter_countsTwice() {
        assertThat(bytesCounted("a".repeat(100_000) + "€")).isBetween(200_000, 200_100);
    }

    @Test
    void textThatDoesNotGrow_countsOnce() {
        assertThat(bytesCounted("a".repeat(100_000) + "ÿ")).isBetween(100_000, 100_100);
        assertThat(bytesCounted("€".repeat(100_000))).isBetween(300_000, 300_100);
    }

    @Test
    void textThatIsCutShort_isUnreadable() {
        InputStream cut = new ByteArrayInputStream(
                Arrays.copyOf(login("a".repeat(100_000)).toByteArray(), 50_000));
        assertThat(logins.parse(cut)).isInstanceOf(Received.Unreadable.class);
    }
}
