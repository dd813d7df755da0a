package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.etcdproto.KeyValue;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The two sides of a copy, an etcd and the server, and the prefix of the keys that are copied.
/// Confined to one thread.
public record Sides(CopyLog log, EtcdKeys etcd, CopyStore server, ByteString prefix) {
    /// How far the revision of a copy is ahead at least, in case the original is still written to.
    public static final long REVISIONS_AHEAD_MIN = 1_000_000_000;

    /// The folder in which imports keep their state. It is never copied.
    static final ByteString STATE = ByteString.copyFromUtf8(".longboat/import/");

    /// Waits for a response, and throws its failure as a blocking call would.
    public static <T> T await(CompletableFuture<T> response) {
        try {
            return response.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    /// Returns the etcd of a live copy or an export, which is never a snapshot.
    public EtcdSource running() {
        return (EtcdSource) etcd;
    }

    /// Commits one write if some conditions hold.
    Commit commit(List<Condition> conditions, CopyStore.Write write) {
        try (CopyStore.Writer writer = server.writer()) {
            return await(writer.commit(server.transaction(conditions, List.of(write))));
        }
    }

    /// Whether a key is among those that are copied.
    public boolean covers(ByteString key) {
        return key.startsWith(prefix) && !key.startsWith(STATE);
    }

    /// Returns the key for a part of the state of this prefix's import.
    ByteString stateKey(String name) {
        return stateKey(name, prefix);
    }

    static ByteString stateKey(String name, ByteString prefix) {
        return STATE.concat(ByteString.copyFromUtf8(prefix.isEmpty() ? name : name + ":"))
                .concat(prefix);
    }

    public long etcdRevision() {
        return etcd.revision(prefix);
    }

    /// Lists the keys that etcd had at a revision, without their values.
    public void listEtcd(long revision, Consumer<KeyValue> each) {
        etcd.list(prefix, revision, listed -> {
            if (covers(listed.getKey())) {
                each.accept(listed);
            }
        });
    }

    /// Returns the values that at most [EtcdKeys#VALUES_MAX] keys had in etcd at a revision.
    Map<ByteString, ByteString> etcdValues(List<ByteString> keys, long revision) {
        return etcd.read(keys, revision).stream().collect(Collectors.toMap(KeyValue::getKey, KeyValue::getValue));
    }

    /// Returns the keys that the server has. The stream must be closed.
    public Stream<StoredKey> listServer() {
        return server.range(prefix, 0, false).filter(version -> covers(version.key()));
    }

    /// Returns a key that the server has written after a revision.
    Optional<ByteString> writtenAtServerAfter(long revision) {
        try (Stream<StoredKey> versions = listServer()) {
            return versions.filter(version -> version.revision() > revision)
                    .map(StoredKey::key)
                    .findFirst();
        }
    }

    /// Moves the server's revision far past one of etcd. It does so even if it is far enough, by
    /// nothing, so that a caller who may not administer the server is refused before any write.
    ///
    /// The clock puts it past a store that an earlier import has filled, too. It counts in
    /// milliseconds, because clients in Lua, such as APISIX, round numbers to 14 digits.
    public void advanceServerPast(long revision) {
        long least = revision + REVISIONS_AHEAD_MIN;
        long millis = Instant.now().toEpochMilli();
        server().advanceRevision(server().revision() >= least ? least : Math.max(least, millis));
    }
}
