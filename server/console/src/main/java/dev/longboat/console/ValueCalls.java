package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.LeaseIds;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.survey.Child;
import dev.longboat.survey.Survey;
import dev.longboat.web.Answer;
import dev.longboat.web.Refusal;
import dev.longboat.web.Turns;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Reads and changes one key. Immutable; holds no state.
final class ValueCalls {
    /// The longest value that is sent in one piece. No request can have a longer one either.
    private static final int RAW_BYTES_MAX = 16 << 20;

    /// The longest value that an event loop turns into an answer.
    private static final int QUICK_BYTES_MAX = 64 << 10;

    private static final String ABSENT = "the key does not exist at this moment";
    private static final int EVENTS = 200;
    private static final int EVENTS_MAX = 1000;
    private static final int FILE_NAME_MAX = 100;

    private ValueCalls() {}

    /// What a key is, or was.
    ///
    /// @param since what has become of it since
    /// @param atRevision the revision that was read
    /// @param newest what happened to it last, without the value
    private record Found(
            @JsonUnwrapped ShownEvent event, Optional<String> since, long atRevision, Optional<ShownEvent> newest) {}

    static Object value(Question question) {
        Key key = question.key();
        try (Survey survey = Survey.of(question.store(), question.at())) {
            Child.Leaf leaf = survey.key(key).orElseThrow(() -> unknownThen(question.store(), key));
            return new Found(
                    ShownEvent.of(leaf.event(), ValueReading::single),
                    FolderCalls.since(leaf),
                    survey.revision(),
                    newest(question.store(), key, survey.newest()));
        }
    }

    /// Returns what makes the answer to `GET /value` or `GET /value/raw`, if a short value of the
    /// present is asked for and this server has it in memory. Never blocks.
    ///
    /// @param startMillis when the server started
    static Optional<Supplier<Answer.Bytes>> fromMemory(Question question, long startMillis) {
        boolean isRaw = question.request().path().endsWith("/raw");
        long bytesMax = Math.min(QUICK_BYTES_MAX, question.budget().room());
        return switch (lookUp(question)) {
            case Lookup.Found(KeyValue pair, long revision)
            when pair.value().size() <= bytesMax ->
                Optional.of(() ->
                        isRaw ? raw(pair) : Call.tagged(startMillis, question, revision, () -> found(pair, revision)));
            case Lookup.Absent _ when isRaw -> Optional.of(() -> Refusal.notFound(ABSENT));
            case Lookup.Found _, Lookup.Absent _, Lookup.OnDisk _, Lookup.Unconfirmed _ -> Optional.empty();
        };
    }

    private static Lookup lookUp(Question question) {
        try {
            GuardedStore store = question.store();
            return question.has("at") || store.isReplica()
                    ? new Lookup.OnDisk()
                    : store.tryGet(question.key(), View.NEWEST);
        } catch (RuntimeException _) {
            return new Lookup.OnDisk(); // The ordinary read meets the same refusal, and counts it.
        }
    }

    private static Found found(KeyValue newest, long revision) {
        Optional<ShownEvent> last = Optional.of(ShownEvent.of(newest, _ -> ShownValue.NONE));
        return new Found(ShownEvent.of(newest, ValueReading::single), Optional.empty(), revision, last);
    }

    private static NotFoundException unknownThen(GuardedStore store, Key key) {
        long oldest = Math.max(store.oldestRevision(), store.prefixHorizons().oldestRevision(KeyRange.only(key)));
        return new NotFoundException("there was no such key at this moment, and "
                + (oldest > 1 ? "its history before revision " + oldest + " is no longer kept" : "none before"));
    }

    private static Optional<ShownEvent> newest(GuardedStore store, Key key, long revision) {
        try (GuardedSnapshot snapshot = store.snapshot(View.at(revision))) {
            return snapshot.history(key, Long.MAX_VALUE, 1).stream()
                    .findFirst()
                    .map(event -> ShownEvent.of(event, _ -> ShownValue.NONE));
        }
    }

    /// Returns a value as it is, for a program or for a browser to save.
    static Answer raw(Question question) {
        Key key = question.key();
        KeyValue found =
                question.store().get(key, View.at(question.at())).orElseThrow(() -> new NotFoundException(ABSENT));
        long bytes = found.value().size();
        if (bytes > RAW_BYTES_MAX) {
            throw new RefusedException(
                    ErrorReason.VALUE_TOO_LARGE,
                    "the value has " + bytes + " bytes, more than " + RAW_BYTES_MAX
                            + "; lbclient get reads it in pieces",
                    "bytes",
                    bytes,
                    "bytes_max",
                    RAW_BYTES_MAX);
        }
        ConnectionBudget budget = question.budget();
        if (bytes > roomForAnswer(budget)) {
            throw new RefusedException(budget.refusal(ErrorReason.VALUE_TOO_LARGE, "the value", bytes, 1));
        }
        return raw(found);
    }

    private static Answer.Bytes raw(KeyValue found) {
        Map<String, String> headers = Map.of(
                "Content-Disposition",
                "attachment; filename*=UTF-8''" + fileName(found.key()),
                Answers.REVISION,
                String.valueOf(found.version().revision()));
        return new Answer.Bytes(
                Answers.OK, "application/octet-stream", found.value().bytes(), headers);
    }

