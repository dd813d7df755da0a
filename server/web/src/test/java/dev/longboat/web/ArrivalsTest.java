package dev.longboat.web;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.ConnectionBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

/// A body comes byte by byte, as it does when each byte has a record of TLS to itself (W6), or a
/// head comes while there is little room (W7).
final class ArrivalsTest {
    private static final int PIECES = 1_000;

    private final ConnectionBudget budget = new ByteBudget(8 << 20).open();
    private final Arrivals arrivals = new Arrivals(budget);
    private final ByteBuf piece = Unpooled.wrappedBuffer(new byte[] {'x'});

    /// Each piece takes 240 bytes of the heap while it waits behind another request.
    @Test
    void piecesThatWait_areCountedWithTheirBuffers() {
        for (int i = 0; i < PIECES; i++) {
            assertThat(arrivals.add(piece, () -> {})).isTrue();
        }
        assertThat(budget.bytesHeld()).isGreaterThan(PIECES * 240);
    }

    @Test
    void piecesThatReachTheirRequest_leaveNothingCounted() {
        for (int i = 0; i < PIECES; i++) {
            assertThat(arrivals.add(piece, () -> arrivals.passOn(Arrivals.heapBytes(piece))))
                    .isTrue();
        }
        assertThat(budget.bytesHeld()).isZero();
    }

    @Test
    void withoutRoom_shortLinesAreDecodedAFewAtATime_andNoLineIsCut() {
        budget.take(8 << 20);
        String longLine = "Ballast: " + "x".repeat(10_000);
        String shortLines = "a:\r\n".repeat(1_000);

        assertThat(firstSlice(shortLines)).isEqualTo("a:\r\n".repeat(64));
        assertThat(firstSlice(longLine)).isEqualTo(longLine);
        assertThat(firstSlice(longLine + "\r\n" + shortLines)).isEqualTo(longLine + "\r\n");
    }

    private String firstSlice(String text) {
        ByteBuf raw = Unpooled.copiedBuffer("read before" + text, US_ASCII).skipBytes("read before".length());
        return text.substring(0, arrivals.sliceBytes(raw));
    }
}
