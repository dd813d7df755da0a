package dev.longboat.server;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Finding;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.api.StoreLockedException;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.StoreBackups;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.NodeLayout;
import dev.longboat.engine.Recovered;
import dev.longboat.engine.RecoveryOptions;
import dev.longboat.engine.SalvageLoss;
import dev.longboat.engine.SalvageReport;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.raft.LogEnd;
import dev.longboat.s3.BackupLocation;
import dev.longboat.server.backup.RecoveryCommands;
import dev.longboat.server.config.BackupConfig;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;

/// `lbserver recover`: makes a single store from a damaged one or from the directory of a stopped
/// node, and says what may be missing from it. Confined to the main thread.
record RecoverCommand(
        Path data, Path target, BackupConfig backups, OptionalLong revisionBump, PrintStream out, PrintStream err) {
    /// So many losses of each kind are printed. A file has them all.
    private static final int LOSSES_SHOWN = 20;

    /// So many lost keys are looked for in the last backup.
    private static final int LOST_KEYS_MAX = 1000;

    private static final String NO_BACKUP =
            "\nNo intact backup of the old store could be read. If there is one, correct"
                    + " --backup-to or --backup-key-file, and recover again into another directory.";

    ExitCode run() {
        boolean isNode = Files.exists(data.resolve(NodeLayout.NODE));
        try {
            return isNode ? recoverNode() : salvage();
        } catch (StoreException e) {
            String preface =
                    e instanceof StoreLockedException ? "stop the " + (isNode ? "node" : "server") + " first: " : "";
            err.println("lbserver: no store was made: " + preface + e.getMessage());
            return switch (e) {
                case BackupException _ -> ExitCode.USAGE;
                case StoreLockedException _ -> ExitCode.DATA_LOCKED;
                case StoreFormatException _ -> ExitCode.DATA_FOREIGN;
                case CorruptionException _ -> ExitCode.DATA_DAMAGED;
                default -> ExitCode.DATA_UNUSABLE;
            };
        }
    }

    private RecoveryOptions options() {
        RecoveryOptions options = RecoveryOptions.defaults();
        return revisionBump.isPresent() ? options.withRevisionBump(revisionBump.getAsLong()) : options;
    }

    private ExitCode recoverNode() {
        Recovered recovered;
        try {
            recovered = StoreRecovery.recover(data, target, options(), out::println);
        } catch (CorruptionException | StoreFormatException | StoreFailedException e) {
            if (e.getCause() instanceof ForeignFormatException foreign && !foreign.mayBeDamage()) {
                throw e;
            }
            out.println("the node's store does not open, so it is salvaged");
            ExitCode result = salvage();
            out.println("missing whatever the cluster has acknowledged without this node");
            return result;
        }
        report(recovered);
        if (recovered.damage().isEmpty()) {
            readBack().ifPresent(this::adviseOnCopy);
            return ExitCode.STOPPED;
        }
        out.println("        to leave the damage behind: " + new RecoveryCommands(backups).recover(target)
                + (revisionBump.isPresent() ? " --revision-bump " + revisionBump.getAsLong() : ""));
        return ExitCode.DATA_DAMAGED;
    }

    private ExitCode salvage() {
        Optional<ObjectStore> place = backups.to().flatMap(this::open);
        try (ObjectStore _ = place.orElse(null)) {
            return salvage(place);
        }
    }

    /// The location may come from the server's configuration file, so its failure stops nothing.
    private Optional<ObjectStore> open(BackupLocation location) {
        try {
            location.requireMounted();
            return Optional.of(location.open(backups.s3()));
        } catch (IOException | StoreException e) {
            out.println("warning: the backups cannot be read: " + FileErrors.describe(e));
            return Optional.empty();
        }
    }

    private ExitCode salvage(Optional<ObjectStore> place) {
        Map<Key, Long> created = new TreeMap<>();
        RecoveryOptions options = place.map(options()::withBackups)
                .orElseGet(this::options)
                .withLostKeyListener((key, revision) -> {
                    if (created.size() < LOST_KEYS_MAX) {
                        created.put(key, revision);
                    }
                });
        Map<SalvageLoss.Kind, Long> counts = new EnumMap<>(SalvageLoss.Kind.class);
        List<SalvageLoss> shown = new ArrayList<>();
        List<SalvageLoss> ofAllKeys = new ArrayList<>();
        SalvageReport report = StoreRecovery.salvage(data, target, options, out::println, loss -> {
            if (loss.keys().equals(Optional.of(KeyRange.all()))) {
                ofAllKeys.add(loss); // No list of single keys may hide this one.
            } else if (counts.merge(loss.kind(), 1L, Long::sum) <= LOSSES_SHOWN) {
                shown.add(loss);
            }
        });
        report.damage().forEach(finding -> out.println(damage(finding)));
        counts.forEach((kind, count) -> {
            shown.stream().filter(loss -> loss.kind() == kind).forEach(out::println);
            if (count > LOSSES_SHOWN) {
                out.println("          and " + (count - LOSSES_SHOWN) + " more");
            }
        });
        ofAllKeys.forEach(out::println);
        out.println("kept    " + report.keys() + (report.keys() == 1 ? " key" : " keys") + ", up to revision "
                + report.lastRevision() + of(report.lastCommitMillis()));
        out.println(
                report.losses() == 0
                        ? "lost    nothing up to that revision, and no file tells of a later one"
                        : "lost    at most what " + target.resolve(SalvageReport.LOSSES) + " lists; keep " + data
                                + " until you have checked that");
        made(report.revision());
        report.advice().forEach(advice -> out.println("\n" + advice));
        readBack().ifPresent(store -> {
            adviseOnCopy(store);
            created.keySet().removeIf(store::isCopied);
            if (report.losses() > 0 && place.isPresent()) {
                lastBackup(place.get(), store.id(), report.lastRevision())
                        .ifPresentOrElse(backup -> adviseOnBackup(backup, created), () -> out.println(NO_BACKUP));
            }
        });
        return report.losses() == 0 ? ExitCode.STOPPED : ExitCode.DATA_DAMAGED;
    }

    /// The store is made, even if a disk that is full by now does not let it open.
    private Optional<RecoveredStore> readBack() {
        try {
            return Optional.of(RecoveredStore.read(target));
        } catch (StoreException e) {
            out.println("warning: the new store does not open now: " + e.getMessage());
            return Optional.empty();
        }
    }

    private void adviseOnCopy(RecoveredStore store) {
        if (!store.copied().isEmpty()) {
            out.println(
                    "\nThis store is a live copy of an etcd. At its next start with --follow, it compares itself with etcd and"
                            + "\nrepairs its keys. Do not write to the copied keys, because that would end the recording.");
        }
    }

    /// Returns the last sound backup of the old store. Those of its successors have higher
    /// revisions.
    private Optional<IndexHeader> lastBackup(ObjectStore objects, UUID store, long lastRevision) {
        try {
            StoreBackups found = new StoreBackups(objects, LinuxDisk.at(data), store);
            return found.headers().stream()
                    .filter(backup -> backup.isSound() && (found.isOwn(backup) || backup.revision() <= lastRevision))
                    .findFirst();
        } catch (IOException | StoreException _) {
            return Optional.empty(); // The salvage has named the failure.
        }
    }

    /// Each command names one key, because a range would also bring back what was deleted on
    /// purpose.
    ///
    /// @param created the lost keys, each with the revision that created it
    private void adviseOnBackup(IndexHeader backup, Map<Key, Long> created) {
        RecoveryCommands commands = new RecoveryCommands(backups);
        out.println("\nThe last intact backup of the old store is " + backup.describe() + ".");
        out.println("To have that state in a directory of its own, run:");
        out.println("  " + commands.restore(backup.number(), data));
        List<String> reverts = created.entrySet().stream()
                .filter(key -> key.getValue() <= backup.revision())
                .flatMap(key -> commands.revert(backup.number(), key.getKey()).stream())
                .toList();
        if (!reverts.isEmpty()) {
            out.println(
                    "It has values of these lost keys, which may be outdated. To take them, serve the new store, and run:");
            reverts.forEach(command -> out.println("  " + command));
        }
    }

    private static String of(long commitMillis) {
        return commitMillis == 0 ? "" : " of " + Instant.ofEpochMilli(commitMillis);
    }

    private void report(Recovered recovered) {
        LogEnd end = LogEnd.of(recovered);
        long committed = recovered.committedRevision();
        long last = recovered.lastRevision();
        out.println("log     ends with entry " + end.index() + " of term " + end.term() + ", at revision " + last
                + of(recovered.lastCommitMillis()));
        if (last > committed) {
            out.println("kept    " + (last == committed + 1 ? "revision " : "revisions " + (committed + 1) + " to ")
                    + last + ", which the cluster may or may not have acknowledged");
        }
        out.println("missing whatever the cluster has acknowledged without this node, after revision " + committed);
        if (end.voters() > 1) {
            out.println(
                    "        if other nodes have survived, take the one with the highest term, then the highest entry");
        }
        recovered.damage().forEach(finding -> out.println(damage(finding)));
        made(recovered.revision());
    }

    private void made(long revision) {
        out.println("made    a single store in " + target + ", which goes on at revision " + revision);
        out.println("        serve it with --data, or make a new cluster of it with --found-from");
    }

    /// Returns the line that reports damage.
    static String damage(Finding finding) {
        return "DAMAGE  " + finding.file() + " from byte " + finding.offset() + ": " + finding.problem()
                + (finding.keys().isEmpty() ? "" : "; keys: " + finding.keys());
    }
}
