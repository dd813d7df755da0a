package dev.longboat.classic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.GuardedStore;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.proto.kvs.ChaveVersao;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: removals of the counter interface share transactions where they can (C7), and each has its
/// own answer. Method: lists that mix keys which exist with one that has only a past.
final class CounterRemovalsTest {
    private final ClassicServer server = new ClassicServer();
    private final GuardedStore store = server.resources.access().withoutCredentials();

    @BeforeEach
    void write() {
        Stream.of("aaa", "bbb", "past", "past", "past").forEach(key -> server.store.put(key, "value"));
        server.store.delete("past");
    }

    @AfterEach
    void close() {
        server.close();
    }

    private static ChaveVersao item(String key, int version) {
        return ChaveVersao.newBuilder().setChave(key).setVersao(version).build();
    }

    private List<Integer> remove(Supplier<GuardedStore> from, ChaveVersao... items) {
        return new CounterRemovals(from, server.readers)
                .remove(List.of(items), new Caller()).stream()
                        .map(CompletableFuture::join)
                        .toList();
    }

    @Test
    void versionsAndWholeKeys_shareOneTransaction() {
        long before = server.store.revision();
        assertThat(remove(() -> store, item("aaa", 1), item("none", 0), item("bbb", 0)))
                .containsExactly(1, -1, 0);
        assertThat(server.store.revision()).isEqualTo(before + 1);
    }

    @Test
    void versionOfADeletedKey_hasATransactionOfItsOwn() {
        long before = server.store.revision();
        assertThat(remove(() -> store, item("aaa", 0), item("past", 1), item("bbb", 0)))
                .containsExactly(0, 1, 0);
        assertThat(server.store.revision()).isEqualTo(before + 3);
    }

    /// A removal asks for the store once to read, and once more to commit.
    @Test
    void versionThatAnotherCallerRemovesMeanwhile_isToldAsMissing() {
        AtomicInteger asked = new AtomicInteger();
        Supplier<GuardedStore> overtaken = () -> {
            if (asked.incrementAndGet() == 2) {
                var _ = remove(() -> store, item("past", 1));
            }
            return store;
        };
        assertThat(remove(overtaken, item("past", 1))).containsExactly(-1);
    }
}
