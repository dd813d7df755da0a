package dev.longboat.bench.load;

import dev.longboat.rig.Connection;
import dev.longboat.rig.LongboatConnection;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.Target;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// The connected clients of one workload on one target. Confined to the thread that made it.
public final class Clients implements Closeable {
    /// The door at which all clients are threads that share one `LongboatClient`.
    public static final String SHARED = "shared";

    private final Target target;
    private final Workload workload;
    private final Distribution.Chooser chooser;

    /// The source of random numbers. They differ from run to run and for each number of clients,
    /// but the same run on another target gets the same ones.
    private final SplittableRandom random;

    private final List<Connection> connections = new ArrayList<>();

    /// Connects the clients.
    ///
    /// @param door which of the target's interfaces they use; empty for its usual one
    public Clients(Target target, String door, Workload workload) throws IOException {
        this(target, target::connect, door, workload);
    }

    /// Connects the clients in another way than the target does.
    public Clients(Target target, ServerProcess.Entry entry, String door, Workload workload) throws IOException {
        this.target = target;
        this.workload = workload;
        this.chooser = workload.distribution().chooser(workload.pairs());
        this.random = new SplittableRandom(workload.seed() * 1_000_003 + workload.clients());
        try {
            for (int i = 0; i < workload.clients(); i++) {
                connections.add(connect(entry, door));
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private Connection connect(ServerProcess.Entry entry, String door) throws IOException {
        if (!door.equals(SHARED)) {
            return entry.connect(door, workload.inFlight());
        }
        return connections.isEmpty()
                ? entry.connect("", 1)
                : ((LongboatConnection) connections.getFirst()).forAnotherThread();
    }

    /// Runs the workload until its operations are made or the time is up.
    ///
    /// @throws IllegalStateException when an operation failed
    public Measured run(Duration most, LiveLine line) throws InterruptedException {

        Usage serverBefore = Usage.of(target);
        Usage ourselvesBefore = Usage.of(ProcessHandle.current().pid());
        ClientRun run = new ClientRun(workload, chooser, most);
        List<Thread> loops = new ArrayList<>();
        for (Connection connection : connections) {
            ClientLoop loop = new ClientLoop(run, connection, loops.size(), random.split());
            loops.add(Thread.ofPlatform().daemon().start(loop));
        }
        for (Thread loop : loops) {
            while (!loop.join(run.untilTick())) {
                run.tick(line);
            }
        }
        return run.end(
                Usage.of(target).since(serverBefore),
                Usage.of(ProcessHandle.current().pid()).since(ourselvesBefore));
    }

    @Override
    public void close() {
        connections.forEach(Connection::close);
    }
}
