package dev.longboat.raft;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A whole cluster in one thread, drawn from a seed: real nodes and stores on simulated machines.
/// In each episode the [Nemesis] strikes while many calls are under way. Some seeds then demand
/// [Liveness] beside lasting faults. At the end all faults cease, and the cluster must work again
/// (RA9), first without one of its machines. Confined to the test's thread.
final class Simulation {
    private static final int EPISODES = 8;

    /// In one seed of so many, the machines that are no founders are fronts.
    private static final int FRONTS_EVERY = 10;

    /// In one seed of so many, each episode is followed by [#restartMutedLeader()].
    private static final int MUTED_EVERY = 10;

    /// In one seed of so many, a member is started from an old snapshot. In another one it is
    /// cloned.
    private static final int COPIED_EVERY = 5;

    /// In one seed of so many, files are damaged and removed.
    private static final int DAMAGED_EVERY = 3;

    /// In two seeds of so many, comparisons find that a node differs.
    private static final int OUTVOTED_EVERY = 13;

    private static final int HELLO_MILLIS = 500;

    /// With this backlog, a node that lags by a few entries need not fetch a snapshot.
    private static final int AMPLE_BACKLOG_BYTES = 1 << 20;

    private final World world;
    private final Samples samples;
    private final List<Machine> machines = new ArrayList<>();
    private final Cluster cluster;
    private final NodeOptions options;
    private final Auditor auditor;
    private final StateAudit stateAudit;
    private final SimulatedNetwork network;
    private final Ledger ledger;
    private final Ages ages;
    private final Clients clients;
    private final Program program;
    private final PrefixRules prefixRules;
    private final Operator operator;
    private final Nemesis nemesis;
    private final Rot rot;
    private final boolean damagesFiles;
    private final List<Watcher> watchers;

    /// One call in so many is a reform.
    private final int reformOdds;

    private final boolean takesBackups;
    private final boolean keepsMinorityFaults;
    private final boolean dependsOnLaggard;
    private final boolean mutesLeaders;
    private final boolean outvotesNodes;
    private final boolean restoresMember;
    private final boolean clonesMember;

    private boolean hasReforms = true;
    private long ledTerm;

    /// Whether a new leader is met with calls at any node.
    private boolean hasRushes = true;

    Simulation(long seed) {
        world = new World(seed);
        samples = world.samples();
        int founders = samples.oneOf(1, 2, 3, 3, 3, 3, 3, 4, 5);
        for (int left = Math.max(3, founders + samples.below(2)); left > 0; left--) {
            machines.add(new Machine(this, world, machines.size() >= founders && seed % FRONTS_EVERY == 0));
        }
        machines.getLast().disk().likeWindows();
        cluster = new Cluster(
                new UUID(1, seed),
                machines.stream().limit(founders).map(Machine::id).toList());
        StoreOptions store = StoreOptions.tiny().toBuilder()
                .memoryBytes(1 << 20)
                .zeroAheadBytes(0)
                .memtableRowsMax(samples.oneOf(8, 24, 100, 100))
                .build();
        options = new NodeOptions(
                store, samples.oneOf(0, 8 << 10, 64 << 10, AMPLE_BACKLOG_BYTES), samples.oneOf(32 << 10, 1 << 20));
        takesBackups = seed % 19 >= 15;
        keepsMinorityFaults = seed % 11 >= 6;
        dependsOnLaggard = seed % 17 >= 10;
        mutesLeaders = seed % MUTED_EVERY == 7;
        outvotesNodes = seed % OUTVOTED_EVERY == 6 || seed % OUTVOTED_EVERY == 11;
        restoresMember = seed % COPIED_EVERY == 1;
        clonesMember = seed % COPIED_EVERY == 3;
        reformOdds = samples.oneOf(6, 15, 100);
        damagesFiles = Math.floorMod(seed, DAMAGED_EVERY) == 0;
        rot = new Rot(this, world);
        auditor = new Auditor(this, world);
        stateAudit = new StateAudit(world);
        network = new SimulatedNetwork(world, auditor, stateAudit);
        ledger = new Ledger(world, cluster, takesBackups ? 1 : 4);
        ages = new Ages(world, machines);
        clients = new Clients(world, ledger, rot, machines);
        program = new Program(world, ledger, clients);
        prefixRules = new PrefixRules(world, seed);
        operator = new Operator(this, world);
        nemesis = new Nemesis(this, world);
        watchers = List.of(new Watcher(world, ledger), new Watcher(world, ledger));
    }

    /// Runs the simulation of a seed.
    ///
    /// @throws AssertionError when a promise is broken
    static World.Story run(long seed) {
        WarningProbe.reportIfAsked();
        Simulation simulation = new Simulation(seed);
        try {
            simulation.live();
            return simulation.world.story();
        } finally {
            simulation.machines.forEach(Machine::kill);
        }
    }

