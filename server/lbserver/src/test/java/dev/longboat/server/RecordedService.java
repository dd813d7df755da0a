package dev.longboat.server;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Multiplexing;
import dev.longboat.client.Session;
import dev.longboat.testkit.StoreAnswer;
import dev.longboat.testkit.StoreCall;
import dev.longboat.testkit.StoreCall.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/// The connection of a recorded client to a server: a session, or single calls of the type that
/// fits each step. Confined to its client.
final class RecordedService implements AutoCloseable {
    private static final int WIDTH_MAX = 4;
    private static final int IN_8_LONG = 1;

    /// Is added to some values on their way to the server, so that they are long and the history is
    /// still short to read.
    private static final String FILLING = "~".repeat(20_000);

    private static final ClientOptions OPTIONS = ClientOptions.DEFAULTS
            .deadline(Duration.ofSeconds(60))
            .retryDelays(Duration.ofMillis(5), Duration.ofMillis(20));

    private final LongboatClient client;
    private final Optional<Session> session;
    private final int width;

    private RecordedService(LongboatClient client, Optional<Session> session, int width) {
        this.client = client;
        this.session = session;
        this.width = width;
    }

    /// Draws a connection: a session or single calls, with or without retries of calls that were
    /// not begun. With multiplexing it is always single calls.
    static RecordedService draw(String endpoint, Multiplexing multiplexing, SplittableRandom random) {
        LongboatClient client =
                LongboatClient.connect(endpoint, OPTIONS.retryAttemptsMax(random.nextBoolean() ? 1 : 3), multiplexing);
        Optional<Session> session = random.nextBoolean() && multiplexing == Multiplexing.NEVER
                ? Optional.of(client.session())
                : Optional.empty();
        return new RecordedService(client, session, 1 + random.nextInt(WIDTH_MAX));
    }

    static RecordedService single(String endpoint) {
        return new RecordedService(LongboatClient.connect(endpoint, OPTIONS), Optional.empty(), 1);
    }

    /// Returns how many calls may be under way at once.
    int width() {
        return width;
    }

    CompletableFuture<StoreAnswer> ask(StoreCall call) {
        if (!call.guards().isEmpty() || call.then().size() > 1) {
            return transact(call);
        }
        return switch (call.then().getFirst()) {
            case Step.Put put ->
                set(Key.of(put.key()), wire(put.value())).thenApply(written -> told(written.revision()));
            case Step.Delete delete -> delete(Key.of(delete.key())).thenApply(_ -> told(StoreAnswer.UNTOLD));
            case Step.Read read
            when HotKeys.isKey(read.prefix()) ->
                get(Key.of(read.prefix()))
                        .thenApply(found -> new StoreAnswer(StoreAnswer.UNTOLD, true, List.of(pairs(found))));
            case Step.Read read ->
                session.isPresent() ? transact(call) : CompletableFuture.supplyAsync(() -> range(read.prefix()));
        };
    }

    private CompletableFuture<KeyVersion> set(Key key, Value value) {
        return session.map(each -> each.put(key, value).thenApply(OperationResult.Put::written))
                .orElseGet(() -> client.async().put(key, value));
    }

    private CompletableFuture<Boolean> delete(Key key) {
        return session.map(each -> each.delete(key).thenApply(done -> done.keys() > 0))
                .orElseGet(() -> client.async().delete(key));
    }

    private CompletableFuture<Optional<KeyValue>> get(Key key) {
        return session.map(each -> each.get(key)).orElseGet(() -> client.async().get(key));
    }

    private StoreAnswer range(String prefix) {
        try (RangeCursor found = client.prefix(prefix)) {
            List<String> pairs = new ArrayList<>();
            found.forEachRemaining(each -> pairs.add(pair(each)));
            return new StoreAnswer(found.revision(), true, List.of(pairs));
        }
    }

    private CompletableFuture<StoreAnswer> transact(StoreCall call) {
        Transaction transaction = new Transaction(
                call.guards().stream().map(RecordedService::condition).toList(),
                operations(call.then()),
                operations(call.otherwise()));
        return session.map(each -> each.commit(transaction))
                .orElseGet(() -> client.async().commit(transaction))
                .thenApply(RecordedService::told);
    }

    private static Condition condition(StoreCall.Guard guard) {
        Condition.Subject key = Condition.on(guard.key());
        return guard.expected()
                .map(value -> key.value(Condition.Is.EQUAL, wire(value)))
                .orElseGet(key::isAbsent);
    }

    private static List<Operation> operations(List<Step> steps) {
        return steps.stream().map(RecordedService::operation).toList();
    }

    private static Operation operation(Step step) {
        return switch (step) {
            case Step.Put put -> Operation.put(Key.of(put.key()), wire(put.value()));
            case Step.Delete delete -> Operation.delete(delete.key());
            case Step.Read read when HotKeys.isKey(read.prefix()) -> Operation.get(read.prefix());
            case Step.Read read -> new Operation.Range(KeyRange.prefix(read.prefix()), 0);
        };
    }

    private static StoreAnswer told(long revision) {
        return new StoreAnswer(revision, true, List.of());
    }

    private static StoreAnswer told(Commit result) {
        List<List<String>> reads = new ArrayList<>();
        for (OperationResult each : result.results()) {
            if (each instanceof OperationResult.Get get) {
                reads.add(pairs(get.found()));
            } else if (each instanceof OperationResult.Range range) {
                reads.add(range.pairs().stream().map(RecordedService::pair).toList());
            }
        }
        return new StoreAnswer(result.storeRevision(), result.succeeded(), reads);
    }

    private static List<String> pairs(Optional<KeyValue> found) {
        return found.map(RecordedService::pair).stream().toList();
    }

    /// Returns a found pair as the history has it. A value that is not whole stays as it is, so
    /// that it equals nothing that was written.
    private static String pair(KeyValue found) {
        String text = found.value().text();
        String value = text.replace(FILLING, "");
        return found.key().text() + "=" + (wire(value).text().equals(text) ? value : text);
    }

    private static Value wire(String value) {
        return Value.of(Math.floorMod(value.hashCode(), 8) < IN_8_LONG ? value + FILLING : value);
    }

    @Override
    public void close() {
        session.ifPresent(Session::close);
        client.close();
    }
}
