package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.Revisions;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The past of a live copy, or of a backup, from which keys are written back to etcd. Its
/// checkpoints tell what its revisions were in etcd. Confined to one thread.
public record CopyHistory(CopiedKeys keys, Versions versions, StandIns standIns) {
    /// Reads single keys.
    public interface Versions {
        /// Returns a key with its value at a revision, or 0 for the newest.
        Optional<StoredKey> get(ByteString key, long revision);

        /// Returns those of some keys that exist at a revision. A remote store is asked for all of
        /// them at once.
        default Map<ByteString, StoredKey> getAll(List<ByteString> keys, long revision) {
            return keys.stream()
                    .flatMap(key -> get(key, revision).stream())
                    .collect(Collectors.toMap(StoredKey::key, it -> it));
        }
    }

    /// Returns the checkpoint at a revision, or 0 for the newest.
    public Optional<Checkpoint> checkpoint(long revision) {
        return versions.get(keys.checkpoint(), revision).flatMap(Checkpoint::decode);
    }

    /// Whether the copy had [LeaseRecords] of all keys at a revision.
    boolean hasLeases(long revision) {
        return versions.get(Sides.stateKey(LeaseRecords.COMPLETE, keys.prefix()), revision)
                        .isPresent()
                && versions.get(keys.lock(), revision)
                        .filter(ImportLock::keepsRecords)
                        .isPresent();
    }

    /// Returns the leases that some keys had in etcd, at a revision that [#hasLeases]. They are 0
    /// for none. A key is missing if a salvage may have lost its record.
    Map<ByteString, Long> leases(List<ByteString> some, long revision) {
        Map<ByteString, StoredKey> records =
                versions.getAll(some.stream().map(LeaseRecords::keyOf).toList(), revision);
        return some.stream()
                .filter(key -> !standIns.mayBeLost(LeaseRecords.keyOf(key), revision))
                .collect(Collectors.toMap(
                        key -> key,
                        key -> Optional.ofNullable(records.get(LeaseRecords.keyOf(key)))
                                .map(LeaseRecords::decode)
                                .orElse(0L)));
    }

    /// Returns a revision, or the one before the transaction of etcd of which it has only a part.
    ///
    /// @throws EtcdException if the copy did not have all keys then. Going back to that would
    ///     delete keys that etcd had all along
    public long wholeMoment(long revision) {
        long moment = revision;
        while (true) {
            Optional<StoredKey> stored = versions.get(keys.checkpoint(), Math.max(1, moment));
            Optional<Checkpoint> then = stored.flatMap(Checkpoint::decode).filter(it -> it.revision() != 0);
            if (then.isEmpty()) {
                throw EtcdException.refused(Sentence.of(
                        "the copy did not have all of etcd's keys at revision %d, so etcd cannot go back to it; nothing was changed",
                        revision));
            } else if (then.get().events() == 0) {
                return moment;
            }
            moment = stored.orElseThrow().revision() - 1;
        }
    }

    /// Widens revisions to whole transactions of etcd, of which a large one takes several here.
    /// Fails like [#wholeMoment].
    public Revisions wholeTransactions(Revisions revisions) {
        NavigableMap<Long, Long> spans = new TreeMap<>();
        for (Revisions.Span span : revisions.spans()) {
            long last = span.last();
            while (checkpoint(last).filter(it -> it.events() > 0).isPresent()) {
                last++;
            }
            long first = wholeMoment(span.first() - 1) + 1;
            spans.put(!spans.isEmpty() && first <= spans.lastEntry().getValue() ? spans.lastKey() : first, last);
        }
        return new Revisions(spans.entrySet().stream()
                .map(it -> new Revisions.Span(it.getKey(), it.getValue()))
                .toList());
    }
}
