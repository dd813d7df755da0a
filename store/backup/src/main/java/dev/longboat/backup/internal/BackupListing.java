package dev.longboat.backup.internal;

import dev.longboat.disk.DamagedFileException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The headers of the backups in a place, as they were at the last look. Indexes never change, so
/// each is read once. Confined to one thread at a time.
public final class BackupListing {
    private static final int ATTEMPTS_MAX = 10;

    private final NavigableMap<Long, IndexHeader> headers = new TreeMap<>();
    private final NavigableMap<Long, DamagedFileException> damaged = new TreeMap<>();

    /// The highest number ever seen. It is not used again, even if somebody deletes that backup.
    private long highest;

    /// Returns what a place has now.
    public static BackupListing of(ObjectStore objects) throws IOException {
        BackupListing listing = new BackupListing();
        listing.refresh(objects);
        return listing;
    }

    /// Returns the numbers of the backups above a number, in order.
    public static List<Long> numbersAfter(ObjectStore objects, long number) throws IOException {
        return objects.listAfter(BackupIndex.FOLDER, BackupIndex.digits(number)).keySet().stream()
                .filter(BackupIndex.NAME.asMatchPredicate())
                .map(Long::valueOf)
                .toList();
    }

    /// Makes a backup the newest one.
    ///
    /// @return false when another writer has been faster
    public static boolean publish(ObjectStore objects, BackupIndex index) throws IOException {
        String place = BackupIndex.placeOf(index.number());
        if (!objects.create(place, IndexCodec.encode(index))) {
            return false;
        }
        if (numbersAfter(objects, index.number()).isEmpty()) {
            return true;
        }
        objects.delete(place); // The name may have been free only because it was pruned.
        return false;
    }

    /// Learns of new backups, and of deleted ones.
    public void refresh(ObjectStore objects) throws IOException {
        refreshAfter(objects, 0);
    }

    /// Learns of new backups.
    ///
    /// @return whether there are any
    public boolean advance(ObjectStore objects) throws IOException {
        long before = highest;
        refreshAfter(objects, highest);
        return highest > before;
    }

    /// A backup that is pruned between the listing and its read has a successor. That must be
    /// found, or a busy place could look empty.
    private void refreshAfter(ObjectStore objects, long start) throws IOException {
        IndexCodec codec = new IndexCodec(objects);
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            List<Long> numbers = numbersAfter(objects, start);
            headers.tailMap(start, false).keySet().retainAll(new HashSet<>(numbers));
            damaged.tailMap(start, false).clear();
            boolean isComplete = true;
            for (long number : numbers.reversed()) {
                isComplete &= headers.containsKey(number) || read(codec, number);
            }
            if (isComplete) {
                highest = Math.max(highest, numbers.isEmpty() ? 0 : numbers.getLast());
                return;
            }
        }
        throw new IOException("the backups in " + objects + " are deleted faster than they can be read");
    }

    private boolean read(IndexCodec codec, long number) throws IOException {
        try {
            headers.put(number, codec.readHeader(number));
        } catch (DamagedFileException e) {
            damaged.put(number, e);
        } catch (NoSuchFileException _) {
            return false;
        }
        return true;
    }

    /// Notes a backup that the caller has published.
    public void add(IndexHeader header) {
        headers.put(header.number(), header);
        highest = Math.max(highest, header.number());
    }

    /// Returns the backups whose index is whole, the oldest first.
    public List<IndexHeader> headers() {
        return List.copyOf(headers.values());
    }

    /// Returns what is wrong with each of the other indexes, by its number.
    public NavigableMap<Long, DamagedFileException> damaged() {
        return Collections.unmodifiableNavigableMap(damaged);
    }

    public boolean isEmpty() {
        return headers.isEmpty() && damaged.isEmpty();
    }

    /// Returns the number of the next backup.
    public long nextNumber() {
        return highest + 1;
    }

    public Lines lines() {
        return new Lines(headers());
    }

    /// Whether a place has no index, but more pieces than an interrupted first backup leaves.
    public boolean hasLostIndexes(ObjectStore objects) throws IOException {
        return isEmpty()
                && objects.listAfter(Piece.FOLDER, BackupIndex.digits(2)).keySet().stream()
                        .anyMatch(Piece.NAME.asMatchPredicate());
    }
}
