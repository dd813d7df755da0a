package dev.longboat.bench;

import dev.longboat.bench.checking.Trial;
import dev.longboat.bench.cluster.ClusterLab;
import dev.longboat.bench.cluster.DamageLab;
import dev.longboat.bench.crash.BadDisk;
import dev.longboat.bench.crash.CrashLab;
import dev.longboat.bench.crash.FailingDisk;
import dev.longboat.bench.crash.Fault;
import dev.longboat.bench.crash.FullDisk;
import dev.longboat.bench.crash.Interrupts;
import dev.longboat.bench.crash.MemoryPressure;
import dev.longboat.bench.crash.PowerCut;
import dev.longboat.bench.hostile.HostileLab;
import dev.longboat.bench.hostile.SecureServerLab;
import dev.longboat.bench.sites.SitesLab;
import dev.longboat.rig.Isolation;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.LoopDisk.FileSystem;
import dev.longboat.rig.Peer;
import dev.longboat.rig.Tool;
import dev.longboat.rig.Volume;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs one fault test. Confined to the main thread.
@Command(name = "lab", description = "Harms real servers under load, and checks every promise. Some kinds need root.")
final class LabCommand implements Callable<Integer> {
    private static final long MIB = 1 << 20;

    /// The fault tests, which `docs/testing.md` describes.
    enum Kind {
        CRASH,
        POWER_CUT,
        BAD_DISK,
        TINY_DISK,
        LOW_MEMORY,
        INTERRUPT,
        HOSTILE,
        SECURE_LINE,
        CLUSTER,
        DAMAGE,
        SITES;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Parameters(paramLabel = "KIND", description = "One of ${COMPLETION-CANDIDATES}.")
    private Kind kind = Kind.CRASH;

    @Mixin
    private Trial trial = new Trial();

    @Option(names = "--fs", paramLabel = "KIND", description = "For power-cut and tiny-disk: ext4 (default) or xfs.")
    private FileSystem fs = FileSystem.EXT4;

    @Option(
            names = "--faults",
            paramLabel = "KIND=N",
            split = ",",
            description = "For cluster and sites: these faults.")
    private Map<String, Integer> faults = new HashMap<>();

    @Option(
            names = "--against",
            paramLabel = "PEER",
            split = ",",
            description = "For crash: then do the same to redis or etcd, which does not change the exit code.")
    private List<Peer> peers = List.of();

    @Mixin
    private HostileLab hostile = new HostileLab();

    @Override
    public Integer call() throws Exception {
        if (!peers.isEmpty() && kind != Kind.CRASH) {
            throw new IllegalArgumentException("--against goes only with crash");
        }
        return switch (kind) {
            case CRASH -> crash();
            case POWER_CUT ->
                onDisk("Power cuts on " + fs, 1024, disk -> new CrashLab(disk, new PowerCut(disk), trial).run());
            case BAD_DISK -> trial.run("EIO under load", BadDisk.missing(), this::badDisk);
            case TINY_DISK -> {
                long mib = fs == FileSystem.XFS ? 320 : 256; // XFS needs 300.
                yield onDisk(
                        "A full " + fs + " of " + mib + " MiB",
                        mib,
                        disk -> new FullDisk(disk, mib * MIB, trial).run());
            }
            case LOW_MEMORY ->
                inDirectory("Little memory", Tool.missing("prlimit"), volume -> {
                    MemoryPressure.streamLargeValue(volume, trial.findings.tally());
                    new CrashLab(volume, new MemoryPressure(), trial).run();
                });
            case INTERRUPT ->
                inDirectory(
                        "Interrupts at an embedded store",
                        Optional.empty(),
                        volume -> new Interrupts(volume, trial).run());
            case HOSTILE -> hostile.run(trial);
            case SECURE_LINE ->
                inDirectory(
                        "A secure server and other machines",
                        SecureServerLab.missing(),
                        volume -> new SecureServerLab(volume, trial).run());
            case CLUSTER ->
                isolated("A cluster of three under faults", ClusterLab.missing(), new ClusterLab(trial, faults)::run);
            case DAMAGE ->
                trial.run("A cluster of three with damaged files", Optional.empty(), new DamageLab(trial)::run);
            case SITES ->
                isolated(
                        "Three sites and their broker under faults",
                        SitesLab.missing(),
                        new SitesLab(trial, faults)::run);
        };
    }

    private interface Work<V extends Volume> {
        void run(V volume) throws Exception;
    }

    private int inDirectory(String title, Optional<String> missing, Work<Volume> work) throws Exception {
        return trial.run(title, missing, () -> use(new Volume(), work));
    }

    private int onDisk(String title, long mib, Work<LoopDisk> work) throws Exception {
        return trial.run(
                title, LoopDisk.missing(fs), () -> use(new LoopDisk(fs, mib * MIB, LoopDisk.Layer.NONE), work));
    }

    private <V extends Volume> void use(V volume, Work<V> work) throws Exception {
        try (volume) {
            work.run(volume);
            trial.keepIfWanted(volume::keep, volume.directory());
        }
    }

    private int crash() throws Exception {
        int status = inDirectory(
                "SIGKILL under load", Optional.empty(), volume -> new CrashLab(volume, Fault.KILL, trial).run());
        for (Peer peer : peers) {
            Trial own = trial.against(peer.toString());
            own.run("SIGKILL under load: " + peer, peer.missing(), () -> {
                try (Volume volume = new Volume()) {
                    new CrashLab(volume, new Fault.KillPeer(Optional.of(peer)), own).run();
                    own.keepIfWanted(volume::keep, volume.directory());
                }
            });
        }
        return status;
    }

    private void badDisk() throws Exception {
        BadDisk device = new BadDisk(new Random(trial.seed));
        use(new LoopDisk(FileSystem.EXT4, 512 * MIB, device), disk -> {
            new CrashLab(disk, new FailingDisk(disk, device), trial).run();
            for (BadDisk.Failure failure : BadDisk.Failure.values()) {
                trial.findings.count(failure + " of the device that failed", device.failed(failure));
            }
        });
    }

    /// Runs a test whose servers have machines of their own.
    private int isolated(String title, Optional<String> missing, Trial.Rounds rounds) throws Exception {
        return missing.isEmpty() && !Isolation.isInEffect()
                ? Isolation.runAgain("-XX:TieredStopAtLevel=1")
                : trial.run(title, missing, rounds);
    }
}
