package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.ClusterCalls.HealthCondition;
import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/// Takes some uses that share a store through events. After each, `health` must agree with the
/// data, every use checks all that it has written, and then works on. Confined to one thread.
final class Life implements Event.Workload {
    /// The row for what fails outside a use: an event's own commands, and `health`.
    static final String OPERATOR = "the operator";

    /// What follows from damage, as long as it lasts.
    private static final Set<String> WITH_DAMAGE = Set.of("damage", "backup_damaged", "backup_old");

    private record Written(Use use, Round round, Use.Check check) {}

    private interface Step {
        void run(Cell cell) throws Exception;
    }

    private final Deployment store;
    private final List<Use> uses;
    private final List<Written> written = new ArrayList<>();
    private final List<Cell> cells = new ArrayList<>();
    private String event = "the first start";
    private int rounds;
    private int passesLeft;

    private Life(Deployment store, List<Use> uses) {
        this.store = store;
        this.uses = uses;
    }

    /// Plays up to `length` events, each time the first of `candidates` that is left and fits.
    /// `-Dlongboat.keep=true` keeps the directory of a life that has passed.
    ///
    /// @throws AssertionError with all wrong cells of the first event that has any
    static List<Cell> play(List<Use> uses, List<Event> candidates, int length, Random random) throws IOException {
        try (Scratch scratch = new Scratch();
                Deployment store = new Deployment(scratch.directory(), TrainedBuild.BUILD, random)) {
            Life life = new Life(store, uses);
            life.step(OPERATOR, _ -> life.live(new ArrayList<>(candidates), length));
            if (life.hasFailed() || Boolean.getBoolean("longboat.keep")) {
                scratch.keep();
            }
            if (life.hasFailed()) {
                throw life.failure();
            }
            return life.cells;
        }
    }

    private void live(List<Event> candidates, int length) throws Exception {
        passesLeft = length;
        for (Event candidate : candidates) {
            candidate.prepare(store);
        }
        for (Use use : uses) {
            use.prepare(store);
        }
        store.start();
        for (Use use : uses) {
            use.begin(store);
        }
        work();
        checkHealth();
        for (; passesLeft > 0 && !hasFailed(); passesLeft--) {
            Event next =
                    candidates.stream().filter(it -> it.fits(store)).findFirst().orElseThrow();
            candidates.remove(next);
            pass(next);
        }
    }

    private void pass(Event next) throws Exception {
        event = next.name();
        store.note("EVENT " + event);
        step(OPERATOR, _ -> next.happen(store, this));
        if (hasFailed()) {
            return;
        }
        step(OPERATOR, _ -> checkHealth());
        checkFrom(0);
        int checked = written.size();
        if (!hasFailed()) {
            work(passesLeft == 1 ? 1 : passesLeft - 1);
            if (passesLeft == 1) {
                checkFrom(checked);
            }
            step(OPERATOR, _ -> checkHealth());
        }
    }

    private void checkFrom(int first) {
        for (Written it : written.subList(first, written.size())) {
            step(it.use().name(), cell -> it.check().run(cell, it.round().passes() - passesLeft));
        }
    }

    /// It comes before the checks, whose reads would find damage anew.
    private void checkHealth() {
        boolean hasDamage = uses.stream().anyMatch(use -> use.hasDamage(store));
        eventually(() -> {
            List<HealthCondition> conditions = store.health();
            if (hasDamage) {
                assertThat(conditions)
                        .as("health of a damaged store")
                        .anyMatch(it -> it.name().equals("damage"))
                        .allMatch(it -> WITH_DAMAGE.contains(it.name()));
            } else {
                assertThat(conditions).as("health of a sound store").isEmpty();
            }
            store.attempt("health").exitedWith(hasDamage ? 12 : 0);
        });
    }

    @Override
    public Round work() {
        return work(passesLeft);
    }

    private Round work(int passes) {
        Round round = new Round(rounds++, passes);
        uses.forEach(use -> step(use.name(), _ -> written.add(new Written(use, round, use.work(store, round)))));
        return round;
    }

    @Override
    public void workElsewhere() {
        Round round = new Round(rounds++, passesLeft);
        uses.forEach(use ->
                step(use.name(), _ -> written.add(new Written(use, round, use.workElsewhere(store, round)))));
    }

    @Override
    public Runnable prepareForFull() {
        Map<String, Use.Check> checks = new LinkedHashMap<>();
        uses.forEach(use -> step(use.name(), _ -> checks.put(use.name(), use.prepareForFull(store))));
        return () -> checks.forEach((row, check) -> step(row, cell -> check.run(cell, 0)));
    }

    @Override
    public Use.Accident prepareForOutage() {
        Round round = new Round(rounds++, 1);
        Map<String, Use.Accident> accidents = new LinkedHashMap<>();
        uses.forEach(use -> step(use.name(), _ -> accidents.put(use.name(), use.prepareForOutage(store, round))));
        return () -> {
            Map<String, Use.Mistake> mistakes = new LinkedHashMap<>();
            accidents.forEach((row, accident) -> step(row, _ -> mistakes.put(row, accident.begin())));
            return (before, isCompacted) -> {
                Map<String, Use.Check> checks = new LinkedHashMap<>();
                mistakes.forEach((row, mistake) -> step(row, _ -> checks.put(row, mistake.make(before, isCompacted))));
                return (_, _) -> checks.forEach((row, check) -> step(row, cell -> check.run(cell, 0)));
            };
        };
    }

    private void step(String row, Step step) {
        Cell cell = new Cell(row, event);
        cells.add(cell);
        store.note("STEP " + row);
        try {
            step.run(cell);
        } catch (Exception | AssertionError failure) {
            store.note("WRONG " + failure);
            cell.fail(failure);
        }
    }

    private boolean hasFailed() {
        return cells.stream().anyMatch(cell -> cell.verdict() == Cell.Verdict.WRONG);
    }

    private AssertionError failure() {
        StringBuilder text = new StringBuilder(
                "after " + cells.stream().map(Cell::event).distinct().toList() + "; the transcript and the logs are in "
                        + store.directory());
        cells.forEach(cell -> cell.failures()
                .forEach(
                        failure -> text.append("%n[%s] %s: %.1200s".formatted(cell.use(), placeOf(failure), failure))));
        AssertionError all = new AssertionError(text.toString());
        cells.forEach(cell -> cell.failures().forEach(all::addSuppressed));
        return all;
    }

    private static List<String> placeOf(Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(Life.class.getPackageName()))
                .limit(3)
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .toList();
    }
}