    List<Machine> machines() {
        return machines;
    }

    Cluster cluster() {
        return cluster;
    }

    NodeOptions options() {
        return options;
    }

    SimulatedNetwork network() {
        return network;
    }

    Ledger ledger() {
        return ledger;
    }

    Rot rot() {
        return rot;
    }

    Operator operator() {
        return operator;
    }

    /// Notes that a node has gone on with a snapshot, or has discarded one.
    void exchanged(Machine machine, Node node) {
        rot.exchanged(machine, stateAudit.outvoted());
        if (!node.isSetBack()) {
            auditor.exchanged(node.id());
        }
        nemesis.tempt(machine);
    }

    /// Checks a node that has made a step.
    void stepped(Machine machine, Node node) {
        if (!machines.contains(machine)) {
            return; // It is a duplicate, and has no callers.
        }
        NodeStatus status = node.status();
        auditor.check(machine, status);
        stateAudit.stepped(machine, node);
        rot.check(machine, node);
        if (!node.damage().failsCalls()) { // Otherwise it is not ready, and may lack leases.
            ledger.check(machine, node);
        }
        ages.check(machine, node);
        if (status.term() > ledTerm && status.leader().equals(Optional.of(node.id()))) {
            ledTerm = status.term();
            world.note("leaders elected", machine);
            nemesis.tempt(machine);
            if (hasRushes && samples.oneIn(2)) {
                callWithin(6, 8 * network.delayMillisMax());
            }
        }
    }

    private void live() {
        machines.forEach(network::connect);
        machines.forEach(machine -> world.after(samples.below(200), machine::start));
        announceFeatures();
        world.pass(500);
        for (int i = 0; i < EPISODES; i++) {
            if (outvotesNodes && samples.oneIn(2)) {
                stateAudit.outvote(Optional.of(mostlyLeader()));
            }
            episode();
            if (mutesLeaders) {
                restartMutedLeader();
            }
        }
        if (!tryEndFaults()) {
            world.note("seeds that rightly wait for an operator", cluster);
            return;
        }

        clients.endRemoteWrites();
        if (operator.canSpareOne()) {
            hasReforms = false;
            nemesis.isolate(world.anyOf(machines));
            succeed("a majority takes a write", store -> store.delete("none"));
            network.mend();
        }
        converge();
    }

    private boolean tryEndFaults() {
        Liveness liveness = new Liveness(this, world, nemesis);
        if (keepsMinorityFaults && operator.canSpareOne()) {
            hasReforms = false;
            liveness.outlastMinority(Stream.of(rot.victim(), stateAudit.outvoted(), Optional.of(mostlyLeader()))
                    .flatMap(Optional::stream));
        }
        if (!tryHeal()) {
            return false;
        }
        if (!dependsOnLaggard) {
            return true;
        }
        hasReforms = false;
        world.pass(2 * MessageSender.PATIENCE_MILLIS); // Late letters and restarts may still come.
        for (int left = 8; left > 0 && !operator.canSpareOne(); left--) {
            succeed("the cluster takes a write", store -> store.put("last", "before a reform"));
            leader().node().ifPresent(operator::mendMembers);
            world.pass(2000);
        }
        succeed("the cluster takes a write", store -> store.delete("none"));
        awaitMembers();
        if (operator.canSpareOne()) {
            liveness.dependOnLaggard(leader());
        }
        return tryHeal();
    }

    /// Ends all faults, and waits until the damage has healed, also that of a power cut.
    ///
    /// @return false if too few voters know what they have confirmed, and one cannot be asked;
    ///     or if a damaged table was the last resort
    private boolean tryHeal() {
        nemesis.retire();
        stateAudit.outvote(Optional.empty());
        long end = world.millis() + 100_000;
        while (!rot.tryEnd() || members().anyMatch(member -> member.mayHaveLostAnEntry(machines))) {
            if (world.millis() > end) {
                List<NodeId> voters = ledger.members().voters();
                List<Machine> present =
                        members().filter(member -> voters.contains(member.id())).toList();
                boolean canAllBeAsked =
                        present.stream().filter(Machine::hasOwnStore).count() == voters.size();
                long sure = present.stream()
                        .filter(member -> !member.mayHaveLostAnEntry(machines))
                        .count();
                world.require(
                        (!canAllBeAsked && sure < ledger.members().majority()) || rot.hasSpreadAsLastResort(),
                        () -> "damage does not heal: "
                                + members()
                                        .flatMap(member -> member.node().stream())
                                        .map(Node::damage)
                                        .toList());
                world.pass(0);
                return false;
            }
            world.pass(2000);
        }
        return true;
    }

