package dev.longboat.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.kube.Notice.Reason;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// What the checkpoint of `lbclient import --follow` says about Kubernetes' keys. Only the start of
/// its line is read here. Immutable; holds nothing.
public final class CopyState {
    private static final String CHECKPOINT = ".longboat/import/checkpoint";
    private static final String FINISHED = "stage=finished ";
    static final ObjectKey KUBE_SYSTEM = new ObjectKey(ObjectKey.NAMESPACES, "", "kube-system");

    private CopyState() {}

    /// Returns the checkpoint of the import whose prefix has these keys, or some of them.
    public static Optional<Version> checkpoint(Storage storage) {
        try (Stream<Version> all = storage.root().range(CHECKPOINT, 0, true)) {
            return all.filter(it -> storage.prefix().startsWith(prefixOf(it))
                            || prefixOf(it).startsWith(storage.prefix()))
                    .max(Comparator.comparingLong(Version::revision));
        }
    }

    /// Returns the `--prefix` of an import.
    public static String prefixOf(Version checkpoint) {
        return checkpoint.key().substring(CHECKPOINT.length()).replaceFirst("^:", "");
    }

    /// Whether the keys are a live copy of an etcd, which Kubernetes does not read. A caller who
    /// may not read the checkpoint can still tell: only in a copy do API servers have no leases.
    public static boolean isLive(Storage storage) {
        return storage.root().mayRead(CHECKPOINT)
                ? checkpoint(storage).filter(it -> !says(it, FINISHED)).isPresent()
                : storage.hasKeyWithoutLease("masterleases/");
    }

    /// Says when history ends, if this is a live copy that has missed Kubernetes' heartbeats.
    public static Optional<Notice> staleness(Storage storage, Instant now) {
        return endBefore(storage, now.minusSeconds(15));
    }

    /// Says when history ends, if this is a live copy. What etcd has had since is unknown.
    public static Optional<Notice> end(Storage storage) {
        return endBefore(storage, Instant.MAX);
    }

    private static Optional<Notice> endBefore(Storage storage, Instant time) {
        return readableCheckpoint(storage)
                .filter(it -> !storage.isBackup() && !says(it, FINISHED))
                .map(it -> Instant.ofEpochSecond(it.stampMs() / 1000))
                .filter(last -> last.isBefore(time))
                .map(last -> Reason.HISTORY_ENDS.of(last));
    }

    static Optional<Version> readableCheckpoint(Storage storage) {
        return storage.root().mayRead(CHECKPOINT) ? checkpoint(storage) : Optional.empty();
    }

    /// Returns the first revision from `oldest` on at which an import had copied all keys. It
    /// reads the history, because a read at a revision that a restore has skipped is refused.
    static long completeSince(Storage storage, long oldest) {
        Storage root = storage.root();
        return readableCheckpoint(storage)
                .map(last -> Reach.first(
                        Math.max(oldest, last.createRevision()),
                        last.revision(),
                        revision -> root.historyPage(last.key(), revision + 1, 1).stream()
                                .anyMatch(it -> !it.isDelete() && !says(it, "stage=copying revision=0 "))))
                .orElse(oldest);
    }

    private static boolean says(Version checkpoint, String start) {
        return new String(checkpoint.value(), UTF_8).startsWith(start);
    }

    /// Fails unless both have the same `kube-system`: by its UID, or its bytes if it is encrypted.
    public static void requireSameCluster(Storage source, Target target) {
        Optional<String> ours = source.get(KUBE_SYSTEM.key(), 0).map(CopyState::identity);
        Optional<String> theirs = target.currentOf(KUBE_SYSTEM).map(CopyState::identity);
        if (ours.isEmpty() || !ours.equals(theirs)) {
            throw new KubeException(Reason.OTHER_CLUSTER.of(theirs.orElse("-"), ours.orElse("-")));
        }
    }

    /// Fails if a backup has another `kube-system` than the target.
    public static void requireBackupOf(Storage backup, Target target) {
        String then = backup.get(KUBE_SYSTEM.key(), 0).map(CopyState::identity).orElse("-");
        String now = target.currentOf(KUBE_SYSTEM).map(CopyState::identity).orElse("-");
        if (!then.equals(now)) {
            throw new KubeException(Reason.OTHER_BACKUP.of(then, now));
        }
    }

    static String identity(Version namespace) {
        String uid = KubeObject.of(namespace).uid();
        return uid.isEmpty() ? StoredObject.digest(namespace.value()) : uid;
    }
}
