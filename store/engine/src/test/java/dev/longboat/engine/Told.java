package dev.longboat.engine;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.Reverted;
import dev.longboat.api.Undone;
import dev.longboat.api.WatchEvent;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;

/// Turns answers of the store and of the model into text, so that equal answers have equal texts.
/// Immutable; holds no state.
final class Told {
    private Told() {}

    // ---- As the store says it; values are read

    static String commit(Commit commit) {
        return commit(commit.storeRevision(), commit.changed(), commit.succeeded(), results(commit.results()));
    }

    static String version(KeyValue found) {
        byte[] value = found.value().bytes();
        if (found.value().size() != value.length) {
            throw new AssertionError("a value of " + value.length + " bytes says " + found.value());
        }
        return version(found.version()) + content(value);
    }

    static String event(KeyEvent event) {
        return switch (event) {
            case KeyEvent.Put(KeyValue found) -> version(found);
            case KeyEvent.Deleted ended -> ended(ended.revision(), ended.ordinal(), ended.stampMs(), ended.author());
        };
    }

    static String event(WatchEvent event) {
        String what = switch (event) {
            case WatchEvent.Put put -> version(put.now());
            case WatchEvent.Deleted end ->
                key(end.key()) + " " + ended(end.revision(), end.ordinal(), end.stampMs(), end.author());
        };
        return watched(event.revision(), what, event.previous().map(Told::version));
    }

    /// The text of a watch's event, for the store and the model.
    static String watched(long revision, String what, Optional<String> previous) {
        return "at " + revision + " " + what
                + previous.map(was -> " was " + was).orElse("");
    }

    /// The text of the end of a key, for the store and the model.
    private static String ended(long revision, long ordinal, long stamp, String author) {
        return "ended at " + revision + ", ordinal " + ordinal + ", stamp " + stamp + by(author);
    }

    private static String by(String author) {
        return author.isEmpty() ? "" : " by " + author;
    }

    /// The text of an event, as the model has it.
    static String event(ModelEvent event) {
        return event instanceof ModelEvent.Put put ? version(put) : ended(event);
    }

    /// The text of the end of a key, as the model has it.
    static String ended(ModelEvent event) {
        return ended(event.revision(), event.ordinal(), event.stamp(), event.author());
    }

    static String reverted(Reverted done) {
        return "reverted at " + done.revision() + ": " + done.created() + " created, " + done.changed() + " changed, "
                + done.deleted() + " deleted, " + done.unchanged() + " unchanged, " + done.unknown() + " unknown "
                + done.unknownKeys().stream().limit(10).map(Told::key).toList();
    }

    /// @param revision that of the undo
    static String undone(long revision, Undone done) {
        return "undone at " + revision + ": " + done.keys() + " keys, " + done.unchanged() + " unchanged, "
                + done.left() + " left alone "
                + done.leftAlone().named().stream()
                        .map(left -> key(left.key()) + " " + left.reason())
                        .toList();
    }

    private static String results(List<OperationResult> results) {
        return results.stream().map(Told::result).toList().toString();
    }

    private static String result(OperationResult result) {
        return switch (result) {
            case OperationResult.Put put ->
                put(version(put.written()), put.previous().map(Told::version));
            case OperationResult.Delete deleted -> deleted(versions(deleted.previous()));
            case OperationResult.Removed removed -> removed(versions(removed.previous()), removed.keys());
            case OperationResult.Grant granted -> granted(granted.lease());
            case OperationResult.Revoke revoked -> revoked(versions(revoked.previous()), revoked.ended());
            case OperationResult.Get read -> read(versions(read.found().stream().toList()), false);
            case OperationResult.Range read -> read(versions(read.pairs()), read.more());
            case OperationResult.Increment added -> added(added.written(), added.sum());
            case OperationResult.Count counted -> counted(counted.keys());
            case OperationResult.Nested nested -> nested(nested.succeeded(), results(nested.results()));
        };
    }

    private static List<String> versions(List<KeyValue> found) {
        return found.stream().map(Told::version).toList();
    }

    /// Returns the remaining versions of a cursor, and closes it.
    static List<String> rest(KeyCursor cursor, long limit) {
        List<String> told = new ArrayList<>();
        try (cursor) {
            while (told.size() < limit && cursor.next()) {
                told.add(version(cursor.current()));
            }
        }
        return told;
    }

    // ---- As the model says it

    static String version(ModelEvent.Put put) {
        return version(put.version()) + content(put.value());
    }

    // ---- The words

    static String commit(long revision, boolean changed, boolean held, String results) {
        return "revision " + revision + (changed ? " changed" : "") + (held ? " held " : " not held ") + results;
    }

    static String put(String written, Optional<String> previous) {
        return "put " + written + previous.map(was -> " was " + was).orElse("");
    }

    static String added(KeyVersion written, long sum) {
        return "added up to " + sum + " in " + version(written);
    }

    static String deleted(List<String> previous) {
        return "deleted " + previous;
    }

    static String granted(Lease lease) {
        return "granted " + lease;
    }

    static String counted(long keys) {
        return "counted " + keys;
    }

    static String revoked(List<String> previous, boolean ended) {
        return "revoked " + previous + (ended ? " whole" : "");
    }

    /// Returns the leases of a store, and the keys that each one holds.
    static List<String> leases(Store store) {
        return store.leases(0, Integer.MAX_VALUE).stream()
                .map(status -> lease(
                        status.lease(),
                        store.core()
                                .heldKeys(status.lease(), new byte[0], Integer.MAX_VALUE)
                                .keys()))
                .toList();
    }

    /// Returns the leases that a store must have at a revision, and their keys.
    static List<String> leases(StoreModel model, long revision) {
        return model.leases(revision).stream()
                .map(lease -> lease(lease, model.heldKeys(lease, revision)))
                .toList();
    }

    private static String lease(Lease lease, List<Key> held) {
        return lease + " holds " + held.stream().map(Told::key).toList();
    }

    static String removed(List<String> previous, long keys) {
        return "removed from " + keys + " keys, existing " + previous;
    }

    static String read(List<String> found, boolean more) {
        return "read " + found + (more ? " and more" : "");
    }

    static String nested(boolean held, String results) {
        return (held ? "held " : "not held ") + results;
    }

    static String version(KeyVersion version) {
        return key(version.key()) + "@" + version.revision() + "." + version.subRevision() + " c"
                + version.createRevision() + " v" + version.version() + " o" + version.ordinal() + " s"
                + version.stampMs() + " l" + version.lease() + by(version.author()) + " "
                + version.valueBytes() + "b";
    }

    static String key(Key key) {
        byte[] bytes = key.bytes();
        return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 24))
                + (bytes.length > 24 ? "+" + (bytes.length - 24) + "~" + sum(bytes) : "");
    }

    private static String content(byte[] value) {
        return ":" + sum(value);
    }

    private static String sum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }

    /// Returns what a transaction's read tells of the versions that live in its range.
    static String read(Operation.Range read, Function<KeyRange, List<ModelEvent.Put>> live) {
        List<ModelEvent.Put> all = live.apply(read.keys());
        List<ModelEvent.Put> found = read.order() == Order.ASCENDING ? all : all.reversed();
        boolean more = read.limit() > 0 && found.size() > read.limit();
        return read(
                found.stream()
                        .limit(more ? read.limit() : Long.MAX_VALUE)
                        .map(Told::version)
                        .toList(),
                more);
    }
}
