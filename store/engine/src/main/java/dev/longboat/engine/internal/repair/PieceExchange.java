package dev.longboat.engine.internal.repair;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.View;
import dev.longboat.engine.internal.check.StoreFiles;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.DamagedPiece;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Change;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.KeyList;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads good copies of pieces for other nodes, and writes those that they have sent. Confined to
/// the store-journal thread.
public record PieceExchange(StoreFiles store, ValueReader values, EntryLog log, WantedPieces wanted) {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    /// Returns this node's copy of a piece; empty if it has no good one.
    public Optional<PieceCopy> find(PieceQuery query) {
        try {
            return values.whereNow(query.storedKey(), query.revision()).flatMap(value -> read(query, value));
        } catch (StoreException _) {
            return Optional.empty(); // A damaged table has reported itself.
        }
    }

    /// Returns the row of the version that is asked for; empty if this node cannot read one.
    public Optional<CommittedVersion> versionOf(PieceQuery query, long appliedTerm) {
        TableSet set = store.state().hold();
        try {
            return set.find(query.storedKey(), query.revision()).orElse(null) instanceof Change.Put put
                            && put.at().revision() == query.revision()
                    ? Optional.of(new CommittedVersion(put, appliedTerm))
                    : Optional.empty();
        } catch (IOException | StoreException _) {
            return Optional.empty();
        } finally {
            store.state().release(set);
        }
    }

    private Optional<PieceCopy> read(PieceQuery query, Stored value) {
        try {
            if (value instanceof Stored.Scattered && value.length() == 0) {
                return Optional.of(new PieceCopy(0, 0, ByteBuffer.allocate(0)));
            }
            Optional<Piece> piece = query.among(ValueReader.piecesOf(value, values::pieces));
            if (piece.isEmpty()) {
                return Optional.empty();
            }
            ByteBuffer bytes = ByteBuffer.wrap(values.readOnce(piece.get().pointer()));
            return Optional.of(
                    new PieceCopy(piece.get().compression(), piece.get().length(), bytes));
        } catch (IOException | CorruptionException _) {
            values.orderRepair(query.storedKey(), query.revision(), value, piece -> piece.number() == query.number());
            return Optional.empty();
        }
    }

    /// Whether a copy is what a piece waits for now.
    ///
    /// @param asked the query that it answers
    public boolean fits(WantedPiece piece, PieceQuery asked, PieceCopy copy) {
        return isOpen(piece, asked)
                && (piece.isMap()
                        ? copy.length() <= piece.missingBytes()
                        : piece.damaged.pointer().matches(copy.bytes()));
    }

    /// Whether a query for a piece still needs an answer.
    public boolean isOpen(WantedPiece piece, PieceQuery asked) {
        return wanted.has(piece) && asked.number() == piece.query().number();
    }

    /// Appends copies that [fit][#fits] to the journal, with one sync, and lets reads use them.
    ///
    /// @throws ExhaustedException when they cannot be written now
    public void write(Map<WantedPiece, PieceCopy> copies) throws IOException {
        log.sync();
        try (SegmentPins.Range _ = log.pins().pinFrom(log.journal().durable().segment())) {
            Map<WantedPiece, Piece> written = new LinkedHashMap<>();
            for (Map.Entry<WantedPiece, PieceCopy> each : copies.entrySet()) {
                PieceCopy copy = each.getValue();
                written.put(
                        each.getKey(),
                        new Piece(log.appendMoved(0, 0, copy.bytes()), copy.compression(), copy.length()));
            }
            KeyList keys = new KeyList();
            written.keySet().forEach(piece -> keys.add(piece.storedKey(), piece.damaged.revision()));
            LOGGER.log(System.Logger.Level.INFO, "good copies have come for " + keys);
            log.journal().mark(); // A table may refer to the pieces of a new map.
            for (Map.Entry<WantedPiece, Piece> each : written.entrySet()) {
                if (each.getKey().isMap()) {
                    addToMap(each.getKey(), each.getValue());
                } else {
                    replace(each.getKey(), each.getValue().pointer());
                }
            }
        }
    }

    private void addToMap(WantedPiece map, Piece piece) throws IOException {
        if (piece.length() > 0) {
            map.pinned = map.pinned.or(() -> Optional.of(log.pins().pin()));
            map.pinned.orElseThrow().cover(piece.pointer().segment());
            map.fetched.add(piece);
        }
        if (map.missingBytes() == 0 && map.damaged.value() instanceof Stored.Scattered value) {
            Pointer place = log.appendMoved(0, 0, ExtentMap.encode(map.fetched, value.compressed()));
            log.sync();
            replace(map, place);
        }
    }

    private void replace(WantedPiece piece, Pointer copy) {
        Set<Integer> segments = new HashSet<>(Set.of(copy.segment()));
        piece.fetched.forEach(each -> segments.add(each.pointer().segment()));
        values.replacements().add(piece.damaged.pointer(), copy, Set.copyOf(segments), log.pins());
        wanted.remove(piece, true);
    }

    /// Ends the attempt to get pieces of which no node has sent a copy.
    public void giveUp(Collection<WantedPiece> pieces) {
        KeyList news = new KeyList();
        TableSet set = store.state().hold();
        try {
            for (WantedPiece piece : pieces) {
                if (!tryForget(piece, set) && wanted.markLost(piece)) {
                    news.add(piece.storedKey(), piece.damaged.revision());
                }
            }
        } finally {
            store.state().release(set);
        }
        if (!news.isEmpty()) {
            LOGGER.log(System.Logger.Level.ERROR, "no node that answers has a good copy of " + news);
        }
    }

    /// Forgets a piece that is no longer needed, and returns whether it is one.
    private boolean tryForget(WantedPiece piece, TableSet set) {
        DamagedPiece damaged = piece.damaged;
        AppliedState state = store.state();
        try {
            boolean isStillThere =
                    store.damaged().segments().contains(damaged.pointer().segment())
                            && values.whereNow(piece.storedKey(), damaged.revision())
                                    .equals(Optional.of(damaged.value()));
            if (!isStillThere) {
                wanted.remove(piece, true);
                return true;
            }
            VersionReader reader = new VersionReader(set, state.reach(), state.revision(), View.NEWEST);
            if (reader.without(piece.storedKey(), damaged.revision()).isEmpty()) {
                wanted.markGarbage(piece);
                return true;
            }
            return false;
        } catch (IOException | StoreException _) {
            return false;
        }
    }
}
