package dev.longboat.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/// Goal: requests that are decoded by hand are read as protobuf reads them. Method: bytes that no
/// generated client sends.
final class SessionItemTest {
    private static SessionItem decode(String hex) throws IOException {
        return SessionItem.decode(
                CodedInputStream.newInstance(HexFormat.ofDelimiter(" ").parseHex(hex)));
    }

    /// The set has the unknown field 15 before its key, and so has the request before its id.
    @Test
    void fields_comeInAnyOrder_andUnknownOnesAreSkipped() throws IOException {
        SessionItem item = decode("12 05 78 01 0a 01 6b 78 01 08 07");

        assertThat(item.id()).isEqualTo(7);
        assertThat(((SessionItem.Request.Set) item.request()).command().key()).containsExactly('k');
    }

    @Test
    void endOfAGroupThatNeverBegan_isMalformed() {
        assertThatThrownBy(() -> decode("7c 08 07")).isInstanceOf(InvalidProtocolBufferException.class);
        assertThatThrownBy(() -> decode("08 07 12 01 7c")).isInstanceOf(InvalidProtocolBufferException.class);
    }

    @Test
    void bundle_hasUpTo64Requests_andNoOtherBundle() throws IOException {
        assertThat(decode("08 01" + " 52 02 08 02".repeat(63)).more())
                .hasSize(63)
                .allMatch(item -> item.id() == 2);
        assertThatThrownBy(() -> decode("08 01" + " 52 02 08 02".repeat(64)))
                .isInstanceOf(InvalidProtocolBufferException.class);
        assertThatThrownBy(() -> decode("08 01 52 04 52 02 08 02")).isInstanceOf(InvalidProtocolBufferException.class);
    }
}
