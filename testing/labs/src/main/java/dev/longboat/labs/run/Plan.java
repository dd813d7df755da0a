package dev.longboat.labs.run;

import dev.longboat.rig.Peer;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/// The options that all laboratories have: how long they run, and how hard they test. Confined to
/// the main thread.
public final class Plan {
    @Option(names = "--rounds", paramLabel = "N", description = "Faults under load (default ${DEFAULT-VALUE}).")
    public int rounds = 100;

    @Option(names = "--minutes", paramLabel = "N", description = "Begin no round after this time (default: any time).")
    private int minutes = (int) Duration.ofDays(365).toMinutes();

    @Option(names = "--clients", paramLabel = "N", description = "Clients at once (default ${DEFAULT-VALUE}).")
    public int clients = 4;

    @Option(
            names = "--writes",
            paramLabel = "N",
            description = "Acknowledged writes before a fault, on average (default ${DEFAULT-VALUE}).")
    public int writes = 1_400;

    @Option(
            names = "--rounds-per-store",
            paramLabel = "N",
            description = "Rounds until the next store begins (default ${DEFAULT-VALUE}).")
    public int roundsPerStore = 50;

    @Option(names = "--seed", paramLabel = "N", description = "Loads, options and moments (default: the time).")
    public long seed = System.currentTimeMillis();

    @Option(
            names = "--against",
            paramLabel = "PEER",
            split = ",",
            description = "Do the same to these as well: redis, etcd.")
    private List<Peer> peers = List.of();

    @Option(names = "--peer-rounds", paramLabel = "N", description = "How often to them (default ${DEFAULT-VALUE}).")
    private int peerRounds = 50;

    /// Returns the other servers to test.
    List<Subject> peers() {
        return peers.stream().<Subject>map(Subject.Other::new).toList();
    }

    /// Whether the subject of these findings has time for another round.
    public boolean hasTimeFor(Findings findings) {
        return findings.elapsed().toMinutes() < minutes;
    }

    /// Returns how many rounds a subject gets.
    public int rounds(Subject subject) {
        return subject instanceof LongboatSubject ? rounds : peerRounds;
    }
}
