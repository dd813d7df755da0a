package dev.longboat.cli.verbs.options;

import dev.longboat.api.BackupException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.View;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.MomentLostException;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.ByteCount;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.Backup;
import dev.longboat.cli.source.ScratchDisk;
import dev.longboat.cli.source.StoreBackup;
import dev.longboat.cli.source.StoreDirectory;
import dev.longboat.cli.source.etcd.EtcdSnapshot;
import dev.longboat.client.LongboatException;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.BackupMoment;
import dev.longboat.s3.BackupReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that let a verb read a backup in place of the server. They choose the backup as
/// `restore` does. Confined to the main thread.
public final class BackupOptions {
    /// The names of these options, for a command that is proposed to the user.
    public static final String NAMES = "--backup --line --s3-endpoint --s3-instance-role --backup-key-file";

    /// A smaller backup is copied before a line about it could be read.
    private static final long PROGRESS_BYTES_MIN = 16 << 20;

    /// Only a download that takes longer marks its backup as being read.
    private static final Duration UNPINNED = Duration.ofMinutes(2);

    @Option(
            names = "--backup",
            paramLabel = "PLACE",
            description =
                    "Read from a backup or a stopped store: a directory, s3://BUCKET/PREFIX, or a snapshot file. Of several, the newest is taken, or the one for --as-of or --rev. It needs space for a copy in TMPDIR.")
    private @Nullable String place;

    @Option(
            names = "--line",
            paramLabel = "LINE",
            description = "Use only the backups of this line, as lbclient backups names it.")
    private @Nullable String line;

    @Mixin
    private BucketOptions bucket = new BucketOptions();

    /// Present while a backup of a repository is read.
    private Optional<EarlierBackups> earlier = Optional.empty();

    private Optional<LaterBackups> later = Optional.empty();

    /// What a verb does with [Call#source].
    public interface Reading {
        ExitCode run(Call call) throws IOException;
    }

    public boolean isGiven() {
        return place != null;
    }

