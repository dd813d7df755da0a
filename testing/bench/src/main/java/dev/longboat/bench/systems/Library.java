package dev.longboat.bench.systems;

import dev.longboat.rig.Answer;
import dev.longboat.rig.BlockingConnection;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import dev.longboat.rig.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A store inside our own process, which all clients share. Safe for concurrent use, as the store
/// is.
public final class Library implements Target {
    /// Opens a store in an existing directory.
    public interface Opener {
        BlockingConnection open(Path directory) throws Exception;
    }

    private final long startedNanos = System.nanoTime();
    private final Duration startup;
    private Optional<Connection> store;

    public Library(Path directory, Opener opener) throws IOException {
        Files.createDirectories(directory);
        try {
            this.store = Optional.of(opener.open(directory));
        } catch (Exception e) {
            throw new IOException("the store does not open: " + e.getMessage(), e);
        }
        this.startup = Duration.ofNanos(System.nanoTime() - startedNanos);
    }

    @Override
    public long pid() {
        return ProcessHandle.current().pid();
    }

    @Override
    public Duration startup() {
        return startup;
    }

    @Override
    public Connection connect(String door, int window) {
        return new Shared(store.orElseThrow());
    }

    /// A client's connection to the shared store. Closing it leaves the store open for the others.
    private record Shared(Connection store) implements Connection {
        @Override
        public CompletableFuture<Answer> write(List<Change> changes) {
            return store.write(changes);
        }

        @Override
        public CompletableFuture<Optional<Held>> read(String key) {
            return store.read(key);
        }

        @Override
        public void close() {}
    }

    @Override
    public void stop() {
        close();
    }

    @Override
    public void kill() {
        throw new UnsupportedOperationException("a library ends with its process");
    }

    @Override
    public void close() {
        store.ifPresent(Connection::close);
        store = Optional.empty();
    }
}
