package dev.longboat.raft;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Demands progress while the faults of a minority last (RA9). The other voters are the *core*.
/// Confined to the test's thread.
record Liveness(Simulation simulation, World world, Nemesis nemesis) {
    private static final long ANSWER_MILLIS_MAX = 15_000;

    /// For how long clients call after a mishap: until a stall has begun.
    private static final int CALLS_MILLIS = 10_000;

    /// What befalls a core whose follower has been left behind.
    private enum Mishap {
        FULL_FOLLOWER,
        DAMAGED_OPEN_ENTRY,
        DAMAGED_OPEN_VALUE,
        DAMAGED_SNAPSHOT
    }

    /// Ends the faults of the episodes only in the core, and gives the minority lasting ones.
    ///
    /// @param suspects the machines that are first put into the minority
    void outlastMinority(Stream<Machine> suspects) {
        List<Machine> core = voters();
        List<Machine> minority = Stream.concat(suspects, core.stream())
                .filter(core::contains)
                .distinct()
                .limit((core.size() - 1) / 2)
                .toList();
        core.removeAll(minority);
        nemesis.retireBut(minority);
        world.pass(2 * MessageSender.PATIENCE_MILLIS); // Pauses end, and late letters come.
        simulation.callWithin(10, 5000);
        demandService(core);
    }

    /// Leaves a follower of a sound cluster behind, and makes the next write depend on it.
    void dependOnLaggard(Machine leader) {
        List<Machine> core = voters();
        core.remove(leader);
        Machine laggard = core.remove(world.samples().below(core.size()));
        List<Machine> minority = List.copyOf(core.subList(0, (core.size() + 1) / 2));
        core.removeAll(minority);
        core.addAll(List.of(leader, laggard));
        nemesis.isolate(laggard);
        simulation.callWithin(20, 5000);
        world.pass(MessageSender.PATIENCE_MILLIS + 1000);

        Mishap mishap = world.samples().oneOf(Mishap.values());
        world.note("mishaps: " + mishap, laggard);
        minority.forEach(nemesis::isolate);
        CompletableFuture<?> write = put(leader, mishap == Mishap.DAMAGED_OPEN_VALUE ? 9000 : 700);
        world.pass(world.samples().oneOf(10, 300));
        switch (mishap) {
            case FULL_FOLLOWER -> laggard.keepFull(world.samples().oneOf(4 << 10, 40 << 10, 70 << 10));
            case DAMAGED_OPEN_ENTRY -> simulation.rot().strikeEnd(leader, 2);
            case DAMAGED_OPEN_VALUE -> simulation.rot().strikeEnd(leader, 6);
            case DAMAGED_SNAPSHOT ->
                world.after(world.samples().below(800), () -> simulation.rot().strike(leader));
        }
        simulation.network().mend();
        minority.forEach(nemesis::isolate);
        simulation.callWithin(30, CALLS_MILLIS);
        long end = world.millis() + CALLS_MILLIS;
        boolean isServed = isServedInTime(write, core);
        if (mishap == Mishap.DAMAGED_OPEN_ENTRY || mishap == Mishap.DAMAGED_SNAPSHOT) {
            demandService(core);
        } else if (!isServed && write.exceptionNow().toString().contains("no majority takes")) {
            world.note("writes stalled", leader);
            world.pass(world.samples().below(8000));
            world.require(
                    isServedInTime(read(leader), core) || laggard.hasFailedLately(),
                    () -> "a leader that nobody can replace serves no reads");
        }
        world.pass(Math.max(0, end - world.millis())); // Nothing of this scene may reach into the next.
    }

    private List<Machine> voters() {
        List<NodeId> ids = simulation.ledger().members().voters();
        return simulation
                .members()
                .filter(member -> ids.contains(member.id()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /// The core must take a write and answer a read, unless it has faults of its own. Each node is
    /// tried, as clients do, because some may not reach a leader in the minority.
    private void demandService(List<Machine> core) {
        long end = world.millis() + 60_000;
        while (core.stream()
                .noneMatch(each -> isServedInTime(put(each, 8), core) && isServedInTime(read(each), core))) {
            if (world.millis() > end) {
                world.require(
                        !simulation.operator().canSpareOne() || isExcused(core),
                        () -> "the majority " + core + " does not serve");
                world.note("majorities with faults of their own", core);
                return;
            }
            core.forEach(this::handOverIfFull);
            world.pass(1000);
        }
        world.note("majorities that serve beside faults", core);
    }

    /// Whether the core has an unsound store, a broken large value that is not committed, or no
    /// leader and a node without a vote. These are the causes in cluster.md.
    private static boolean isExcused(List<Machine> core) {
        boolean hasLeader = core.stream().anyMatch(Machine::leads);
        return core.stream()
                .flatMap(machine -> machine.node().stream())
                .anyMatch(node ->
                        node.repairState().isUnsound() || !node.hasWholeLog() || (node.isSetBack() && !hasLeader));
    }

    /// Does what the owner of a node does.
    private void handOverIfFull(Machine successor) {
        simulation
                .members()
                .flatMap(member -> member.node().stream())
                .filter(node -> node.status().room() != NodeStatus.Room.ENOUGH)
                .forEach(node -> {
                    var _ = node.reform(new Reform.HandOver(successor.id()));
                });
    }

    private static CompletableFuture<?> put(Machine machine, int bytes) {
        Transaction put = Transaction.of(new Operation.Put(Key.of("probe"), NewValue.of(Values.of("1x" + bytes))));
        return call(machine, node -> node.store().commitAsync(put));
    }

    private static CompletableFuture<?> read(Machine machine) {
        return call(machine, Node::barrier);
    }

    private static CompletableFuture<?> call(Machine machine, Function<Node, CompletableFuture<?>> call) {
        return machine.node().map(call).orElseGet(() -> CompletableFuture.failedFuture(NotLeadingException.before()));
    }

    /// Requires an answer soon after the core has last applied or fetched something, and returns
    /// whether it is a success. No transfer here rightly takes a minute.
    private boolean isServedInTime(CompletableFuture<?> call, List<Machine> core) {
        long movedMillis = world.millis();
        long appliedMax = 0;
        long copiedBefore = 0;
        long end = world.millis() + 60_000;
        while (!call.isDone()) {
            long applied = sum(core, NodeStatus::appliedIndex);
            long copied = sum(core, NodeStatus::copiedBytes);
            if (applied > appliedMax || (copied > copiedBefore && world.millis() < end)) {
                movedMillis = world.millis();
            }
            appliedMax = Math.max(appliedMax, applied);
            copiedBefore = copied;
            world.require(world.millis() - movedMillis <= ANSWER_MILLIS_MAX, () -> "a call has no answer in time");
            world.pass(50);
        }
        return !call.isCompletedExceptionally();
    }

    private static long sum(List<Machine> machines, ToLongFunction<NodeStatus> number) {
        return machines.stream()
                .flatMap(machine -> machine.node().stream())
                .map(Node::status)
                .mapToLong(number)
                .sum();
    }
}
