package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.rig.Scratch;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// The backups of a store: the scheduled ones if it has `--backup-to`, or else one by hand.
/// Confined to one thread at a time.
record Backups(Deployment store) {
    private static final String OPTION = "--backup-to";

    /// Lets the store take backups from its next start on.
    void schedule() throws IOException {
        init(store.directory().resolve("backups"));
        store.set(OPTION, store.directory().resolve("backups"));
        store.set("--backup-every", "1s");
    }

    /// Initialises a destination. With both folders in it, the last release accepts it too.
    static void init(Path place) throws IOException {
        ScheduledBackups.init(BackupPlan.to(place));
        Files.createDirectories(place.resolve("backups"));
        Files.createDirectories(place.resolve("pieces"));
    }

    boolean areScheduled() {
        return store.option(OPTION).isPresent();
    }

    String place() {
        return store.option(OPTION).orElse(store.first().data() + ".backup");
    }

    /// Returns the revision of a backup that has all that has been written.
    long take() throws IOException {
        long revision = store.revision();
        if (!areScheduled()) {
            Scratch.remove(Path.of(place()));
            store.attempt("backup --to " + place()).exitedWith(store.reportsDamage() ? 11 : 0);
            return revision;
        }
        return await(place(), revision);
    }

    /// Waits until a schedule has backed a revision up, and returns that of the newest backup.
    static long await(String place, long revision) {
        eventually(
                () -> assertThat(newestRevision(place)).as("the newest backup").isGreaterThanOrEqualTo(revision));
        return newestRevision(place);
    }

    /// Makes it as if the stopped store had taken no backup after that of a revision.
    void dropAfter(long revision) throws IOException {
        if (areScheduled()) {
            dropAfter(place(), revision);
        }
    }

    static void dropAfter(String place, long revision) throws IOException {
        for (JsonNode backup : list(place)) {
            if (backup.path("revision").asLong() > revision) {
                Files.delete(Path.of(backup.path("name").asString()));
            }
        }
    }

    private static long newestRevision(String place) {
        return list(place).stream()
                .mapToLong(backup -> backup.path("revision").asLong())
                .max()
                .orElse(0);
    }

    private static List<JsonNode> list(String place) {
        return Output.ofClient("backups -o json " + place, Map.of())
                .exitedWith(0)
                .json()
                .valueStream()
                .toList();
    }
}
