package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.Outcome;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.StoreException;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.TestInstance;

/// The store on which the topics of [TypedStoreContract] run. The tests share it, one after the
/// other, and each has prefixes of its own.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class StoreFixture {
    static final Duration HANG = Duration.ofMinutes(5);
    static final Duration HOUR = Duration.ofHours(1);

    private final AtomicInteger prefixes = new AtomicInteger();

    abstract TypedStore store();

    /// Opens a store of the same kind, which the test may close.
    abstract TypedStore openAnother(Path directory) throws IOException;

    /// Ends every lease of this time to live, as the store does when their holders are silent.
    abstract void expireLeases(Duration ttl);

    /// Lets the store forget all that cannot be seen at this revision or later.
    abstract void trimTo(long revision);

    /// Returns what this kind of store throws while it is away or full.
    abstract RuntimeException outage();

    final String prefix() {
        return "p" + prefixes.incrementAndGet() + "/";
    }

    /// Returns a new prefix with these keys, which have the values 1, 2 and so on.
    final String filled(String... names) {
        String prefix = prefix();
        store().putAll(IntStream.range(0, names.length)
                .mapToObj(i -> Operation.put(prefix + names[i], Integer.toString(i + 1)))
                .toList());
        return prefix;
    }

    final StoreMap<String, String> texts(String prefix) {
        return store().map(prefix, Codec.TEXT, Codec.TEXT);
    }

    final JobQueue<String> queue() {
        return store().queue(prefix(), Codec.TEXT);
    }

    /// Returns the pairs of a prefix in the form `a=1 b=2`.
    final String contents(String prefix) {
        return shown(store().prefix(prefix));
    }

    final KeyVersion version(String key) {
        return store().get(key).orElseThrow().version();
    }

    final void rolledBack(Runnable block) {
        assertThatThrownBy(() -> store().atomically((Runnable) () -> {
                    block.run();
                    throw new ArithmeticException();
                }))
                .isInstanceOf(ArithmeticException.class);
    }

    /// Returns a key without the prefix that its test has got.
    static String name(Key key) {
        return key.text().substring(key.text().indexOf('/') + 1);
    }

    static String shown(KeyValue pair) {
        return name(pair.key()) + "=" + pair.value().text();
    }

    static String shown(Optional<KeyValue> found) {
        return found.map(StoreFixture::shown).orElse("none");
    }

    static String shown(Stream<KeyValue> pairs) {
        return pairs.map(StoreFixture::shown).collect(Collectors.joining(" "));
    }

    static String shown(RangeCursor cursor) {
        try (cursor) {
            return shown(cursor.stream());
        }
    }

    /// Checks that the store refuses a call, and says that it has changed nothing.
    static void assertFails(StoreException.Kind kind, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(StoreException.class, e -> {
            assertThat(e.kind()).as(e.toString()).isEqualTo(kind);
            assertThat(e.outcome()).as(e.toString()).isEqualTo(Outcome.NOT_APPLIED);
        });
    }

    static <T> CompletableFuture<T> elsewhere(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        return CompletableFuture.runAsync(task, Thread::startVirtualThread).thenApply(_ -> {
            if (task.state() == Future.State.FAILED) {
                throw new CompletionException(task.exceptionNow());
            }
            return task.resultNow();
        });
    }

    static void until(Callable<Boolean> condition) {
        await().atMost(HANG).pollInterval(Duration.ofMillis(10)).until(condition);
    }

    static Thread startAndAwaitItsWait(FutureTask<?> task) {
        Thread thread = Thread.ofPlatform().start(task);
        Set<Thread.State> still = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING, Thread.State.TERMINATED);
        until(() -> still.contains(thread.getState()));
        assertThat(task.isDone()).as("the call has not waited").isFalse();
        return thread;
    }

    /// Returns the lines with some words that a block logs.
    static List<String> warningsOf(String words, Runnable block) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            block.run();
        } finally {
            System.setErr(before);
        }
        return log.toString(UTF_8).lines().filter(line -> line.contains(words)).toList();
    }
}
