package dev.longboat.server;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Finding;
import dev.longboat.api.KeyRange;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.api.StoreLockedException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.NodeLayout;
import dev.longboat.engine.Recovered;
import dev.longboat.engine.SalvageLoss;
import dev.longboat.engine.SalvageReport;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.raft.LogEnd;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `lbserver recover`: makes a single store from a damaged one or from the directory of a stopped
/// node, and says what may be missing from it. Confined to the main thread.
record RecoverCommand(Path data, Path target, PrintStream out, PrintStream err) {
    /// So many losses of each kind are printed. A file has them all.
    private static final int LOSSES_SHOWN = 20;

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

    private ExitCode recoverNode() {
        Recovered recovered;
        try {
            recovered = StoreRecovery.recover(data, target, out::println);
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
            return ExitCode.STOPPED;
        }
        out.println("        to leave the damage behind: lbserver recover --data " + target + " --to NEW");
        return ExitCode.DATA_DAMAGED;
    }

    private ExitCode salvage() {
        Map<SalvageLoss.Kind, Long> counts = new EnumMap<>(SalvageLoss.Kind.class);
        List<SalvageLoss> shown = new ArrayList<>();
        List<SalvageLoss> ofAllKeys = new ArrayList<>();
        SalvageReport report = StoreRecovery.salvage(data, target, out::println, loss -> {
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
        return report.losses() == 0 ? ExitCode.STOPPED : ExitCode.DATA_DAMAGED;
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
