package dev.longboat.raft;

import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CrashMoment;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Brings the faults. Each seed has only some kinds of them, so that those come often. Confined to
/// the test's thread.
final class Nemesis {
    private final Simulation simulation;
    private final World world;
    private final Samples samples;
    private final List<Blow> blows = new ArrayList<>();
    private boolean hasRetired;

    /// The machines whose faults last in retirement.
    private List<Machine> minority = List.of();

    /// A kind of fault that does not end.
    private enum Lasting {
        ISOLATION,
        DEAFNESS,
        MUTENESS,
        BROKEN_LINK,
        FULL_DISK,
        CRASH_LOOP
    }

    /// A kind of fault.
    enum Blow {
        ISOLATION,
        PARTITION,
        ONE_WAY,
        BRIDGE,
        STORM,
        STOP,
        KILL,
        POWER_CUT,
        TORN_WRITE,
        BLACKOUT,
        PAUSE,
        FREEZE,
        CLOCK_JUMP,
        FULL_DISK,
        DISK_ERROR,
        WIPE
    }

    Nemesis(Simulation simulation, World world) {
        this.simulation = simulation;
        this.world = world;
        this.samples = world.samples();
        for (int left = 3 + samples.below(8); left > 0; left--) {
            blows.add(samples.oneOf(Blow.values()));
        }
    }

    /// Perhaps strikes a machine soon, because it is at a delicate point.
    void tempt(Machine machine) {
        if (samples.oneIn(4)) {
            world.after(samples.below(2 * simulation.network().delayMillisMax()), () -> strike(machine));
        }
    }

    void strike(Machine victim) {
        if (hasRetired) {
            return;
        }
        Blow blow = world.anyOf(blows);
        world.note("faults: " + blow, victim);
        List<Machine> all = simulation.machines();
        SimulatedNetwork network = simulation.network();
        switch (blow) {
            case ISOLATION -> {
                isolate(victim);
                if (samples.oneIn(3)) {
                    reportGone(victim); // No promise may depend on such a report being true.
                }
            }
            case PARTITION -> {
                List<Machine> side = List.of(victim, world.anyOf(all));
                separate(
                        side,
                        all.stream().filter(other -> !side.contains(other)).toList());
            }
            case ONE_WAY ->
                all.forEach(
                        samples.oneIn(2) ? other -> network.cut(victim, other) : other -> network.cut(other, victim));
            case BRIDGE -> {
                Machine bridge = world.anyOf(all);
                separate(
                        List.of(victim),
                        all.stream().filter(other -> !other.equals(bridge)).toList());
            }
            case STORM -> network.storm(samples.oneOf(4, 10, 30));
            case STOP -> restart(victim, Machine::stop);
            case KILL -> {
                restart(victim, Machine::kill);
                reportGone(victim);
            }
            case POWER_CUT -> restart(victim, Machine::cutPower);
            case TORN_WRITE -> victim.harm(disk -> tear(disk, samples.oneOf(2, 10, 60)));
            case BLACKOUT -> all.forEach(each -> restart(each, Machine::cutPower));
            case PAUSE -> victim.pause(samples.below(5000));
            case FREEZE -> {
                victim.freeze(1500 + samples.below(3000));
                world.after(victim.pauseMillis(), () -> simulation.callWithin(10, 100));
                isolate(victim);
            }
            case CLOCK_JUMP -> victim.jumpWall(samples.oneOf(-1, 1) * samples.oneOf(900L, 60_000L, 86_400_000L));
            case FULL_DISK -> {
                victim.harm(disk -> disk.capacityBytes(samples.below(300_000)));
                world.after(samples.below(3000), victim::mend);
            }
            case DISK_ERROR ->
                victim.harm(disk -> disk.plan(samples.oneOf(
                        Fault.nth(CallKind.WRITE, 1 + samples.below(5), new FaultEffect.InputOutput(samples.oneIn(2))),
                        Fault.nth(CallKind.SYNC, 1 + samples.below(3), new FaultEffect.LostSync()))));
            case WIPE -> simulation.operator().replaceDisk(victim);
        }
    }

    /// Lets the network tell the nodes that a process has ended.
    private void reportGone(Machine victim) {
        Set<NodeId> others = simulation.machines().stream()
                .filter(other -> !other.equals(victim))
                .map(Machine::id)
                .collect(Collectors.toSet());
        for (Machine machine : simulation.machines()) {
            if (!machine.equals(victim)) {
                world.after(
                        samples.below(100), () -> machine.node().ifPresent(node -> node.noteGone(victim.id(), others)));
            }
        }
    }

    private void separate(List<Machine> side, List<Machine> others) {
        for (Machine one : side) {
            for (Machine other : others) {
                simulation.network().cut(one, other);
                simulation.network().cut(other, one);
            }
        }
    }

    /// Has the power go off within one of the next calls.
    private void tear(SimDisk disk, int calls) {
        disk.crashAtCall(disk.calls() + 1 + samples.below(calls), samples.oneOf(CrashMoment.values()));
    }

    private void restart(Machine machine, Consumer<Machine> ending) {
        ending.accept(machine);
        if (samples.oneIn(8)) {
            machine.harm(disk -> tear(disk, 30));
        }
        world.after(samples.below(samples.oneOf(20, 1000, 6000)), machine::start);
    }

    /// Mends everything, and strikes no more.
    void retire() {
        retireBut(List.of());
    }

    /// Like [#retire], but these machines keep their broken links, and get a lasting fault.
    void retireBut(List<Machine> machines) {
        hasRetired = true;
        minority = machines;
        simulation.network().mendBut(minority);
        for (Machine machine : simulation.machines()) {
            machine.freeSpace();
            machine.mend();
            machine.disk().crashAtCall(Long.MAX_VALUE, CrashMoment.BEFORE);
            machine.start();
        }
        minority.forEach(this::afflict);
    }

    private void afflict(Machine victim) {
        Lasting fault = samples.oneOf(Lasting.values());
        world.note("lasting faults: " + fault, victim);
        List<Machine> all = simulation.machines();
        switch (fault) {
            case ISOLATION -> isolate(victim);
            case DEAFNESS -> all.forEach(other -> simulation.network().cut(other, victim));
            case MUTENESS -> all.forEach(other -> simulation.network().cut(victim, other));
            case BROKEN_LINK -> separate(List.of(victim), List.of(world.anyOf(all)));
            case FULL_DISK -> victim.keepFull(samples.below(100_000));
            case CRASH_LOOP -> crashAgainAndAgain(victim);
        }
    }

    private void crashAgainAndAgain(Machine victim) {
        if (minority.contains(victim)) {
            victim.kill();
            victim.start();
            world.after(500 + samples.below(5000), () -> crashAgainAndAgain(victim));
        }
    }

    /// Cuts a machine off, even in retirement.
    void isolate(Machine machine) {
        separate(List.of(machine), simulation.machines());
    }
}
