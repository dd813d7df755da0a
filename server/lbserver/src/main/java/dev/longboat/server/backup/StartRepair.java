package dev.longboat.server.backup;

import dev.longboat.access.Access;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.schedule.BackupConnection;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.s3.schedule.BackupRepair;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.listen.WebPort;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Repairs the damage that the start of a single server meets from its scheduled backups, while the
/// store is closed. Confined to the thread that starts the server.
public final class StartRepair {
    /// How long a store that could serve waits for its backups.
    private static final long PATIENCE_SECONDS = 20;

    private final ServerConfig config;
    private final WebPort webPort;
    private final CompletableFuture<?> stop;

    /// A file that goes bad again and again must not keep the start in a loop.
    private final Set<String> repaired = new HashSet<>();

    /// @param stop ends the wait for the backups by a [CancellationException]
    public StartRepair(ServerConfig config, WebPort webPort, CompletableFuture<?> stop) {
        this.config = config;
        this.webPort = webPort;
        this.stop = stop;
    }

    /// Opens the store. Leases, authors and users are read once, past any damage. So if there is
    /// some, the store is repaired and opened again. Other known damage is repaired while it
    /// serves.
    public Store open(StoreOptions options) {
        Store store = openForServer(options);
        for (boolean mayHelp = config.backups().to().isPresent(); mayHelp; ) {
            List<String> met = damageOf(store);
            if (met.isEmpty()) {
                break;
            }
            store.core().leftOut().ifPresent(sentence -> BackupLog.LOGGER.log(Level.WARNING, sentence));
            store.close();
            mayHelp = repair(met, stop.copy().completeOnTimeout(null, PATIENCE_SECONDS, TimeUnit.SECONDS));
            store = openForServer(options);
        }
        return store;
    }

    private Store openForServer(StoreOptions options) {
        Store store = Store.open(config.data(), options);
        store.core().schedule().leaveToServer();
        return store;
    }

    private static List<String> damageOf(Store store) {
        try {
            Access.open(store, Clock.system()).close();
            return BackupRepair.metBy(store);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /// Repairs what may have caused a refusal.
    ///
    /// @return whether another start may succeed
    public boolean repairs(StoreException refusal) {
        List<String> met = new ArrayList<>();
        for (Throwable cause = refusal; cause != null; cause = cause.getCause()) {
            if (cause instanceof DamagedFileException damage) {
                met.add(damage.file());
            }
        }
        boolean mayBeDamage = refusal instanceof CorruptionException
                || refusal instanceof StoreFormatException
                || refusal instanceof StoreFailedException;
        return mayBeDamage && config.backups().to().isPresent() && repair(met, stop);
    }

    private boolean repair(List<String> met, CompletableFuture<?> end) {
        BackupLocation location = config.backups().to().orElseThrow();
        String sentence = "the start has met a fault, and looks for good copies in " + location;
        BackupConnection.Opener opener = () -> {
            BackupLog.LOGGER.log(Level.INFO, sentence);
            webPort.waitsFor(() -> sentence);
            return location.openMounted(config.backups().s3());
        };
        try (BackupRepair repair = BackupRepair.open(LinuxDisk.at(config.data()), met, opener, Clock.system())) {
            CompletableFuture<List<String>> files = CompletableFuture.supplyAsync(
                    repair::step,
                    work -> Thread.ofPlatform().daemon().name("lb-repair").start(work));
            CompletableFuture.anyOf(files, end).join();
            if (stop.isDone()) {
                throw new CancellationException("the server stops");
            }
            return repaired.addAll(files.getNow(List.of()));
        } catch (IOException _) {
            return false; // The opening says what is wrong with the directory.
        }
    }
}
