package dev.longboat.cli.verbs.admin;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.Key;
import dev.longboat.backup.Restored;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.LocalVerb;
import dev.longboat.cli.run.RunState;
import dev.longboat.cli.verbs.options.BucketOptions;
import dev.longboat.cli.verbs.options.PastTime;
import dev.longboat.cli.verbs.options.SkipOption;
import dev.longboat.engine.StoreRestore;
import dev.longboat.engine.internal.shared.RestoredAsOf;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.BackupMoment;
import dev.longboat.s3.BackupReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Implements `lbclient restore`, which needs no server. Confined to the main thread.
@Command(
        name = "restore",
        description = {
            "Make a data directory from a backup. Every checksum is verified; if one fails, nothing is made.",
            "The restored store's revision lies above the backup's, so that a revision which a cache or watcher",
            "saw in the lost store is never reused for another change.",
            "Exit code 11 also when the store is made, but has damage that it already had when it was backed up."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient restore --from /backups/daily --data /var/lib/longboat",
            "  lbclient restore --from s3://bucket/prefix --data /var/lib/longboat --as-of 14:03",
            "  lbserver --data /var/lib/longboat"
        })
public final class RestoreVerb implements LocalVerb, RunState {
    @Option(
            names = "--from",
            paramLabel = "DIR",
            required = true,
            description = "The backup's directory, s3://BUCKET/PREFIX, or a file from etcdctl snapshot save.")
    private String from = "";

    @Option(
            names = "--data",
            paramLabel = "DIR",
            required = true,
            description = "The data directory to make; new or empty.")
    private Path data = Path.of("");

    @Option(
            names = "--revision-bump",
            paramLabel = "N",
            description = "How far the revision moves on; default: beyond all that were ever given out. 0 only when"
                    + " the store has not changed since the backup.")
    private @Nullable Long bump;

    @Option(
            names = "--as-of",
            paramLabel = "TIME",
            description =
                    "Point-in-time restore: give the store the keys that it had at this time, such as 2h, 'yesterday 14:03' or"
                            + " 2026-01-31T12:00:00Z. Users and leases stay as in the backup; a key whose lease has ended is"
                            + " left out.")
    private @Nullable String asOf;

    @Option(
            names = "--line",
            paramLabel = "LINE",
            description = "Use only the backups of this line, as lbclient backups names it.")
    private @Nullable String line;

    @Mixin
    private BucketOptions bucket = new BucketOptions();

    @Mixin
    private SkipOption skip = new SkipOption();

    /// The files with known damage in the backup that was tried last.
    private List<String> damaged = List.of();

    @Override
    public void reset() {
        damaged = List.of();
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(bump != null && bump < 0, "--revision-bump %d: the revision never goes back", bump);
        Optional<Instant> time = Optional.ofNullable(asOf).map(text -> PastTime.parse(call, "--as-of", text));
        BackupLocation location = bucket.location(call, from);
        Logger engine = Logger.getLogger(StoreRestore.class.getName());
        engine.setLevel(Level.OFF); // This verb gives the same warnings itself.
        Facts facts;
        try {
            facts = location.isRepository()
                    ? fromRepository(call, location, BackupMoment.of(time))
                    : restore(call, BucketOptions.plain(location), time);
        } finally {
            engine.setLevel(null);
        }
        damaged.forEach(file -> facts.said("damage", BackupReceiver.damageOfTheStoreIn(file)));
        call.report().facts(facts);
        if (damaged.isEmpty()) {
            return ExitCode.OK;
        }
        call.stdout().flush();
        call.say(
                "the store is made, but has the damage of its backup, so some reads may fail. To salvage what is readable: lbserver recover --data %s --to NEW",
                BucketOptions.quoted(data.toString()));
        return ExitCode.DAMAGED;
    }

    private Facts fromRepository(Call call, BackupLocation location, BackupMoment moment) throws IOException {
        try (BackupReader reader =
                bucket.reader(call, location, Optional.ofNullable(line), other -> commandFor(other, moment))) {
            return reader.restore(
                    moment,
                    (backup, time) ->
                            restore(call, FinishedBackup.on(backup), time).text("backup", backup.toString()),
                    note -> call.say(Phrase.exactly(note)));
        }
    }

    /// A backup with known damage is restored all the same, so another one needs another directory.
    private String commandFor(IndexHeader other, BackupMoment moment) {
        String target =
                damaged.isEmpty() ? data.toString() : data.toAbsolutePath().normalize() + ".sound";
        return "lbclient restore --data " + BucketOptions.quoted(target)
                + moment.time()
                        .filter(_ -> moment.isReachedBy(other))
                        .map(time -> " --as-of " + time.truncatedTo(ChronoUnit.SECONDS))
                        .orElse("")
                + (skip.isGiven() ? " " + SkipOption.NAME : "") + " --from";
    }

    private Facts restore(Call call, FinishedBackup backup, Optional<Instant> time) {
        damaged = backup.catalogue().damaged();
        BucketOptions.warnOfDamage(call, backup);
        OptionalLong distance = bump == null ? OptionalLong.empty() : OptionalLong.of(bump);
        Consumer<String> progress = note -> call.say(Phrase.exactly(note));
        if (time.isEmpty()) {
            Restored whole = StoreRestore.restore(backup, data, distance, progress);
            return asOf == null ? factsOf(whole) : factsOf(new RestoredAsOf(whole, whole.backupRevision(), 0));
        }
        if (!skip.isGiven()) {
            return factsOf(StoreRestore.restoreAsOf(backup, data, time.get(), distance, progress));
        }
        List<Key> leftOut = new ArrayList<>();
        RestoredAsOf moment =
                StoreRestore.restoreAsOfSkippingForgotten(backup, data, time.get(), distance, progress, leftOut::add);
        leftOut.forEach(prefix -> call.say(
                "'%s' is left out, because its history begins later; its keys are those of the backup",
                ShownText.of(ShownText.lossy(prefix.bytes()))));
        if (!leftOut.isEmpty()) {
            SkipOption.warnOfParts(call);
        }
        return factsOf(moment);
    }

    private static Facts factsOf(RestoredAsOf moment) {
        return factsOf(moment.restored())
                .number("as_of_revision", moment.momentRevision())
                .number("leased_keys_left_out", moment.leasedKeysLeftOut());
    }

    private static Facts factsOf(Restored restored) {
        return Facts.listingDamage()
                .text("store_id", restored.store().toString().replace("-", ""))
                .number("backup_revision", restored.backupRevision())
                .number("revision", restored.revision())
                .number("files", restored.files())
                .bytes("bytes", restored.bytes());
    }
}
