package dev.longboat.kube;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// An object that is gone. Immutable.
public record DeletedObject(ObjectKey key, long revision, Instant time) {
    /// Returns the objects that were deleted since a time and do not exist now, the newest first.
    ///
    /// @param kind empty for all kinds but Events
    /// @param namespace empty for all; otherwise the namespace itself counts too
    public static List<DeletedObject> list(
            Storage storage, Optional<Kind> kind, Optional<String> namespace, Instant since) {
        List<DeletedObject> found = new ArrayList<>();
        String folder = kind.map(it -> it.folder() + "/").orElse("");
        storage.forEachLastChange(folder, key -> kind.isPresent() || !key.startsWith(ObjectKey.EVENTS + "/"), last -> {
            Instant time = Instant.ofEpochMilli(last.stampMs());
            if (last.isDelete() && !time.isBefore(since)) {
                ObjectKey.parse(last.key())
                        .filter(key -> namespace.isEmpty()
                                || namespace
                                        .get()
                                        .equals(key.isIn(ObjectKey.NAMESPACES) ? key.name() : key.namespace()))
                        .ifPresent(key -> found.add(new DeletedObject(key, last.revision(), time)));
            }
        });
        found.sort(Comparator.comparingLong(DeletedObject::revision).reversed());
        return found;
    }
}
