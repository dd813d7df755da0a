package dev.longboat.engine;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.Restored;
import dev.longboat.backup.internal.DestinationFile;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.StagedDirectory;
import dev.longboat.backup.internal.UrlPaths;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.Identity;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.internal.check.DamageRecorder;
import dev.longboat.engine.internal.check.OlderFormat;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.RestoredAsOf;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestEdit;
import dev.longboat.manifest.ManifestState;
import dev.longboat.upgrade.Upgrade;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Makes a store from a backup.
///
/// ```
///     every file is copied, and must sum to what the catalogue says
///       → an IDENTITY of the same store and a new node
///       → a store of an older format is upgraded
///       → the store is opened, its rows brought into tables, and closed
///       → a manifest whose revision lies above the backup's
///       → if a moment is asked for, its keys are brought back
///       → its directory gets its name
/// ```
///
/// The restored store continues at a higher revision. The original store may have gone on after the
/// backup, and so may another store that was restored from it. A cache, a watcher or a lock that
/// saw revision 900 there must never find another change under that number. If it asks for such a
/// revision, it is refused ([dev.longboat.manifest.Restoration]). Ordinals continue from those of
/// the backup. The directory only becomes a store when everything in it is whole and durable.
///
/// A backup of a damaged store is restored with that damage, and a warning is logged. A program can
/// ask [FinishedBackup#damageWarning] first.
///
/// Confined to the thread that calls it.
@SuppressWarnings("exports") // The hidden members name internal types.
public final class StoreRestore {
    private static final System.Logger LOGGER = System.getLogger(StoreRestore.class.getName());

    /// How far the revision moves on at least if the clock cannot be used. A store changes less
    /// often than this between a backup and the loss of its disk.
    private static final long REVISION_BUMP = 1_000_000_000;

    /// How far the clock must be ahead of the revision to be used: one second. So a store that was
    /// itself restored a moment ago is followed by the clock too, and not by chance.
    private static final long CLOCK_LEAD_MIN = 1_000_000;

    /// The number of different distances among which chance chooses if the clock cannot be used.
    private static final long CHANCES = 1000;

    /// The beginning of 2026. A clock that shows an earlier time is wrong.
    private static final long WRITTEN_MILLIS = 1_767_225_600_000L;

    /// The highest revision that the clock may lead to, because many readers of JSON round larger
    /// numbers.
    private static final long REVISION_MAX = 1L << 53;

    /// The options with which the restored store is opened once.
    static final StoreOptions OPTIONS =
            StoreOptions.builder().memoryBytes(64 << 20).ballastBytes(0).build();

    private final FinishedBackup backup;
    private final BackupCatalogue catalogue;
    private final StorePorts ports;
    private final StoreOptions options;
    private final Consumer<String> progress;

    /// @param ports its disk gets the directory of the new store
    StoreRestore(FinishedBackup backup, StorePorts ports, StoreOptions options, Consumer<String> progress) {
        this.backup = backup;
        this.catalogue = backup.catalogue();
        this.ports = ports;
        this.options = options;
        this.progress = progress;
    }

    /// Restores a backup into a directory. The new revision is above every one that the lost store,
    /// or another one restored from this backup, can have reached.
    ///
    /// @param from the directory of the backup
    /// @param data the directory for the store, new or empty
    /// @throws StoreException as for [#restore(Path, Path, long)]
    public static Restored restore(Path from, Path data) {
        return restore(from, data, OptionalLong.empty(), OlderFormat::log);
    }

    /// Restores a backup into a directory.
    ///
    /// @param from the directory of the backup
    /// @param data the directory for the store, new or empty
    /// @param revisionBump how far the revision moves on, at least 0
    /// @throws BackupException when there is no backup, or `data` is not empty
    /// @throws StoreFormatException when it is a backup of a newer format
    /// @throws CorruptionException when the backup is damaged; nothing was made
    /// @throws ResourceExhaustedException when the disk is full; nothing was made
    public static Restored restore(Path from, Path data, long revisionBump) {
        return restore(from, data, OptionalLong.of(revisionBump), OlderFormat::log);
    }

    /// Restores a backup into a directory, and reports on the upgrade of an older format.
    ///
    /// @param revisionBump how far the revision moves on; empty for as far as [#restore(Path,
    ///     Path)]
    /// @param progress receives a line every few seconds during an upgrade
    /// @throws StoreException as for [#restore(Path, Path, long)]
    public static Restored restore(Path from, Path data, OptionalLong revisionBump, Consumer<String> progress) {
        UrlPaths.refuse(from);
        return restore(FinishedBackup.at(from), data, revisionBump, progress);
    }

    /// Like [#restore(Path, Path, OptionalLong, Consumer)], for a backup that is anywhere.
    ///
    /// @hidden
    public static Restored restore(
            FinishedBackup backup, Path data, OptionalLong revisionBump, Consumer<String> progress) {
        return restore(backup, data, revisionBump, Optional.empty(), Optional.empty(), progress)
                .restored();
    }

