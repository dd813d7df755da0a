package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Compares all keys and values of an etcd with the server's, each side at one revision. The names
/// of the keys are kept in memory, and their values are not. Confined to one thread.
public final class Comparison {
    private static final int SPANS_MAX = 4;
    private static final int SPAN_KEYS_MAX = 500;
    private static final int SPAN_BYTES_MAX = 4 << 20;

    /// A key of etcd. Immutable.
    ///
    /// @param created its create revision in etcd
    /// @param lease   its lease in etcd, which is certain only if the server has the key too
    /// @param twin    the server's version of it
    /// @param isEqual whether both have the same value
    public record Entry(ByteString key, long created, long lease, Optional<StoredKey> twin, boolean isEqual) {}

    private final Sides sides;
    private final long revision;
    private final List<Entry> entries = new ArrayList<>();
    private final List<StoredKey> onlyAtServer = new ArrayList<>();

    /// The server's pairs for the entries just before `next`, whose values are not yet compared.
    /// Their lengths tell how many keys can be read from etcd at once.
    private final Map<ByteString, StoredKey> span = new HashMap<>();

    /// The spans that are being read from etcd, while the server sends the next ones.
    private final Queue<Pending> pending = new ArrayDeque<>();

    private record Pending(int first, CompletableFuture<List<Entry>> compared) {}

    private long spanBytes;
    private int next;

    private Comparison(Sides sides, long revision) {
        this.sides = sides;
        this.revision = revision;
    }

    /// Compares etcd at a revision with the server at one of its own, or 0 for the newest.
    public static Comparison of(Sides sides, long revision, long serverRevision) {
        return of(sides, revision, serverRevision, () -> {});
    }

    /// @param eachKey is run for every key of either side
    static Comparison of(Sides sides, long revision, long serverRevision, Runnable eachKey) {
        Comparison comparison = new Comparison(sides, revision);
        comparison.run(serverRevision, eachKey);
        return comparison;
    }

    /// Whether the server has what etcd had at a revision; false if etcd has compacted that.
    static boolean isEqualAt(Sides sides, long revision) {
        try {
            return of(sides, revision, 0).differing().findAny().isEmpty();
        } catch (EtcdException.Compacted _) {
            return false;
        }
    }

    private void run(long serverRevision, Runnable eachKey) {
        sides.listEtcd(revision, listed -> {
            eachKey.run();
            entries.add(
                    new Entry(listed.getKey(), listed.getCreateRevision(), listed.getLease(), Optional.empty(), false));
        });
        try (Stream<StoredKey> pairs = sides.server().range(sides.prefix(), serverRevision, !entries.isEmpty());
                CopyLog.Status status = sides.log().status()) {
            pairs.filter(pair -> sides.covers(pair.key())).forEach(pair -> {
                eachKey.run();
                match(pair);
                status.progress(next, entries.size());
            });
            compareSpan();
            awaitAllBut(0);
        }
    }

    private void match(StoredKey pair) {
        ByteString key = pair.key();
        while (next < entries.size()
                && ByteString.unsignedLexicographicalComparator()
                                .compare(entries.get(next).key(), key)
                        < 0) {
            compareSpan();
            next++;
        }
        if (next == entries.size() || !entries.get(next).key().equals(key)) {
            onlyAtServer.add(pair.withoutValue());
            return;
        }
        next++;
        span.put(key, pair);
        spanBytes += pair.value().size();
        if (span.size() == SPAN_KEYS_MAX || spanBytes >= SPAN_BYTES_MAX) {
            compareSpan();
        }
    }

    private void compareSpan() {
        if (span.isEmpty()) {
            return;
        }
        int index = next - span.size();
        ByteString first = entries.get(index).key();
        ByteString last = entries.get(next - 1).key();
        Map<ByteString, StoredKey> twins = new HashMap<>(span);
        pending.add(new Pending(
                index, CompletableFuture.supplyAsync(() -> compare(first, last, twins), Thread::startVirtualThread)));
        span.clear();
        spanBytes = 0;
        awaitAllBut(SPANS_MAX - 1);
    }

    private List<Entry> compare(ByteString first, ByteString last, Map<ByteString, StoredKey> twins) {
        List<Entry> compared = new ArrayList<>();
        for (var original : sides.etcd().readSpan(first, last, revision)) {
            StoredKey twin = twins.get(original.getKey());
            if (twin != null) {
                boolean isEqual = twin.value().equals(original.getValue());
                compared.add(new Entry(
                        original.getKey(),
                        original.getCreateRevision(),
                        original.getLease(),
                        Optional.of(twin.withoutValue()),
                        isEqual));
            }
        }
        return compared;
    }

    private void awaitAllBut(int spans) {
        while (pending.size() > spans) {
            Pending oldest = pending.remove();
            int index = oldest.first();
            for (Entry entry : Sides.await(oldest.compared())) {
                entries.set(index++, entry);
            }
        }
    }

    /// etcd's revision that was compared.
    public long revision() {
        return revision;
    }

    /// etcd's keys, in their order.
    public List<Entry> entries() {
        return entries;
    }

    /// Returns the lease of each of etcd's keys. Those that the server lacks are read for this.
    public List<Long> leases() {
        List<ByteString> unread = entries.stream()
                .filter(entry -> entry.twin().isEmpty())
                .map(Entry::key)
                .toList();
        Map<ByteString, Long> read = sides.etcd().leasesOf(unread, revision);
        return entries.stream()
                .map(entry -> read.getOrDefault(entry.key(), entry.lease()))
                .toList();
    }

    public List<StoredKey> onlyAtServer() {
        return onlyAtServer;
    }

    /// Returns the keys that one side lacks, or that have two values.
    public Stream<ByteString> differing() {
        return Stream.concat(
                entries.stream().filter(entry -> !entry.isEqual()).map(Entry::key),
                onlyAtServer.stream().map(StoredKey::key));
    }
}
