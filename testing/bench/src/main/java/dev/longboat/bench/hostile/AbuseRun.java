package dev.longboat.bench.hostile;

import dev.longboat.bench.hostile.actor.Actor;
import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.bench.hostile.honest.Complaints;
import dev.longboat.bench.hostile.honest.HonestActor;
import dev.longboat.bench.hostile.honest.Neighbour;
import dev.longboat.bench.hostile.honest.PairChecker;
import dev.longboat.bench.hostile.honest.ServiceClock;
import dev.longboat.bench.hostile.honest.ServiceLevel;
import dev.longboat.bench.hostile.honest.WatchChecker;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Carries out one [AbuseScenario] on a new server. Honest clients work there all the time,
/// together with more honest clients and with hostile ones in turn. Then all clients stop, and what
/// the server holds is checked. Confined to the laboratory's thread.
final class AbuseRun {
    /// The number of clients, and how long they work. Immutable.
    ///
    /// @param checkers how many honest clients are measured
    /// @param others how many hostile clients there are, and how many honest ones in their place
    /// @param slice how long the hostile or the other honest clients work at a time
    /// @param slices how many times each of the two groups works
    record Crowd(int checkers, int others, Duration slice, int slices) {}

    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration REST = Duration.ofSeconds(2);
    private static final int RESTS_MAX = 15;

    private final AbuseScenario scenario;
    private final Crowd crowd;
    private final Complaints complaints;
    private final List<PairChecker> checkers = new ArrayList<>();
    private final List<PairChecker> friends = new ArrayList<>();
    private final List<HonestActor> neighbours = new ArrayList<>();

    /// Whether a client waits for an answer that never comes. Nothing more can be learnt then.
    private boolean stuck;

    private volatile ServiceClock clock = new ServiceClock();

    AbuseRun(AbuseScenario scenario, Crowd crowd, Complaints complaints) {
        this.scenario = scenario;
        this.crowd = crowd;
        this.complaints = complaints;
    }

    /// Carries out the scenario, until it is complete or the server ends.
    ///
    /// @return how it went, for a reader
    String run(ServerSettings settings) throws IOException, InterruptedException {
        try (TargetServer server = TargetServer.start(settings)) {
            try (LongboatClient client = LongboatClient.connect(server.endpoint())) {
                scenario.abuseKind().setup().initialData().lay(client);
            }
            invite(server);
            String went = besiege(server);
            if (server.hasEnded()) {
                startAgain(settings, server);
            } else if (!stuck) {
                leave(server);
            }
            return went;
        } finally {
            all().forEach(Actor::close);
        }
    }

    private List<HonestActor> all() {
        return Stream.of(neighbours, checkers, friends)
                .<HonestActor>flatMap(List::stream)
                .toList();
    }

    private void invite(TargetServer server) {
        Random seeds = new Random(scenario.clientSeed());
        IntStream.range(0, crowd.checkers())
                .forEach(i -> checkers.add(checker(server, "keeper-" + i, seeds, () -> clock)));
        // The clients that take the place of the hostile ones are not measured.
        ServiceClock nobody = new ServiceClock();
        IntStream.range(0, crowd.others())
                .forEach(i -> friends.add(checker(server, "friend-" + i, seeds, () -> nobody)));
        for (Neighbour neighbour : scenario.neighbours()) {
            neighbours.add(neighbour.open(server, complaints));
        }
    }

    private PairChecker checker(TargetServer server, String name, Random seeds, Supplier<ServiceClock> timed) {
        return new PairChecker(server.endpoint(), WatchChecker.PREFIX + name, seeds.nextLong(), complaints, timed);
    }

    /// Lets the clients work until the scenario is complete or the server ends.
    ///
    /// @return how it went, for a reader
    String besiege(TargetServer server) throws IOException, InterruptedException {
        ServiceClock beside = new ServiceClock();
        ServiceClock besieged = new ServiceClock();
        try {
            besiege(server, beside, besieged);
        } catch (IOException e) {
            if (!server.hasEnded()) { // A server that has ended has no footprint.
                throw e;
            }
        }
        return "beside honest clients " + beside.service() + "; beside hostile ones " + besieged.service();
    }

