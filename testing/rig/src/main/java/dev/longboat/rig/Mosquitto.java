package dev.longboat.rig;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The MQTT broker Mosquitto, as Debian packages it. It lets everybody in and keeps nothing on
/// disk, so a kill makes it forget all that it has acknowledged. Confined to one thread at a time.
public final class Mosquitto implements Closeable {
    private static final String PROGRAM = "mosquitto";
    // The states of a socket, as Linux lists them.
    private static final String ESTABLISHED = "01";
    private static final String LISTENING = "0A";

    private final String host;
    private final int port;
    private Child child;

    /// Starts a broker, and waits until it listens.
    ///
    /// @param directory gets its settings and its log
    /// @param machine   turns a command into one that runs on the broker's machine
    public Mosquitto(Path directory, String host, int port, UnaryOperator<List<String>> machine) throws IOException {
        Path program =
                Tool.find(PROGRAM).orElseThrow(() -> new IOException(missing().orElse(PROGRAM)));
        Path settings = Files.write(
                directory.resolve("mosquitto.conf"),
                List.of(
                        "listener " + port + " " + host,
                        "allow_anonymous true",
                        "user " + System.getProperty("user.name")));
        this.host = host;
        this.port = port;
        List<String> command = machine.apply(List.of(program.toString(), "-c", settings.toString()));
        this.child = listening(new Child(PROGRAM, command, Map.of(), directory.resolve("mosquitto.log")), port);
    }

    /// Starts a broker on a free port of the loopback interface, and waits until it listens.
    public static Mosquitto onLoopback(Path directory) throws IOException {
        return new Mosquitto(directory, "127.0.0.1", Ports.free(), UnaryOperator.identity());
    }

    /// Says why no broker can run here; empty when one can.
    public static Optional<String> missing() {
        return Tool.missing(PROGRAM)
                .map(_ -> "the broker Mosquitto is not installed (Debian: apt-get install mosquitto)");
    }

    private static Child listening(Child started, int port) throws IOException {
        try {
            started.await("has not begun to listen", () -> sockets(started, port, LISTENING) > 0);
            return started;
        } catch (IOException e) {
            started.close();
            throw e;
        }
    }

    /// Counts the sockets that have a port and a state, in the network of a process.
    private static long sockets(Child process, int port, String state) {
        String local = ":%04X".formatted(port);
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/net/tcp")).stream()
                    .map(line -> line.strip().split(" +", -1))
                    .filter(fields -> fields[1].endsWith(local) && fields[3].equals(state))
                    .count();
        } catch (IOException _) {
            return 0; // The process has ended.
        }
    }

    /// Returns the address, as `--mqtt` takes it.
    public String url() {
        return "mqtt://" + host + ":" + port;
    }

    public int port() {
        return port;
    }

    /// Returns how many clients are connected.
    public long clients() {
        return sockets(child, port, ESTABLISHED);
    }

    /// Kills the broker with SIGKILL, and starts it again after a pause.
    public void crash(Duration pause) throws IOException, InterruptedException {
        child.kill();
        Thread.sleep(pause);
        child = listening(child.again(), port);
    }

    @Override
    public void close() {
        child.close();
    }
}
