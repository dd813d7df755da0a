package dev.longboat.table;

import dev.longboat.disk.DamagedFileException;

/// The fence pointers of one partition: its index as numbers on the heap. They lead from a key to
/// its block without a lock, a copy or any decoding. Immutable.
///
/// All keys that belong to a partition begin with the same bytes. A *fence* abbreviates what
/// follows them in a block's [Separator]: seven bytes, and then how many there are, or 8 for more.
/// If the abbreviations of two keys differ, they are in the order of the keys. Where they cannot
/// decide, the caller searches the index itself.
final class Fences {
    /// Stands for no block.
    static final int NONE = -1;

    private static final int LONG_KEY = 8;

    /// How many bytes all keys of the partition share.
    private final int shared;

    private final int count;

    /// Whether no block is skipped by a search for live keys.
    private final boolean mayAllLive;

    /// First the fences, and then two words for each block: its offset, and its length and
    /// checksum.
    private final long[] words;

    private Fences(int shared, int count, boolean mayAllLive, long[] words) {
        this.mayAllLive = mayAllLive;
        this.shared = shared;
        this.count = count;
        this.words = words;
    }

    /// Reads the fences from the index of a partition, which takes more bytes than they do.
    ///
    /// @param index is moved to its end
    static Fences of(BlockCursor index, int shared) throws DamagedFileException {
        int count = 0;
        boolean mayAllLive = true;
        for (index.seekFirst(); index.valid(); index.next()) {
            mayAllLive &= index.contents(1).endedFrom() == Contents.ALIVE;
            count++;
        }
        long[] words = new long[3 * count];
        index.seekFirst();
        for (int block = 0; block < count; block++, index.next()) {
            Span span = index.span(IndexLayout.BELOW);
            words[block] = abbreviate(index.key(), shared);
            words[count + 2 * block] = span.offset();
            words[count + 2 * block + 1] = (long) span.length() << Integer.SIZE | Integer.toUnsignedLong(span.crc32c());
        }
        return new Fences(shared, count, mayAllLive, words);
    }

    private static long abbreviate(byte[] key, int shared) {
        int rest = Math.clamp(key.length - shared, 0, LONG_KEY);
        return ((KeyPrefix.of(key, shared, rest) & ~0xFFL) | rest) + Long.MIN_VALUE;
    }

    /// Returns the number of the first block that has the wanted row of a key of this partition, or
    /// a row after it. It is [#NONE] if the fences cannot tell.
    ///
    /// @param isNewest whether the key's newest row is wanted
    int blockOf(byte[] key, boolean isNewest) {
        long wanted = abbreviate(key, shared);
        int block = 0;
        for (int left = count; left > 1; left -= left / 2) { // Without a branch to mispredict.
            block += (left / 2) & (words[block + left / 2 - 1] < wanted ? -1 : 0);
        }
        boolean isTied = words[block] == wanted && (!isNewest || (wanted & 0xFF) == LONG_KEY);
        return isTied || words[block] < wanted ? NONE : block;
    }

    int blocks() {
        return count;
    }

    Span span(int block) {
        long sums = words[count + 2 * block + 1];
        return new Span(words[count + 2 * block], (int) (sums >>> Integer.SIZE), (int) sums);
    }

    /// Whether a cursor would skip none of the blocks.
    boolean areAllIn(Interest interest, Footer table) {
        return (mayAllLive || interest.aliveAt() < 0)
                && interest.aliveAt() < Contents.ALIVE
                && interest.changedFrom() <= table.revisionMin()
                && interest.changedTo() >= table.revisionMax();
    }
}
