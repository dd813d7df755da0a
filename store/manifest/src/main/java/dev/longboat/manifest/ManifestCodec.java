package dev.longboat.manifest;

import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.Position;
import dev.longboat.rows.SettingsCodec;
import dev.longboat.rows.TrimState;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Encodes and decodes the payloads of manifest records, which are specified in
/// `docs/formats/manifest.md`. A payload is little-endian and has a first byte that names its kind,
/// followed by fixed-width numbers and the settings of the store. Features are in the file's head
/// instead. Immutable; holds no state.
public final class ManifestCodec {
    private static final int STATE = 1;
    private static final int CHAINED = 2;
    private static final int FLUSHED = 3;
    private static final int MERGED = 4;
    private static final int RETIRED = 5;

    /// Added to the kind of a record when a note follows it.
    private static final int NOTED = 0x40;

    /// Added to the kind of a record when a trim state follows the settings.
    private static final int WITH_TRIM_STATE = 0x20;

    private static final int SEGMENT_BYTES = 12;
    private static final int TABLE_BYTES = 76;
    private static final int APPLIED_BYTES_MAX = 64 + SettingsCodec.BYTES_MAX + TrimState.BYTES_MAX;
    private static final int RESTORATION_BYTES = 24;

    private ManifestCodec() {}

    public static ByteBuffer encode(ManifestEdit edit) {
        ByteBuffer payload = switch (edit) {
            case ManifestEdit.Whole(ManifestState state) -> whole(state);
            case ManifestEdit.Chained(int endOfLast, ChainedSegment next) ->
                put(begin(CHAINED, Integer.BYTES + SEGMENT_BYTES).putInt(endOfLast), next);
            case ManifestEdit.Flushed(ManifestState.TableEntry table, Applied applied) ->
                put(put(begin(FLUSHED, applied, TABLE_BYTES + APPLIED_BYTES_MAX), table), applied);
            case ManifestEdit.Merged(List<Long> replaced, List<ManifestState.TableEntry> tables) -> {
                int bytes = 2 * Integer.BYTES + replaced.size() * Long.BYTES + tables.size() * TABLE_BYTES;
                yield putAll(putAll(begin(MERGED, bytes), replaced, ByteBuffer::putLong), tables, ManifestCodec::put);
            }
            case ManifestEdit.Retired(List<Integer> segments) ->
                putAll(begin(RETIRED, (1 + segments.size()) * Integer.BYTES), segments, ByteBuffer::putInt);
        };
        return payload.flip();
    }

    private static ByteBuffer whole(ManifestState state) {
        List<Restoration> restorations = state.past().restorations();
        int listBytes = restorations.size() * RESTORATION_BYTES
                + state.segments().size() * SEGMENT_BYTES
                + state.tables().size() * TABLE_BYTES;
        ByteBuffer target = put(begin(STATE, state.applied(), APPLIED_BYTES_MAX + 24 + listBytes), state.applied());
        putAll(target, restorations, ManifestCodec::put)
                .putInt(state.nextSegment())
                .putLong(state.nextTable());
        return putAll(putAll(target, state.segments(), ManifestCodec::put), state.tables(), ManifestCodec::put);
    }

    /// Writes a count, and then each element.
    private static <T> ByteBuffer putAll(ByteBuffer target, List<T> all, BiConsumer<ByteBuffer, T> one) {
        target.putInt(all.size());
        all.forEach(each -> one.accept(target, each));
        return target;
    }

    /// Returns the edit that a payload contains.
    ///
    /// @throws IllegalArgumentException when this build cannot read the payload
    public static ManifestEdit decode(ByteBuffer payload) {
        ByteBuffer source = payload.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        try {
            ManifestEdit edit = new Reading(source).edit();
            if (source.hasRemaining()) {
                throw new IllegalArgumentException(source.remaining() + " bytes stand behind a manifest record");
            }
            return edit;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a manifest record of " + payload.remaining() + " bytes is cut off", e);
        }
    }

    private static ByteBuffer begin(int plainKind, Applied applied, int bytes) {
        int kind = plainKind + (hasTrimState(applied) ? WITH_TRIM_STATE : 0);
        byte[] text = applied.note().getBytes(StandardCharsets.UTF_8);
        return text.length == 0
                ? begin(kind, bytes)
                : begin(kind + NOTED, Short.BYTES + text.length + bytes)
                        .putShort((short) text.length)
                        .put(text);
    }

    private static ByteBuffer begin(int kind, int bytes) {
        return ByteBuffer.allocate(1 + bytes).order(ByteOrder.LITTLE_ENDIAN).put((byte) kind);
    }