    /// Returns the room of a connection, including what its present turn holds for the answer.
    private static long roomForAnswer(ConnectionBudget budget) {
        budget.give(Turns.ANSWER_BYTES_MAX);
        long room = budget.room();
        budget.take(Turns.ANSWER_BYTES_MAX);
        return room;
    }

    /// Returns the last part of a key, encoded as RFC 8187 wants it.
    private static String fileName(Key key) {
        String text = new String(key.bytes(), UTF_8);
        String name = text.substring(text.lastIndexOf('/') + 1);
        String end = name.substring(Math.max(0, name.length() - FILE_NAME_MAX));
        return end.isEmpty()
                ? "value"
                : URLEncoder.encode(end, UTF_8).replace("+", "%20").replace("*", "%2A");
    }

    /// A change that is durable.
    ///
    /// @param lease the one that was granted for a time to live
    private record Written(long revision, Optional<Long> lease) {}

    static CompletableFuture<?> put(Question question) {
        return put(question, question.value());
    }

    /// Writes the body of the request as it is.
    static CompletableFuture<?> putRaw(Question question) {
        Json.refuseIf(question.isEmpty("lease"), "lease is empty; give its id, or leave it out for a permanent key");
        return put(question, question.request().body());
    }

    private static CompletableFuture<?> put(Question question, byte[] value) {
        Operation.Put put = putOf(question, value);
        Optional<Long> lease = put.ttlMillis() == 0 ? Optional.empty() : Optional.of(put.lease());
        return commit(question, put.key(), List.of(), put).thenApply(commit -> written(commit, lease));
    }

    /// Returns the put that is asked for. A time to live gets a lease of its own.
    static Operation.Put putOf(Question question, byte[] value) {
        Key key = question.key();
        long lease = question.number("lease", 0, 0, Long.MAX_VALUE);
        Optional<Duration> ttl = question.duration("ttl");
        if (ttl.isEmpty()) {
            return new Operation.Put(key, NewValue.of(value), lease);
        }
        Json.refuseIf(lease != 0, "give a lease or a ttl, not both");
        long ttlMillis = ttl.get().toMillis();
        return new Operation.Put(key, NewValue.of(value), LeaseIds.draw(question.store()), ttlMillis);
    }

    static CompletableFuture<?> deleteRaw(Question question) {
        Json.refuseIf(
                question.request().body().length > 0,
                "the parameters of DELETE /value/raw belong in the address, not in a body");
        return delete(question);
    }

    static CompletableFuture<?> delete(Question question) {
        Key key = question.key();
        Condition exists = Condition.on(key).exists();
        return commit(question, key, List.of(exists), new Operation.Delete(KeyRange.only(key)))
                .thenApply(commit -> {
                    if (!commit.succeeded() && revisionNow(commit) == 0) {
                        throw new NotFoundException("there is no such key");
                    }
                    return written(commit, Optional.empty());
                });
    }

    /// Changes a key, if it still has the revision that the caller has seen. Otherwise reads it.
    private static CompletableFuture<Commit> commit(
            Question question, Key key, List<Condition> others, Operation operation) {
        List<Condition> conditions = new ArrayList<>(others);
        question.condition("if_revision")
                .ifPresent(seen -> conditions.add(Condition.on(key).revision(Condition.Is.EQUAL, seen)));
        conditions.addAll(Preconditions.on(key, question.request()));
        List<Operation> otherwise = conditions.isEmpty() ? List.of() : List.of(Operation.get(key));
        return question.commitAsync(new Transaction(conditions, List.of(operation), otherwise))
                .thenApply(commit -> {
                    if (!commit.succeeded()) {
                        Preconditions.check(question.request(), revisionNow(commit) != 0);
                    }
                    return commit;
                });
    }

    private static Written written(Commit commit, Optional<Long> lease) {
        if (!commit.succeeded()) {
            long now = revisionNow(commit);
            throw Json.conflict("nothing was done, because the key is not as it was when it was read: "
                    + (now == 0 ? "it does not exist now" : "it has revision " + now + " now"));
        }
        return new Written(commit.revision(), lease);
    }

    /// Returns the revision that a key has, after a commit that has read it instead of changing it;
    /// 0 if it does not exist.
    private static long revisionNow(Commit commit) {
        return commit.results().getFirst() instanceof OperationResult.Get(Optional<KeyValue> found)
                ? found.map(pair -> pair.version().revision()).orElse(0L)
                : 0;
    }

    /// What has happened to a key, newest first.
    ///
    /// @param atRevision the revision that was read
    /// @param more true if older events are left
    private record Events(long atRevision, Rows events, Optional<Boolean> more) {}

    static Object history(Question question) {
        Key key = question.key();
        long before = question.number("before", Long.MAX_VALUE, 1, Long.MAX_VALUE);
        int limit = (int) question.number("limit", EVENTS, 1, EVENTS_MAX);
        try (GuardedSnapshot snapshot = question.store().snapshot(View.at(question.at()))) {
            GuardedSnapshot.Events page = snapshot.historyPage(key, before, limit);
            List<KeyEvent> found = page.events();
            if (found.isEmpty() && before == Long.MAX_VALUE) {
                throw unknownThen(question.store(), key);
            }
            ValueReading values = ValueReading.whole();
            Rows events = Rows.main(found.stream().map(event -> ShownEvent.of(event, values::read)));
            return new Events(snapshot.revision(), events, Json.ifTrue(page.more() || found.size() > events.size()));
        }
    }
}
