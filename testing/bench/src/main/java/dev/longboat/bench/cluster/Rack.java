package dev.longboat.bench.cluster;

import dev.longboat.rig.Cluster;
import dev.longboat.rig.Isolation;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.LoopDisk.FileSystem;
import dev.longboat.rig.Network;
import dev.longboat.rig.Network.Machine;
import dev.longboat.rig.Node;
import dev.longboat.rig.ServerSettings;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Three machines for the nodes of a cluster, each with a file system of its own, on a network that
/// this process has joined. Confined to the main thread, with whose end the nodes end.
public final class Rack implements Closeable {
    private static final int PORT = 50051;
    private static final int PEER_PORT = 7001;
    private static final long DISK_BYTES = 2L << 30;

    /// The machine of one node, with its disk.
    record Slot(Machine machine, LoopDisk disk) {}

    private final Network network;
    private final List<Slot> slots = new ArrayList<>();

    /// Builds the rack. This process must run in [Isolation].
    Rack() throws IOException {
        network = new Network();
        try {
            for (int i = 0; i < Cluster.NODES; i++) {
                slots.add(new Slot(network.add(), new LoopDisk(FileSystem.EXT4, DISK_BYTES, LoopDisk.Layer.NONE)));
            }
            network.join();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Returns the settings for a server that starts often and lives for seconds, and so should not
    /// spend that time on compiling.
    public static ServerSettings frugal(ServerSettings usual) {
        return usual.with("LB_HEAP", "384m")
                .with("LB_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:-UseG1GC -XX:+UseSerialGC")
                .arguments("--insecure", "--retention=all", "--memory=16MiB");
    }

    /// Founds a cluster on empty disks. Its nodes are in the order of [#slots].
    Cluster found() throws IOException {
        List<Node.Seat> seats = new ArrayList<>();
        for (Slot slot : slots) {
            slot.disk().renew();
            seats.add(new Node.Seat(
                    slot.machine().address(),
                    PORT,
                    PEER_PORT,
                    frugal(slot.disk().settings()),
                    program ->
                            Isolation.signalledAtOurEnd("KILL", slot.machine().command(program))));
        }
        return Cluster.found(seats);
    }

    List<Slot> slots() {
        return List.copyOf(slots);
    }

    /// Drops what some nodes send on their connections to others. Clients are not affected.
    void block(List<Slot> from, List<Slot> to) throws IOException {
        for (Slot slot : to) {
            slot.machine().shut(PEER_PORT, from.stream().map(Slot::machine).toList());
        }
    }

    /// Lets all nodes reach each other again.
    void heal() throws IOException {
        for (Slot slot : slots) {
            slot.machine().open();
        }
    }

    @Override
    public void close() throws IOException {
        network.close();
        for (Slot slot : slots) {
            slot.disk().close();
        }
    }
}
