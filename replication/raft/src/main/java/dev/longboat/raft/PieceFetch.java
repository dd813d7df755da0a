package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.repair.PieceCopy;
import dev.longboat.engine.internal.repair.PieceExchange;
import dev.longboat.engine.internal.repair.PieceQuery;
import dev.longboat.engine.internal.repair.ReplicaDamage;
import dev.longboat.engine.internal.repair.WantedPiece;
import dev.longboat.engine.internal.repair.WantedPieces;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Fetches good copies of damaged pieces, one batch at a time. It looks into the [FormerStores]
/// first. Then it asks all other members at once, so that a silent one delays nothing that another
/// has. Confined to the store-journal thread.
final class PieceFetch {
    private static final int PIECES_MAX = 256;
    private static final long ANSWER_MILLIS = 2 * MessageSender.SILENCE_MILLIS;

    private final MessageSender sender;
    private final Replica replica;
    private final PieceExchange exchange;
    private final WantedPieces wanted;
    private final FormerStores formerStores;
    private final int messageBytes;
    private final boolean isUrgent;
    private final Interval repeat;
    private final Interval patience;

    /// The pause after the disk has had no space for copies.
    private final Interval rest;

    private final Map<WantedPiece, PieceQuery> batch = new LinkedHashMap<>();
    private final Set<NodeId> awaited = new TreeSet<>();
    private long question;

    /// @param isUrgent whether it fetches the pieces for which calls wait, or the others
    PieceFetch(NodeContext context, Replica replica, FormerStores formerStores, boolean isUrgent) {
        this.sender = context.sender();
        this.replica = replica;
        this.exchange = replica.unwrap(ReplicaDamage.class).exchange();
        this.wanted = replica.unwrap(ReplicaDamage.class).wanted();
        this.formerStores = formerStores;
        this.messageBytes = context.options().messageBytes();
        this.isUrgent = isUrgent;
        this.repeat = new Interval(sender, 2 * MessageSender.HEARTBEAT_MILLIS);
        this.patience = new Interval(sender, ANSWER_MILLIS);
        this.rest = new Interval(sender, MessageSender.SILENCE_MILLIS);
    }

    void step(Members members) throws IOException {
        boolean isNew = batch.isEmpty();
        if (isNew && !tryBegin(members)) {
            return;
        }
        List<WantedPiece> open = batch.entrySet().stream()
                .filter(each -> exchange.isOpen(each.getKey(), each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (open.isEmpty() || awaited.isEmpty() || patience.isOver()) {
            exchange.giveUp(open);
            batch.clear();
            replica.wake();
        } else if (isNew || repeat.isOver()) {
            repeat.restart();
            RepairMessage request = new RepairMessage.PiecesRequest(question, List.copyOf(batch.values()));
            awaited.forEach(node -> sender.send(node, request));
        }
    }

    private boolean tryBegin(Members members) throws IOException {
        List<WantedPiece> next = wanted.next(isUrgent, PIECES_MAX);
        if (next.isEmpty() || !(isUrgent || rest.isOver())) {
            return false;
        }
        long bytes = 0;
        for (int i = 0; i < next.size() && bytes < messageBytes; i++) {
            PieceQuery query = next.get(i).query();
            batch.put(next.get(i), query);
            bytes += query.length() == 0 ? messageBytes : query.length() + query.storedKey().length;
        }
        question = sender.draw();
        awaited.clear();
        awaited.addAll(sender.others(members.all()));
        write(batch.values().stream().map(formerStores::find).toList());
        patience.restart();
        return true;
    }

    void take(NodeId from, RepairMessage.PiecesReply reply) throws IOException {
        if (reply.question() == question && reply.copies().size() == batch.size() && awaited.remove(from)) {
            write(reply.copies());
        }
    }

    private void write(List<Optional<PieceCopy>> copies) throws IOException {
        Map<WantedPiece, PieceCopy> good = new LinkedHashMap<>();
        Iterator<Optional<PieceCopy>> each = copies.iterator();
        batch.forEach((piece, query) ->
                each.next().filter(copy -> exchange.fits(piece, query, copy)).ifPresent(copy -> good.put(piece, copy)));
        if (!good.isEmpty() && !tryWrite(good)) {
            good.keySet().forEach(wanted::putOff);
            batch.clear();
            rest.restart();
        }
    }

    /// @return false when there is no space, or no file can be opened
    private boolean tryWrite(Map<WantedPiece, PieceCopy> good) throws IOException {
        long bytes = good.values().stream()
                .mapToLong(copy -> copy.bytes().remaining())
                .sum();
        try {
            if (!replica.hasRoomFor(2 * (bytes + Disk.BLOCK_BYTES))) {
                return false;
            }
            exchange.write(good);
            return true;
        } catch (ExhaustedException _) {
            return false;
        }
    }
}
