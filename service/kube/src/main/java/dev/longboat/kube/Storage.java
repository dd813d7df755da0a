package dev.longboat.kube;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The keys of one Kubernetes cluster and their past, with the rights of one caller. Keys are named
/// without their common prefix. A revision of 0 stands for the newest. Every method may block.
/// Confined to one thread.
public interface Storage {
    /// The default of the API server's `--etcd-prefix`.
    String USUAL_PREFIX = "/registry/";

    /// A put that depends on the revision of its key, which is 0 if the key must not exist.
    record Write(String key, long expectedRevision, byte[] value) {}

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

    /// Commits all writes in one revision; returns false and writes none if a key has changed.
    boolean commit(List<Write> writes);

    /// Returns the changes of a key below a revision, newest first. They are read page by page.
    default Stream<Version> history(String key, long before) {
        int limit = 16;
        return Stream.iterate(
                        historyPage(key, before, limit),
                        page -> !page.isEmpty(),
                        page -> historyPage(key, page.getLast().revision(), limit))
                .flatMap(List::stream);
    }
}
