package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Status.Code;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A value that the server has left out is fetched when it is read.
final class OmittedValueTest {
    private static final Key KEY = Key.of("k");
    private static final int MIB = 1 << 20;

    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = TestClients.connect(server.endpoint());

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private Value omitted(byte[] bytes) {
        client.put(KEY, bytes);
        try (RangeCursor pairs = client.range(RangeQuery.prefix("k").withoutValues())) {
            return pairs.next().value();
        }
    }

    @Test
    void value_isThatOfItsVersion_howeverItIsRead() throws IOException {
        byte[] bytes = new byte[2 * MIB + 3];
        new Random(1).nextBytes(bytes);
        Value value = omitted(bytes);
        client.put(KEY, Value.of("newer"));
        int calls = server.calls();

        assertThat(value.isLoaded()).isFalse();
        assertThat(value.size()).isEqualTo(bytes.length);
        assertThat(value).hasToString("(2097155 bytes)");
        assertThat(server.calls()).isEqualTo(calls);

        assertThat(value.bytes()).isEqualTo(bytes);
        assertThat(value).isEqualTo(Value.wrap(bytes)).hasSameHashCodeAs(Value.wrap(bytes));
        assertThat(value.pieces(1)).containsExactlyElementsOf(Value.wrap(bytes).pieces(1));
        server.order(new Fault.BreakAfter(3, Faults.lost()));
        try (InputStream stream = value.open()) {
            assertThat(stream.read()).isEqualTo(Byte.toUnsignedInt(bytes[0]));
            assertThat(stream.readAllBytes()).isEqualTo(Arrays.copyOfRange(bytes, 1, bytes.length));
        }
    }

    @Test
    void versionThatWasRemoved_isForgotten() {
        Value value = omitted(new byte[1]);
        server.store().purge(WireEncoder.key(KEY));

        assertThatThrownBy(value::bytes)
                .isInstanceOfSatisfying(
                        StoreException.class, gone -> assertThat(gone.kind()).isEqualTo(StoreException.Kind.FORGOTTEN));
    }

    @Test
    void versionBelowTheHorizon_isReadThere() {
        Value value = omitted(new byte[] {7});
        long oldest = client.put("other", "v").revision();
        server.order(new Fault.Refuse(Refusal.of(
                Code.OUT_OF_RANGE, ErrorReason.REVISION_TRIMMED, "trimmed", Map.of("oldest", Long.toString(oldest)))));

        assertThat(value.bytes()).containsExactly(7);
    }
}
