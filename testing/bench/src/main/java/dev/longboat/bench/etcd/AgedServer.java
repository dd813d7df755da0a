package dev.longboat.bench.etcd;

import dev.longboat.api.Key;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/// A server of [AgedExperiment], with its directory. Confined to one thread at a time.
final class AgedServer implements Closeable {
    private static final Duration START_MAX = Duration.ofMinutes(10);

    /// Starts a server over a directory, and does not wait for it.
    interface Launcher {
        ServerProcess launch(Path directory) throws IOException;
    }

    private final String name;
    private final Launcher launcher;
    private final Scratch scratch = new Scratch();
    private ServerProcess process;

    AgedServer(String name, Launcher launcher) throws IOException {
        this.name = name;
        this.launcher = launcher;
        try {
            process = start();
        } catch (IOException e) {
            scratch.close();
            throw e;
        }
    }

    private ServerProcess start() throws IOException {
        return launcher.launch(scratch.directory()).awaited(Key.of("absent"), START_MAX);
    }

    String name() {
        return name;
    }

    int port() {
        return process.port();
    }

    void stop() throws IOException {
        process.stop();
    }

    /// Starts the stopped server, and returns the time until it has served a read.
    Duration startAgain() throws IOException {
        process = start();
        return process.startup();
    }

    @Override
    public void close() throws IOException {
        process.close();
        scratch.close();
    }
}
