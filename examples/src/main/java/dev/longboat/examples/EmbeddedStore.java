package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Uses a store inside its own program, without a server or a network. The store is one directory,
/// and the program needs only the library `longboat-engine`. Confined to the main thread.
///
/// Run it twice: the second run finds what the first one has left.
public final class EmbeddedStore {
    private static final Key ADA = Key.of("person/ada");
    private static final Key VISITS = Key.of("visits");

    private final Store store;
    private final PrintStream out;

    private EmbeddedStore(Store store, PrintStream out) {
        this.store = store;
        this.out = out;
    }

    /// Runs the example in the given directory, or in `embedded-store`.
    public static void main(String[] arguments) throws IOException {
        run(Path.of(arguments.length == 0 ? "embedded-store" : arguments[0]), System.out);
    }

    /// Opens the store, runs every example, and closes the store. Only one process at a time can
    /// have it open.
    static void run(Path directory, PrintStream out) throws IOException {
        try (Store store = Store.open(directory, StoreOptions.defaults())) {
            EmbeddedStore example = new EmbeddedStore(store, out);
            example.countThisVisit();
            example.putAndGet();
            example.lookBack();
            example.putManyAtOnce();
            example.walkARange();
            example.holdASnapshot();
            example.streamALargeValue();
        }
    }

    /// When `put` returns, the value is on disk. It survives a crash of the program or the system,
    /// and a power cut.
    private void putAndGet() {
        store.put(ADA, Value.of("Ada Byron"));

        Optional<KeyValue> found = store.get(ADA);
        out.println("person/ada is " + text(found));
    }

    /// Every change has a revision, and earlier revisions stay readable. After a delete, the old
    /// values can still be read at those revisions.
    private void lookBack() {
        long byron = store.revision();
        KeyVersion lovelace = store.put(ADA, Value.of("Ada Lovelace"));
        store.delete(ADA);

        out.println("now she is " + text(store.get(ADA)));
        out.println("before the delete she was " + text(store.get(ADA, View.at(lovelace.revision()))));
        out.println("before that she was " + text(store.get(ADA, View.at(byron))));
    }

    /// No visit is lost, however many writers count at once. [Shop] has more of such calls.
    private void countThisVisit() {
        out.println("this is visit " + store.increment(VISITS, 1));
    }

    /// Writes that wait at the same time share one sync of the disk, so a thousand puts in flight
    /// take little longer than one.
    private void putManyAtOnce() {
        CompletableFuture<?>[] puts = IntStream.range(0, 1000)
                .mapToObj(i -> store.putAsync(Key.of("number/%04d".formatted(i)), ("the number " + i).getBytes(UTF_8)))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(puts).join();
        out.println("a thousand numbers are on disk");
    }

    /// Keys are ordered by their bytes. A cursor reads any range of them, in either direction.
    private void walkARange() {
        try (RangeCursor numbers =
                store.range(RangeQuery.between("number/0013", "number/0016").reversed())) {
            numbers.forEachRemaining(
                    number -> out.println(number.key() + " is " + number.value().text()));
        }
    }

    /// A snapshot shows the store at one moment, however long you use it and whatever is written
    /// meanwhile. It does not block writers.
    private void holdASnapshot() {
        KeyRange numbers = KeyRange.prefix("number/");
        try (Snapshot before = store.snapshot()) {
            store.commit(Transaction.of(new Operation.Delete(numbers)));
            try (Snapshot after = store.snapshot()) {
                out.println(
                        "the snapshot has " + before.count(numbers) + " numbers, the store " + after.count(numbers));
            }
        }
    }

    /// A large value is written and read in pieces, so it needs little memory. It becomes visible
    /// when it is complete. If the program ends before that, nothing of it remains.
    private void streamALargeValue() throws IOException {
        Key key = Key.of("film");
        store.putStream(key, new ByteArrayInputStream(new byte[16 << 20]));
        try (InputStream film = store.get(key).orElseThrow().value().open()) {
            out.println("a value of " + film.transferTo(OutputStream.nullOutputStream()) + " bytes");
        }
    }

    private static String text(Optional<KeyValue> found) {
        return found.map(pair -> pair.value().text()).orElse("nowhere");
    }
}
