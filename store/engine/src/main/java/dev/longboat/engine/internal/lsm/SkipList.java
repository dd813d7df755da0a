package dev.longboat.engine.internal.lsm;

import dev.longboat.table.KeyPrefix;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/// Keeps the rows of a [RowArena] in the order of ascending keys and descending revisions. It is a
/// skip list (Pugh, 1990) whose nodes lie in one array of longs. A node is named by its index.
///
/// ```
/// +---------+-------------------+--------------+--------------+-- ... --+
/// | address | start of the key  | next, level 0| next, level 1|         |
/// +---------+-------------------+--------------+--------------+-- ... --+
/// ```
///
/// The first eight bytes of the key decide most comparisons without a look at the row. An insert
/// begins from the place of the last one, so rows that come in order need no search.
///
/// Safe for concurrent use: one thread at a time inserts, and readers take no lock. A node is
/// complete before a link to it is released. When the array is full, a copy replaces it, and a
/// search that is still in the old array sees the rows up to that moment.
final class SkipList {
    /// Stands for no node. It is the index of the head, to which no link leads.
    static final int NONE = 0;

    /// About how many bytes a node takes, with its share of the array's free room.
    static final int NODE_BYTES = 36;

    /// Each level has a quarter of the nodes of the level below.
    static final int LEVEL_SHIFT = 2;

    private static final int LEVELS = 12;
    private static final int PREFIX = 1;
    private static final int LINKS = 2;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
    private static final VarHandle LINK = MethodHandles.arrayElementVarHandle(long[].class);

    private final RowArena rows;
    private volatile long[] nodes = new long[64];

    /// The following fields belong to the thread that inserts.
    private int used = LINKS + LEVELS;

    private long inserted;

    /// For each level, the last node that is not after the last insert.
    private final int[] finger = new int[LEVELS];

    SkipList(RowArena rows) {
        this.rows = rows;
    }

    /// Returns the address of a node's row.
    long address(int node) {
        return nodes[node];
    }

    /// Returns the node that follows another in a level. The first node follows [#NONE].
    int next(int node, int level) {
        return next(nodes, node, level);
    }

    private static int next(long[] all, int node, int level) {
        return (int) (long) LINK.getAcquire(all, node + LINKS + level);
    }

    /// Returns the first node of a level that is not before a place, or [#NONE].
    int ceiling(byte[] key, long revision, int level) {
        return search(key, revision, level, false);
    }

    /// Returns the last node before a place, or [#NONE].
    int lower(byte[] key, long revision) {
        return search(key, revision, 0, true);
    }

    /// The successor is returned as it was seen. To read the link again might give a node that was
    /// inserted meanwhile, and lies before the place.
    private int search(byte[] key, long revision, int floor, boolean wantsLower) {
        long[] all = nodes;
        long prefix = KeyPrefix.of(key);
        int before = NONE;
        int after = NONE;
        for (int level = LEVELS - 1; level >= floor; level--) {
            int known = after;
            after = next(all, before, level);
            while (after != known && after != NONE && compare(all, after, prefix, key, revision) < 0) {
                before = after;
                after = next(all, before, level);
            }
        }
        return wantsLower ? before : after;
    }

    /// Returns the last node, or [#NONE].
    int last() {
        long[] all = nodes;
        int node = NONE;
        for (int level = LEVELS - 1; level >= 0; level--) {
            for (int after = next(all, node, level); after != NONE; after = next(all, node, level)) {
                node = after;
            }
        }
        return node;
    }

    /// Inserts a row, unless the list has one with the same key and revision.
    ///
    /// @param prefix the [KeyPrefix] of its key
    void insert(long address, long prefix) {
        if (!moveFinger(nodes, prefix, address)) {
            return;
        }
        int height = nextHeight();
        long[] all = withRoom(LINKS + height);
        int node = used;
        used += LINKS + height;
        all[node] = address;
        all[node + PREFIX] = prefix;
        for (int level = 0; level < height; level++) {
            all[node + LINKS + level] = all[finger[level] + LINKS + level];
        }
        for (int level = 0; level < height; level++) {
            LINK.setRelease(all, finger[level] + LINKS + level, (long) node);
            finger[level] = node;
        }
    }

    /// Sets the finger to the last nodes before a place.
    ///
    /// @return false if a row is at that place
    private boolean moveFinger(long[] all, long prefix, long address) {
        int top = LEVELS - 1;
        int before = NONE;
        if (finger[0] != NONE && compare(all, finger[0], prefix, address) < 0) {
            // The lowest level in which the place is still next to the finger bounds the search.
            top = 0;
            while (top < LEVELS - 1 && isBefore(all, next(all, finger[top], top), prefix, address)) {
                top++;
            }
            before = finger[top];
        }
        int after = NONE;
        for (int level = top; level >= 0; level--) {
            int known = after;
            after = next(all, before, level);
            while (after != known && isBefore(all, after, prefix, address)) {
                before = after;
                after = next(all, before, level);
            }
            finger[level] = before;
        }
        return after == NONE || compare(all, after, prefix, address) != 0;
    }

    private boolean isBefore(long[] all, int node, long prefix, long address) {
        return node != NONE && compare(all, node, prefix, address) < 0;
    }

    /// Compares a node with another row.
    private int compare(long[] all, int node, long prefix, long address) {
        long own = all[node + PREFIX];
        return own == prefix ? rows.compare(all[node], address) : Long.compareUnsigned(own, prefix);
    }

    /// Compares a node with a place.
    private int compare(long[] all, int node, long prefix, byte[] key, long revision) {
        long own = all[node + PREFIX];
        if (own != prefix) {
            return Long.compareUnsigned(own, prefix);
        }
        int byKey = rows.compareKey(all[node], key);
        return byKey != 0 ? byKey : Long.compare(revision, rows.revision(all[node]));
    }

    /// Takes heights from the multiples of the golden ratio. These spread evenly, so a level is a
    /// fair sample of the rows.
    private int nextHeight() {
        return Math.min(LEVELS, 1 + Long.numberOfLeadingZeros(++inserted * GOLDEN_RATIO) / LEVEL_SHIFT);
    }

    private long[] withRoom(int slots) {
        long[] all = nodes;
        if (slots > all.length - used) {
            all = Arrays.copyOf(all, Math.addExact(all.length, all.length / 2));
            nodes = all;
        }
        return all;
    }
}
