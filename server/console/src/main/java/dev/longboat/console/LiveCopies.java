package dev.longboat.console;

import com.google.protobuf.ByteString;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.WriteFilter;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Order;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopiedKeys;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The live copies of an etcd that a store holds, in the types of the engine. Safe for concurrent
/// use.
public final class LiveCopies {
    private static final int SHOWN_MAX = 20;
    private static final int LINE_BYTES_MAX = 1000;

    /// A copy as the page gets it. Immutable.
    ///
    /// @param refusesWrites whether the server has `--follow-protect`
    /// @param writesBack whether it has `--follow-write`
    record Shown(String prefix, boolean refusesWrites, boolean writesBack) {}

    private final GuardedStore whole;
    private final WriteFilter filter;
    private final Optional<FollowedEtcd> etcd;

    /// @param whole the store, with the right to read everything
    LiveCopies(GuardedStore whole, WriteFilter filter, Optional<FollowedEtcd> etcd) {
        this.whole = whole;
        this.filter = filter;
        this.etcd = etcd;
    }

    /// Returns the parts of a range that are copied.
    public static List<KeyRange> ranges(CopiedKeys keys, KeyRange asked) {
        if (asked.isEmpty()) {
            return List.of();
        }
        ByteString end = asked.end().map(ByteString::copyFrom).orElse(ByteString.EMPTY);
        return keys.within(new CopiedKeys.Interval(ByteString.copyFrom(asked.first()), end)).stream()
                .map(it -> it.to().isEmpty()
                        ? KeyRange.from(it.from().toByteArray())
                        : KeyRange.between(it.from().toByteArray(), it.to().toByteArray()))
                .toList();
    }

    static StoredKey stored(KeyValue pair) {
        KeyVersion it = pair.version();
        return new StoredKey(
                ByteString.copyFrom(it.key().bytes()),
                it.revision(),
                it.createRevision(),
                it.version(),
                it.lease(),
                it.stampMs(),
                it.valueBytes(),
                ByteString.copyFrom(pair.value().bytes()));
    }

    /// Returns the copies that are not finished; empty if there are none.
    Optional<List<Shown>> shown() {
        List<Shown> copies = new ArrayList<>();
        try (GuardedSnapshot now = whole.snapshot();
                KeyCursor keys = now.range(KeyRange.prefix(CopyStatus.CHECKPOINTS.toByteArray()), Order.ASCENDING)) {
            for (int read = 0; read < SHOWN_MAX && keys.next(); read++) {
                KeyValue pair = keys.current();
                if (pair.value().size() <= LINE_BYTES_MAX
                        && Checkpoint.decode(stored(pair))
                                .filter(it -> !it.isFinished())
                                .isPresent()) {
                    copies.add(shown(pair.key()));
                }
            }
        }
        return Optional.of(copies).filter(found -> !found.isEmpty());
    }

    private Shown shown(Key checkpoint) {
        String prefix =
                CopyStatus.prefixOf(ByteString.copyFrom(checkpoint.bytes())).toStringUtf8();
        return new Shown(
                prefix,
                filter.refuses(KeyRange.only(checkpoint)),
                etcd.filter(it -> it.prefix().equals(prefix)).isPresent());
    }
}
