package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.Upload;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Shows that what goes ahead of an entry or a request harms neither a node nor other callers
/// (RA9).
@Tag("ci")
final class PartsTest {
    private final Trio trio = new Trio(NodeOptions.of(
            StoreOptions.defaults().toBuilder().memoryBytes(64 << 20).build()));
    private final NodeId leader = trio.leader();
    private final NodeId follower = trio.followers().getFirst();

    PartsTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    /// Each piece is a read of the disk, however short it is. Compression makes very short ones.
    @Test
    void tinyPieces_areReadAFewHundredAtATime() {
        AtomicInteger longest = new AtomicInteger();
        trio.lose(envelope -> envelope.message() instanceof Message.PartReply part
                && longest.accumulateAndGet(part.bytes().remaining(), Math::max) < 0);
        Store store = trio.store(leader);
        List<Upload> uploads = Stream.generate(store::upload).limit(2000).toList();
        List<Operation> puts = new ArrayList<>();
        for (Upload upload : uploads) {
            puts.add(put("key/" + puts.size(), zeros(upload, 1)));
        }

        store.commit(new Transaction(List.of(), puts, List.of()));
        uploads.forEach(Upload::close);

        int pieceBytes = 19;
        assertThat(longest.get() / pieceBytes).isBetween(100, 300);
    }

    /// The disks have room for the entry or for its pieces, but for both only without the ballast.
    @Test
    void longEntryBehindItsPieces_endsNoFollower() throws IOException {
        Store store = trio.store(leader);
        List<Operation> puts = new ArrayList<>();
        IntStream.range(0, 124).forEach(i -> puts.add(Operation.put(i + "k".repeat(65_000), "")));
        store.put("key", "value");
        trio.pass(Duration.ofSeconds(1));
        for (NodeId id : trio.followers()) {
            leaveFree(id, 17_600 << 10);
        }

        try (Upload upload = store.upload()) {
            puts.add(put("large", zeros(upload, (9 << 20) + 900_000)));
            store.commit(new Transaction(List.of(), puts, List.of()));
        }

        trio.catchUp(follower, leader);
    }

    @Test
    void valueThatWasGivenUpHalfWay_canBePutAgain() {
        Store store = trio.store(follower);
        try (Upload upload = store.upload()) {
            Transaction put = Transaction.of(put("large", zeros(upload, 8 << 20)));
            failHalfWay(put);

            store.commit(put);
        }

        assertThat(store.get("large").orElseThrow().value().size()).isEqualTo(8 << 20);
    }

    @Test
    void refusalOfAValueThatWasGivenUpHalfWay_meetsNoOtherRequest() throws IOException {
        trio.store(leader).put("key", "value");
        leaveFree(leader, 1 << 20);
        assertThatThrownBy(() -> trio.store(leader).put(Key.of("much"), new byte[3 << 20]))
                .isInstanceOf(ResourceExhaustedException.class);
        Store store = trio.store(follower);
        try (Upload upload = store.upload()) {
            failHalfWay(Transaction.of(put("large", zeros(upload, 8 << 20))));
        }

        assertThat(store.delete("key")).isTrue();
    }

    /// Lets a read of the follower fail when the first pieces have left.
    private void failHalfWay(Transaction put) {
        AtomicInteger sent = new AtomicInteger();
        trio.lose(envelope -> envelope.message() instanceof Message.ForwardBatch && sent.incrementAndGet() < 0);
        CompletableFuture<?> done = trio.store(follower).commitAsync(put);
        trio.runUntil(() -> sent.get() > 0);
        trio.disk(follower).plan(Fault.nth(CallKind.READ, 1, new FaultEffect.InputOutput(false)));
        trio.await(done);
        assertThat(done).isCompletedExceptionally();
    }

    /// The network of the module `peers` carries no message of more than 128 MiB.
    @Test
    void requestThatIsLongByItsRights_isRefused() {
        trio.lose(envelope -> envelope.message() instanceof Message.ForwardBatch sent
                && sent.items().stream().anyMatch(item -> item.remaining() > 128 << 20));
        List<KeyRange> ranges = Collections.nCopies(1100, KeyRange.prefix("k".repeat(65_000)));
        Transaction revoke = Transaction.of(new Operation.Revoke(1, 1, 0)).by("", new LeaseRights(true, "", 0, ranges));

        assertThatThrownBy(() -> trio.store(follower).commit(revoke)).isInstanceOf(InvalidRequestException.class);
        trio.store(follower).put("key", "value");
    }

    private void leaveFree(NodeId id, long bytes) throws IOException {
        long plenty = 1 << 30;
        SimDisk disk = trio.disk(id);
        disk.capacityBytes(plenty);
        disk.capacityBytes(plenty - disk.usableBytes() + bytes);
    }

    private static NewValue zeros(Upload upload, int bytes) {
        upload.append(ByteBuffer.allocate(bytes)).join();
        return upload.finish().join();
    }

    private static Operation put(String key, NewValue value) {
        return new Operation.Put(Key.of(key), value);
    }
}
