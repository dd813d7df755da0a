package dev.longboat.labs;

import dev.longboat.labs.checking.Workload;
import dev.longboat.labs.cluster.ClusterLab;
import dev.longboat.labs.crash.CrashLab;
import dev.longboat.labs.crash.FailingDisk;
import dev.longboat.labs.crash.Fault;
import dev.longboat.labs.crash.FullDisk;
import dev.longboat.labs.crash.Interrupts;
import dev.longboat.labs.crash.MemoryPressure;
import dev.longboat.labs.crash.PowerCut;
import dev.longboat.labs.damage.DamageLab;
import dev.longboat.labs.demo.Check;
import dev.longboat.labs.demo.ClassicDemo;
import dev.longboat.labs.demo.ClusterDemo;
import dev.longboat.labs.demo.CounterDemo;
import dev.longboat.labs.demo.Demo;
import dev.longboat.labs.demo.SitesDemo;
import dev.longboat.labs.hostile.HostileLab;
import dev.longboat.labs.hostile.SecureServerLab;
import dev.longboat.labs.run.Findings;
import dev.longboat.labs.run.LongboatSubject;
import dev.longboat.labs.run.Plan;
import dev.longboat.labs.run.Trial;
import dev.longboat.labs.sites.SitesLab;
import dev.longboat.labs.volumes.BadDisk;
import dev.longboat.labs.volumes.BadDisk.Failure;
import dev.longboat.labs.volumes.LoopDisk;
import dev.longboat.labs.volumes.LoopDisk.FileSystem;
import dev.longboat.labs.volumes.PlainVolume;
import dev.longboat.labs.volumes.Volume;
import dev.longboat.rig.Tool;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The laboratories, the demonstrations and the check, each as a command. Confined to the main
/// thread.
@Command(
        name = "labs",
        subcommands = {
            Demo.class,
            ClusterDemo.class,
            ClassicDemo.class,
            SitesDemo.class,
            CounterDemo.class,
            Check.class,
            HostileLab.class,
            ClusterLab.class,
            DamageLab.class,
            SitesLab.class
        })
public final class Labs {
    /// The exit code of a command that cannot do its work on this machine.
    public static final int NOT_RUN = Trial.NOT_RUN;

    private static final int MIB = 1 << 20;

    private Labs() {}

    /// Returns all commands of this room, to be added to a program.
    public static List<CommandLine> commands() {
        return List.copyOf(new CommandLine(new Labs()).getSubcommands().values());
    }

    @Command(
            name = "crash",
            description = "Kills a server under load, again and again, and looks for every acknowledged write.")
    static int crash(@Mixin Plan plan) throws Exception {
        return new Trial("SIGKILL under load", plan).run(Optional.empty(), subject -> {
            try (Volume volume = new PlainVolume()) {
                return new CrashLab(subject, volume, Fault.KILL, plan, Workload::usual).run();
            }
        });
    }

    @Command(
            name = "power-cut",
            description = "Shuts down the file system under a loaded server, and looks for every acknowledged write.")
    static int powerCut(
            @Option(
                            names = "--fs",
                            paramLabel = "KIND",
                            defaultValue = "ext4",
                            description = "ext4 or xfs (default ${DEFAULT-VALUE}).")
                    FileSystem kind,
            @Option(
                            names = "--disk",
                            paramLabel = "MIB",
                            defaultValue = "1024",
                            description = "Its size (default ${DEFAULT-VALUE}).")
                    int mib,
            @Mixin Plan plan)
            throws Exception {
        return new Trial("Power cuts on " + kind, plan).run(LoopDisk.missing(kind), subject -> {
            try (LoopDisk disk = new LoopDisk(kind, (long) mib * MIB, LoopDisk.Layer.NONE)) {
                return new CrashLab(subject, disk, new PowerCut(disk), plan, Workload::usual).run();
            }
        });
    }

