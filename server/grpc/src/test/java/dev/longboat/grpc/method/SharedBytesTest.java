package dev.longboat.grpc.method;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.pattern;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.Condition;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.grpc.server.TransactionDecoder;
import dev.longboat.proto.v1.Condition.Comparison;
import dev.longboat.proto.v1.Transaction;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: a value that is counted once is held once (G3). Method: the arrays that the store gets are
/// compared with those of the request.
final class SharedBytesTest {
    private final byte[] array = pattern(100_000, 1);
    private final ByteString value = UnsafeByteOperations.unsafeWrap(array);

    @Test
    void valuesOfATransaction_areHeldOnce() {
        Transaction.Builder request = Transaction.newBuilder();
        request.addConditionsBuilder()
                .setKey(bytes("k"))
                .setComparison(Comparison.EQUAL)
                .setValue(value);
        request.addThenBuilder().getSetBuilder().setKey(bytes("k")).setValue(value);
        var decoded = TransactionDecoder.decode(request.build(), () -> 1);
        Condition.Content condition = (Condition.Content) decoded.conditions().getFirst();
        Operation.Put put = (Operation.Put) decoded.then().getFirst();
        assertThat(condition.operand()).isSameAs(array);
        assertThat(((NewValue.Bytes) put.value()).bytes()).isSameAs(array);
    }

    @Test
    void valuesThatAreNotOneWholeArray_areCopied() {
        for (ByteString other : List.of(value.substring(1), value.substring(0, 5000), value.concat(value))) {
            assertThat(SharedBytes.of(other)).isEqualTo(other.toByteArray());
        }
    }
}
