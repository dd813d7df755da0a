package dev.longboat.examples;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Outcome;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Session;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Uses a store on a server, through the Java client. Start a server first with `make run`.
/// Confined to the main thread.
public final class RemoteStore {
    private static final Key ADA = Key.of("person/ada");
    private static final Key VISITS = Key.of("remote/visits");

    private final LongboatClient client;
    private final PrintStream out;

    private RemoteStore(LongboatClient client, PrintStream out) {
        this.client = client;
        this.out = out;
    }

    /// Runs the example against the given server, or against `localhost:50051`.
    public static void main(String[] arguments) throws IOException {
        run(arguments.length == 0 ? "localhost:50051" : arguments[0], System.out);
    }

    /// Connects and runs every example. One client serves any number of threads, so a program needs
    /// only one for each server.
    static void run(String endpoint, PrintStream out) throws IOException {
        try (LongboatClient client = LongboatClient.connect(endpoint)) {
            RemoteStore example = new RemoteStore(client, out);
            example.countThisVisit();
            example.setAndGet();
            example.lookBack();
            example.setManyAtOnce();
            example.walkARange();
            example.streamALargeValue();
        }
    }

    /// When `put` returns, the value is on the server's disk. Every failure is a
    /// [StoreException], whose outcome says whether the write has happened.
    private void setAndGet() {
        try {
            client.put("person/ada", "Ada Byron");
        } catch (StoreException e) {
            if (e.outcome() != Outcome.UNKNOWN) {
                throw e;
            }
            out.println("the connection broke: it may be stored or not, so look: " + e.getMessage());
        }
        out.println("person/ada is " + text(client.get(ADA)));
    }

    /// Every change has a revision, and earlier revisions stay readable.
    private void lookBack() {
        long byron = client.revision();
        KeyVersion lovelace = client.put("person/ada", "Ada Lovelace");
        client.delete(ADA);

        out.println("now she is " + text(client.get(ADA)));
        out.println("before the delete she was " + text(client.get(ADA, View.at(lovelace.revision()))));
        out.println("before that she was " + text(client.get(ADA, View.at(byron))));
    }

    /// No visit is lost, however many writers count at once. [Shop] has more of such calls.
    private void countThisVisit() {
        out.println("this is visit " + client.increment(VISITS, 1));
    }

    /// A session keeps many operations in flight on one stream, so they do not wait for the network
    /// and the disk one after the other.
    private void setManyAtOnce() {
        try (Session session = client.session()) {
            CompletableFuture<?>[] sets = IntStream.range(0, 1000)
                    .mapToObj(i -> session.put(Key.of("number/%04d".formatted(i)), Value.of("the number " + i)))
                    .toArray(CompletableFuture[]::new);
            CompletableFuture.allOf(sets).join();
        }
        out.println("a thousand numbers are on disk");
    }

    /// A cursor reads a range of any length at one revision. The server sends the pairs only as
    /// fast as they are read.
    private void walkARange() {
        try (RangeCursor numbers =
                client.range(RangeQuery.between("number/0013", "number/0016").reversed())) {
            numbers.forEachRemaining(
                    number -> out.println(number.key() + " is " + number.value().text()));
        }
    }

    /// A value of any length is sent and received in chunks, from any input stream and to any
    /// output stream.
    private void streamALargeValue() throws IOException {
        Key key = Key.of("film");
        byte[] film = new byte[16 << 20];
        client.putStream(key, new ByteArrayInputStream(film));

        KeyVersion version = client.getStream(key, View.NEWEST, OutputStream.nullOutputStream())
                .orElseThrow();
        out.println("a value of " + version.valueBytes() + " bytes");
    }

    private static String text(Optional<KeyValue> found) {
        return found.map(pair -> pair.value().text()).orElse("nowhere");
    }
}