    private void besiege(TargetServer server, ServiceClock beside, ServiceClock besieged)
            throws IOException, InterruptedException {
        act(server, friends, new ServiceClock(), WARM_UP);
        Footprint before = Footprint.of(server);
        for (int i = 0; i < crowd.slices() && !stuck && !server.hasEnded(); i++) {
            act(server, friends, beside, crowd.slice());
            List<Actor> hostile = hostile(server);
            act(server, hostile, new ServiceClock(), WARM_UP); // An attack takes a moment to build up.
            act(server, hostile, besieged, crowd.slice());
            AbuseSetup setup = scenario.abuseKind().setup();
            await(server, "a server gives back what is not needed, whoever hangs", before, setup.given());
            hostile.forEach(Actor::close);
        }
        if (!stuck && !server.hasEnded()) {
            judge(besieged.service(), beside.service());
            await(server, "what hostile clients took comes back", before, scenario.givenAfterwards());
        }
    }

    private void judge(ServiceLevel besieged, ServiceLevel beside) {
        complaints.expect(
                besieged.hasFewRefusals(),
                "hostile clients do not use up what honest ones need",
                () -> besieged.refusals() + " of " + besieged.calls() + " calls were refused, one with: "
                        + besieged.refusal());
        List<String> delays = besieged.delays(beside);
        complaints.expectInTime(
                delays.isEmpty(), "hostile clients do not slow honest ones down", () -> String.join("; ", delays));
    }

    private List<Actor> hostile(TargetServer server) {
        return IntStream.range(0, crowd.others())
                .mapToObj(i -> scenario.abuseKind().opener().open(server, i, scenario.intensity()))
                .toList();
    }

    private void act(TargetServer server, List<? extends Actor> others, ServiceClock timing, Duration time)
            throws InterruptedException {
        if (stuck) {
            return;
        }
        clock = timing;
        List<Actor> actors = new ArrayList<>(checkers);
        actors.addAll(neighbours);
        actors.addAll(others);
        stuck = !ActorGroup.act(actors, time, () -> !server.process().isAlive());
        complaints.expectInTime(!stuck, "every call ends", () -> "one was still under way 40 s after its time");
        timing.ran(time.toNanos());
    }

    /// Waits up to half a minute until the server has given these parts back.
    private void await(TargetServer server, String promise, Footprint before, Set<Footprint.Part> given)
            throws IOException, InterruptedException {
        List<String> faults = List.of();
        for (int i = 0; i < RESTS_MAX && !given.isEmpty() && !stuck && !server.hasEnded(); i++) {
            Thread.sleep(REST);
            long keyBytes = given.contains(Footprint.Part.DISK) ? hostileKeyBytes(server) : 0;
            faults = Footprint.of(server).faults(before, given, keyBytes);
            if (faults.isEmpty()) {
                return;
            }
        }
        List<String> left = faults;
        complaints.expect(left.isEmpty(), promise, () -> String.join("; ", left));
    }

    /// Returns 0 if the keys cannot be read just now, so that nothing is excused.
    private static long hostileKeyBytes(TargetServer server) {
        try (LongboatClient client = LongboatClient.connect(server.endpoint())) {
            return HostileKeys.bytes(client);
        } catch (LongboatException _) {
            return 0;
        }
    }

    private void leave(TargetServer server) {
        for (HonestActor actor : all()) {
            try {
                actor.verify();
            } catch (LongboatException e) {
                complaints.expectAnswer(false, "at rest everything can be read", e);
            }
        }
        try {
            server.process().stop();
        } catch (IOException e) {
            complaints.expectInTime(false, "a server stops in order", () -> String.valueOf(e.getMessage()));
        }
    }

    /// Reports that the server has ended, which is a fault. Even then everything that it
    /// acknowledged must be there, so this starts a new server and checks that.
    private void startAgain(ServerSettings settings, TargetServer ended) throws IOException, InterruptedException {
        OptionalInt code = ended.process().awaitEnd(Duration.ZERO);
        String words = ended.lastWords();
        complaints.expect(false, "the server lives", () -> "it ended with exit code " + code.orElse(-1) + ": " + words);
        try (TargetServer again = TargetServer.start(settings)) {
            Thread.sleep(REST);
            checkers.forEach(checker -> checker.verify(again.endpoint()));
        } catch (IOException | LongboatException e) {
            complaints.expect(false, "a server that ended starts again", () -> String.valueOf(e.getMessage()));
        }
    }
}
