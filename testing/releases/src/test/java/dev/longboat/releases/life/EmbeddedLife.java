package dev.longboat.releases.life;

import static dev.longboat.releases.life.EmbeddedProgram.ABSENT;
import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.SalvageLoss;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.releases.Build;
import dev.longboat.rig.Scratch;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The row of an embedded store's schedule. An [Event] happens to servers, so this class has its
/// counterpart for an application. Afterwards the store and a restored backup must both have the
/// right values and history, and the schedule must go on. Confined to one thread. Lifetime: kills
/// its programs when closed.
final class EmbeddedLife implements Closeable {
    static final String USE = "embedded schedule";

    private static final long QUOTA_BYTES = 8 << 20;

    private final Path directory;
    private final Path backups;
    private final Cell cell;
    private final List<EmbeddedInstance> instances = new ArrayList<>();

    /// The right answer to each read.
    private final Map<String, String> expected = new LinkedHashMap<>();

    private int names;
    private Path data;

    private EmbeddedLife(Path directory, Cell cell) {
        this.directory = directory;
        this.backups = directory.resolve("backups");
        this.cell = cell;
        this.data = directory.resolve("data");
    }

    /// Says why an embedded store with a schedule cannot have an event.
    static Optional<Reason> excludes(Event event) {
        return switch (event) {
            case NewLeader _, NodeRecovery _, OldOptions _ -> Optional.of(Reason.NO_SCHEDULE_IN_AN_EMBEDDED_CLUSTER);
            case SwitchFromEtcd _, CopyOutage _ -> Optional.of(Reason.NO_IMPORT_WITHOUT_A_SERVER);
            default -> Optional.empty();
        };
    }

    /// Takes a new store through an event.
    ///
    /// @throws AssertionError if the cell is wrong
    static Cell play(Event event) throws IOException {
        try (Scratch scratch = new Scratch();
                EmbeddedLife life = new EmbeddedLife(scratch.directory(), new Cell(USE, event.name()))) {
            try {
                life.live(event);
            } catch (Exception | AssertionError failure) {
                scratch.keep();
                throw new AssertionError("the logs are in " + scratch.directory() + ": " + failure, failure);
            }
            return life.cell;
        }
    }

    private void live(Event event) throws Exception {
        Backups.init(backups);
        start(
                event instanceof Upgrade ? Build.lastRelease() : TrainedBuild.BUILD,
                event instanceof FullStore ? QUOTA_BYTES : 0);
        work();
        long backedUp = awaitBackup();
        switch (event) {
            case Restart restart -> restart(restart.isKill());
            case Restore _ -> loseTheDisk(backedUp);
            case FoundFrom _ -> updateRolling();
            case Salvage salvage -> salvage(salvage.loses());
            case RepairFromBackups _ -> repair();
            case TrimAndVacuum _ -> trim();
            case FullStore _ -> fill();
            case Upgrade _ -> upgrade();
            default -> throw new AssertionError("an embedded store has no counterpart of " + event.name());
        }
        work();
        for (Map.Entry<String, String> read : expected.entrySet()) {
            assertThat(program().ask(read.getKey())).as(read.getKey()).isEqualTo(read.getValue());
        }
        awaitBackup();
        eventually(() -> assertThat(program().ask("failure")).isEqualTo("none"));
        work();
        program().stop();
        checkBackup();
    }

    private void restart(boolean isKill) throws Exception {
        work();
        if (isKill) {
            program().close();
        } else {
            program().ask("at-stop put last-job done");
            expected.put("get last-job", "done");
            program().stop();
            checkBackup();
        }
        start();
    }

    private void loseTheDisk(long backedUp) throws Exception {
        Set<String> saved = Set.copyOf(expected.keySet());
        work();
        program().close();
        Backups.dropAfter(backups.toString(), backedUp);
        expected.replaceAll(
                (read, value) -> saved.contains(read) ? value : isOfThePast(read) ? "RevisionException" : ABSENT);
        cell.refused(Reason.AFTER_THE_BACKUP);
        data = newDirectory();
        start();
    }

