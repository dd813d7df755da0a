package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.proto.v1.GetResponse;
import io.grpc.StatusRuntimeException;
import io.grpc.internal.ReadableBuffers;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The responses of gets are parsed as the generated code would parse them.
final class GetMarshallerTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 32 << 10, 4 << 20})
    void response_staysWholeWhenTheNextIsParsed(int bytes) {
        GetResponse first = parse(response(bytes + 1).toByteArray());
        GetResponse second = parse(response(bytes).toByteArray());

        assertThat(first).isEqualTo(response(bytes + 1));
        assertThat(second).isEqualTo(response(bytes));
    }

    @Test
    void responseThatIsCutShort_isAnError() {
        byte[] cut = Arrays.copyOf(response(100_000).toByteArray(), 90_000);

        assertThatThrownBy(() -> parse(cut))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageStartingWith("INTERNAL");
    }

    private static GetResponse parse(byte[] message) {
        return new GetMarshaller().parse(ReadableBuffers.openStream(ReadableBuffers.wrap(message), true));
    }

    private static GetResponse response(int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom(bytes).nextBytes(value);
        GetResponse.Builder response = GetResponse.newBuilder().setRevision(7).setValue(ByteString.copyFrom(value));
        response.getVersionBuilder().setKey(ByteString.copyFromUtf8("key")).setValueBytes(bytes);
        return response.build();
    }
}