    /// Restores a backup, and then gives the store the keys that it had at a time, to the
    /// millisecond. That takes new revisions. Users, leases and the history stay as
    /// the backup has them. A key whose lease has ended since is left out.
    ///
    /// @throws BackupException also when the time lies after the backup or below its horizon, or
    ///     when a version of that moment is forgotten; nothing was made
    /// @hidden
    public static RestoredAsOf restoreAsOf(
            FinishedBackup backup, Path data, Instant time, OptionalLong revisionBump, Consumer<String> progress) {
        return restore(backup, data, revisionBump, Optional.of(time), Optional.empty(), progress);
    }

    /// Like [#restoreAsOf], but a purged key, or a prefix whose rule has forgotten that moment,
    /// stays as the backup has it. A transaction may then be taken back only in part.
    ///
    /// @param skipped is told each such prefix
    /// @hidden
    public static RestoredAsOf restoreAsOfSkippingForgotten(
            FinishedBackup backup,
            Path data,
            Instant time,
            OptionalLong revisionBump,
            Consumer<String> progress,
            Consumer<Key> skipped) {
        return restore(backup, data, revisionBump, Optional.of(time), Optional.of(skipped), progress);
    }

    private static RestoredAsOf restore(
            FinishedBackup backup,
            Path data,
            OptionalLong revisionBump,
            Optional<Instant> time,
            Optional<Consumer<Key>> skipping,
            Consumer<String> progress) {
        Instant taken = Instant.ofEpochMilli(backup.catalogue().takenMillis());
        if (time.isPresent() && time.get().truncatedTo(ChronoUnit.SECONDS).isAfter(taken)) {
            throw new BackupException("the backup was taken at " + taken + ", and knows nothing of " + time.get());
        }
        UrlPaths.refuse(data);
        Path place = data.toAbsolutePath().normalize();
        Path parent = place.getParent();
        if (parent == null) {
            throw new BackupException("no store can be restored into " + place);
        }
        LinuxDisk target = LinuxDisk.at(parent);
        try {
            LinuxDisk volume = LinuxDisk.at(place);
            volume.warnIfOfAnotherUser();
            target.createRoot();
            checkRoom(volume.exists() ? volume : target, backup);
            StorePorts ports = new StorePorts(target, Clock.system(), Randomness.system(), false);
            long bump = revisionBump.orElseGet(
                    () -> bumpBeyondAll(backup.catalogue().revision(), ports.clock(), ports.randomness()));
            RestoredAsOf restored = new StoreRestore(backup, ports, OPTIONS, progress)
                    .into(place.getFileName().toString(), bump, time, skipping);
            if (!backup.catalogue().damaged().isEmpty()) {
                LOGGER.log(
                        Level.WARNING,
                        "the restored store has the damage of its backup, so some reads may fail."
                                + " To salvage what is readable, stop it and run: lbserver recover --data " + place
                                + " --to NEW");
            }
            return restored;
        } catch (IOException e) {
            throw FinishedBackup.failure(e);
        }
    }

    /// Returns how far the revision must move on to be above that of every other store: up to the
    /// number of microseconds since 1970. No store changes a million times per second for long, so
    /// none reaches this number by itself. The same is true for a store that was restored earlier
    /// and continued from the microsecond of its own restore.
    ///
    /// If the clock is wrong, or was wrong at an earlier restore, chance keeps two restored stores
    /// apart.
    static long bumpBeyondAll(long revision, Clock clock, Randomness randomness) {
        long millis = clock.wallMillis();
        long bump = 1000 * millis - revision;
        boolean tells = millis >= WRITTEN_MILLIS && millis < REVISION_MAX / 1000 && bump >= CLOCK_LEAD_MIN;
        return tells ? bump : REVISION_BUMP * (1 + Math.floorMod(randomness.nextLong(), CHANCES));
    }

    /// Makes sure that there is room for the store before anything is copied, because copying may
    /// take hours.
    ///
    /// @param target a disk whose root is on the file system of the new store
    static void checkRoom(Disk target, FinishedBackup backup) throws IOException {
        long bytes = backup.catalogue().bytes();
        long upgradeBytes = StoreVerifier.isOlderFormat(backup) ? Upgrade.bytesNeeded(bytes) : 0;
        if (target.usableBytes() < bytes + upgradeBytes) {
            String upgrade = " in an older format, and its upgrade needs " + upgradeBytes + " more for a while";
            throw new DiskFullException(target + " has space for " + target.usableBytes() + " bytes, the backup has "
                    + bytes + (upgradeBytes > 0 ? upgrade : ""));
        }
    }

