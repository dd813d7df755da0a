package dev.longboat.kube;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The keys of one Kubernetes cluster and their past, with the rights of one caller. Keys are named
/// without their common prefix. A revision of 0 stands for the newest. Every method may block.
/// Confined to one thread.
public interface Storage {
    /// The default of the API server's `--etcd-prefix`.
    String USUAL_PREFIX = "/registry/";

    /// Returns an `--etcd-prefix` with one slash at each end.
    static String normalized(String prefix) {
        return ("/" + prefix + "/").replaceAll("/+", "/");
    }

    /// The common prefix of the keys.
    String prefix();

    /// Returns the whole key for a name. A name from a user or from a stored object may have half a
    /// character. It becomes `?`, which no name in Kubernetes has.
    default byte[] absolute(String key) {
        return (prefix() + key).getBytes(StandardCharsets.UTF_8);
    }

    /// Returns all keys of the same store, without a common prefix.
    Storage root();

    /// Whether this ends in the past, and knows nothing of what has happened since.
    default boolean isBackup() {
        return false;
    }

    /// Returns the backups that were taken after this one, oldest first.
    default List<LaterBackup> laterBackups() {
        return List.of();
    }

    /// A backup that is fetched only when it is read, which may take long.
    interface LaterBackup {
        /// Lends its keys to a reader. Returns false if they could not be read to the end.
        boolean read(Consumer<Storage> reader);
    }

    /// Returns the newest revision.
    long revision();

    /// Returns the oldest revision that can be read.
    long oldestRevision();

    /// Returns the prefixes among these keys whose history begins after a revision, with the common
    /// prefix. [#range] and [#forEachWrite] leave them out, and [#get] refuses their keys.
    default List<String> forgottenAt(long revision) {
        return List.of();
    }

    /// Returns the revision at the start of the second of a time; empty if it is forgotten.
    OptionalLong revisionAt(Instant time);

    /// Whether the caller may read all keys of a folder.
    boolean mayRead(String folder);

    /// Whether a folder has a key that does not expire.
    boolean hasKeyWithoutLease(String folder);

    /// Returns a key with its value.
    Optional<Version> get(String key, long revision);

    /// Returns the keys of a folder and its subfolders, in order. The stream must be closed.
    Stream<Version> range(String folder, long revision, boolean withValues);

    /// Returns the newest changes of a key below a revision, with their values, newest first. There
    /// may be fewer than `limit`, but there are none only at the end.
    List<Version> historyPage(String key, long before, int limit);

    /// Shows a visitor the last change of each key in a folder, also a delete, without its value.
    ///
    /// @param isWanted is asked about keys, and may be asked about subfolders to skip them
    void forEachLastChange(String folder, Predicate<String> isWanted, Consumer<Version> visitor);

    /// Shows a visitor the puts and deletes after one revision and up to another, each after the
    /// value that it replaced. Those of one key come oldest first.
    ///
    /// @param from the first key
    /// @param to the key after the last one
    void forEachWrite(String from, String to, long after, long until, BiConsumer<Optional<Version>, Version> visitor);

    /// Returns the changes of a key below a revision, newest first. They are read page by page.
    default Stream<Version> history(String key, long before) {
        int limit = 16;
        return Stream.iterate(
                        historyPage(key, before, limit),
                        page -> !page.isEmpty(),
                        page -> historyPage(key, page.getLast().revision(), limit))
                .flatMap(List::stream);
    }

    /// Whether there is any key below the prefix.
    default boolean hasKeys() {
        try (Stream<Version> keys = range("", 0, false)) {
            return keys.findAny().isPresent();
        }
    }
}
