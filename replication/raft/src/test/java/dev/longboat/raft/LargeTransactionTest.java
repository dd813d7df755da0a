package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.Upload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Shows that no shape of a transaction ends a follower, or holds up the others for long (RA9).
@Tag("ci")
final class LargeTransactionTest {
    private final Trio trio = new Trio(NodeOptions.of(
            StoreOptions.defaults().toBuilder().memoryBytes(64 << 20).build()));
    private final Store follower = trio.store(trio.followers().getFirst());

    LargeTransactionTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    /// The network of the module `peers` carries no message of more than 128 MiB.
    @Test
    void transactionThatNoLetterHolds_isRefused() {
        trio.lose(envelope -> MessageCodec.encode(envelope).length > 128 << 20);

        assertRefused(puts(140_000, 1000), InvalidRequestException.Reason.TRANSACTION_TOO_LARGE);
    }

    @Test
    void transactionThatIsNestedVeryDeep_isRefused() {
        Transaction nested = Transaction.of(Operation.put("key", "value"));
        for (int level = 0; level < 1500; level++) {
            nested = Transaction.of(new Operation.Nested(nested));
        }

        assertRefused(nested, InvalidRequestException.Reason.TRANSACTION_TOO_DEEP);
    }

    private void assertRefused(Transaction transaction, InvalidRequestException.Reason reason) {
        assertThatThrownBy(() -> follower.commit(transaction))
                .isInstanceOfSatisfying(
                        InvalidRequestException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
        follower.put("key", "value");
    }

    /// They do not fit into an entry together, so each goes ahead as a piece.
    @Test
    void manyShortValues_shareTheirRoundTripsAndSyncs() {
        NodeId leader = trio.leader();
        AtomicInteger roundTrips = new AtomicInteger();
        trio.lose(envelope -> envelope.message() instanceof Message.PartReply && roundTrips.incrementAndGet() < 0);
        long calls = trio.disk(leader).calls();

        follower.commit(puts(2200, 2000));

        assertThat(roundTrips.get()).isLessThan(20);
        assertThat(trio.disk(leader).calls() - calls).isLessThan(200);
        for (NodeId id : trio.followers()) {
            for (int i = 0; i < 2200; i += 99) {
                assertThat(Values.nameOf(
                                trio.store(id).get("key/" + i).orElseThrow().value()))
                        .isEqualTo(i + "x2000");
            }
        }
    }

    /// The leader syncs each part of a message before it does anything else.
    @Test
    void manyShortUploads_reachTheLeaderAFewAtATime() {
        AtomicInteger most = new AtomicInteger();
        trio.lose(envelope -> envelope.message() instanceof Message.ForwardBatch sent
                && most.accumulateAndGet(sent.items().size(), Math::max) < 0);
        List<Upload> uploads = Stream.generate(follower::upload).limit(300).toList();
        List<CompletableFuture<?>> puts = new ArrayList<>();

        for (Upload upload : uploads) {
            upload.append(ByteBuffer.allocate(10)).join();
            puts.add(follower.commitAsync(Transaction.of(put(0, upload.finish().join()))));
        }
        puts.forEach(trio::await);
        uploads.forEach(Upload::close);

        assertThat(puts).noneMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(most.get()).isLessThan(100);
    }

    private static Operation put(int number, NewValue value) {
        return new Operation.Put(Key.of("key/" + number), value);
    }

    private static Transaction puts(int count, int bytes) {
        List<Operation> puts = IntStream.range(0, count)
                .mapToObj(i -> put(i, NewValue.of(Values.of(i + "x" + bytes))))
                .toList();
        return new Transaction(List.of(), puts, List.of());
    }
}
