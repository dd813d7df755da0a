package dev.longboat.engine;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Memory outside the heap may be out of the store's reach. That fails one upload alone (E16).
final class UploadBuffersTest {
    private static final Key KEY = Key.of("key");
    private static final int BYTES = 20_000;

    private final Store store = open(new SimDisk(), StoreOptions.tiny());

    private static Store open(SimDisk disk, StoreOptions options) {
        return Store.open(new StorePorts(disk, new SimClock(1000), new SimRandomness(7), true), options);
    }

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
        assertFailsAlone(freed(BYTES));
    }

    private static ByteBuffer freed(int bytes) {
        try (Arena arena = Arena.ofShared()) {
            return arena.allocate(bytes).asByteBuffer();
        }
    }

    @Test
    void uploadWhoseAppendHasThrown_cannotBeFinished() {
        try (Upload upload = store.upload()) {
            upload.append(ByteBuffer.allocate(3000)).join();
            assertThatThrownBy(() -> upload.append(freed(3000)).join()).isInstanceOf(IllegalStateException.class);

            assertThatThrownBy(() -> upload.finish().join()).hasCauseInstanceOf(StoreClosedException.class);
        }
    }

    @Test
    void uploadWhoseCopyHasFailed_cannotBeFinished() {
        try (Upload upload = store.upload()) {
            Value value;
            try (Store other = open(new SimDisk(), StoreOptions.tiny())) {
                other.put(KEY, new byte[50 * BYTES]);
                value = other.get(KEY).orElseThrow().value();
            }
            assertThatThrownBy(() -> upload.copy(value)).isInstanceOf(StoreClosedException.class);

            assertThatThrownBy(() -> upload.finish().join()).hasCauseInstanceOf(StoreClosedException.class);
        }
    }

    /// The long piece is unmapped, so that the test need not store 2 GiB.
    @Test
    void shortPiece_isWrittenBeforeTheLongestOneThatFollows(@TempDir Path directory) throws IOException {
        ByteBuffer longest;
        try (Arena arena = Arena.ofShared();
                FileChannel file = FileChannel.open(directory.resolve("sparse"), CREATE, READ, WRITE)) {
            longest = file.map(MapMode.READ_WRITE, 0, Integer.MAX_VALUE - 8, arena)
                    .asByteBuffer();
        }
        SimDisk disk = new SimDisk();
        try (Store other = open(disk, StoreOptions.builder().build());
                Upload upload = other.upload()) {
            upload.append(StandardCharsets.UTF_8.encode("the beginning")).join();
            assertThatThrownBy(upload.append(longest)::join).hasCauseInstanceOf(InvalidRequestException.class);
        }

        assertThat(disk.atRest().files())
                .map(name -> new String(disk.atRest().bytes(name), StandardCharsets.ISO_8859_1))
                .filteredOn(bytes -> bytes.contains("the beginning"))
                .hasSize(1);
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
