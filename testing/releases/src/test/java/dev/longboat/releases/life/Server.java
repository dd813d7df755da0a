package dev.longboat.releases.life;

import dev.longboat.releases.Build;
import dev.longboat.releases.Processes;
import dev.longboat.rig.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A machine for one `lbserver`: its ports stay, while processes and directories come and go.
/// Confined to one thread at a time.
final class Server implements Closeable {
    private final String name;
    private final Path directory;
    private final List<Integer> ports = Ports.reserve(4);
    private Processes process;
    private int disks;

    Server(String name, Path directory) {
        this.name = name;
        this.directory = directory;
        this.process = new Processes(directory);
    }

    String name() {
        return name;
    }

    int port() {
        return ports.get(0);
    }

    String address() {
        return "127.0.0.1:" + port();
    }

    int etcdPort() {
        return ports.get(1);
    }

    int textPort() {
        return ports.get(2);
    }

    String peerAddress() {
        return "127.0.0.1:" + ports.get(3);
    }

    Path data() {
        return directory.resolve(folder());
    }

    /// Goes on with a directory that does not exist yet, and returns the former one.
    Path replaceDisk() {
        Path former = data();
        disks++;
        return former;
    }

    void launch(Build build, String options) throws IOException {
        process = new Processes(directory, build);
        String all = "--listen 127.0.0.1 --etcd-port %d --text-port %d %s".formatted(etcdPort(), textPort(), options);
        process.launch(folder(), port(), Output.words(all).toArray(String[]::new));
    }

    void awaitReady() throws IOException {
        process.awaitReady(folder());
    }

    /// Returns all that its processes on this directory have printed.
    String awaitEnd() throws IOException {
        return process.awaitEnd(folder());
    }

    void stop() throws IOException {
        process.stop();
    }

    /// Kills the process.
    @Override
    public void close() {
        process.close();
    }

    private String folder() {
        return name + "-" + disks;
    }
}
