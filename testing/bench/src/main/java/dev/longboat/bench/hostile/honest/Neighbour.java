package dev.longboat.bench.hostile.honest;

import dev.longboat.bench.hostile.actor.TargetServer;
import java.util.List;

/// Honest clients with special habits, one of each kind. They suffer from attacks that most clients
/// never notice. Immutable.
public enum Neighbour {
    /// Asks whether the server is alive, as an orchestrator does.
    PULSE,
    /// Watches the pairs of the [PairChecker]s.
    FOLLOWER,
    /// Writes mostly long values, and asks what was there before.
    SWAPPER,
    /// Sends lines of the text protocol, several at once.
    TEXT,
    /// Reads long lists through the basic interface.
    LISTER,
    /// Reads a value that is too long for one message.
    ARCHIVIST,
    /// Writes a value that is too long for one message.
    PUBLISHER,
    /// Copies keys from one session to another.
    COPIER,
    /// Opens a new connection for each call.
    NEWCOMER,
    /// Gives up its calls, and checks that the server has counted them.
    QUITTER,
    /// Holds a lock by a lease, and then loses its connection to the server.
    TENANT;

    public static final List<Neighbour> ALL = List.of(values());

    /// Creates such a client, for a server that no other client uses yet.
    public HonestActor open(TargetServer server, Complaints complaints) {
        return switch (this) {
            case PULSE -> Probe.health(server, complaints);
            case FOLLOWER -> new WatchChecker(server.endpoint(), server::hasEnded, complaints);
            case SWAPPER -> PairChecker.swapper(server, complaints);
            case TEXT -> new TextPipeliner(server, complaints);
            case LISTER -> Probe.longList(server, complaints);
            case ARCHIVIST -> Probe.oldValue(server, complaints);
            case PUBLISHER -> Probe.largeUpload(server, complaints);
            case COPIER -> new Copier(server, complaints);
            case NEWCOMER -> Probe.newConnection(server, complaints);
            case QUITTER -> new CancellingReader(server, complaints);
            case TENANT -> new LockHolder(server, complaints);
        };
    }
}
