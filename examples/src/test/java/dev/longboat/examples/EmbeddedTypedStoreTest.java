package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.SiteStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import junit.framework.TestCase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The contract on a store in a directory.
final class EmbeddedTypedStoreTest extends EngineContract {
    EmbeddedTypedStoreTest(@TempDir Path directory) {
        super(open(directory));
    }

    @Override
    TypedStore openAnother(Path directory) {
        return open(directory);
    }

    @Override
    boolean runs(TestCase test) {
        return true;
    }

    private static Store open(Path directory) {
        return Store.open(
                directory,
                StoreOptions.builder().memoryBytes(32 << 20).ballastBytes(0).build());
    }

    @Test
    void closeOfTheStore_warnsOnce_andOnlyOfLocksThatAreHeld() throws InterruptedException {
        Store tidy = Store.inMemory();
        tidy.lock("lock/closed").close();
        assertThat(warningsOf("still holds", tidy::close)).isEmpty();

        Store holding = Store.inMemory();
        assertThat(holding.tryLock("lock/a", HANG)).isPresent();
        assertThat(holding.tryLock("lock/b", HANG)).isPresent();
        assertThat(warningsOf("still holds", holding::close))
                .singleElement()
                .asString()
                .contains("the lock lock/a and 1 more", "close the lock first", "putIfAbsent");
        assertThat(warningsOf("still holds", holding::close)).isEmpty();
    }

    /// A checkpoint is what a program leaves that dies at that moment.
    @Test
    void opening_freesTheLocksAndJobsOfADeadProgram_butNoOtherLease_andNoneAtASite(@TempDir Path directory)
            throws InterruptedException {
        try (Store store = open(directory.resolve("closed"))) {
            assertThat(store.tryLock("lock", HANG, HANG)).isPresent();
            JobQueue<String> queue = store.queue("q/", Codec.TEXT).withLease(HANG);
            queue.add("a");
            assertThat(queue.claim(HANG)).isPresent();
            store.put("session", "", HANG);
            store.commit(Transaction.of(new Operation.Grant(Long.MAX_VALUE, HANG.toMillis())));
            store.checkpoint(directory.resolve("dead"));
            SiteStore.begin(store, "a");
            store.checkpoint(directory.resolve("site"));
        }
        for (String name : List.of("dead", "closed", "site")) {
            try (Store store = open(directory.resolve(name))) {
                assertThat(List.of(
                                store.tryLock("lock", Duration.ZERO).isEmpty(),
                                store.queue("q/", Codec.TEXT)
                                        .claim(Duration.ZERO)
                                        .isEmpty()))
                        .as(name)
                        .containsOnly(name.equals("site"));
                assertThat(store.get("session")).isPresent();
                assertThat(store.lease(Long.MAX_VALUE)).isPresent();
            }
        }
    }
}
