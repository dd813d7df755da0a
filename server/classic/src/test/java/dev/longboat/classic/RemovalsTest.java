package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Sweep;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.proto.kvs.ChaveVersao;
import java.io.IOException;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: a removal answers with exactly what it removed (C6), even while others write the same
/// keys. Method: another write happens between reading the keys and the commit.
final class RemovalsTest {
    private static final Key KEY = Key.of("key");

    @Test
    @Tag("ci")
    void keyThatChangesMeanwhile_isRemovedWithTheValueThatIsAnswered() {
        try (ClassicServer server = new ClassicServer()) {
            ConnectionBudget connectionBudget = server.resources.budget().open();
            Removals removals = new Removals(
                    server.resources.access()::withoutCredentials,
                    server.resources.readers().steps(connectionBudget),
                    connectionBudget);
            server.store.put(KEY, "old".getBytes(UTF_8));
            try (Removed removed = removals.remove(List.of(KEY), afterAnotherWrite(server, "newest"))
                    .join()) {
                assertThat(text(removed)).isEqualTo("newest");
            }
            assertThat(server.store.get(KEY)).isEmpty();
        }
    }

    @Test
    void deletesOfBothApis_askForNoVacuum_unlikeAPurge() throws IOException {
        try (ClassicServer server = new ClassicServer()) {
            ConnectionBudget budget = server.resources.budget().open();
            Supplier<GuardedStore> store = server.resources.access()::withoutCredentials;
            Executor steps = server.resources.readers().steps(budget);
            Stream.of("key", "all", "one", "own").forEach(key -> server.store.put(key, "value"));

            new Removals(store, steps, budget)
                    .remove(List.of(KEY), key -> new Operation.Purge(KeyRange.only(key)))
                    .join()
                    .close();
            for (ChaveVersao.Builder item : List.of(
                    ChaveVersao.newBuilder().setChave("all"),
                    ChaveVersao.newBuilder().setChave("one").setVersao(1))) {
                new CounterRemovals(store, steps)
                        .remove(List.of(item.build()), budget.caller())
                        .getFirst()
                        .join();
            }

            assertThat(server.store.statistics().keys()).isOne();
            assertThat(hasPurgeMark(server)).isFalse();
            server.store.sweep(KeyRange.prefix("own"), new Sweep.Purge());
            assertThat(hasPurgeMark(server)).isTrue();
        }
    }

    private static boolean hasPurgeMark(ClassicServer server) throws IOException {
        var rows = server.store.core().parts().state().hold();
        try {
            return rows.find(PurgeMark.KEY.stored(), Long.MAX_VALUE).isPresent();
        } finally {
            rows.release();
        }
    }

    /// A removal looks at the items after it has taken its snapshot, and each look at this list
    /// changes the key.
    @Test
    void versionOfAKeyThatChangesAllTheTime_isRefusedInTheEnd() {
        try (ClassicServer server = new ClassicServer()) {
            server.store.put(KEY, "first".getBytes(UTF_8));
            ChaveVersao first =
                    ChaveVersao.newBuilder().setChave("key").setVersao(1).build();
            List<ChaveVersao> items = new AbstractList<>() {
                @Override
                public ChaveVersao get(int index) {
                    server.store.put(KEY, "newer".getBytes(UTF_8));
                    return first;
                }

                @Override
                public int size() {
                    return 1;
                }
            };
            ConnectionBudget connectionBudget = server.resources.budget().open();
            CounterRemovals removals = new CounterRemovals(
                    server.resources.access()::withoutCredentials,
                    server.resources.readers().steps(connectionBudget));
            assertThatThrownBy(removals.remove(items, connectionBudget.caller()).getFirst()::join)
                    .hasMessageContaining("others changed the same keys 100 times");
        }
    }

    /// Each version of a key needs a transaction of its own. Those that succeed do not count toward
    /// the limit of 100 attempts.
    @Test
    @Tag("ci")
    void manyVersionsOfAKeyThatNobodyChanges_areAllRemoved() {
        try (ClassicServer server = new ClassicServer()) {
            List<Integer> versions = IntStream.rangeClosed(1, 120).boxed().toList();
            versions.forEach(version -> server.store.put("key", "value " + version));
            List<ChaveVersao> items = versions.stream()
                    .map(version -> ChaveVersao.newBuilder()
                            .setChave("key")
                            .setVersao(version)
                            .build())
                    .toList();
            ConnectionBudget connectionBudget = server.resources.budget().open();
            CounterRemovals removals = new CounterRemovals(
                    server.resources.access()::withoutCredentials,
                    server.resources.readers().steps(connectionBudget));
            assertThat(removals.remove(items, connectionBudget.caller()).stream()
                            .map(CompletableFuture::join))
                    .containsExactlyElementsOf(versions);
            assertThat(server.store.get(KEY)).isEmpty();
        }
    }

    /// Returns a function that makes the operation of a removal. The removal calls it after it has
    /// read the key, and at the first call it writes the key once more.
    private static Function<Key, Operation> afterAnotherWrite(ClassicServer server, String value) {
        AtomicBoolean written = new AtomicBoolean();
        return key -> {
            if (written.compareAndSet(false, true)) {
                server.store.put(key, value.getBytes(UTF_8));
            }
            return new Operation.Purge(KeyRange.only(key));
        };
    }

    private static String text(Removed removed) {
        return new String(removed.of(KEY).orElseThrow().value().bytes(), UTF_8);
    }
}
