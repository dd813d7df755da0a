package dev.longboat.bench.crash;

import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.crash.BadDisk.Failure;
import dev.longboat.rig.Connection;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;

/// Makes the disk answer writes, reads or both with EIO, always or now and then. After a failed
/// sync the contents of a disk are unknown, so a server that writes must end by itself, with the
/// exit code for that. A server that only reads may continue, and must serve again as soon as the
/// disk does. Confined to the laboratory's thread.
public record FailingDisk(LoopDisk disk, BadDisk device) implements Fault {
    /// The exit codes for a store that failed while it ran, and for a data directory that cannot be
    /// used (docs/server.md).
    private static final Set<Integer> DISK_FAILED = Set.of(74, 73);

    private static final Duration WRITES_MAX = Duration.ofSeconds(20);
    private static final int READS_MILLIS_MAX = 1_500;
    private static final Duration END_MAX = Duration.ofSeconds(30);

    @Override
    public String strike(ServerProcess server, Random random, Findings findings)
            throws IOException, InterruptedException {
        Set<Failure> failures = switch (random.nextInt(4)) {
            case 0 -> EnumSet.of(Failure.READS);
            case 1 -> EnumSet.allOf(Failure.class);
            default -> EnumSet.of(Failure.WRITES);
        };
        device.fail(failures, disk.data());
        Duration most =
                failures.contains(Failure.WRITES) ? WRITES_MAX : Duration.ofMillis(random.nextInt(READS_MILLIS_MAX));
        boolean ended = ended(server.awaitEnd(most), findings);
        if (!ended) {
            device.recover();
            goOn(server, findings);
        }
        server.kill();
        disk.remount(); // If the device still fails, what it did not accept is lost.
        return failures + " failed" + (ended ? ", which ended it," : ", served on,");
    }

    /// Checks the exit code of a server, if it has one.
    ///
    /// @return whether the server has ended by itself
    private static boolean ended(OptionalInt end, Findings findings) {
        end.ifPresent(code -> {
            findings.count("servers that ended with " + code, 1);
            findings.tally()
                    .compared(DISK_FAILED.contains(code), () -> "a server on a failing disk ended with " + code);
        });
        return end.isPresent();
    }

    /// Checks a server whose disk works again. It must serve if it did not meet a failure, or only
    /// refused what it could not read. Otherwise it must end by itself.
    private static void goOn(ServerProcess server, Findings findings) throws InterruptedException {
        try (Connection connection = server.connect("", 1)) {
            server.awaitRead();
            connection.keys("");
            findings.count("servers that served on", 1);
        } catch (IOException | RuntimeException e) {
            boolean ended = ended(server.awaitEnd(END_MAX), findings);
            findings.tally().compared(ended, () -> "a server whose disk is well again neither serves nor ends: " + e);
        }
    }
}
