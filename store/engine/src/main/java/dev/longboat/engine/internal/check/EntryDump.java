package dev.longboat.engine.internal.check;

import dev.longboat.api.StoreSettings;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameVisitor;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.Compressions;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.TrimState;
import dev.longboat.rows.UploadMaps;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Describes the entries and extents of the journal as text, with one line for each effect.
/// Confined to the thread that calls it.
public record EntryDump(Consumer<String> out) implements FrameVisitor {
    private static final String INDENT = " ".repeat(12);

    @Override
    public void frame(FrameHead head, Position at, int generation, ByteBuffer payload) {
        try {
            switch (head.type()) {
                case MAP -> out.accept(INDENT + UploadMaps.shown(at, generation, payload));
                case EXTENT -> extent(payload);
                case CHUNK ->
                    out.accept(INDENT + "draft " + HexFormat.of().toHexDigits(DraftChunk.draft(payload)) + "  chunk "
                            + DraftChunk.number(payload) + "  keys "
                            + DraftChunk.decode(payload).decodedRows().size());
                case ENTRY -> entry(new Lines(at, generation, out), payload);
                case MARK, TRUNCATION -> {}
            }
        } catch (IllegalArgumentException e) {
            out.accept(INDENT + e.getMessage());
        }
    }

    private void extent(ByteBuffer payload) {
        int start = payload.position();
        int bytes = payload.remaining() - EntryLog.EXTENT_HEAD_BYTES;
        if (bytes >= 0) {
            out.accept(INDENT + "upload " + HexFormat.of().toHexDigits(payload.getLong(start)) + "  piece "
                    + payload.getInt(start + Long.BYTES) + "  " + bytes + " bytes");
        }
    }

    private void entry(Lines lines, ByteBuffer payload) {
        EntryCodec.Head head = EntryCodec.head(payload);
        out.accept(INDENT + "builds on revision " + head.baseRevision() + "  transactions " + head.transactions()
                + "  committed at " + head.commitTime());
        long features = EntryCodec.features(payload);
        if (features != 0) {
            out.accept(INDENT + "needs the features 0x" + Long.toHexString(features));
        }
        EntryCodec.note(payload).ifPresent(note -> out.accept(INDENT + "note: " + note));
        EntryCodec.decode(payload, lines, lines);
    }

    /// Writes one line for each thing that an entry does, and says where its values lie.
    private record Lines(Position at, int generation, Consumer<String> out)
            implements EntryCodec.Sink, EntryCodec.Places {
        @Override
        public Stored value(int offset, ByteBuffer bytes) {
            return new Stored.Framed(Pointer.to(at.plus(offset), generation, bytes));
        }

        @Override
        public Stored uploaded(long upload, long length) {
            return new Stored.Uploaded(upload, length, List.of());
        }

        @Override
        public Draft draft(long id, long chunks) {
            out.accept(INDENT + "commits draft " + HexFormat.of().toHexDigits(id) + " of " + chunks + " chunks");
            return Draft.NONE;
        }

        @Override
        public void effect(Effect effect) {
            out.accept(line(effect));
        }

        @Override
        public void named(Author author, long revision) {
            out.accept(INDENT + "author " + author.number() + " is " + author.name());
        }

        @Override
        public void trimmed(long revision) {
            out.accept(INDENT + "trim to revision " + revision);
        }

        @Override
        public void configured(StoreSettings settings) {
            out.accept(INDENT + "settings: " + settings);
        }

        @Override
        public void advanced(long revision) {
            out.accept(INDENT + "moves ahead to revision " + revision);
        }

        @Override
        public void trimStateChanged(TrimState state) {
            out.accept(INDENT + "compacted revision " + state.compacted() + ", " + state.settings());
            state.prefixes().forEach(each -> out.accept(INDENT + each));
        }
    }

    private static String line(Effect effect) {
        Moment at = effect.change().at();
        String what = switch (effect.change()) {
            case Change.Put put ->
                "put     created " + put.createRevision() + "  version " + put.version() + "  lease " + put.lease()
                        + "  " + value(put.value());
            case Change.Delete _ -> "delete";
            case Change.Removal removal -> "remove  revisions " + removal.from() + " to " + removal.to();
        };
        return String.format(
                Locale.ROOT,
                "%s%d.%d  %s  ordinal %d  stamp %d  after %d  removed at %d  keys %+d%s  %s",
                INDENT,
                at.revision(),
                at.subRevision(),
                StoredKeys.shown(effect.storedKey()),
                at.ordinal(),
                at.stamp(),
                at.previousRevision(),
                at.removalRevision(),
                effect.keysDelta(),
                at.author() == 0 ? "" : "  author " + at.author(),
                what);
    }

    private static String value(Stored value) {
        return switch (value) {
            case Stored.Framed(Pointer pointer) -> pointer.length() + " bytes at " + pointer.position();
            case Stored.Scattered scattered ->
                value.length() + " bytes, map at " + scattered.map().position();
            case Stored.Compressed compressed ->
                compressed.length() + " bytes by "
                        + Compressions.nameOf(compressed.compression())
                                .orElse("compression " + compressed.compression())
                        + " in "
                        + value(compressed.bytes());
            case Stored.Uploaded uploaded ->
                value.length() + " bytes of upload " + HexFormat.of().toHexDigits(uploaded.upload());
            case Stored.Inline _ -> value.length() + " bytes";
        };
    }
}