    private static void put(ByteBuffer target, Restoration restoration) {
        target.putLong(restoration.backup()).putLong(restoration.resumed()).putLong(restoration.atMillis());
    }

    private static ByteBuffer put(ByteBuffer target, ChainedSegment segment) {
        return target.putInt(segment.id()).putInt(segment.generation()).putInt(segment.end());
    }

    private static ByteBuffer put(ByteBuffer target, ManifestState.TableEntry table) {
        target.putLong(table.id()).putLong(table.fileBytes()).putLong(table.rows());
        target.putLong(table.revisionMin()).putLong(table.revisionMax()).putInt(table.footerCrc32c());
        target.putLong(table.run()).putLong(table.horizon());
        return target.putLong(table.history().shadowing())
                .putLong(table.history().removals());
    }

    private static ByteBuffer put(ByteBuffer target, Applied applied) {
        Totals totals = applied.totals();
        target.putLong(applied.position().packed()).putLong(applied.index()).putLong(applied.revision());
        target.putLong(totals.commitTime())
                .putLong(totals.keys())
                .putLong(totals.puts())
                .putLong(totals.deletes());
        target.putLong(applied.horizon());
        SettingsCodec.encode(target, applied.settings());
        if (hasTrimState(applied)) {
            applied.trimState().encode(target);
        }
        return target;
    }

    private static boolean hasTrimState(Applied applied) {
        return !applied.trimState().equals(TrimState.NONE);
    }

    /// A payload being read. Confined to one thread.
    private record Reading(ByteBuffer source) {
        ManifestEdit edit() {
            int kind = source.get();
            return switch (kind) {
                case CHAINED -> new ManifestEdit.Chained(source.getInt(), segment());
                case MERGED ->
                    new ManifestEdit.Merged(many(Long.BYTES, source::getLong), many(TABLE_BYTES, this::table));
                case RETIRED -> new ManifestEdit.Retired(many(Integer.BYTES, source::getInt));
                default -> editWithApplied(kind);
            };
        }

        private ManifestEdit editWithApplied(int kind) {
            String note = (kind & NOTED) == 0 ? "" : note();
            boolean hasTrimState = (kind & WITH_TRIM_STATE) != 0;
            return switch (kind & ~(NOTED | WITH_TRIM_STATE)) {
                case STATE -> new ManifestEdit.Whole(state(applied(hasTrimState, note)));
                case FLUSHED -> new ManifestEdit.Flushed(table(), applied(hasTrimState, note));
                default -> throw new IllegalArgumentException("a manifest record of unknown kind " + kind);
            };
        }

        private String note() {
            byte[] text = new byte[Short.toUnsignedInt(source.getShort())];
            source.get(text);
            return new String(text, StandardCharsets.UTF_8);
        }

        private ManifestState state(Applied applied) {
            Past past = new Past(many(RESTORATION_BYTES, this::restoration));
            int nextSegment = source.getInt();
            long nextTable = source.getLong();
            List<ChainedSegment> segments = many(SEGMENT_BYTES, this::segment);
            return new ManifestState(
                    segments, many(TABLE_BYTES, this::table), applied, past, nextSegment, nextTable, 0);
        }

        private Restoration restoration() {
            return new Restoration(source.getLong(), source.getLong(), source.getLong());
        }

        private ChainedSegment segment() {
            return new ChainedSegment(source.getInt(), source.getInt(), source.getInt());
        }

        private ManifestState.TableEntry table() {
            return new ManifestState.TableEntry(
                    source.getLong(),
                    source.getLong(),
                    source.getLong(),
                    source.getLong(),
                    source.getLong(),
                    source.getInt(),
                    source.getLong(),
                    source.getLong(),
                    new ManifestState.History(source.getLong(), source.getLong()));
        }

        private Applied applied(boolean hasTrimState, String note) {
            return new Applied(
                    Position.unpacked(source.getLong()),
                    source.getLong(),
                    source.getLong(),
                    new Totals(source.getLong(), source.getLong(), source.getLong(), source.getLong()),
                    source.getLong(),
                    SettingsCodec.decode(source),
                    hasTrimState ? TrimState.decode(source) : TrimState.NONE,
                    note);
        }

        private <T> List<T> many(int bytesEach, Supplier<T> one) {
            int count = source.getInt();
            if (count < 0 || (long) count * bytesEach > source.remaining()) {
                throw new BufferUnderflowException();
            }
            return IntStream.range(0, count).mapToObj(_ -> one.get()).toList();
        }
    }
}
