package dev.longboat.engine.internal.repair;

import dev.longboat.engine.internal.lsm.DamagedPiece;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Piece;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A damaged piece of which a good copy is wanted. For a damaged map, all pieces of the value are
/// fetched one after another, because each node has maps of its own. Guarded by [WantedPieces];
/// what has been fetched belongs to the store-journal thread.
public final class WantedPiece {
    final DamagedPiece damaged;

    /// Tells those who wait whether the first attempt has brought a copy.
    final CompletableFuture<Boolean> attempt = new CompletableFuture<>();

    /// The pieces that have come for a damaged map.
    final List<Piece> fetched = new ArrayList<>();

    /// Keeps the segments with those pieces.
    Optional<SegmentPins.Range> pinned = Optional.empty();

    WantedPiece(DamagedPiece damaged) {
        this.damaged = damaged;
    }

    /// What the other nodes are to be asked next.
    public PieceQuery query() {
        Pointer place = damaged.pointer();
        return isMap()
                ? new PieceQuery(storedKey(), damaged.revision(), fetched.size(), 0, 0)
                : new PieceQuery(storedKey(), damaged.revision(), damaged.number(), place.length(), place.crc32c());
    }

    byte[] storedKey() {
        byte[] key = new byte[damaged.storedKey().remaining()];
        damaged.storedKey().get(0, key);
        return key;
    }

    boolean isMap() {
        return damaged.number() == DamagedPiece.MAP;
    }

    /// How many bytes of the value with a damaged map have not come yet.
    long missingBytes() {
        return damaged.value().length()
                - fetched.stream().mapToLong(Piece::length).sum();
    }
}
