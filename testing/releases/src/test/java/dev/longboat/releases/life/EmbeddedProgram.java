package dev.longboat.releases.life;

import dev.longboat.api.Key;
import dev.longboat.api.StoreException;
import dev.longboat.api.View;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// An application that embeds a store with scheduled backups. It answers each line of its standard
/// input with one line. It also runs on the last release, so it uses no other class of the tests.
/// Holds no state.
final class EmbeddedProgram {
    static final String ABSENT = "absent";

    private EmbeddedProgram() {}

    /// Takes the data directory, the destination of the backups, and the quota in bytes.
    public static void main(String[] arguments) {
        Path data = Path.of(arguments[0]);
        BackupPlan plan =
                BackupPlan.to(arguments[1]).every(Duration.ofSeconds(1)).closeTimeout(Duration.ofMinutes(5));
        ScheduledBackups.restoreIfEmpty(plan, data);
        Store store = Store.open(
                data, options().quotaBytes(Long.parseLong(arguments[2])).build());
        ScheduledBackups backups = ScheduledBackups.start(store, plan);
        List<String> lastJobs = new CopyOnWriteArrayList<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!lastJobs.isEmpty()) {
                backups.close(); // Spring may close the backups while workers still finish their jobs.
                lastJobs.forEach(job -> answer(store, job));
            }
            store.close();
        }));
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            if (line.startsWith("at-stop ")) {
                IO.println(lastJobs.add(line.substring("at-stop ".length())));
            } else if (line.equals("backed-up")) {
                IO.println(backups.age().isPresent());
            } else {
                IO.println(
                        line.equals("failure")
                                ? backups.failure().orElse("none").replace('\n', ' ')
                                : answer(store, line));
            }
        }
    }

    /// A close writes a table, so that the next start does not read the journal.
    static StoreOptions.Builder options() {
        return StoreOptions.builder().memoryBytes(32 << 20).ballastBytes(0).closingFlushBytesMin(1);
    }

    /// Returns the result of a command, or the simple name of its exception.
    static String answer(Store store, String line) {
        String[] words = line.split(" ", -1);
        try {
            switch (words[0]) {
                case "put" -> store.put(words[1], words[2]);
                case "trim" -> store.trimTo(store.revision());
                case "scrub" -> store.core().scrub().start();
                case "revision" -> {}
                case "get" -> {
                    View view = words.length > 2 ? View.at(Long.parseLong(words[2])) : View.NEWEST;
                    return store.get(Key.of(words[1]), view)
                            .map(pair -> pair.value().text())
                            .orElse(ABSENT);
                }
                default -> throw new IllegalArgumentException(line);
            }
            return Long.toString(store.revision());
        } catch (StoreException e) {
            return e.getClass().getSimpleName();
        }
    }
}
