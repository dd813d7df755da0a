package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.repair.StoppedStore;
import dev.longboat.raft.internal.DamageReport;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Damages and removes the files of one machine at a time, until that has healed. It checks against
/// the disk that a node calls itself sound only when the damage that it knew of is gone (RA18).
/// Confined to the test's thread.
final class Rot {
    private final Simulation simulation;
    private final World world;
    private final Samples samples;

    /// The damaged files that each machine has reported.
    private final Map<Machine, Set<String>> reported = new HashMap<>();

    /// The machines that took their last snapshot while no other voter was sound.
    private final Set<Machine> withoutChoice = new HashSet<>();

    /// The machines whose files have ever been struck.
    private final Set<Machine> struck = new HashSet<>();

    private Optional<Machine> victim = Optional.empty();
    private boolean hasStruck;

    Rot(Simulation simulation, World world) {
        this.simulation = simulation;
        this.world = world;
        this.samples = world.samples();
    }

    /// Whether calls may meet damage.
    boolean hasStruck() {
        return hasStruck;
    }

    /// Whether damage is about, and any that this machine has must have come from another one.
    boolean hasStruckOnlyOthers(Machine machine) {
        return hasStruck && !struck.contains(machine);
    }

    /// The machine that has not healed yet.
    Optional<Machine> victim() {
        return victim;
    }

    /// Damages the last blocks in the journal of a leader, where its open entry lies. All earlier
    /// damage must have healed.
    void strikeEnd(Machine leader, int blocks) {
        AtRest disk = leader.disk().atRest();
        String file = disk.files().stream()
                .filter(name -> name.startsWith("store-") && name.endsWith(".seg"))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        begin(leader);
        world.note("open entries damaged", leader + " " + file);
        flipContent(disk, file, Math.max(0, disk.bytes(file).length - blocks * Disk.BLOCK_BYTES));
    }

    private void begin(Machine machine) {
        victim = Optional.of(machine);
        hasStruck = true;
        struck.add(machine);
    }

    /// Damages every segment of all members but one, which then has the last copy of many values.
    void strikeAllButOne() {
        Machine keeper = world.anyOf(simulation.members().toList());
        hasStruck = true;
        world.note("last copies", keeper);
        for (Machine machine :
                simulation.members().filter(other -> !other.equals(keeper)).toList()) {
            struck.add(machine);
            machine.stop(); // This empties its caches.
            machine.start();
            AtRest disk = machine.disk().atRest();
            for (String file : disk.files()) {
                for (int i = 0; i < 20 && file.endsWith(".seg"); i++) {
                    flipContent(disk, file, 0);
                }
            }
            var _ = machine.scrub();
        }
        simulation.callWithin(10, 1000);
        world.pass(1000);
        world.runUntil("all members have healed", () -> simulation.members().allMatch(Rot::saysSound));
    }

    /// Checks that no damage has spread, and lets no read meet any from now on. So every version
    /// must be there at every member (RA15).
    void retire() {
        if (hasStruck) {
            simulation
                    .members()
                    .forEach(member ->
                            world.require(member.scrub() && saysSound(member), () -> "damage has spread to " + member));
        }
        hasStruck = false;
    }

    /// Whether a copy may be missing, so that no other one must be given up.
    boolean isUnhealed() {
        return victim.isPresent();
    }

    /// Damages a file of this machine, or of the last one if that has not healed.
    void strike(Machine wanted) {
        if (victim.isPresent() && samples.oneIn(2)) {
            var _ = tryEnd();
        }
        Machine machine = victim.orElse(wanted);
        if (!simulation.operator().canSpareOne()
                || machine.disk().crashed()
                || !simulation.ledger().members().all().contains(machine.id())) {
            return;
        }
        AtRest disk = machine.disk().atRest();
        String kind = samples.oneOf(
                ".seg", ".seg", ".seg", ".seg", ".tbl", ".tbl", ".tbl", ".man", "/IDENTITY", "NODE", "DAMAGE");
        List<String> files =
                disk.files().stream().filter(name -> name.endsWith(kind)).toList();
        if (files.isEmpty()) {
            return;
        }
        String file = world.anyOf(files);
        begin(machine);
        if (samples.oneIn(5) && !kind.equals("DAMAGE")) { // Nobody could miss that one.

            world.note("files removed", machine + " " + file);
            disk.remove(file);
        } else {
            world.note("files damaged", machine + " " + file);
            flipContent(disk, file, 0);
        }
        if (samples.oneIn(3)) {
            machine.kill();
            world.after(samples.below(1000), machine::start);
        } else if (samples.oneIn(2)) {
            machine.scrub();
        }
    }