    /// Restores a backup on any disk.
    ///
    /// @param ports its disk has the directory of the new store in its root
    /// @param options the options with which the new store is opened once
    /// @hidden
    public static Restored restore(
            FinishedBackup backup, StorePorts ports, String name, long revisionBump, StoreOptions options) {
        return new StoreRestore(backup, ports, options, OlderFormat::log)
                .into(name, revisionBump, Optional.empty(), Optional.empty())
                .restored();
    }

    /// Makes the directory, and brings back the keys of a moment if there is a time.
    ///
    /// @param skipping is told the forgotten prefixes; without it, they are refused
    RestoredAsOf into(String name, long revisionBump, Optional<Instant> time, Optional<Consumer<Key>> skipping) {
        checkBump(revisionBump);
        try (StagedDirectory staged = StagedDirectory.begin(ports.disk(), name)) {
            return fill(staged, revisionBump, time, skipping);
        } catch (IOException e) {
            throw FinishedBackup.failure(e);
        }
    }

    static void checkBump(long revisionBump) {
        if (revisionBump < 0) {
            throw new BackupException("the revision moves on by " + revisionBump + ": it never goes back");
        }
    }

    private RestoredAsOf fill(
            StagedDirectory staged, long revisionBump, Optional<Instant> time, Optional<Consumer<Key>> skipping)
            throws IOException {
        Disk disk = staged.disk();
        backup.damageWarning().ifPresent(warning -> LOGGER.log(Level.WARNING, warning));
        backup.copyTo(staged);
        Identity old = DataDirectory.identityOn(disk)
                .orElseThrow(() -> new DamagedFileException(BackupCatalogue.NAME, 0, "it lists no IDENTITY"));
        disk.delete(DataDirectory.IDENTITY);
        DataDirectory.settle(disk, ports.renewed(old));
        boolean keepsFiles = !OlderFormat.isOn(disk);
        StoreOpening.upgrade(
                old.store(), new StorePorts(disk, ports.clock(), ports.randomness(), false), options, progress);
        DamageRecorder.inherit(disk, keepsFiles ? catalogue.damaged() : List.of());
        long moment = settle(disk, time);
        long revision = moveOn(disk, revisionBump);
        long leftOut = 0;
        if (moment < catalogue.revision()) {
            try (Store store = openFrozen(disk, ports, options)) {
                List<Key> skipped =
                        skipping.isPresent() ? store.prefixHorizons().forgottenAt(KeyRange.all(), moment) : List.of();
                boolean hasDamage = !catalogue.damaged().isEmpty();
                leftOut = new Rewind(store, moment, hasDamage, skipping.map(_ -> skipped), progress).run();
                skipping.ifPresent(skipped::forEach);
                revision = store.revision();
            }
        }
        DestinationFile.write(disk, backup.scheduledTo());
        staged.finish();
        int files = catalogue.files().size();
        Restored restored = new Restored(catalogue.store(), catalogue.revision(), revision, files, catalogue.bytes());
        return new RestoredAsOf(restored, moment, leftOut);
    }

    /// Opens a new store without threads, and lets no time pass for it. Otherwise its retention
    /// would soon trim the history of an old backup, and with it a moment that is brought back.
    static Store openFrozen(Disk disk, StorePorts ports, StoreOptions options) {
        Clock stopped =
                new StoppedClock(ports.clock().wallMillis(), ports.clock().monotonicNanos());
        return Store.open(new StorePorts(disk, stopped, ports.randomness(), false), options);
    }

    /// A clock that always shows the same time. Immutable.
    private record StoppedClock(long wallMillis, long monotonicNanos) implements Clock {}

    /// Opens the store once, so that all of its changes get into tables. An entry in the journal is
    /// void unless it builds on the store's revision, so there must be none left to replay when the
    /// revision changes.
    ///
    /// @return the revision that the store had at the time; that of the backup if there is none
    private long settle(Disk disk, Optional<Instant> time) throws IOException {
        try (Store store = openFrozen(disk, ports, options)) {
            store.parts.background().postponeMerges();
            long revision = store.revision();
            if (revision != catalogue.revision()) {
                throw new DamagedFileException(
                        BackupCatalogue.NAME,
                        0,
                        "its files stand at revision " + revision + ", it says " + catalogue.revision());
            }
            long moment = time.map(at -> Rewind.revisionAt(store, at)).orElse(revision);
            store.parts.lessor().close(); // Its last write must come before the flush.
            store.parts.settle();
            return moment;
        }
    }

    /// Writes the higher revision to the manifest, and returns it.
    private long moveOn(Disk disk, long revisionBump) throws IOException {
        long revision = catalogue.revision();
        try (Manifest manifest = Manifest.open(disk, catalogue.store())) {
            ManifestState state = manifest.state();
            if (state.applied().revision() != revision) {
                throw new IOException("tables reach revision " + state.applied().revision() + ", not " + revision);
            }
            manifest.append(new ManifestEdit.Whole(
                    state.movedOn(revisionBump, ports.clock().wallMillis())));
            return manifest.state().applied().revision();
        }
    }
}
