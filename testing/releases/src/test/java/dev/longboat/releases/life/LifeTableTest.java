package dev.longboat.releases.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.releases.Build;
import dev.longboat.testkit.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Takes every kind of store through every event, and writes the table of uses by events to
/// `target/life-table.txt`. `-Dlongboat.only=REGEX` chooses runs by their names, such as
/// `SITE restore`. Except in the long tier, each event happens to one kind of server, by turns.
final class LifeTableTest {
    /// The servers of a life often wait, so several lives share the processors.
    private static final int THREADS = Integer.getInteger("longboat.threads", 2);

    private static final String ONLY = System.getProperty("longboat.only", "");

    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> everyUse_survivesEveryEvent() {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        List<Cell> cells = new ArrayList<>();
        List<DynamicTest> tests = new ArrayList<>();
        BiConsumer<String, Callable<List<Cell>>> submit = (name, life) -> {
            if (Pattern.compile(ONLY).matcher(name).find()) {
                Future<List<Cell>> result = threads.submit(life);
                tests.add(DynamicTest.dynamicTest(name, () -> cells.addAll(result.get())));
            }
        };
        for (List<Event> events : Catalog.LIVES) {
            List<Runnable> possible = new ArrayList<>();
            for (Catalog.Kind kind : Catalog.Kind.values()) {
                List<Use> uses = kind.uses(events);
                List<Cell> impossible = events.stream()
                        .flatMap(event -> uses.stream()
                                .flatMap(use ->
                                        use
                                                .excludes(event)
                                                .map(why -> Cell.impossible(use.name(), event, why))
                                                .stream()))
                        .toList();
                cells.addAll(impossible);
                String name = kind + " " + events.stream().map(Event::name).collect(Collectors.joining(", "));
                if (impossible.isEmpty()) {
                    Callable<List<Cell>> life =
                            () -> Life.play(uses, events, events.size(), new Random(name.hashCode()));
                    possible.add(() -> submit.accept(name, life));
                }
            }
            if (Effort.isLong() || !ONLY.isEmpty()) {
                possible.forEach(Runnable::run);
            } else {
                possible.get(Catalog.LIVES.indexOf(events) % possible.size()).run();
            }
        }
        for (Event event : Catalog.EVENTS) {
            EmbeddedLife.excludes(event)
                    .ifPresentOrElse(
                            why -> cells.add(Cell.impossible(EmbeddedLife.USE, event, why)),
                            () -> submit.accept("EMBEDDED " + event.name(), () -> List.of(EmbeddedLife.play(event))));
        }
        if (Effort.isLong() && ONLY.isEmpty()) {
            tests.add(DynamicTest.dynamicTest("no cell is empty", () -> write(cells)));
        }
        return tests.stream().onClose(threads::shutdownNow);
    }

    /// A use that is in several kinds of store gets the worst of its verdicts.
    private static void write(List<Cell> cells) throws IOException {
        StringBuilder table = new StringBuilder();
        Map<Cell.Verdict, Integer> counts = new TreeMap<>();
        for (String use : Stream.concat(
                        Stream.of(Catalog.Kind.values())
                                .flatMap(kind -> kind.uses().stream())
                                .map(Use::name),
                        Stream.of(EmbeddedLife.USE))
                .distinct()
                .toList()) {
            for (Event event : Catalog.EVENTS) {
                List<Cell> found = cells.stream()
                        .filter(cell -> cell.use().equals(use) && cell.event().equals(event.name()))
                        .toList();
                assertThat(found).as("%s by %s", use, event.name()).isNotEmpty();
                Cell.Verdict verdict =
                        Collections.max(found.stream().map(Cell::verdict).toList());
                counts.merge(verdict, 1, Integer::sum);
                String reasons = found.stream()
                        .flatMap(cell -> cell.reasons().stream())
                        .distinct()
                        .map(reason -> reason.page() + ": " + reason.words())
                        .collect(Collectors.joining("; "));
                table.append("%-18s %-18s %-11s %s%n".formatted(use, event.name(), verdict, reasons));
            }
        }
        Files.writeString(Path.of("target", "life-table.txt"), table + "\n" + counts + "\n");
    }

    @Test
    void everyReason_standsInTheManual() throws IOException {
        for (Reason reason : Reason.values()) {
            String page = Files.readString(Build.root().resolve("docs").resolve(reason.page()));
            assertThat(page.replace('\n', ' ').contains(reason.words()))
                    .as("%s has: %s", reason.page(), reason.words())
                    .isTrue();
        }
    }
}