    /// Lets the running nodes announce their features to each other again and again, as hellos do.
    private void announceFeatures() {
        List<Node> running =
                machines.stream().flatMap(machine -> machine.node().stream()).toList();
        for (Node hearer : running) {
            running.forEach(speaker -> hearer.noteFeatures(speaker.id(), Features.SUPPORTED));
        }
        world.after(HELLO_MILLIS, this::announceFeatures);
    }

    private void episode() {
        if (samples.oneIn(2)) {
            network.mend();
        }
        int rushMillis = 6 * network.delayMillisMax();
        int calmMillis = samples.oneOf(300, 1000, 2500, 2500, 4000);
        long end = world.millis() + calmMillis;
        callWithin(10, rushMillis);
        callWithin(10, calmMillis);
        if (damagesFiles) {
            world.after(
                    samples.below(calmMillis), () -> rot.strike(samples.oneIn(2) ? leader() : world.anyOf(machines)));
        }
        world.after(
                samples.below(rushMillis), () -> nemesis.strike(samples.oneIn(2) ? leader() : world.anyOf(machines)));
        if (takesBackups) {
            Backups backups = new Backups(this, world);
            mostlyLeader().node().ifPresent(node -> program.attempt(() -> backups.takeAndRestore(node.store())));
        }
        while (world.millis() < end) {
            mostlyLeader().node().ifPresent(node -> program.attempt(() -> program.use(node.store())));
            prefixRules.use(program, machines);
            world.pass(1 + samples.below(calmMillis / 3));
        }
    }

    /// Lets a leader take a write of another node, and die before its messages have left. If it is
    /// elected again, it sends an entry of which nobody knows the slips.
    private void restartMutedLeader() {
        Machine leader = leader();
        Machine other = world.anyOf(machines);
        other.node().ifPresent(clients::write); // This opens a desk.
        world.pass(5L * network.delayMillisMax());
        machines.forEach(each -> network.cut(leader, each));
        other.node().ifPresent(clients::write);
        world.pass(2L * network.delayMillisMax());
        world.note("muted leaders restarted", leader);
        leader.kill();
        leader.start();
        network.mend();
        world.pass(2 * MessageSender.SILENCE_MILLIS);
    }

    /// Has some calls made soon.
    void callWithin(int count, int millis) {
        for (int i = 0; i < count; i++) {
            world.after(samples.below(millis), this::call);
        }
    }

    private void call() {
        if (hasReforms && samples.oneIn(reformOdds)) {
            leader().node().ifPresent(operator::reform);
            return;
        }
        switch (samples.below(10)) {
            case 0 -> world.anyOf(machines).look(world.anyOf(watchers)::follow);
            case 1, 2, 3, 4 -> world.anyOf(machines).node().ifPresent(clients::read);
            default -> mostlyLeader().node().ifPresent(clients::write);
        }
    }

    /// Returns one of the machines that believe they lead, or any if there is none.
    private Machine leader() {
        List<Machine> leaders = machines.stream().filter(Machine::leads).toList();
        return world.anyOf(leaders.isEmpty() ? machines : leaders);
    }

    private Machine mostlyLeader() {
        return samples.oneIn(3) ? world.anyOf(machines) : leader();
    }

    private void succeed(String awaited, Consumer<Store> calls) {
        long end = world.millis() + 60_000;
        while (leader().node()
                .filter(node -> program.attempt(() -> calls.accept(node.store())))
                .isEmpty()) {
            world.require(world.millis() < end, () -> "waited in vain until " + awaited);
            world.pass(200);
        }
    }

    private void converge() {
        hasReforms = false;
        succeed("the cluster takes a write", store -> store.put("last", ""));
        world.runUntil("all leases have ended", () -> ledger.leases().isEmpty());
        succeed("the cluster answers a read", clients::readWaiting);
        world.runUntil("all calls are answered", () -> clients.areAnswered() && operator.isAnswered());
        awaitMembers();
        rot.retire();
        if (damagesFiles && operator.canSpareOne()) {
            world.pass(2 * MessageSender.PATIENCE_MILLIS); // Late letters and restarts may still come.
            rot.strikeAllButOne();
            succeed("the cluster takes a write", store -> store.put("last", "after damage"));
            world.runUntil("all calls are answered", clients::areAnswered);
            awaitMembers();
        }
        if (operator.canSpareOne() && (restoresMember || clonesMember)) {
            world.pass(2 * MessageSender.PATIENCE_MILLIS); // Late letters and restarts may still come.
            copyDirectory();
        }
        if (operator.canSpareOne() && options.backlogBytes() == AMPLE_BACKLOG_BYTES) {
            stopLeaderInOrder();
            awaitMembers();
        }
        rot.retire();
        members().forEach(member -> {
            member.look(ledger::checkContents);
            member.look(new Watcher(world, ledger)::follow);
        });
        world.pass(0);
        clients.checkHistories();
        machines.forEach(Machine::shutDown);
    }

