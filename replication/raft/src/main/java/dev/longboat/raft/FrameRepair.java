package dev.longboat.raft;

import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.repair.DamagedFrames;
import dev.longboat.engine.internal.repair.FrameQuery;
import dev.longboat.engine.internal.repair.StoppedStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Repairs single entries in a store that does not open. That is needed when no leader can send a
/// snapshot, because most stores are damaged, each in other entries. Confined to the store-journal
/// thread; the files are searched on another one.
final class FrameRepair {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");
    private static final int QUERIES_MAX = 8;

    private final MessageSender sender;
    private final NodeContext context;
    private final Interval repeat;

    /// The searches of this node's files for other nodes.
    private final Map<NodeId, CompletableFuture<List<ByteBuffer>>> searches = new TreeMap<>();

    private @Nullable CompletableFuture<DamagedFrames> own;
    private boolean hasRepaired;

    private interface Search<T> {
        T in(StoppedStore store) throws IOException;
    }

    FrameRepair(NodeContext context) {
        this.sender = context.sender();
        this.context = context;
        this.repeat = new Interval(sender, MessageSender.PATIENCE_MILLIS);
    }

    /// Asks other nodes for the frames that are damaged here, unless it has just done so.
    void ask(Collection<NodeId> others) {
        if (own == null) {
            own = begin(DamagedFrames::new);
        }
        List<FrameQuery> queries = damaged().stream()
                .flatMap(frames -> frames.queries().stream())
                .limit(QUERIES_MAX)
                .toList();
        if (!queries.isEmpty() && repeat.tryRestart()) {
            others.forEach(node -> sender.send(node, new RepairMessage.FramesRequest(queries)));
        }
    }

    private Optional<DamagedFrames> damaged() {
        return own != null && own.state() == Future.State.SUCCESS ? Optional.of(own.resultNow()) : Optional.empty();
    }

    private <T> CompletableFuture<T> begin(Search<T> search) {
        StoppedStore store = new StoppedStore(context.directory().store());
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return search.in(store);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                context.apart());
    }

    void take(NodeId from, RepairMessage.FramesRequest request) {
        var _ = searches.computeIfAbsent(from, _ -> begin(store -> DamagedFrames.findCopies(store, request.queries())));
    }

    /// Sends what the searches have found.
    void step() {
        searches.entrySet().removeIf(search -> {
            Future.State state = search.getValue().state();
            if (state == Future.State.SUCCESS) {
                List<ByteBuffer> found = search.getValue().resultNow();
                found.forEach(payload -> sender.send(search.getKey(), new RepairMessage.FrameReply(payload)));
            }
            return state != Future.State.RUNNING;
        });
    }

    void take(NodeId from, RepairMessage.FrameReply reply) throws IOException {
        try {
            if (damaged().isPresent() && damaged().get().repair(reply.payload())) {
                LOGGER.log(System.Logger.Level.INFO, "a damaged entry has been repaired from " + sender.name(from));
                context.history().addRepair(1, 0);
                hasRepaired = true;
            }
        } catch (ExhaustedException | NoSuchFileException e) { // The store is not in use, so the node can go on.
            LOGGER.log(System.Logger.Level.WARNING, "a damaged entry cannot be repaired now: " + e.getMessage());
        }
    }

    /// Whether the store may open now.
    boolean hasRepaired() {
        return hasRepaired;
    }
}
