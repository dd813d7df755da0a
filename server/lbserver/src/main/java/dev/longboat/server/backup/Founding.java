package dev.longboat.server.backup;

import dev.longboat.api.BackupException;
import dev.longboat.api.StoreException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.Lines;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.peers.Entrance;
import dev.longboat.peers.FoundingRule;
import dev.longboat.peers.SeedSource;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.BucketException;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.s3.schedule.SuccessorDriver;
import dev.longboat.server.config.BackupConfig;
import dev.longboat.server.config.NodeConfig;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Decides what an empty server or cluster begins with, from `--found-from` and from the backups in
/// `--backup-to`. It never begins with less than those have, unless the operator has chosen so,
/// and only as the owner of that destination. Confined to one thread at a time.
public final class Founding implements FoundingRule {
    private final BackupConfig config;
    private final BackupListing listing = new BackupListing();
    private BackupLocation.@Nullable OpenBackup backup;
    private final Optional<SuccessorDriver> successor;

    /// @param node empty for a single server
    public Founding(BackupConfig config, Path data, Optional<NodeConfig> node) {
        this.config = config;
        this.successor =
                config.to().map(place -> new SuccessorDriver(place, config.s3(), data, node.map(Founding::founder)));
    }

    /// Returns the name under which a cluster owns its destination until it has an id. All nodes of
    /// its list know that name.
    static String founder(NodeConfig node) {
        return node.entrance() instanceof Entrance.Listed listed
                ? "founder-"
                        + HexFormat.of()
                                .toHexDigits(listed.plan().places().toString().hashCode())
                : "";
    }

    @Override
    public boolean hasSource() {
        return config.foundFrom().isPresent();
    }

    @Override
    public Decision decide(OptionalLong sourceRevision) {
        if (config.to().isEmpty()) {
            return hasSource() ? new FromSource() : new Empty();
        }
        BackupLocation place = config.to().get();
        SuccessorDriver owner = successor.orElseThrow();
        try {
            Decision decision = byBackups(place, OptionalLong.empty());
            if (!(decision instanceof Wait)) {
                Optional<String> objection = owner.objection();
                if (objection.isPresent()) {
                    return new Wait(objection.get());
                }
                decision = byBackups(place, sourceRevision); // The former owner may have added one.
            }
            if (decision instanceof Wait) {
                owner.release();
            }
            return decision;
        } catch (IOException | StoreException e) {
            return new Wait("it cannot tell whether " + place + " has backups: " + FileErrors.describe(e));
        }
    }

    /// Lets the schedule of a single server go on as the owner.
    void passToStore() throws IOException {
        if (successor.isPresent()) {
            successor.get().passToStore();
        }
    }

    /// Gives up the destination, unless it has been passed on.
    void release() {
        successor.ifPresent(SuccessorDriver::release);
    }

    private Decision byBackups(BackupLocation place, OptionalLong sourceRevision) throws IOException {
        Optional<BackupLocation> within = config.foundFrom().filter(place::isBeside);
        try (ObjectStore objects = place.openForSchedule(config.s3())) {
            listing.refresh(objects);
            if (listing.hasLostIndexes(objects)) {
                return new Wait(
                        place
                                + " has the pieces of several backups, but no index. Bring its folder backups back, or name another --backup-to");
            }
        }
        if (listing.isEmpty()) {
            return !hasSource() || within.filter(it -> it.number().isEmpty()).isPresent()
                    ? new Empty()
                    : new FromSource();
        }
        String advice =
                ". To restore, start it with --found-from " + place + ". To begin anew, name another --backup-to";
        if (!hasSource()) {
            return new Wait("it is empty, but " + place + " has backups" + advice);
        }
        Lines lines = listing.lines();
        if (sourceRevision.isEmpty()
                || within.filter(it -> it.number().orElse(0) > lines.replacedUpTo())
                        .isPresent()) {
            return new FromSource(); // A backup that is named counts until its line is replaced.
        }
        return lines.current().stream()
                .filter(end -> end.revision() > sourceRevision.getAsLong())
                .findFirst()
                .<Decision>map(end -> new Wait(
                        within.filter(it -> it.number().isEmpty()).isPresent()
                                ? "the line " + end.series() + " in " + place
                                        + " is still being written. Stop its writer, and start this server again"
                                : name() + " ends at revision " + sourceRevision.getAsLong() + ", but " + place
                                        + " has the newer " + end.describe() + advice))
                .orElseGet(FromSource::new);
    }

    @Override
    public String name() {
        return config.foundFrom().orElseThrow().toString();
    }

    @Override
    public Disk open(Consumer<String> progress) throws IOException {
        Disk disk = openSource(progress);
        if (disk.exists(BackupCatalogue.NAME)) {
            FinishedBackup source = FinishedBackup.on(disk);
            source.damageWarning().ifPresent(warning -> BackupLog.LOGGER.log(Level.WARNING, warning));
            adviseIfDamaged(source);
        }
        return disk;
    }

    /// Says how to take another backup after all. `--found-from` alone would not do: it counts only
    /// for an empty server, and not once the new store has backups in the same place.
    void adviseIfDamaged(FinishedBackup source) {
        if (!source.catalogue().damaged().isEmpty()) {
            BackupLog.LOGGER.log(
                    Level.WARNING,
                    "to begin from an intact backup instead, stop the server or all nodes, move their data aside,"
                            + " and start with that backup in --found-from"
                            + (config.to().isPresent() ? " and with a new --backup-to" : ""));
        }
    }

    /// Does what [#open] does, but leaves the warning of known damage to the restore.
    Disk openSource(Consumer<String> progress) throws IOException {
        successor.ifPresent(SuccessorDriver::startRenewing);
        BackupLocation location = config.foundFrom().orElseThrow();
        if (!location.isRepository()) {
            if (location.path().filter(Files::isRegularFile).isPresent()) {
                throw new BackupException(
                        "it is a file: unpack it if it is packed, or else make a data directory of it with lbclient restore");
            }
            Disk disk = SeedSource.at(location.path().orElseThrow()).open(progress);
            if (location.isEncrypted() && disk.exists(BackupCatalogue.NAME)) {
                throw new BackupException(location
                        + " is not encrypted, and so is refused with --backup-key-file: use lbclient restore first");
            }
            return disk;
        }
        BackupLocation.OpenBackup opened = location.openBackup(config.s3(), Optional.empty());
        backup = opened;
        progress.accept("it takes " + opened.disk());
        opened.reader().warning().ifPresent(warning -> BackupLog.LOGGER.log(Level.WARNING, warning));
        return opened.disk();
    }

    @Override
    public StoreException explain(StoreException failure) {
        return backup == null ? failure : backup.reader().advised(failure);
    }

    @Override
    public boolean isTemporary(Exception failure) {
        Throwable cause = failure instanceof StoreException ? failure.getCause() : failure;
        return cause instanceof BucketException bucket && bucket.isTemporary();
    }

    @Override
    public void close() {
        successor.ifPresent(SuccessorDriver::stopRenewing);
        try (BackupLocation.OpenBackup _ = backup) {
            backup = null;
        }
    }
}
