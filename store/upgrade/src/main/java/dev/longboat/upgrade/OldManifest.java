package dev.longboat.upgrade;

import dev.longboat.api.StoreSettings;
import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.ManifestCodec;
import dev.longboat.manifest.ManifestEdit;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestState;
import dev.longboat.manifest.Totals;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/// Reads a manifest of the older format. Its head and the framing of its records are those of
/// [ManifestFile]; the payloads differ.
///
/// Versions 2 and 3 are always of the older format. Both formats have a version 1, and there
/// the first record tells them apart: it is older only if the present format cannot read it.
/// Immutable.
final class OldManifest {
    private static final int HEAD_BYTES = 48;
    private static final int VERSION_OFFSET = 8;
    private static final int CRC_OFFSET = 12;
    private static final int STORE_OFFSET = 16;
    private static final int NUMBER_OFFSET = 32;
    private static final int FEATURES_OFFSET = 40;
    private static final int RECORD_HEAD_BYTES = 16;

    /// The version that has features. It is the last one of the older format.
    private static final int VERSION_MAX = 3;

    private final ByteBuffer bytes;
    private final int version;

    private OldManifest(ByteBuffer bytes) {
        this.bytes = bytes;
        this.version = bytes.getInt(VERSION_OFFSET);
    }

    /// Returns the manifest in the bytes of a file; empty unless they are of the older format.
    static Optional<OldManifest> of(ByteBuffer file) {
        if (file.remaining() < HEAD_BYTES) {
            return Optional.empty();
        }
        return Optional.of(new OldManifest(file.slice().order(ByteOrder.LITTLE_ENDIAN)))
                .filter(OldManifest::isOlderFormat);
    }

    private boolean isOlderFormat() {
        int crc = Crc32c.of(bytes.slice(0, CRC_OFFSET), bytes.slice(STORE_OFFSET, HEAD_BYTES - STORE_OFFSET));
        if (crc != bytes.getInt(CRC_OFFSET) || version < 1 || version > VERSION_MAX) {
            return false;
        }
        try {
            return version > 1
                    || payload(HEAD_BYTES, 1)
                            .filter(first -> !isPresentFormat(first))
                            .map(this::decode)
                            .isPresent();
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            return false;
        }
    }

