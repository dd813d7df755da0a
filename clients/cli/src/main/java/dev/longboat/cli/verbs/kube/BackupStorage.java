package dev.longboat.cli.verbs.kube;

import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.cli.source.Backup;
import dev.longboat.cli.verbs.options.LaterBackups;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The keys of Kubernetes in a backup. Confined to the main thread.
final class BackupStorage extends SourceStorage {
    private final Backup backup;
    private final Optional<LaterBackups> later;

    BackupStorage(Backup backup, String prefix, Optional<LaterBackups> later) {
        super(backup, prefix);
        this.backup = backup;
        this.later = later;
    }

    @Override
    public Storage root() {
        return new BackupStorage(backup, "", later);
    }

    @Override
    public boolean isBackup() {
        return true;
    }

    @Override
    public List<LaterBackup> laterBackups() {
        return later.stream()
                .flatMap(backups -> backups.list().stream().map(header -> unread(backups, header)))
                .toList();
    }

    private LaterBackup unread(LaterBackups backups, IndexHeader header) {
        return reader -> backups.read(header, copy -> reader.accept(new BackupStorage(copy, prefix, Optional.empty())));
    }

    @Override
    public long revision() {
        return backup.revision();
    }

    @Override
    public long oldestRevision() {
        return Math.max(backup.oldestRevision(), commonHorizon());
    }

    @Override
    public OptionalLong revisionAt(Instant time) {
        try {
            return backup.taken().isEmpty()
                    ? OptionalLong.empty()
                    : OptionalLong.of(backup.findRevision(time).revision());
        } catch (RevisionException e) {
            // A time between a backup and its restore names the revision after the jump.
            boolean isInJump = e.reason() != RevisionException.Reason.TRIMMED && e.asked() == e.limit();
            return isInJump ? OptionalLong.of(e.limit()) : OptionalLong.empty();
        }
    }

    /// Whoever has a backup can read all of it.
    @Override
    public boolean mayRead(String folder) {
        return true;
    }

    @Override
    public void forEachLastChange(String folder, Predicate<String> isWanted, Consumer<Version> visitor) {
        try (Stream<Version> changes = lastChanges(KeyRange.prefix(absolute(folder)))) {
            changes.filter(last -> isWanted.test(last.key())).forEach(visitor);
        }
    }

    private Stream<Version> lastChanges(KeyRange keys) {
        return backup.lastEvents(keys).filter(last -> last.key().isText()).map(this::change);
    }

    @Override
    void forEachWriteIn(KeyRange keys, long after, long until, BiConsumer<Optional<Version>, Version> visitor) {
        try (Stream<Version> changes = lastChanges(keys)) {
            changes.filter(last -> last.revision() > after).forEach(last -> {
                Optional<Version> previous =
                        historyPage(last.key(), after + 1, 1).stream().findFirst();
                for (long revision : revisions(last.key(), after, Math.min(until, last.revision()))
                        .reversed()) {
                    Version write = historyPage(last.key(), revision + 1, 1).getFirst();
                    visitor.accept(previous.filter(it -> !it.isDelete()), write);
                    previous = Optional.of(write);
                }
            });
        }
    }

    /// Returns when a key was written, newest first. All its values might not fit into memory.
    private List<Long> revisions(String key, long after, long until) {
        return history(key, until + 1)
                .map(Version::revision)
                .takeWhile(revision -> revision > after)
                .toList();
    }
}