    /// Flips a bit that is no padding.
    private void flipContent(AtRest disk, String file, int from) {
        byte[] bytes = disk.bytes(file);
        int count = 0;
        for (int at = from; at < bytes.length; at++) {
            count += bytes[at] == 0 ? 0 : 1;
        }
        if (count > 0) {
            int at = from - 1;
            for (int left = samples.below(count); left >= 0; left -= bytes[at] == 0 ? 0 : 1) {
                at++;
            }
            disk.flipBit(file, (long) Byte.SIZE * at + samples.below(Byte.SIZE));
        }
    }

    /// Lets the victim search for damage, and returns whether it is rid of all.
    boolean tryEnd() {
        if (victim.isPresent()
                && victim.get().scrub()
                && simulation.members().allMatch(Rot::saysSound)
                && victim.get().hasItsVote()
                && !victim.get().disk().crashed()) {
            world.note("damage healed", victim.get());
            victim = Optional.empty();
        }
        return victim.isEmpty();
    }

    private static boolean saysSound(Machine machine) {
        return machine.node()
                .filter(node -> node.damage().state() == DamageReport.State.NONE && !node.isSetBack())
                .isPresent();
    }

    /// Checks a node after a step. One whose disk is full may be unable to store what it knows.
    void check(Machine machine, Node node) {
        if (!hasStruck()) {
            return;
        }
        Set<String> known = reported.computeIfAbsent(machine, _ -> new HashSet<>());
        DamageReport report = node.damage();
        if (machine.isHarmed()) {
            known.clear();
        } else if (report.state() != DamageReport.State.NONE) {
            known.addAll(report.files());
        } else if (!known.isEmpty()) {
            List<String> left = damagedAmong(known, machine);
            world.require(left.isEmpty(), () -> machine + " calls itself sound with " + left);
            known.clear();
        }
    }

    /// Forgets what a machine has reported of a store that it no longer has. One that had to copy
    /// the damage, and still has it, loses nothing by another copy.
    void exchanged(Machine machine, Optional<Machine> outvoted) {
        if (reported.getOrDefault(machine, Set.of()).isEmpty()) {
            withoutChoice.remove(machine);
        }
        reported.remove(machine);
        if (victim.isPresent() && outvoted.isPresent()) {
            Set<NodeId> sound = new HashSet<>(simulation.ledger().members().voters());
            List.of(machine, victim.get(), outvoted.get()).forEach(each -> sound.remove(each.id()));
            if (sound.isEmpty()) {
                withoutChoice.add(machine);
            }
        }
    }

    /// Whether a node has had to copy the victim's damaged table because the third voter differed,
    /// and now asks for an operator.
    boolean hasSpreadAsLastResort() {
        return withoutChoice.stream()
                .flatMap(machine -> machine.node().stream())
                .anyMatch(node -> node.damage().state() == DamageReport.State.NO_SOUND_STORE);
    }

    /// Reads these files of a machine's store from a copy of its disk.
    private static List<String> damagedAmong(Set<String> files, Machine machine) {
        SimDisk disk = machine.disk().crash(CrashChoice.keepAll());
        List<String> damaged = new ArrayList<>();
        try {
            StoppedStore store = new StoppedStore(new Subtree(disk, NodeLayout.storeOn(disk)));
            if (store.isDamaged("manifest")) {
                return damaged; // Without it, no file can be judged.
            }
            for (String file : files) {
                if (store.isDamaged(file)) {
                    damaged.add(file);
                }
            }
        } catch (IOException _) {
            // Nor can any without NODE.
        }
        return damaged;
    }
}