    private static boolean isPresentFormat(ByteBuffer payload) {
        try {
            return ManifestCodec.decode(payload) instanceof ManifestEdit.Whole;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// The number of the file, as its head has it.
    long number() {
        return bytes.getLong(NUMBER_OFFSET);
    }

    /// The features of the store.
    long features() {
        return version == VERSION_MAX ? bytes.getLong(FEATURES_OFFSET) : 0;
    }

    /// Returns the state after the last whole record. A torn record at the end was never
    /// acknowledged.
    ///
    /// @param name the name of the file
    ManifestState state(String name, UUID store) throws IOException {
        checkHead(name, store);
        ManifestState state = ManifestState.EMPTY;
        long sequence = 1;
        int at = HEAD_BYTES;
        for (Optional<ByteBuffer> next = payload(at, sequence); next.isPresent(); next = payload(at, ++sequence)) {
            try {
                state = state.after(decode(next.get()));
            } catch (BufferUnderflowException | IllegalArgumentException e) {
                throw new DamagedFileException(name, at, "record " + sequence + " makes no sense: " + e);
            }
            at += RECORD_HEAD_BYTES + next.get().limit();
        }
        if (sequence == 1 || hasRecordAfter(at, sequence)) {
            throw new DamagedFileException(name, at, "record " + sequence + " is damaged");
        }
        return state;
    }

    private void checkHead(String name, UUID store) throws IOException {
        UUID found = new UUID(bytes.getLong(STORE_OFFSET), bytes.getLong(STORE_OFFSET + Long.BYTES));
        if (!found.equals(store)) {
            throw new ForeignFormatException(name + ": belongs to store " + found + ", this directory is " + store);
        }
        if (!name.equals(ManifestFile.nameOf(number()))) {
            throw new DamagedFileException(name, NUMBER_OFFSET, "it is manifest " + number());
        }
        if ((features() & ~ManifestState.COMPRESSED_VALUES) != 0) {
            throw new ForeignFormatException(name + ": no release has the features 0x" + Long.toHexString(features()));
        }
    }

    private boolean hasRecordAfter(int at, long sequence) {
        for (int behind = at + 1; behind + RECORD_HEAD_BYTES <= bytes.limit(); behind++) {
            long later = bytes.getLong(behind + 2 * Integer.BYTES);
            if (later > sequence && payload(behind, later).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /// Returns the payload of the record at a byte, if it is whole and has this sequence number.
    private Optional<ByteBuffer> payload(int at, long sequence) {
        int room = bytes.limit() - at - RECORD_HEAD_BYTES;
        int length = room > 0 ? bytes.getInt(at + Integer.BYTES) : 0;
        if (length <= 0 || length > room || bytes.getLong(at + 2 * Integer.BYTES) != sequence) {
            return Optional.empty();
        }
        int crc = Crc32c.of(
                ByteBuffer.allocate(Long.BYTES).putLong(0, number()),
                bytes.slice(at + Integer.BYTES, RECORD_HEAD_BYTES - Integer.BYTES + length));
        return crc == bytes.getInt(at)
                ? Optional.of(bytes.slice(at + RECORD_HEAD_BYTES, length).order(ByteOrder.LITTLE_ENDIAN))
                : Optional.empty();
    }

    private ManifestEdit decode(ByteBuffer payload) {
        ManifestEdit edit = new Decoder(payload, version == 1).edit();
        if (payload.hasRemaining()) {
            throw new IllegalArgumentException(payload.remaining() + " bytes follow the edit");
        }
        return edit;
    }

    /// Decodes one payload. Confined to one thread.
    ///
    /// @param isFirstVersion in version 1 each table is a run of its own, and there is no horizon
    private record Decoder(ByteBuffer source, boolean isFirstVersion) {
        private static final int WHOLE = 1;
        private static final int CHAINED = 2;
        private static final int FLUSHED = 3;
        private static final int MERGED = 4;
        private static final int RETIRED = 5;

        ManifestEdit edit() {
            int kind = source.get();
            return switch (kind) {
                case WHOLE -> new ManifestEdit.Whole(state());
                case CHAINED -> new ManifestEdit.Chained(source.getInt(), segment());
                case FLUSHED -> new ManifestEdit.Flushed(table(), applied());
                case MERGED ->
                    new ManifestEdit.Merged(
                            many(source::getLong), isFirstVersion ? List.of(table()) : many(this::table));
                case RETIRED -> new ManifestEdit.Retired(many(source::getInt));
                default -> throw new IllegalArgumentException("an edit of unknown kind " + kind);
            };
        }

        private ManifestState state() {
            Applied applied = applied();
            int nextSegment = source.getInt();
            long nextTable = source.getLong();
            return new ManifestState(
                    many(this::segment),
                    many(this::table),
                    applied,
                    ManifestState.EMPTY.past(),
                    nextSegment,
                    nextTable,
                    0);
        }

        private ChainedSegment segment() {
            return new ChainedSegment(source.getInt(), source.getInt(), source.getInt());
        }

        private ManifestState.TableEntry table() {
            long id = source.getLong();
            return new ManifestState.TableEntry(
                    id,
                    source.getLong(),
                    source.getLong(),
                    source.getLong(),
                    source.getLong(),
                    source.getInt(),
                    addedInVersion2(id),
                    addedInVersion2(0),
                    new ManifestState.History(addedInVersion2(0), addedInVersion2(0)));
        }

        /// The older format keeps no settings, and does not count puts and deletes.
        private Applied applied() {
            return new Applied(
                    Position.unpacked(source.getLong()),
                    source.getLong(),
                    source.getLong(),
                    new Totals(source.getLong(), source.getLong(), 0, 0),
                    addedInVersion2(0),
                    StoreSettings.defaults());
        }

        private long addedInVersion2(long otherwise) {
            return isFirstVersion ? otherwise : source.getLong();
        }

        private <T> List<T> many(Supplier<T> one) {
            List<T> all = new ArrayList<>();
            for (long count = Integer.toUnsignedLong(source.getInt()); count > 0; count--) {
                all.add(one.get());
            }
            return all;
        }
    }
}
