package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Memory outside the heap may be out of the store's reach. That fails one upload alone (E16).
@Timeout(60)
final class UploadBuffersTest {
    private static final Key KEY = Key.of("key");
    private static final int BYTES = 20_000;

    private final Store store = Store.open(
            new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), true), StoreOptions.tiny());

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void bufferOfAConfinedArena_failsOnlyItsUpload() {
        try (Arena arena = Arena.ofConfined()) {
            assertFailsAlone(arena.allocate(BYTES).asByteBuffer());
        }
    }

    @Test
    void bufferOfAClosedArena_failsOnlyItsUpload() {
        ByteBuffer gone;
        try (Arena arena = Arena.ofShared()) {
            gone = arena.allocate(BYTES).asByteBuffer();
        }
        assertFailsAlone(gone);
    }

    @Test
    void directBuffer_isStoredFromItsPosition() {
        byte[] bytes = "seven..".repeat(BYTES / 7).getBytes(StandardCharsets.UTF_8);
        try (Upload upload = store.upload()) {
            upload.append(ByteBuffer.allocateDirect(3 + bytes.length)
                            .put(3, bytes)
                            .position(3))
                    .join();
            store.commit(Transaction.of(new Operation.Put(KEY, upload.finish().join())));
        }
        assertThat(store.get(KEY).orElseThrow().value().bytes()).isEqualTo(bytes);
    }

    private void assertFailsAlone(ByteBuffer buffer) {
        try (Upload upload = store.upload()) {
            assertThatThrownBy(upload.append(buffer)::join).hasCauseInstanceOf(InvalidRequestException.class);
            assertThatThrownBy(upload.finish()::join).hasCauseInstanceOf(InvalidRequestException.class);
        }
        assertThat(store.put(KEY, new byte[BYTES]).ordinal()).isEqualTo(1);
    }
}
