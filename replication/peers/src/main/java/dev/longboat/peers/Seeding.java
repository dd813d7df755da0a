package dev.longboat.peers;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.StoreException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.LockedException;
import dev.longboat.engine.Recovered;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.raft.ClusterSeed;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Copies the [SeedSource] of a node, if it has one, just before that node founds a cluster. A seed
/// counts only in the run that has made it, so a crash before the founding is simply run again.
/// Confined to the thread that runs the [MemberTasks].
final class Seeding {
    private static final System.Logger LOGGER = System.getLogger(Seeding.class.getName());
    private static final long RETRY_MILLIS = 2000;

    private final Optional<SeedSource> source;
    private final StorePorts ports;
    private final MemberContext context;

    /// How far the seed reaches; empty until it is made.
    private OptionalLong madeRevision = OptionalLong.empty();

    private boolean beginsEmpty;

    Seeding(MemberContext context, Optional<SeedSource> source) {
        MemberDirectory directory = context.directory();
        this.source = source;
        this.ports = new StorePorts(directory.disk(), directory.clock(), directory.randomness(), false);
        this.context = context;
    }

    /// Whether the operator has named a source.
    static boolean isGiven(Optional<SeedSource> source) {
        return source.filter(it -> !(it instanceof FoundingRule rule) || rule.hasSource())
                .isPresent();
    }

    /// Whether there is a source that is wanted, and has not been copied yet.
    boolean isPending() {
        return isGiven(source) && !beginsEmpty && madeRevision.isEmpty();
    }

    /// Whether a new cluster would begin with less than another node has had.
    boolean isBehind(PeerHello other) {
        return madeRevision.orElse(0) < other.state().getRevision();
    }

    private Optional<String> objectionOfRule(Entrance.Listed founder) {
        if (source.orElse(null) instanceof FoundingRule rule) {
            CompletableFuture<FoundingRule.Decision> asked =
                    CompletableFuture.supplyAsync(() -> rule.decide(madeRevision), context.driver());
            String asking =
                    founder.name() + " does not bootstrap a cluster until it can tell whether there are backups.";
            for (int waits = 0;
                    asked.thenApply(_ -> false)
                            .completeOnTimeout(true, RETRY_MILLIS, TimeUnit.MILLISECONDS)
                            .join();
                    waits++) {
                if (waits == 0 || context.driver().isClosed()) {
                    note(asking);
                }
            }
            beginsEmpty = asked.join() instanceof FoundingRule.Empty;
            if (asked.join() instanceof FoundingRule.Wait wait) {
                return Optional.of(
                        pause(founder.name() + " does not bootstrap a cluster, because " + wait.reason() + "."));
            }
        }
        return Optional.empty();
    }

    /// Says why the founder waits: because of its [FoundingRule], or because only other nodes have
    /// a source. Their data is wanted, and an empty cluster would look as if it were lost.
    Optional<String> objection(Entrance.Listed founder, List<PeerHello> answering) {
        List<String> others = answering.stream()
                .filter(PeerHello::hasSeedSource)
                .map(PeerHello::name)
                .sorted()
                .toList();
        if (isGiven(source) || others.isEmpty()) {
            return objectionOfRule(founder);
        }
        return Optional.of(founder.name() + " does not bootstrap an empty cluster, because "
                + Phrases.listed(others, "has", "have")
                + " --found-from. Only the first node of the list uses that option: give it to " + founder.name()
                + ", or to no node.");
    }

    /// Makes the seed, unless a node could not join with it.
    ///
    /// @param answering the other nodes of the plan, which have no cluster
    /// @return what the node waits for now, in a sentence
    /// @throws EntranceException when the source cannot be used, and waiting will not help
    /// @throws CancellationException when the member is closed meanwhile
    String make(Entrance.Listed founder, List<PeerHello> answering) throws EntranceException {
        String from = source.orElseThrow().name();
        if (answering.size() < founder.plan().places().size() - 1) {
            throw refusal(
                    "with TLS, the other nodes of the list can answer that they are empty only if all have the"
                            + " same --cluster-secret-file. Or list this node alone, and add the others with lbclient cluster add");
        }
        try {
            Recovered seed = copy(founder.name() + " copies " + from + " to bootstrap the cluster");
            report(seed);
            madeRevision = OptionalLong.of(seed.lastRevision());
        } catch (LockedException e) {
            throw refusal("stop its server first, or name a backup of it: " + e.getMessage());
        } catch (IOException | StoreException e) {
            String reason = FileErrors.describe(e);
            if (!source.orElseThrow().isTemporary(e)) {
                throw refusal(reason);
            }
            return pause(founder.name() + " waits for " + from + ": " + reason + ".");
        }

        return founder.name() + " has copied " + from + ".";
    }

    private Recovered copy(String activity) throws IOException {
        note(activity + ".");
        try (SeedSource from = source.orElseThrow()) {
            Consumer<String> progress = line -> note(activity + ": " + line + ".");
            Disk disk = from.open(progress);
            try {
                return ClusterSeed.make(disk, ports, progress);
            } catch (DamagedFileException e) {
                throw explained(from, new CorruptionException(FileErrors.describe(e), e));
            } catch (CorruptionException e) {
                throw explained(from, e);
            }
        }
    }

    private static StoreException explained(SeedSource from, StoreException damage) {
        return from instanceof FoundingRule rule ? rule.explain(damage) : damage;
    }

    /// Lets some time pass before the next attempt, and returns the sentence that says why.
    private String pause(String sentence) {
        context.health().waits(sentence);
        var _ = context.driver().pause(RETRY_MILLIS);
        return sentence;
    }

    private void note(String sentence) {
        if (context.driver().isClosed()) {
            throw new CancellationException("the node stops");
        }
        context.health().waits(sentence);
        LOGGER.log(System.Logger.Level.INFO, sentence);
    }

    private static void report(Recovered seed) {
        seed.damage()
                .forEach(finding -> LOGGER.log(
                        System.Logger.Level.WARNING,
                        "all nodes inherit damage in " + finding.file() + ": " + finding.problem()
                                + (finding.keys().isEmpty() ? "" : "; keys: " + finding.keys())));
        LOGGER.log(
                System.Logger.Level.INFO,
                "the copy reaches revision " + seed.lastRevision() + ", and goes on at revision " + seed.revision());
    }

    private EntranceException refusal(String reason) {
        return new EntranceException(
                "no cluster is bootstrapped from " + source.orElseThrow().name() + ": " + reason);
    }

    /// Returns the nodes that found the cluster together with this one: none if it has a seed. A
    /// sole founder without a source must not keep the seed of an earlier run.
    List<Contact> cofounders(List<Contact> others) throws IOException {
        if (madeRevision.isEmpty() && others.isEmpty()) {
            ClusterSeed.discard(ports);
        }
        return madeRevision.isPresent() ? List.of() : others;
    }
}