    @Command(
            name = "bad-disk",
            description = "Makes the disk of a loaded server fail, and looks for every acknowledged write.")
    static int badDisk(@Mixin Plan plan) throws Exception {
        return new Trial("EIO under load", plan).runAlone(BadDisk.missing(), subject -> {
            BadDisk device = new BadDisk(new Random(plan.seed));
            try (LoopDisk disk = new LoopDisk(FileSystem.EXT4, 512L * MIB, device)) {
                Fault fault = new FailingDisk(disk, device);
                Findings findings = new CrashLab(subject, disk, fault, plan, Workload::usual).run();
                findings.count("reads of the device that failed", device.failed(Failure.READS));
                findings.count("writes of the device that failed", device.failed(Failure.WRITES));
                return findings;
            }
        });
    }

    @Command(
            name = "tiny-disk",
            description = "Fills a server's small disk, takes everything away and waits for writes to be taken again.")
    static int tinyDisk(
            @Option(
                            names = "--fs",
                            paramLabel = "KIND",
                            defaultValue = "ext4",
                            description = "ext4, or xfs from 300 MiB (default ${DEFAULT-VALUE}).")
                    FileSystem kind,
            @Option(
                            names = "--disk",
                            paramLabel = "MIB",
                            defaultValue = "256",
                            description = "Its size (default ${DEFAULT-VALUE}).")
                    int mib,
            @Mixin Plan plan)
            throws Exception {
        return new Trial("A full " + kind + " of " + mib + " MiB", plan).runAlone(LoopDisk.missing(kind), _ -> {
            try (LoopDisk disk = new LoopDisk(kind, (long) mib * MIB, LoopDisk.Layer.NONE)) {
                return new FullDisk(disk, (long) mib * MIB, plan).run();
            }
        });
    }

    @Command(
            name = "secure-line",
            description = "Lets another machine log in, keeps a third one out, and listens to the network.")
    static int secureLine(@Mixin Plan plan) throws Exception {
        return new Trial("A secure server and other machines", plan).runAlone(SecureServerLab.missing(), _ -> {
            try (Volume volume = new PlainVolume()) {
                return new SecureServerLab(volume).run();
            }
        });
    }

    @Command(
            name = "interrupt",
            description = "Interrupts threads that use an embedded store, a thousand times a round.")
    static int interrupt(@Mixin Plan plan) throws Exception {
        return new Trial("Interrupts of threads at an embedded store", plan).runAlone(Optional.empty(), subject -> {
            try (Volume volume = new PlainVolume()) {
                return new Interrupts(subject.name(), volume, plan).run();
            }
        });
    }

    @Command(
            name = "low-memory",
            description =
                    "Loads a server that has little memory with large values and ranges: it serves, refuses or ends.")
    static int lowMemory(
            @Option(
                            names = "--heap",
                            paramLabel = "SIZE",
                            split = ",",
                            defaultValue = "32m,48m,64m",
                            description = "Heaps, of which each start draws one (default ${DEFAULT-VALUE}).")
                    List<String> heaps,
            @Option(
                            names = "--direct",
                            paramLabel = "SIZE",
                            defaultValue = "24m",
                            description = "Its buffers (default ${DEFAULT-VALUE}).")
                    String direct,
            @Option(
                            names = "--limit",
                            paramLabel = "MIB",
                            split = ",",
                            defaultValue = "0,320,400",
                            description =
                                    "Limits on all its memory, of which each start draws one, 0 for none (default ${DEFAULT-VALUE}).")
                    List<Integer> mibsMax,
            @Mixin Plan plan)
            throws Exception {
        return new Trial("Little memory", plan).runAlone(Tool.missing("prlimit"), _ -> {
            try (Volume volume = new PlainVolume()) {
                LongboatSubject subject = LongboatSubject.small(heaps, direct, mibsMax);
                return new CrashLab(
                                subject,
                                volume,
                                new MemoryPressure(),
                                plan,
                                client -> Workload.usual(client).large(4, 30, 24_000_000))
                        .run();
            }
        });
    }
}
