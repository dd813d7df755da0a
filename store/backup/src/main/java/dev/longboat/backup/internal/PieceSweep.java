package dev.longboat.backup.internal;

import dev.longboat.disk.DamagedFileException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the pieces of a place with those that its backups list. It remembers the lists, so a
/// later sweep reads only new indexes. Confined to one thread at a time.
public final class PieceSweep {
    private final NavigableMap<Long, Listed> lists = new TreeMap<>();

    /// Makes all lists share their pieces in memory.
    private final Map<Piece, Piece> interned = new HashMap<>();

    private record Listed(String series, List<Piece> pieces) {}

    /// What a sweep has found. Immutable.
    ///
    /// @param garbage the objects that no backup and no reader needs, or can come to need (BK2)
    /// @param present the sizes of all pieces, by their names
    /// @param damaged the indexes that cannot be read; all pieces up to their numbers stay
    /// @param isComplete false if pieces stay for a reader, or for an index that could not be read
    public record Result(
            Set<String> garbage,
            Map<String, Long> present,
            Map<Long, DamagedFileException> damaged,
            boolean isComplete) {}

    /// Looks at a place. It deletes nothing but expired pins.
    ///
    /// @param published the number of a backup that has been published
    public Result run(ObjectStore objects, long published, long nowMillis) throws IOException {
        List<Long> numbers = BackupListing.numbersAfter(objects, 0);
        lists.keySet().retainAll(new HashSet<>(numbers));
        IndexCodec codec = new IndexCodec(objects);
        Map<Long, DamagedFileException> damaged = new TreeMap<>();
        long unknownUpTo = 0;
        for (long number : numbers) {
            try {
                if (!lists.containsKey(number)) {
                    BackupIndex index = codec.read(number);
                    Stream<Piece> pieces = index.storedPieces().map(piece -> interned.computeIfAbsent(piece, it -> it));
                    lists.put(number, new Listed(index.header().series(), pieces.toList()));
                }
            } catch (DamagedFileException e) {
                damaged.put(number, e);
                unknownUpTo = number;
            } catch (NoSuchFileException _) {
                if (!BackupListing.numbersAfter(objects, 0).contains(number)) {
                    return run(objects, published, nowMillis); // Its successor may have its pieces.
                }
                unknownUpTo = number;
            }
        }
        Set<String> needed = new HashSet<>();
        lists.values().forEach(list -> list.pieces().forEach(piece -> needed.add(piece.name())));
        interned.keySet().removeIf(piece -> !needed.contains(piece.name()));
        Map<String, Long> present = objects.list(Piece.FOLDER);
        long pinned = ReaderPin.highest(objects, present.keySet(), nowMillis);
        long keptUpTo = Math.max(unknownUpTo, pinned);
        Set<String> garbage = present.keySet().stream()
                .filter(Piece.NAME.asMatchPredicate())
                .filter(name -> Piece.backupOf(name) > keptUpTo && Piece.backupOf(name) <= published)
                .filter(name -> !needed.contains(name))
                .map(name -> Piece.FOLDER + "/" + name)
                .collect(Collectors.toCollection(TreeSet::new));
        return new Result(garbage, present, damaged, keptUpTo == 0);
    }

    /// Returns the numbers of the indexes that it remembers.
    public Set<Long> numbers() {
        return Set.copyOf(lists.keySet());
    }

    /// Makes the next sweep read an index again, and so find its damage.
    public void forget(long number) {
        lists.remove(number);
    }

    /// Returns the pieces of a line at the last sweep, each with the newest backup that lists it.
    public Map<Piece, Long> piecesOf(String series) {
        Map<Piece, Long> pieces = new HashMap<>();
        lists.forEach((number, list) -> {
            if (list.series().equals(series)) {
                list.pieces().forEach(piece -> pieces.put(piece, number));
            }
        });
        return pieces;
    }
}