    /// Lets a verb read from the backup, or from the server if none is named.
    ///
    /// @param keys what the backup must know of the moment that `past` names
    public ExitCode read(Call call, ViewOptions past, List<KeyRange> keys, Reading reading) throws IOException {
        if (place == null) {
            if (line != null || !bucket.given().isEmpty()) {
                throw new UsageException("--backup-key-file, --line and --s3-... are for --backup only");
            }
            return reading.run(call);
        } else if (place.isEmpty()) {
            throw new UsageException("missing: %s", "PLACE");
        }
        BackupLocation location = bucket.location(call, place);
        Moment moment = new Moment(past.revision(), past.time(call), keys);
        try {
            if (location.isRepository()) {
                return readRepository(call, location, moment, reading);
            }
            try (Backup backup = openPlain(call, location, moment)) {
                return reading.run(call.reading(backup));
            }
        } catch (IOException | StoreException | CancellationException e) {
            // The failure of a server says whether a write was applied.
            if (e instanceof LongboatException || !Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return call.fail(ExitCode.UNAVAILABLE, "interrupted");
        }
    }

    /// Points to an earlier backup that may have more of the keys, while a verb reads. After a
    /// reading that has found nothing, this happens by itself.
    ///
    /// @param isMissed whether the backup has not had what the user looks for
    public void suggestEarlier(boolean isMissed) {
        earlier.ifPresent(backups -> backups.suggest(isMissed));
    }

    /// Returns the backups after the one that a verb reads, if that is in a repository.
    public Optional<LaterBackups> later() {
        return later;
    }

    /// What is asked of a backup.
    ///
    /// @param revision 0 if none is named
    private record Moment(long revision, Optional<Instant> time, List<KeyRange> keys) {
        long revisionIn(Backup backup) {
            return time.map(it -> revisionAt(backup, it)).orElse(revision);
        }

        void requireIn(StoreBackup backup) {
            long at = revisionIn(backup);
            if (at != 0) {
                keys.forEach(range -> backup.requireWhole(range, at));
            }
        }

        private static long revisionAt(Backup backup, Instant time) {
            try {
                return backup.findRevision(time).revision();
            } catch (RevisionException e) {
                throw new BackupException(
                        "the backup does not reach back to " + time + ": " + e.getMessage(),
                        new MomentLostException(0));
            }
        }
    }

    private ExitCode readRepository(Call call, BackupLocation location, Moment moment, Reading reading)
            throws IOException {
        BackupMoment wanted = new BackupMoment(moment.time(), moment.revision());
        String instead = "in place of " + (moment.time().isPresent() ? "--as-of" : "--rev") + ", give --backup";
        String list = "lbclient backups " + BucketOptions.quoted(location.toString()) + bucket.given();
        try (BackupReader reader = bucket.reader(
                        call,
                        location,
                        Optional.ofNullable(line),
                        other -> wanted.isReachedBy(other) ? "--backup" : instead);
                StoreBackup backup = download(call, reader, wanted, moment.keys())) {
            EarlierBackups others = new EarlierBackups(call, reader, backup, moment.keys(), list);
            earlier = Optional.of(others);
            later = Optional.of(new LaterBackups(call, bucket, location, Optional.ofNullable(line), backup.revision()));
            ExitCode code = reading.run(call.reading(backup));
            if (code == ExitCode.NOT_FOUND || others.lacksKeys(View.at(moment.revisionIn(backup)))) {
                call.stdout().flush();
                others.suggest(true);
            }
            return code;
        } finally {
            earlier = Optional.empty();
            later = Optional.empty();
        }
    }

    static StoreBackup download(Call call, BackupReader reader, BackupMoment wanted, List<KeyRange> keys)
            throws IOException {
        reader.deferPin(UNPINNED);
        return reader.restore(
                wanted,
                (disk, time) ->
                        copy(call, FinishedBackup.on(disk), disk.toString(), new Moment(wanted.revision(), time, keys)),
                note -> call.say(Phrase.exactly(note)));
    }

    /// Opens the one backup of a directory or a file.
    private static Backup openPlain(Call call, BackupLocation location, Moment moment) throws IOException {
        Path path = location.path().orElseThrow();
        if (!location.isEncrypted() && EtcdSnapshot.isAt(path)) {
            return SnapshotOpening.open(call, path);
        }
        if (!location.isEncrypted() && StoreDirectory.isAt(path)) {
            StoreBackup copy =
                    StoreDirectory.open(path, ScratchDisk.directory(call.here().env()));
            if (StoreDirectory.isOfANode(path)) {
                call.say(
                        "reading the stopped node in %s, whose log may lack the last writes of its cluster, or end with some that were never acknowledged",
                        location.toString());
            } else {
                call.say(
                        "reading the stopped store in %s, which has revision %d", location.toString(), copy.revision());
            }
            return checked(copy, moment);
        }
        return copy(call, BucketOptions.plain(location), location.toString(), moment);
    }

    private static StoreBackup copy(Call call, FinishedBackup backup, String name, Moment moment) {
        Instant taken = Instant.ofEpochSecond(backup.catalogue().takenMillis() / 1000);
        Instant asked = moment.time().orElse(taken).truncatedTo(ChronoUnit.SECONDS);
        if (asked.isAfter(taken)) {
            throw new BackupException("the backup was taken at " + taken + ", and knows nothing of " + asked
                    + "; leave out --as-of to read it as it is");
        }
        call.say(
                "reading the backup %s, taken at %s with revision %d",
                name, taken, backup.catalogue().revision());
        BucketOptions.warnOfDamage(call, backup);
        StoreBackup copy;
        try (StatusLine status = new StatusLine(call.here())) {
            copy = StoreBackup.open(backup, ScratchDisk.directory(call.here().env()), (done, total) -> {
                if (total >= PROGRESS_BYTES_MIN) {
                    status.show(
                            Phrase.of("%s of %s, %d %%", ByteCount.of(done), ByteCount.of(total), done * 100 / total));
                }
            });
        }
        return checked(copy, moment);
    }

    private static StoreBackup checked(StoreBackup copy, Moment moment) {
        try {
            moment.requireIn(copy);
            return copy;
        } catch (RuntimeException e) {
            copy.close();
            throw e;
        }
    }
}
