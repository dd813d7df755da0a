package dev.longboat.engine.internal.repair;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import dev.longboat.journal.FrameSearch;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The frames with a damaged payload that keep a [StoppedStore] from opening. Their heads have
/// checksums of their own, and so still tell which bytes belong there. Confined to one thread.
public final class DamagedFrames {
    private static final String TEMPORARY = "SEGMENT.new";
    private static final int BUFFER_BYTES = 1 << 20;

    /// How far back another node looks for a copy. This is several times what a start replays.
    private static final long SEARCHED_BYTES_MAX = 1L << 30;

    private final Disk disk;
    private final Map<Pointer, FrameQuery> damaged = new LinkedHashMap<>();

    /// Reads the part of the journal that a start replays.
    public DamagedFrames(StoppedStore store) throws IOException {
        this.disk = store.disk();
        Position from = store.manifest().applied().position();
        for (int segment : store.replayedSegments()) {
            var _ = FrameSearch.in(disk, segment, (head, written, payload) -> {
                if (written.position().compareTo(from) >= 0 && !written.matches(payload)) {
                    damaged.put(written, FrameQuery.of(head, written));
                }
            });
        }
    }

    /// What other nodes are to be asked for.
    public List<FrameQuery> queries() {
        return List.copyOf(damaged.values());
    }

    /// Returns the good payloads that the files of a store have. The store may be open.
    public static List<ByteBuffer> findCopies(StoppedStore store, List<FrameQuery> queries) throws IOException {
        Set<FrameQuery> missing = new HashSet<>(queries);
        List<ByteBuffer> found = new ArrayList<>();
        long[] searchedBytes = {0};
        for (int segment : store.segments().reversed()) {
            if (missing.isEmpty() || searchedBytes[0] > SEARCHED_BYTES_MAX) {
                break;
            }
            try {
                var _ = FrameSearch.in(store.disk(), segment, (head, written, payload) -> {
                    searchedBytes[0] += written.length();
                    if (written.matches(payload) && missing.remove(FrameQuery.of(head, written))) {
                        found.add(ByteBuffer.allocate(written.length())
                                .put(payload)
                                .flip());
                    }
                });
            } catch (IOException _) {
                // This segment is damaged too, or has just been deleted.
            }
        }
        return found;
    }

    /// Puts a payload where it belongs. The segment is replaced by a copy, because a write in place
    /// could tear its neighbours (J4).
    ///
    /// @return whether it was one of the damaged ones
    public boolean repair(ByteBuffer payload) throws IOException {
        Optional<Pointer> place =
                damaged.keySet().stream().filter(each -> each.matches(payload)).findFirst();
        if (place.isEmpty()) {
            return false;
        }
        String name = JournalFiles.nameOf(place.get().segment());
        String temporary = JournalFiles.DIRECTORY + "/" + TEMPORARY;
        if (disk.exists(temporary)) {
            disk.delete(temporary);
        }
        try (DiskFile from = disk.openToRead(name);
                DiskFile to = disk.create(temporary, WriteMode.BUFFERED)) {
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            for (long at = 0; at < from.size(); at += buffer.limit()) {
                from.readFully(buffer.clear().limit((int) Math.min(BUFFER_BYTES, from.size() - at)), at);
                to.writeFully(buffer.flip(), at);
            }
            to.writeFully(payload.duplicate(), place.get().offset());
            to.sync(SyncKind.FULL);
        }
        disk.rename(temporary, name);
        disk.syncDirectory(JournalFiles.DIRECTORY);
        damaged.remove(place.get());
        return true;
    }
}
