package dev.longboat.server.backup;

import dev.longboat.api.StoreException;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.NodeLayout;
import dev.longboat.engine.StoreRestore;
import dev.longboat.peers.FoundingRule;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.listen.WebPort;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Holds back a single server that has no store yet, until its [Founding] lets it begin, and
/// restores the backup of `--found-from`. Confined to the thread that starts the server.
public final class EmptyStart {
    private static final long RETRY_MILLIS = 2000;

    private final Path data;
    private final Founding founding;
    private final WebPort webPort;
    private final CompletableFuture<?> stop;
    private String logged = "";
    private OptionalLong sourceRevision = OptionalLong.empty();

    private EmptyStart(ServerConfig config, WebPort webPort, CompletableFuture<?> stop) {
        this.data = config.data();
        this.founding = new Founding(config.backups(), data, Optional.empty());
        this.webPort = webPort;
        this.stop = stop;
    }

    /// Returns when the store may be opened: at once if there is one, or if no backups are named.
    ///
    /// @throws CancellationException when `stop` completes first
    /// @throws ConfigException when the source cannot be used, and waiting will not help
    public static void await(ServerConfig config, WebPort webPort, CompletableFuture<?> stop) throws ConfigException {
        boolean hasBackups = config.backups().to().isPresent()
                || config.backups().foundFrom().isPresent();
        if (!hasBackups || !isEmpty(config.data())) {
            return;
        }
        EmptyStart start = new EmptyStart(config, webPort, stop);
        start.note(Level.INFO, "the server is empty, and looks for its backups");
        webPort.listenEarly();
        // A stop must not wait for a bucket. The next start clears what a restore leaves.
        CompletableFuture<Optional<String>> refusal = CompletableFuture.supplyAsync(
                start::run,
                work -> Thread.ofPlatform().daemon().name("lb-founding").start(work));
        CompletableFuture.anyOf(refusal, stop).join();
        if (stop.isDone()) {
            throw new CancellationException("the server stops");
        }
        if (refusal.join().isPresent()) {
            throw new ConfigException(refusal.join().get());
        }
    }

    private static boolean isEmpty(Path data) {
        return Files.notExists(data.resolve(DataDirectory.IDENTITY)) && Files.notExists(data.resolve(NodeLayout.NODE));
    }

    /// @return why the start is refused
    private Optional<String> run() {
        try {
            Optional<String> refusal = begin();
            if (refusal.isEmpty() && !stop.isDone()) {
                founding.passToStore();
            }
            return refusal;
        } catch (IOException _) {
            return Optional.empty(); // The opening says what is wrong with the directory.
        } finally {
            founding.release();
        }
    }

    private Optional<String> begin() {
        while (!stop.isDone() && isEmpty(data)) {
            try {
                switch (founding.decide(sourceRevision)) {
                    case FoundingRule.Empty _ -> {
                        return Optional.empty();
                    }
                    case FoundingRule.FromSource _ -> restore();
                    case FoundingRule.Wait wait -> pause(wait.reason());
                }
            } catch (IOException | StoreException e) {
                if (!founding.isTemporary(e)) {
                    return Optional.of("no store is made from " + founding.name() + ": " + FileErrors.describe(e));
                }
                pause(FileErrors.describe(e));
            }
        }
        return Optional.empty();
    }

    private void restore() throws IOException {
        Consumer<String> progress = line -> note(Level.INFO, "the server restores " + founding.name() + ": " + line);
        try (Founding source = founding) {
            Disk disk = source.openSource(progress);
            FinishedBackup backup = FinishedBackup.on(disk);
            sourceRevision = OptionalLong.of(backup.catalogue().revision());
            if (source.decide(sourceRevision) instanceof FoundingRule.FromSource) {
                try {
                    var _ = StoreRestore.restore(backup, data, OptionalLong.empty(), progress);
                    source.adviseIfDamaged(backup);
                } catch (StoreException e) {
                    throw source.explain(e);
                }
            }
        }
    }

    private void pause(String reason) {
        note(Level.WARNING, "the server waits, because " + reason);
        stop.copy().completeOnTimeout(null, RETRY_MILLIS, TimeUnit.MILLISECONDS).join();
    }

    private void note(Level level, String sentence) {
        webPort.waitsFor(() -> sentence);
        if (!sentence.equals(logged)) {
            logged = sentence;
            BackupLog.LOGGER.log(level, sentence);
        }
    }
}