    /// These faults come only when the others have ceased, because a cluster that is also cut apart
    /// cannot notice them.
    private void copyDirectory() {
        if (restoresMember) {
            restore(world.anyOf(members().filter(member -> !member.leads()).toList()));
        } else {
            duplicate(world.anyOf(members().toList()));
        }
        succeed("the cluster takes a write", store -> store.put("last", "after a copy"));
        world.runUntil("all calls are answered", clients::areAnswered);
        awaitMembers();
    }

    /// Starts a member from a snapshot that lacks what it has confirmed since. Once it has been
    /// told so, the leader and the member itself may lose their power (RA13).
    private void restore(Machine victim) {
        SimDisk snapshot = victim.snapshot();
        succeed("the cluster takes a write", store -> store.put("last", "after a snapshot"));
        awaitMembers();
        world.pass(2 * MessageSender.HEARTBEAT_MILLIS);
        world.note("old snapshots restored", victim);
        auditor.restored(victim.id());
        victim.restore(snapshot, victim.id());
        victim.start();
        callWithin(10, 1000);
        world.runUntil(
                "the leader notices the old snapshot",
                () -> victim.node().filter(Node::isSetBack).isPresent());
        for (Machine machine : List.of(leader(), victim)) {
            if (samples.oneIn(2)) {
                machine.cutPower();
                world.after(samples.below(4000), machine::start);
            }
        }
        world.runUntil(
                "the member has copied the store anew",
                () -> victim.node().filter(node -> !node.isSetBack()).isPresent());
    }

    /// Runs a clone beside a member. Or moves the member, and then switches its old machine on
    /// again. The one that comes second must be turned away (RA14).
    private void duplicate(Machine original) {
        boolean isMove = samples.oneIn(2);
        Machine clone = new Machine(this, world, false);
        Twins twins = new Twins(
                world,
                original,
                clone,
                machines.stream().filter(other -> !other.equals(original)).toList());
        network.routeBy(Optional.of(twins));
        if (isMove) {
            original.stop();
            machines.set(machines.indexOf(original), clone);
        }
        clone.restore(original.snapshot(), original.id());
        clone.start();
        if (isMove) {
            network.connect(clone);
            world.runUntil("the move is known", () -> twins.allKnow(clone));
            succeed("the cluster takes a write", store -> store.put("last", "after a move"));
            original.start();
        }
        callWithin(20, 2000);
        world.runUntil("a duplicate is turned away", () -> !twins.turnedAway().isEmpty());
        world.require(
                twins.turnedAway().equals(List.of(isMove ? original : clone)), () -> "the incumbent was turned away");
        twins.end();
        network.routeBy(Optional.empty());
    }

    private void awaitMembers() {
        world.runUntil("all members have caught up", () -> members().allMatch(this::hasCaughtUp));
    }

    /// Lets the leader retire and stop, while the other members are called. It must hand over, and
    /// no call may fail (RA10).
    private void stopLeaderInOrder() {
        hasRushes = false;
        world.pass(MessageSender.PATIENCE_MILLIS); // Letters of the last storm may still be on their way.
        world.runUntil("late calls of the faults are answered", clients::areAnswered);
        Machine leader = leader();
        List<Machine> others =
                members().filter(member -> !member.equals(leader)).toList();
        int failures = clients.failures();
        for (int i = 0; i < 20; i++) {
            Consumer<Node> call = samples.oneIn(4) ? clients::read : clients::write;
            world.after(
                    samples.below(i < 14 ? 10 * network.delayMillisMax() : 1000),
                    () -> world.anyOf(others).node().ifPresent(call));
        }
        world.pass(samples.below(5 * network.delayMillisMax()));
        leader.node().map(Node::retire).ifPresent(leader::await);
        world.require(!leader.leads(), () -> "a leader has retired without handing over");
        leader.stop();
        world.pass(1000);
        world.runUntil("all calls are answered", clients::areAnswered);
        world.require(clients.failures() == failures, () -> "a planned stop has failed a call");
        world.note("planned stops", leader);
        leader.start();
        succeed("the cluster answers a read", clients::readWaiting);
    }

    Stream<Machine> members() {
        return machines.stream().filter(machine -> ledger.members().all().contains(machine.id()));
    }

    private boolean hasCaughtUp(Machine machine) {
        return machine.node()
                .filter(node -> node.status().appliedIndex() == ledger.index())
                .isPresent();
    }
}
