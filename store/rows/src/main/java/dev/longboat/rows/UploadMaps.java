package dev.longboat.rows;

import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// Knows where the pieces of uploaded values are in this node's journal. An entry only names the
/// upload, so that it means the same on every node. Each node has a map of its own, in a frame
/// before the entry.
///
/// ```
///      0               8               16           17      24
///     +---------------+---------------+------------+-------+-- ... --+
///     | upload        | value length  | compressed | zero  | map     |   see [ExtentMap]
///     +---------------+---------------+------------+-------+-- ... --+
/// ```
///
/// Holds the maps for the next entry. Confined to the thread that applies entries.
public final class UploadMaps {
    private static final int LENGTH_OFFSET = 8;
    private static final int COMPRESSED_OFFSET = 16;
    private static final int HEAD_BYTES = 24;

    private final Map<Long, Mapped> known = new HashMap<>();

    /// An uploaded value in the form in which rows hold it.
    ///
    /// @param pieces the pieces that its map lists
    public record Mapped(Stored.Scattered value, List<Piece> pieces) {}

    /// How many bytes [#encode] writes.
    public static int bytes(Stored.Uploaded value) {
        return HEAD_BYTES + ExtentMap.bytes(value.pieces(), value.isCompressed());
    }

    /// Writes the payload of a map's frame.
    public static void encode(ByteBuffer target, Stored.Uploaded value) {
        target.putLong(value.upload()).putLong(value.length()).putLong(value.isCompressed() ? 1 : 0);
        ExtentMap.encode(target, value.pieces(), value.isCompressed());
    }

    /// Adds the map in the payload of a frame.
    ///
    /// @param at the position at which the payload is, or is about to be written
    /// @throws IllegalArgumentException when the payload is not a map
    public void add(Position at, int generation, ByteBuffer payload) {
        if (payload.remaining() < HEAD_BYTES) {
            throw new IllegalArgumentException("a map of " + payload.remaining() + " bytes is cut off");
        }
        int start = payload.position();
        ByteBuffer source = payload.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        long length = source.getLong(start + LENGTH_OFFSET);
        boolean compressed = source.get(start + COMPRESSED_OFFSET) != 0;
        ByteBuffer map = payload.slice(start + HEAD_BYTES, payload.remaining() - HEAD_BYTES);
        Pointer pointer = Pointer.to(at.plus(HEAD_BYTES), generation, map);
        Stored.Scattered value = new Stored.Scattered(length, pointer, compressed);
        known.put(source.getLong(start), new Mapped(value, ExtentMap.decode(map, length, compressed)));
    }

    /// Describes the payload of a map's frame for people.
    ///
    /// @throws IllegalArgumentException when the payload is not a map
    public static String shown(Position at, int generation, ByteBuffer payload) {
        UploadMaps one = new UploadMaps();
        one.add(at, generation, payload);
        Map.Entry<Long, Mapped> only = one.known.entrySet().iterator().next();
        Mapped mapped = only.getValue();
        return "map of upload " + HexFormat.of().toHexDigits(only.getKey()) + "  "
                + mapped.value().length() + " bytes in " + mapped.pieces().size()
                + (mapped.value().compressed() ? " compressed" : "") + " pieces";
    }

    /// The uploads whose maps are known.
    public List<Stored.Uploaded> uploads() {
        return known.entrySet().stream()
                .map(each -> new Stored.Uploaded(
                        each.getKey(),
                        each.getValue().value().length(),
                        each.getValue().pieces()))
                .toList();
    }

    /// Returns the map of an upload.
    ///
    /// @throws IllegalArgumentException when the next entry has no map of this upload and length
    public Mapped of(long upload, long length) {
        Mapped found = known.get(upload);
        if (found == null || found.value().length() != length) {
            throw new IllegalArgumentException("no map of upload " + upload + ", a value of " + length + " bytes");
        }
        return found;
    }
}
