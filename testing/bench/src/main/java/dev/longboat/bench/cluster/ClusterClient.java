package dev.longboat.bench.cluster;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Session;
import dev.longboat.rig.Answer;
import dev.longboat.rig.LongboatConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/// One client of a cluster. It gets, puts and swaps keys that all clients share, and enters each
/// call in the [CallHistory]. Safe for concurrent use.
///
/// @param name its name in the history
public record ClusterClient(String name, LongboatClient client, CallHistory history, Tally tally) {
    private static final int HOT_KEYS = 4;
    private static final int COLD_KEYS = 500;
    private static final int IN_100_HOT = 80;
    private static final int PUTS_OF_A_SESSION = 4;

    /// Makes one random call, or a few in a session.
    void act(SplittableRandom random) {
        int in1000 = random.nextInt(1000);
        if (in1000 < 2) {
            put(Version.LONG_KEY);
        } else if (in1000 < 30) {
            putInSession(random);
        } else if (in1000 < 150) {
            swap(key(random));
        } else if (in1000 < 450) {
            put(key(random));
        } else {
            get(key(random));
        }
    }

    private static String key(SplittableRandom random) {
        return VersionLog.PREFIX
                + (random.nextInt(100) < IN_100_HOT
                        ? "hot/" + random.nextInt(HOT_KEYS)
                        : "cold/" + random.nextInt(COLD_KEYS));
    }

    private void get(String key) {
        long begun = System.nanoTime();
        try {
            found(begun, key, client.get(key));
        } catch (LongboatException e) {
            history.failed(name, e);
        }
    }

    private void found(long begun, String key, Optional<KeyValue> pair) {
        Call.Span span = since(begun);
        history.enter(
                new Call.Read(span, pair.map(each -> Version.of(each, client)).orElse(Version.none(key))));
    }

    /// Writes a key, and returns the answer.
    public Answer put(String key) {
        Intent intent = intend(key, OptionalLong.empty());
        try {
            return told(intent, done(client.put(intent.put())));
        } catch (LongboatException e) {
            return failed(intent, e);
        }
    }

    /// Writes a key if it still has the newest revision that a client has seen, and else reads it.
    private void swap(String key) {
        long expected = history.newestRevision(key);
        Intent intent = intend(key, OptionalLong.of(expected));
        Condition unchanged =
                expected == 0 ? Condition.on(key).isAbsent() : Condition.on(key).revision(Condition.Is.EQUAL, expected);
        Commit commit;
        try {
            commit =
                    client.commit(Transaction.when(unchanged).then(intent.put()).otherwise(Operation.get(Key.of(key))));
        } catch (LongboatException e) {
            failed(intent, e);
            return;
        }
        told(intent, commit.succeeded() ? new Answer.Done(commit.revision()) : new Answer.Refused("its condition"));
        if (commit.results().getFirst() instanceof OperationResult.Get(Optional<KeyValue> pair)) {
            long revision = pair.map(each -> each.version().revision()).orElse(0L);
            tally.compared(revision != expected, () -> name + ": a condition that held was denied: " + intent);
            found(intent.begun(), key, pair);
        }
    }

    /// Sends several puts without waiting for answers. They must be applied in their order.
    private void putInSession(SplittableRandom random) {
        List<CompletableFuture<Answer>> answers = new ArrayList<>();
        try (Session session = client.session()) {
            for (int i = 0; i < PUTS_OF_A_SESSION; i++) {
                Intent intent = intend(key(random), OptionalLong.empty());
                answers.add(session.put(intent.put())
                        .handle((put, why) -> why == null ? told(intent, done(put)) : failed(intent, why)));
            }
        }
        List<Long> revisions = answers.stream()
                .map(CompletableFuture::join)
                .filter(Answer.Done.class::isInstance)
                .map(done -> ((Answer.Done) done).revision())
                .toList();
        tally.compared(
                revisions.equals(revisions.stream().sorted().toList()),
                () -> name + ": the puts of a session were applied at " + revisions);
    }

    /// A write that is about to be sent.
    private record Intent(String key, long number, OptionalLong condition, long begun) {
        Operation.Put put() {
            return Operation.put(Key.of(key), Version.value(key, number));
        }
    }

    private Intent intend(String key, OptionalLong condition) {
        return new Intent(key, history.nextNumber(), condition, System.nanoTime());
    }

    private static Answer done(OperationResult.Put put) {
        return new Answer.Done(put.written().revision());
    }

    private Answer failed(Intent intent, Throwable why) {
        history.failed(name, Answer.cause(why));
        return told(intent, LongboatConnection.failed(why));
    }

    private Answer told(Intent intent, Answer answer) {
        history.enter(new Call.Write(since(intent.begun()), intent.key(), intent.number(), intent.condition(), answer));
        return answer;
    }

    private Call.Span since(long begun) {
        return new Call.Span(name, begun, System.nanoTime());
    }
}
