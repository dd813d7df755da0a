package dev.longboat.kube;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An object that is gone, or going. Immutable.
///
/// @param state deleted, replaced or terminating
public record DeletedObject(ObjectKey key, long revision, Instant time, Change.Type state) {
    /// Returns the objects that were deleted since a time and are not back, the newest first.
    /// Events are listed only if they are asked for.
    ///
    /// @param reach how far history goes back towards that time
    public static List<DeletedObject> list(
            Storage storage, Selection selection, Instant since, Reach reach, Observer observer) {
        Map<ObjectKey, DeletedObject> found = new HashMap<>();
        for (Change change : ChangeScan.of(storage, reach.after(), Long.MAX_VALUE, selection, observer)) {
            if (change.isSelected && change.isLoss() && !change.time().isBefore(since)) {
                found.put(
                        change.key(), new DeletedObject(change.key(), change.revision(), change.time(), change.type()));
            }
        }
        Gaps gaps = Gaps.of(storage);
        List<String> folders =
                selection.kinds().stream().map(kind -> kind.folder() + "/").toList();
        for (String folder : folders.isEmpty() ? List.of("") : folders) {
            storage.forEachLastChange(
                    folder, key -> !folders.isEmpty() || !key.startsWith(ObjectKey.EVENTS + "/"), last -> {
                        Instant time = Instant.ofEpochMilli(last.stampMs());
                        if (last.isDelete() && !time.isBefore(since) && !gaps.isRepair(last.revision())) {
                            ObjectKey.parse(last.key())
                                    .filter(selection::has)
                                    .ifPresent(key -> found.put(
                                            key, new DeletedObject(key, last.revision(), time, Change.Type.DELETED)));
                        }
                    });
        }
        return found.values().stream()
                .sorted(Comparator.comparingLong(DeletedObject::revision)
                        .reversed()
                        .thenComparing(gone -> gone.key().key()))
                .toList();
    }
}
