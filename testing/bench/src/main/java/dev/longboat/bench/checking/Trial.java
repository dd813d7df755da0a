package dev.longboat.bench.checking;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/// One run of a fault test: the options that all of them have, and what it has found. Confined to
/// the main thread.
public final class Trial {
    /// The exit code of a command that cannot do its work on this machine.
    public static final int NOT_RUN = 77;

    /// After so many rounds, everything is checked and a new store begins.
    public static final int ROUNDS_PER_STORE = 50;

    @Option(names = "--rounds", paramLabel = "N", description = "Faults under load (default ${DEFAULT-VALUE}).")
    public int rounds = 100;

    @Option(names = "--minutes", paramLabel = "N", description = "Begin no round after this time (default: any time).")
    private int minutes = Integer.MAX_VALUE;

    @Option(names = "--clients", paramLabel = "N", description = "Clients of one server (default ${DEFAULT-VALUE}).")
    public int clients = 4;

    @Option(names = "--seed", paramLabel = "N", description = "Loads, options and moments (default: the time).")
    public long seed = System.currentTimeMillis();

    @Option(names = "--keep", description = "Keep the stores and the logs, even if nothing is wrong.")
    private boolean keep;

    public final Findings findings = new Findings();

    private String system = "Longboat";
    private final long startNanos = System.nanoTime();

    /// Makes all rounds of a fault test.
    public interface Rounds {
        void run() throws Exception;
    }

    /// Returns a new run with the same options, for another system.
    public Trial against(String peer) {
        Trial other = new Trial();
        other.system = peer;
        other.rounds = rounds;
        other.minutes = minutes;
        other.clients = clients;
        other.seed = seed;
        other.keep = keep;
        return other;
    }

    public boolean hasTime() {
        return TimeUnit.NANOSECONDS.toMinutes(System.nanoTime() - startNanos) < minutes;
    }

    /// Returns whether another round is due. A run ends with its first violation.
    public boolean goesOn() {
        return findings.rounds() < rounds && findings.isClean() && hasTime();
    }

    /// Keeps files for examination if there were violations, or if the options ask for that.
    public void keepIfWanted(Runnable keeping, Path place) {
        if (keep || !findings.isClean()) {
            keeping.run();
            System.err.println("The data and the logs stay in " + place);
        }
    }

    /// Makes the rounds, prints the findings, and returns the exit code.
    ///
    /// @param missing what the test needs and this machine lacks; empty when it has everything
    public int run(String title, Optional<String> missing, Rounds all) throws Exception {
        if (rounds < 0 || clients < 1) {
            throw new IllegalArgumentException("--rounds must not be negative, and --clients must be positive");
        }
        if (missing.isPresent()) {
            return notRun(title + ": " + missing.get());
        }
        System.out.println(title + ", seed " + seed);
        all.run();
        findings.print(system);
        if (!findings.isClean()) {
            return 1;
        }
        return findings.rounds() == 0 ? notRun("no fault was to strike") : 0;
    }

    /// Says why a command has not done its work, and returns the exit code for that.
    public static int notRun(String why) {
        System.out.println("Not run: " + why);
        return NOT_RUN;
    }
}
