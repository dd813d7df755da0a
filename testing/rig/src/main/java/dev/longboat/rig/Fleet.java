package dev.longboat.rig;

import dev.longboat.proto.v1.OtherSite;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A [Mosquitto] and the sites around it, which know each other through a folder of keys. Confined
/// to one thread.
public final class Fleet implements Closeable {
    private final Path directory;
    private final Mosquitto broker;
    private final List<Node> sites = new ArrayList<>();

    /// Makes a fleet without sites, which owns the broker from now on.
    ///
    /// @param directory gets the keys, and a directory for each site with its data and its log
    public Fleet(Path directory, Mosquitto broker) {
        this.directory = directory;
        this.broker = broker;
    }

    /// Returns the usual settings for a site with this name.
    public ServerSettings settings(String name) throws IOException {
        return ServerSettings.below(Files.createDirectories(directory.resolve(name)));
    }

    /// Starts a site on the loopback interface, and does not wait for it.
    ///
    /// @param brokerPort the port of the broker, or of a [Relay] to it
    public Node add(String name, int brokerPort) throws IOException {
        return add(name, Node.Seat.onLoopback(settings(name)), "mqtt://127.0.0.1:" + brokerPort);
    }

    /// Starts a site on a seat, and does not wait for it.
    public Node add(String name, Node.Seat seat, String brokerUrl) throws IOException {
        return add(
                seat.start(name, "--site=" + name, "--mqtt=" + brokerUrl, "--site-keys=" + directory.resolve("keys")));
    }

    /// Adds a site that the caller has started.
    public Node add(Node site) {
        sites.add(site);
        return site;
    }

    public Mosquitto broker() {
        return broker;
    }

    public List<Node> sites() {
        return List.copyOf(sites);
    }

    /// Waits until each site says that it is in step with all others.
    public void awaitInStep() throws IOException {
        for (Node site : sites) {
            site.awaitSite(
                    "was not in step",
                    status -> status.getSitesList().stream()
                                    .filter(other -> other.getState() == OtherSite.State.IN_STEP)
                                    .count()
                            == sites.size() - 1);
        }
    }

    @Override
    public void close() {
        sites.forEach(Node::close);
        broker.close();
    }
}
