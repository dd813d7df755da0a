package dev.longboat.engine.internal.repair;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameSearch;
import dev.longboat.journal.JournalReader;
import dev.longboat.journal.Pointer;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.Piece;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.Stored;
import dev.longboat.table.BlockCache;
import dev.longboat.table.Table;
import java.io.Closeable;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the values that are still whole in a [StoppedStore], through those of its tables and of
/// its newest entries that can be read. Confined to one thread. Lifetime: owns open files.
public final class ValueSalvage implements Closeable {
    /// How many segments are taken for those without tables, if the manifest cannot tell.
    private static final int NEWEST_SEGMENTS = 4;

    private static final Pattern TABLE = Pattern.compile("(\\d{8,18})\\.tbl");

    private final Disk disk;
    private final JournalReader journal;
    private final BlockCache cache = new BlockCache(0);
    private final List<Table> tables = new ArrayList<>();
    private final RecentValues recent;
    private boolean hasSeenAllRows = true;

    private interface Reading {
        void run() throws IOException;
    }

    /// @throws IOException when not even the id of the store can be read
    public ValueSalvage(StoppedStore store) throws IOException {
        UUID id = store.id();
        this.disk = store.disk();
        this.journal = new JournalReader(disk, id);
        this.recent = new RecentValues(commitTimeOf(store));
        readRows(() -> openTables(store, id));
        readRows(() -> newestSegments(store)
                .forEach(segment -> readRows(() -> {
                    boolean isComplete = FrameSearch.in(
                            disk, segment, (head, written, payload) -> readRows(() -> take(head, written, payload)));
                    hasSeenAllRows &= isComplete;
                })));
    }

    private static long commitTimeOf(StoppedStore store) {
        try {
            return store.manifest().applied().totals().commitTime();
        } catch (IOException _) {
            return Long.MAX_VALUE;
        }
    }

    private void readRows(Reading reading) {
        try {
            reading.run();
        } catch (IOException | IllegalArgumentException | BufferUnderflowException | IndexOutOfBoundsException _) {
            hasSeenAllRows = false;
        }
    }

    private void openTables(StoppedStore store, UUID id) throws IOException {
        for (String name : disk.exists(TableFiles.DIRECTORY) ? disk.list(TableFiles.DIRECTORY) : List.<String>of()) {
            Matcher number = TABLE.matcher(name);
            if (number.matches()) {
                long table = Long.parseLong(number.group(1));
                readRows(() -> tables.add(Table.open(disk, Table.nameOf(table), id, table, cache)));
            }
        }
        for (ManifestState.TableEntry table : store.manifest().tables()) {
            hasSeenAllRows &= disk.exists(Table.nameOf(table.id()));
        }
    }

    private static List<Integer> newestSegments(StoppedStore store) throws IOException {
        try {
            return store.replayedSegments();
        } catch (IOException _) {
            List<Integer> all = store.segments();
            return all.subList(Math.max(0, all.size() - NEWEST_SEGMENTS), all.size());
        }
    }

    /// A damaged entry is read too, because the damage may lie in another of its values.
    private void take(FrameHead head, Pointer written, ByteBuffer payload) {
        hasSeenAllRows &= written.matches(payload);
        recent.take(head, written, payload);
    }

    /// Whether a piece that was not found is certainly not there.
    public boolean hasSeenAllRows() {
        return hasSeenAllRows;
    }

    /// Returns a good copy of a piece; empty if none is found.
    ///
    /// @param version what identifies the value if the query has no checksum
    public Optional<PieceCopy> find(PieceQuery query, Optional<CommittedVersion> version) {
        List<Stored> candidates = new ArrayList<>();
        for (Table table : tables) {
            readRows(() -> table.find(query.storedKey(), query.revision())
                    .filter(row -> row.revision() == query.revision())
                    .map(row -> RowCodec.decode(row.revision(), row.ordinal(), row.stamp(), row.payload()))
                    .ifPresent(change -> {
                        if (change instanceof Change.Put put) {
                            candidates.add(put.value());
                        }
                    }));
        }
        List<Stored> unproven = recent.of(query.storedKey());
        if (query.length() > 0) {
            candidates.addAll(unproven);
        } else {
            version.ifPresent(it -> candidates.addAll(recent.of(query.storedKey(), it)));
            hasSeenAllRows &= unproven.isEmpty();
        }
        return candidates.stream()
                .flatMap(value -> query.among(ValueReader.piecesOf(value, this::pieces)).stream())
                .flatMap(
                        piece -> read(piece.pointer())
                                .map(bytes -> new PieceCopy(piece.compression(), piece.length(), bytes))
                                .stream())
                .findFirst();
    }

    private List<Piece> pieces(Stored.Scattered value) {
        return read(value.map())
                .map(map -> ExtentMap.decode(map, value.length(), value.compressed()))
                .orElse(List.of());
    }

    private Optional<ByteBuffer> read(Pointer pointer) {
        ByteBuffer bytes = ByteBuffer.allocate(pointer.length());
        try {
            journal.read(pointer, bytes);
            return Optional.of(bytes.flip());
        } catch (IOException e) {
            hasSeenAllRows &= e instanceof DamagedFileException; // Otherwise it may come back.
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        try (BlockCache _ = cache;
                JournalReader _ = journal) {
            for (Table table : tables) {
                table.close();
            }
        }
    }
}
