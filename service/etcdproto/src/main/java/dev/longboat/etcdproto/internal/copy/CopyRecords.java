package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/// Reads what the live copies of a store or a backup have recorded about themselves. What the
/// caller may not read is absent. Confined to one thread.
public interface CopyRecords {
    /// Returns the keys of a folder, with their values.
    List<StoredKey> folder(String name);

    /// Returns a key as it was at a revision. It reads the history, so the revision may be one that
    /// a restore has skipped.
    Optional<StoredKey> at(ByteString key, long revision);

    /// Returns the outages that concern some keys with a prefix, oldest first.
    default List<Outage> outages(ByteString prefix) {
        return folder(Outage.FOLDER).stream()
                .flatMap(it -> Outage.decode(it).stream())
                .filter(it -> it.concerns(prefix))
                .toList();
    }
}
