package dev.longboat.cli.verbs.admin;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.BackupException;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.PieceSweep;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.LocalVerb;
import dev.longboat.cli.verbs.options.BucketOptions;
import dev.longboat.disk.Clock;
import dev.longboat.disk.FileErrors;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.schedule.DestinationOwner;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient backups`, which needs no server. Confined to the main thread.
@Command(
        name = "backups",
        description = "List the backups in a directory or a bucket, or delete some of them.",
        footer = {
            "",
            "Examples:",
            "  lbclient backups s3://bucket/prefix",
            "  lbclient backups /backups/prod --delete-before 120 --yes"
        })
public final class BackupsVerb implements LocalVerb {
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    @Parameters(index = "0", paramLabel = "PLACE", description = "A backup's directory, or s3://BUCKET/PREFIX.")
    private String place = "";

    @Option(names = "--delete-line", paramLabel = "LINE", description = "Delete the backups of this line.")
    private @Nullable String line;

    @Option(
            names = "--delete-before",
            paramLabel = "N",
            description = "Delete the backups before the one with this number, which must exist.")
    private @Nullable String before;

    @Option(names = "--yes", description = "Really delete. Without it, the backups that would go are listed.")
    private boolean isConfirmed;

    @Mixin
    private BucketOptions bucket = new BucketOptions();

    @Override
    public ExitCode run(Call call) throws IOException {
        BackupLocation location = bucket.location(call, place);
        boolean deletes = line != null || before != null;
        if (!location.isRepository() && !deletes) {
            FinishedBackup backup = BucketOptions.plain(location);
            Records rows = records();
            IndexHeader only = IndexHeader.of(1, IndexHeader.MANUAL, backup.catalogue(), Optional.empty());
            add(rows, location.toString(), only, true, "");
            call.report().records(rows);
            call.stdout().flush();
            BucketOptions.warnOfDamage(call, backup);
            return ExitCode.OK;
        }
        try (ObjectStore objects = location.open(bucket.s3(call))) {
            BackupListing listing = BackupListing.of(objects);
            if (listing.isEmpty()) {
                throw new BackupException(objects + " holds no backup, or one that was never finished");
            }
            Set<Long> numbers = selected(listing);
            Optional<DestinationOwner> owner = DestinationOwner.of(objects);
            show(call, objects, listing, numbers, owner);
            call.stdout().flush();
            if (deletes) {
                warnIfOnlyDamageStays(call, listing, numbers);
                if (isConfirmed && owner.isPresent() && isInUse(call, objects, owner.get(), listing, numbers)) {
                    return ExitCode.REFUSED;
                }
                return delete(call, objects, numbers, listing.nextNumber() - 1);
            }
            listing.damaged().values().forEach(damage -> call.say("damaged: %s", FileErrors.describe(damage)));
            if (listing.lines().current().size() > 1) {
                call.say("these histories overlap, so a restore needs --line or the name of a backup");
            }
            bucket.warnOfDamage(call, objects, listing);
            return listing.damaged().isEmpty() ? ExitCode.OK : ExitCode.DAMAGED;
        }
    }

    /// Refuses to delete the newest backup of a running owner, which would have none until its next
    /// one, and would build that on pieces that are gone.
    private static boolean isInUse(
            Call call, ObjectStore objects, DestinationOwner owner, BackupListing listing, Set<Long> deleted)
            throws IOException {
        if (owner.newestIn(listing.lines())
                .filter(it -> deleted.contains(it.number()))
                .isEmpty()) {
            return false;
        }
        call.say(
                "waiting up to %d s to see whether the owner at %s still runs",
                DestinationOwner.SILENCE.toSeconds(), owner.address());
        boolean isRunning = owner.isRunning(objects, Clock.system(), () -> LockSupport.parkNanos(LOOK_NANOS));
        if (isRunning) {
            call.say("nothing was deleted, because the store at %s writes this line; stop it first", owner.address());
        }
        return isRunning;
    }

    private static void warnIfOnlyDamageStays(Call call, BackupListing listing, Set<Long> deleted) {
        List<IndexHeader> rest = listing.headers().stream()
                .filter(backup -> !deleted.contains(backup.number()))
                .toList();
        if (!rest.isEmpty() && rest.stream().noneMatch(IndexHeader::isSound)) {
            call.say("warning: %s", Phrase.of("every backup that stays has known damage"));
        }
    }

    private Set<Long> selected(BackupListing listing) {
        List<IndexHeader> headers =
                line == null ? listing.headers() : listing.lines().of(line);
        refuseIf(line != null && headers.isEmpty(), "%s has no line %s", place, line);
        TreeSet<Long> numbers =
                headers.stream().map(IndexHeader::number).collect(Collectors.toCollection(TreeSet::new));
        long limit = before == null ? Long.MAX_VALUE : before.matches("\\d{1,10}") ? Long.parseLong(before) : 0;
        refuseIf(before != null && !numbers.contains(limit), "%s has no backup %s", place, before);
        if (line == null) {
            numbers.addAll(listing.damaged().keySet());
        }
        return numbers.headSet(limit);
    }

    private static Records records() {
        return new Records("backups", "name", "time", "revision", "bytes", "writer", "line", "state", "owner");
    }

    private static void add(Records rows, String name, IndexHeader backup, boolean isNewest, String owner) {
        rows.row(
                name,
                backup.taken(),
                backup.revision(),
                backup.bytes(),
                backup.writer(),
                backup.series(),
                !backup.isSound() ? "damaged" : isNewest ? "newest" : "older",
                owner);
    }

    private static void show(
            Call call, ObjectStore objects, BackupListing listing, Set<Long> numbers, Optional<DestinationOwner> owner)
            throws IOException {
        Records rows = records();
        Optional<String> owned =
                owner.flatMap(it -> it.newestIn(listing.lines())).map(IndexHeader::series);
        List<IndexHeader> current = listing.lines().current();
        for (IndexHeader backup : listing.headers()) {
            if (numbers.contains(backup.number())) {
                String name = objects + "/" + BackupIndex.placeOf(backup.number());
                String address = owned.equals(Optional.of(backup.series()))
                        ? owner.orElseThrow().address()
                        : "";
                add(rows, name, backup, current.contains(backup), address);
            }
        }
        call.report().records(rows);
    }

    private ExitCode delete(Call call, ObjectStore objects, Set<Long> numbers, long newest) throws IOException {
        refuseIf(!isConfirmed, "nothing was deleted; add --yes to delete these backups permanently");
        for (long number : numbers) {
            objects.delete(BackupIndex.placeOf(number));
        }
        PieceSweep.Result found =
                new PieceSweep().run(objects, newest, Clock.system().wallMillis());
        for (String piece : found.garbage()) {
            objects.delete(piece);
        }
        call.say(
                "backups deleted: %d; pieces deleted: %d",
                numbers.size(), found.garbage().size());
        if (!found.isComplete()) {
            call.say("some pieces stay, because a backup is being read or is damaged; run this again later");
            return ExitCode.LOCAL_FILE;
        }
        return ExitCode.OK;
    }
}
