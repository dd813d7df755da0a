package dev.longboat.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.longboat.journal.Pointer;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Encodes and decodes each kind of row, and each way to store a value.
final class RowCodecTest {
    private static final Moment AT = new Moment(1L << 52, 300, 7, 1_767_225_600_000L, 90, 80).by(3);
    private static final Pointer POINTER = new Pointer(17, 1, 8192, 600, 0xcafebabe);

    static Stream<Change> rows() {
        Stream<Stored> values = Stream.of(
                new Stored.Inline(new byte[0]),
                new Stored.Inline(new byte[] {1, 2, 3}),
                new Stored.Framed(POINTER),
                new Stored.Scattered(5L << 30, POINTER, true),
                new Stored.Compressed(1, 4000, new Stored.Framed(POINTER)));
        return Stream.concat(
                values.map(value -> new Change.Put(AT, 2, 5, Long.MAX_VALUE, value)),
                Stream.of(new Change.Delete(AT.asSettled()), new Change.Removal(new Moment(9, 0, 2, 5, 8, 9), 3, 4)));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void row_isReadAsItWasWritten(Change row) {
        assertThat(decode(row.at(), ByteBuffer.wrap(RowCodec.encode(row))))
                .usingRecursiveComparison()
                .withStrictTypeChecking()
                .isEqualTo(row);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void rowThatIsCutInItsHead_isRefused(Change row) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> decode(row.at(), ByteBuffer.wrap(RowCodec.encode(row), 0, 2)));
    }

    private static Change decode(Moment at, ByteBuffer payload) {
        return RowCodec.decode(at.revision(), at.ordinal(), at.stamp(), payload);
    }
}
