package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.cli.run.Call;
import dev.longboat.client.Key;
import dev.longboat.client.KeyRange;
import dev.longboat.client.KeyValue;
import dev.longboat.client.KeyVersion;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Operation;
import dev.longboat.client.RangeCursor;
import dev.longboat.client.RangeQuery;
import dev.longboat.client.Value;
import dev.longboat.client.View;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The two sides of a copy, an etcd and the server, and the prefix of the keys that are copied.
/// Confined to the main thread.
record Sides(Call call, EtcdKeys etcd, Key prefix) {
    /// How far the revision of a copy is ahead at least, in case the original is still written to.
    static final long REVISIONS_AHEAD_MIN = 1_000_000_000;

    /// The folder in which imports keep their state. It is never copied.
    private static final Key STATE = Key.of(".longboat/import/");

    static ByteString wire(Key key) {
        return ByteString.copyFrom(key.bytes());
    }

    static Key key(ByteString wire) {
        return Key.of(wire.toByteArray());
    }

    /// Returns the put that copies one of etcd's keys, without its lease.
    static Operation.Put put(dev.longboat.etcdproto.KeyValue original) {
        return Operation.put(
                key(original.getKey()), Value.wrap(original.getValue().toByteArray()));
    }

    /// Waits for a response, and throws its failure as a blocking call would.
    static <T> T await(CompletableFuture<T> response) {
        try {
            return response.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    /// Returns the etcd of a live copy or an export, which is never a snapshot.
    EtcdSource running() {
        return (EtcdSource) etcd;
    }

    LongboatClient server() {
        return call.client();
    }

    /// Whether a key is among those that are copied.
    boolean covers(Key key) {
        return key.startsWith(prefix) && !key.startsWith(STATE);
    }

    /// Returns the key for a part of the state of this prefix's import.
    Key stateKey(String name) {
        return key(wire(STATE)
                .concat(ByteString.copyFromUtf8(prefix.size() == 0 ? name : name + ":"))
                .concat(wire(prefix)));
    }

    long etcdRevision() {
        return etcd.revision(wire(prefix));
    }

    /// Returns the server's newest revision by a read, because the statistics of a node may lag.
    long serverRevision() {
        try (RangeCursor first = server().range(RangeQuery.of(new KeyRange.Prefix(prefix))
                .withoutValues()
                .limit(1))) {
            first.forEachRemaining(_ -> {});
            return first.revision();
        }
    }

    /// Lists the keys that etcd had at a revision, without their values.
    void listEtcd(long revision, Consumer<dev.longboat.etcdproto.KeyValue> each) {
        etcd.list(wire(prefix), revision, listed -> {
            if (covers(key(listed.getKey()))) {
                each.accept(listed);
            }
        });
    }

    /// Returns the keys that the server has in a view. The stream must be closed.
    Stream<KeyVersion> listServer(View view) {
        RangeCursor cursor = server().range(
                        RangeQuery.of(new KeyRange.Prefix(prefix)).in(view).withoutValues());
        return cursor.stream().onClose(cursor::close).map(KeyValue::version).filter(version -> covers(version.key()));
    }

    /// Returns a key that the server has written after a revision.
    Optional<Key> writtenAtServerAfter(long revision) {
        try (Stream<KeyVersion> versions = listServer(View.NEWEST)) {
            return versions.filter(version -> version.revision() > revision)
                    .map(KeyVersion::key)
                    .findFirst();
        }
    }

    /// Moves the server's revision far past one of etcd. It does so even if it is far enough, by
    /// nothing, so that a caller who may not administer the server is refused before any write.
    ///
    /// The clock puts it past a store that an earlier import has filled, too. It counts in
    /// milliseconds, because clients in Lua, such as APISIX, round numbers to 14 digits.
    void advanceServerPast(long revision) {
        long least = revision + REVISIONS_AHEAD_MIN;
        long millis = Instant.now().toEpochMilli();
        server().advanceRevision(server().stat().revision() >= least ? least : Math.max(least, millis));
    }

    /// Marks the server's revisions before this one as compacted, unless they are already.
    void compactServer(long revision) {
        try {
            server().compact(revision);
        } catch (LongboatException e) {
            if (!e.reason().equals("REVISION_TRIMMED")) {
                throw e;
            }
        }
    }
}