    /// The new instance waits for the old one, which goes on writing until it is stopped.
    private void updateRolling() throws Exception {
        EmbeddedInstance old = program();
        data = newDirectory();
        start();
        eventually(() -> assertThat(Path.of(data + ".log")).content().contains("the restore waits"));
        assertThat(old.ask("put late yes")).containsOnlyDigits();
        expected.put("get late", "yes");
        old.stop();
    }

    /// The salvage is given no backups, so it loses the damaged values.
    private void salvage(boolean loses) throws Exception {
        program().stop();
        Path damaged = data;
        BadDisk.damageManifest(damaged);
        if (loses) {
            BadDisk.damageValues(damaged, BadDisk.FRAGILE);
        }
        data = newDirectory();
        List<SalvageLoss> losses = new ArrayList<>();
        StoreRecovery.salvage(damaged, data, _ -> {}, losses::add);
        if (loses) {
            assertThat(losses)
                    .anyMatch(it -> it.kind() == SalvageLoss.Kind.LOST
                            && it.description().contains("long/0"));
            expected.put("get long/0", ABSENT);
            cell.refused(Reason.NAMED_LOSS);
        } else {
            assertThat(losses).isEmpty();
        }
        start();
    }

    private void repair() throws Exception {
        program().stop();
        BadDisk.damageValues(data, BadDisk.FRAGILE);
        start();
        program().ask("scrub");
        eventually(() -> assertThat(program().ask("get long/0")).isEqualTo(expected.get("get long/0")));
    }

    private void trim() throws Exception {
        program().ask("trim");
        expected.replaceAll((read, value) -> isOfThePast(read) ? "RevisionException" : value);
        cell.refused(Reason.BELOW_THE_HORIZON);
    }

    /// The full store stops, and starts again without a quota.
    private void fill() throws Exception {
        String large = "f".repeat(900_000);
        eventually(() -> {
            String key = "filler/" + names++;
            String answer = program().ask("put " + key + " " + large);
            expected.put("get " + key, answer.endsWith("Exception") ? ABSENT : large);
            assertThat(answer).isEqualTo("ResourceExhaustedException");
        });
        program().stop();
        checkBackup();
        start();
    }

    private void upgrade() throws Exception {
        program().stop();
        start();
    }

    private void work() throws Exception {
        int round = names++;
        long first = Long.parseLong(program().ask("put key/" + round + " first"));
        expected.put("get key/" + round + " " + first, "first");
        put("key/" + round, "second");
        put("long/" + round, BadDisk.fragile("long"));
    }

    private void put(String key, String value) throws Exception {
        assertThat(program().ask("put " + key + " " + value)).containsOnlyDigits();
        expected.put("get " + key, value);
    }

    private static boolean isOfThePast(String read) {
        return Output.words(read).size() > 2;
    }

    private long awaitBackup() throws Exception {
        long revision = Long.parseLong(program().ask("revision"));
        eventually(() -> assertThat(program().ask("backed-up")).isEqualTo("true"));
        return Backups.await(backups.toString(), revision);
    }

    /// Restores the backups by hand.
    private void checkBackup() {
        Path restored = newDirectory();
        ScheduledBackups.restore(BackupPlan.to(backups), restored);
        try (Store store = Store.open(restored, EmbeddedProgram.options().build())) {
            expected.forEach((read, value) -> assertThat(EmbeddedProgram.answer(store, read))
                    .as("%s in the restored backup", read)
                    .isEqualTo(value));
        }
    }

    private void start() throws IOException {
        start(TrainedBuild.BUILD, 0);
    }

    private void start(Build build, long quotaBytes) throws IOException {
        instances.add(new EmbeddedInstance(build, data, backups, quotaBytes));
    }

    private EmbeddedInstance program() {
        return instances.getLast();
    }

    private Path newDirectory() {
        return directory.resolve("data-" + names++);
    }

    @Override
    public void close() {
        instances.forEach(EmbeddedInstance::close);
    }
}
