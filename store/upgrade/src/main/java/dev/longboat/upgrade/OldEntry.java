package dev.longboat.upgrade;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import dev.longboat.table.Varint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Decodes an entry of the older format. It has no byte before each transaction, and the map of a
/// large value stands in the entry itself. Confined to one thread.
final class OldEntry {
    private static final int TRANSACTIONS_OFFSET = 4;
    private static final int WITHOUT_HORIZON = 1;
    private static final int WITH_HORIZON = 2;

    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int REMOVAL = 3;

    private static final int HERE = 0;
    private static final int IN_EXTENTS = 2;
    private static final int COMPRESSED_HERE = 3;
    private static final int COMPRESSED_IN_EXTENTS = 5;

    /// Longer values stay in the journal, as they do with the default options of a store.
    private static final int INLINE_BYTES_MAX = 512;

    private final ByteBuffer source;
    private final Position at;
    private final int generation;

    /// What an entry does.
    ///
    /// @param baseRevision the entry is void unless the store is at this revision
    /// @param horizon the revision that becomes the horizon; 0 for none
    record Contents(int transactions, long baseRevision, long commitTime, List<Effect> effects, long horizon) {}

    /// @param payload little-endian; decoding consumes it
    /// @param at where the payload is in the journal
    OldEntry(ByteBuffer payload, Position at, int generation) {
        this.source = payload;
        this.at = at;
        this.generation = generation;
    }

    Contents decode() throws DamagedFileException {
        try {
            int version = source.get();
            if (version != WITHOUT_HORIZON && version != WITH_HORIZON) {
                throw damaged("an entry of version " + version);
            }
            int transactions = source.position(TRANSACTIONS_OFFSET).getInt();
            long baseRevision = source.getLong();
            long commitTime = source.getLong();
            List<Effect> effects = effects(transactions, baseRevision);
            long horizon = version == WITH_HORIZON ? varint() : 0;
            if (source.hasRemaining()) {
                throw damaged(source.remaining() + " bytes follow an entry");
            }
            return new Contents(transactions, baseRevision, commitTime, effects, horizon);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw damaged("an entry makes no sense: " + e);
        }
    }

    /// Returns an exception that names the place of this entry.
    DamagedFileException damaged(String problem) {
        return at.damaged(problem);
    }

    private List<Effect> effects(int transactions, long baseRevision) {
        List<Effect> effects = new ArrayList<>();
        for (int transaction = 1; transaction <= transactions; transaction++) {
            long count = varint();
            for (int subRevision = 0; subRevision < count; subRevision++) {
                effects.add(effect(baseRevision + transaction, subRevision));
            }
        }
        return effects;
    }

    private Effect effect(long revision, int subRevision) {
        int kind = source.get();
        byte keyspace = source.get();
        ByteBuffer key = OldBytes.counted(source);
        byte[] storedKey =
                ByteBuffer.allocate(1 + key.remaining()).put(keyspace).put(key).array();
        int keysDelta = (int) varint() - 1;
        Moment moment = new Moment(revision, subRevision, varint(), varint(), varint(), varint());
        Change change = switch (kind) {
            case PUT -> new Change.Put(moment, varint(), varint(), varint(), value());
            case DELETE -> new Change.Delete(moment);
            case REMOVAL -> new Change.Removal(moment, varint(), varint());
            default -> throw new IllegalArgumentException("an effect of unknown kind " + kind);
        };
        return new Effect(storedKey, change, keysDelta);
    }

    private Stored value() {
        int place = source.get();
        return switch (place) {
            case HERE -> bytes();
            case COMPRESSED_HERE -> new Stored.Compressed(Byte.toUnsignedInt(source.get()), varint(), bytes());
            case IN_EXTENTS, COMPRESSED_IN_EXTENTS ->
                new Stored.Scattered(varint(), pointerTo(OldBytes.counted(source)), place == COMPRESSED_IN_EXTENTS);
            default -> throw new IllegalArgumentException("a value in unknown place " + place);
        };
    }

    private Stored bytes() {
        ByteBuffer bytes = OldBytes.counted(source);
        if (bytes.remaining() > INLINE_BYTES_MAX) {
            return new Stored.Framed(pointerTo(bytes));
        }
        return new Stored.Inline(
                ByteBuffer.allocate(bytes.remaining()).put(bytes).array());
    }

    /// Returns a pointer to the bytes that were just taken from the payload.
    private Pointer pointerTo(ByteBuffer taken) {
        return Pointer.to(at.plus(source.position() - taken.remaining()), generation, taken);
    }

    private long varint() {
        return Varint.take(source);
    }
}
