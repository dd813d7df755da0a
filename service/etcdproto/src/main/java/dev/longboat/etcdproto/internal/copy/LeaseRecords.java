package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.internal.Sha256;
import dev.longboat.etcdproto.internal.copy.CopyStore.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The leases that the keys of a [LiveCopy] have in etcd, and the writes that record them. Confined
/// to one thread.
///
/// A key with a lease has a second key, `.longboat/import/lease/KEY`, whose value is the lease's id
/// in hexadecimal. Both change in one transaction. A list of leases in each transaction would be
/// smaller, but is forgotten when a key lives longer than the history reaches back.
///
/// The records are complete at each revision at which the key `leases` exists, and the holder of
/// the [ImportLock] keeps records.
final class LeaseRecords {
    static final String COMPLETE = "leases";

    private static final ByteString FOLDER = Sides.stateKey("lease/", ByteString.EMPTY);

    /// A longer key is cut here and gets its SHA-256, so that every key's record has room for a
    /// name.
    private static final int KEY_BYTES_MAX = 4096;

    private final Sides sides;

    /// By the keys of the records.
    private final Map<ByteString, Long> leases = new HashMap<>();

    private boolean isComplete;
    private boolean hasEnded;

    LeaseRecords(Sides sides) {
        this.sides = sides;
        this.isComplete = sides.server().get(sides.stateKey(COMPLETE)).isPresent();
        ByteString prefix = sides.prefix().substring(0, Math.min(sides.prefix().size(), KEY_BYTES_MAX));
        try (Stream<StoredKey> all = sides.server().range(FOLDER.concat(prefix), 0, true)) {
            all.forEach(it -> leases.put(it.key(), decode(it)));
        }
    }

    /// Returns the key of a key's record.
    static ByteString keyOf(ByteString key) {
        if (key.size() <= KEY_BYTES_MAX) {
            return FOLDER.concat(key);
        }
        return FOLDER.concat(key.substring(0, KEY_BYTES_MAX)).concat(ByteString.copyFrom(Sha256.of(key.toByteArray())));
    }

    /// Returns the lease in a record. One that cannot be read still stands for some lease.
    static long decode(StoredKey record) {
        try {
            return Long.parseUnsignedLong(record.text(), 16);
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    boolean isComplete() {
        return isComplete;
    }

    /// Notes the lease that a key has from now on, or 0, and returns the write if it needs one.
    Optional<Write> set(ByteString key, long lease) {
        return setRecord(keyOf(key), lease);
    }

    private Optional<Write> setRecord(ByteString record, long lease) {
        if (hasEnded || leases.getOrDefault(record, 0L) == lease) {
            return Optional.empty();
        } else if (lease == 0) {
            leases.remove(record);
            return Optional.of(Write.delete(record));
        }
        leases.put(record, lease);
        return Optional.of(Write.put(record, Long.toHexString(lease)));
    }

    /// Returns the writes that make the records complete. The keys that the server lacked in the
    /// comparison get theirs when they are put.
    List<Write> complete(Comparison comparison) {
        List<Write> writes = new ArrayList<>();
        Set<ByteString> surplus = new HashSet<>(leases.keySet());
        for (Comparison.Entry entry : comparison.entries()) {
            surplus.remove(keyOf(entry.key()));
            entry.twin().flatMap(_ -> set(entry.key(), entry.lease())).ifPresent(writes::add);
        }
        surplus.forEach(record -> setRecord(record, 0).ifPresent(writes::add));
        if (!isComplete && !hasEnded) {
            writes.add(Write.put(sides.stateKey(COMPLETE), ""));
            isComplete = true;
        }
        return writes;
    }

    /// Returns the writes that delete all records, and keeps none from now on.
    List<Write> end() {
        hasEnded = true;
        return Stream.concat(Stream.of(sides.stateKey(COMPLETE)), leases.keySet().stream())
                .map(Write::delete)
                .toList();
    }
}
