package dev.longboat.cli.verbs.options;

import dev.longboat.api.StoreException;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.Lines;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.Backup;
import dev.longboat.disk.FileErrors;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.BackupMoment;
import dev.longboat.s3.BackupReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/// The backups of a repository that follow the one which a verb reads. The verb can do without
/// them, so a failure is only a warning. Confined to the main thread.
public final class LaterBackups {
    /// Backups share their pieces, so after so many failures the rest is not worth its download.
    private static final int FAILURES_MAX = 3;

    private final Call call;
    private final BucketOptions bucket;
    private final BackupLocation location;
    private final Optional<String> line;
    private final long revision;
    private int failures;

    /// @param revision that of the backup which the verb reads
    LaterBackups(Call call, BucketOptions bucket, BackupLocation location, Optional<String> line, long revision) {
        this.call = call;
        this.bucket = bucket;
        this.location = location;
        this.line = line;
        this.revision = revision;
    }

    /// Returns them, oldest first.
    public List<IndexHeader> list() {
        try (ObjectStore objects = location.open(bucket.s3(call))) {
            List<IndexHeader> history = history(BackupListing.of(objects).lines());
            return history.reversed().stream()
                    .takeWhile(other -> other.revision() > revision)
                    .toList()
                    .reversed();
        } catch (IOException | StoreException e) {
            warn("later backups", e);
            return List.of();
        }
    }

    /// If histories overlap, the user has named a line or a backup, and only that line counts.
    private List<IndexHeader> history(Lines lines) {
        return lines.headers().stream()
                .filter(header -> header.number() == location.number().orElse(0)
                        && lines.current().size() > 1)
                .map(IndexHeader::series)
                .findAny()
                .or(() -> line)
                .map(lines::of)
                .orElseGet(lines::headers);
    }

    /// Downloads one and lends it to a reader. Returns whether both have succeeded.
    public boolean read(IndexHeader backup, Consumer<Backup> reader) {
        if (failures == FAILURES_MAX) {
            return false;
        }
        String root = location.toString().replaceFirst("(/backups/\\d{10}|/)$", "");
        BackupLocation named = bucket.location(call, root + "/" + BackupIndex.placeOf(backup.number()));
        try (BackupReader source = bucket.reader(call, named, line, _ -> "--backup");
                Backup copy = BackupOptions.download(call, source, BackupMoment.of(Optional.empty()), List.of())) {
            reader.accept(copy);
            return true;
        } catch (IOException | StoreException e) {
            failures++;
            warn(backup.describe(), e);
            return false;
        }
    }

    private void warn(String subject, Exception failure) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
        call.say("warning: %s", subject + " cannot tell what has run since: " + FileErrors.describe(failure));
    }
}
