package dev.longboat.cli.verbs.leases;

import dev.longboat.cli.process.ChildProcess;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ExitStatus;
import dev.longboat.cli.process.ShutdownGuard;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.Watchdog;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.LongboatException;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.LockLostException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient lock`. Confined to the main thread.
@Command(
        name = "lock",
        description = {
            "Run a command while holding a lock that only one program at a time can have.",
            "The lock is a key with a lease, which this program renews until the command has ended. If the lock is",
            "lost before, the command is stopped, and the exit code is 5; otherwise it is the command's. The",
            "command finds the lock's revision in LONGBOAT_REVISION; each holder's is higher than the last one's."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient lock nightly -- ./backup.sh",
            "  lbclient lock nightly --no-wait -- ./backup.sh   (not if it is running elsewhere)"
        })
public final class LockVerb implements Verb {
    @Parameters(index = "0", paramLabel = "KEY", description = "The lock's name.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The command and its arguments, after --.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "How long the lock stays if this program dies without releasing it; default 10s.")
    private String ttl = "10s";

    @Option(names = "--no-wait", description = "If somebody else has the lock, do nothing, with exit code 5.")
    private boolean noWait;

    @Override
    public List<String> command() {
        return command;
    }

    @Override
    public ExitStatus run(Call call) throws IOException {
        byte[] key = call.bytes(name);
        Duration time = TimeoutConverter.time("--ttl", ttl);
        Duration timeout = noWait ? Duration.ZERO : ChronoUnit.FOREVER.getDuration();
        try (ShutdownGuard _ = new ShutdownGuard()) {
            Optional<FencedLock> lock = call.client().tryLock(key, timeout, time);
            if (lock.isEmpty()) {
                return call.fail(ExitCode.EXHAUSTED, "somebody else has the lock; the command was not run");
            }
            try {
                return runHolding(call, lock.get());
            } finally {
                release(call, lock.get());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return call.fail(ExitCode.UNAVAILABLE, "interrupted; nothing was changed");
        }
    }

    private ExitStatus runHolding(Call call, FencedLock lock) throws IOException {
        if (!lock.isHeld()) { // The answer may have come late.
            return call.fail(ExitCode.EXHAUSTED, "the lock was lost at once; the command was not run");
        }
        ChildProcess program = ChildProcess.start(
                call.here(), command, Map.of("LONGBOAT_REVISION", Long.toString(lock.token())), input(call));
        program.feed(_ -> {}); // Ends the pipe, if there is one.
        try (Watchdog _ = program.endWithThisProcess()) {
            var stopped = lock.lost().thenRun(program::end);
            ExitStatus ended = program.await();
            if (lock.lost().isDone()) {
                stopped.join();
                return call.fail(ExitCode.EXHAUSTED, "the lock was lost, and the command was stopped");
            }
            if (isLost(lock)) {
                return call.fail(ExitCode.EXHAUSTED, "the lock was lost before the command ended");
            }
            return ended;
        }
    }

    /// Asks the server, because a watch may lag. Returns false if the server does not say.
    private static boolean isLost(FencedLock lock) {
        try {
            lock.requireHeld();
            return false;
        } catch (LockLostException _) {
            return true;
        } catch (LongboatException _) {
            return false;
        }
    }

    /// The standard input of a shell that runs a script has the next lines, so it is not passed on.
    private static Redirect input(Call call) {
        return call.inShell() && !call.here().inIsTerminal() ? Redirect.PIPE : Redirect.INHERIT;
    }

    /// Releases the lock. If that fails, the exit code must still say how the command has ended.
    private static void release(Call call, FencedLock lock) {
        boolean _ = Thread.interrupted(); // An interrupted thread could not make the call.
        try {
            lock.close();
        } catch (LongboatException e) {
            call.say("the lock could not be released, and ends by itself: %s", String.valueOf(e.getMessage()));
        }
    }
}
