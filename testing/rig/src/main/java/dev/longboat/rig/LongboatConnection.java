package dev.longboat.rig;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Multiplexing;
import dev.longboat.client.Session;
import dev.longboat.client.SessionOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// A client of `longboat.v1` that makes a call for each operation, or uses a session. Confined to
/// one thread at a time.
public final class LongboatConnection implements Connection {
    /// Options for a client that needs the server's own answers: it sends nothing twice.
    public static final ClientOptions ONCE =
            ClientOptions.DEFAULTS.deadline(Duration.ofSeconds(60)).retryAttemptsMax(1);

    private static final int SESSION_BYTES_MAX = 2 << 20;
    private static final int SESSION_VALUE_BYTES_MAX = 1 << 20;
    /// A key that never exists.
    private static final Key NEVER = Key.of("nobody/ever/writes/this");

    private final LongboatClient client;
    private final Optional<Session> session;
    private final int window;
    /// The answer to the newest write.
    private CompletableFuture<Answer> newest = CompletableFuture.completedFuture(new Answer.Done(0));

    private LongboatConnection(LongboatClient client, Optional<Session> session, int window) {
        this.client = client;
        this.session = session;
        this.window = window;
    }

    /// Connects a client that makes one call after the other.
    public static LongboatConnection calls(String endpoint, ClientOptions options) {
        return new LongboatConnection(LongboatClient.connect(endpoint, options), Optional.empty(), 1);
    }

    /// Like [#calls], with a gRPC call for each operation, as clients in other languages make them.
    static LongboatConnection unary(String endpoint, ClientOptions options) {
        return new LongboatConnection(
                LongboatClient.connect(endpoint, options, Multiplexing.NEVER), Optional.empty(), 1);
    }

    /// Returns a connection by which another thread calls through the same client. Closing either
    /// closes both.
    public LongboatConnection forAnotherThread() {
        return new LongboatConnection(client, Optional.empty(), 1);
    }

    /// Connects a client that has up to `window` operations under way on one stream.
    public static LongboatConnection session(String endpoint, ClientOptions options, int window) {
        LongboatClient client = LongboatClient.connect(endpoint, options);
        Session session = client.session(new SessionOptions(2 * window, SESSION_BYTES_MAX));
        return new LongboatConnection(client, Optional.of(session), window);
    }

    @Override
    public int window() {
        return window;
    }

    /// Makes the changes. A value that is too long for the session is sent in a call of its own. To
    /// keep its place among the writes, this waits for the answers to all earlier ones before it
    /// sends the value, and then for the answer to that call.
    @Override
    public CompletableFuture<Answer> write(List<Change> changes) {
        Change first = changes.getFirst();
        Key key = Key.of(first.key());
        if (changes.size() > 1 || first.kind() == Change.Kind.CREATE || first.kind() == Change.Kind.UPDATE) {
            Transaction transaction = Transaction.when(condition(first, key))
                    .then(changes.stream().map(LongboatConnection::operation).toArray(Operation[]::new));
            newest = answer(
                    ask(open -> open.commit(transaction), alone -> alone.commit(transaction)),
                    result -> new Answer.Done(result.storeRevision(), result.succeeded()));
        } else if (first.isDelete()) {
            // Only a commit tells the revision of a delete, which the labs check.
            Transaction delete = Transaction.of(Operation.delete(key));
            newest = answer(
                    ask(open -> open.commit(delete), alone -> alone.commit(delete)),
                    result -> new Answer.Done(result.storeRevision(), result.changed()));
        } else {
            Operation.Put set = Operation.put(key, first.value().orElseThrow());
            boolean tooLong = session.isPresent() && set.value().size() > SESSION_VALUE_BYTES_MAX;
            if (tooLong) {
                newest.join();
            }
            newest = answer(
                    tooLong ? client.async().put(set) : ask(open -> open.put(set), alone -> alone.put(set)),
                    result -> new Answer.Done(result.written().revision()));
            if (tooLong) {
                newest.join();
            }
        }
        return newest;
    }

    /// Returns the condition of a change. One that has none gets a condition that always holds.
    private static Condition condition(Change change, Key key) {
        return switch (change.kind()) {
            case CREATE -> Condition.on(key).isAbsent();
            case UPDATE -> Condition.on(key).exists();
            case SET, DELETE -> Condition.on(NEVER).isAbsent();
        };
    }

    private static Operation operation(Change change) {
        Key key = Key.of(change.key());
        return change.value().<Operation>map(value -> Operation.put(key, value)).orElseGet(() -> Operation.delete(key));
    }

    /// Carries out an operation on the session, or by a call of its own if there is no session.
    private <T> CompletableFuture<T> ask(
            Function<Session, CompletableFuture<T>> onSession, Function<LongboatClient, T> alone) {
        if (session.isPresent()) {
            return onSession.apply(session.get());
        }
        try {
            return CompletableFuture.completedFuture(alone.apply(client));
        } catch (LongboatException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static <T> CompletableFuture<Answer> answer(CompletableFuture<T> result, Function<T, Answer> meaning) {
        return result.handle((done, failure) -> failure == null ? meaning.apply(done) : failed(failure));
    }

    /// Returns the answer that the failure of a write means.
    public static Answer failed(Throwable failure) {
        Throwable cause = Answer.cause(failure);
        String why = String.valueOf(cause.getMessage());
        return switch (cause) {
            case LongboatException.ResourceExhausted exhausted -> new Answer.Refused(exhausted.reason());
            case LongboatException.Conflict _, LongboatException.DeadlineExceeded _ -> new Answer.Refused(why);
            case LongboatException.Unavailable _, LongboatException.Cancelled _ -> new Answer.Unreached(why);
            case LongboatException.OutcomeUnknown _, LongboatException.AnswerLost _, LongboatException.ServerFault _ ->
                new Answer.Unknown(why);
            default -> throw new IllegalStateException("a write that no server can take", cause);
        };
    }

    @Override
    public CompletableFuture<Optional<Held>> read(String key) {
        return read(Key.of(key), View.NEWEST);
    }

    @Override
    public CompletableFuture<Optional<Held>> readPast(String key, long revision) {
        return read(Key.of(key), View.at(revision));
    }

    /// Reads a key. If the value is too long for the answer, which then leaves it out, it is read
    /// by a call of its own.
    private CompletableFuture<Optional<Held>> read(Key key, View view) {
        return ask(open -> open.get(key, view), alone -> alone.get(key, view))
                .thenCompose(found -> found.filter(pair -> !pair.value().isLoaded())
                        .map(pair ->
                                session.isPresent() ? View.at(pair.version().revision()) : view)
                        .map(again -> client.async().get(key, again))
                        .orElseGet(() -> CompletableFuture.completedFuture(found)))
                .thenApply(found ->
                        found.map(pair -> new Held(pair.value(), pair.version().revision())));
    }

    @Override
    public void scan(String prefix, BiConsumer<String, Value> pairs) {
        try (RangeCursor cursor = client.prefix(prefix)) {
            cursor.forEachRemaining(pair -> pairs.accept(pair.key().text(), pair.value()));
        }
    }

    @Override
    public List<String> keys(String prefix) {
        try (RangeCursor pairs = client.range(RangeQuery.prefix(prefix).withoutValues())) {
            return pairs.stream().map(pair -> pair.key().text()).toList();
        }
    }

    @Override
    public long revision() {
        return client.stat().revision();
    }

    @Override
    public void close() {
        session.ifPresent(Session::close);
        client.close();
    }
}
