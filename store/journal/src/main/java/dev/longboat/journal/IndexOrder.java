package dev.longboat.journal;

import java.util.Arrays;

/// Remembers the last index of each group, to check that entries come in order (J1). A group may
/// begin with any index. Confined to the thread that opens the journal, then to its writer's.
final class IndexOrder {
    /// How an index compares with the last one of its group: it is the next one, was seen before,
    /// or leaves a gap.
    enum Step {
        NEXT,
        SEEN,
        GAP
    }

    private int[] groups = new int[1];
    private long[] lasts = new long[1];
    private int count;

    /// Returns how a frame continues its group. Only entries with an index are in the order; any
    /// other frame counts as the next one.
    Step step(FrameHead head) {
        long index = head.index();
        int at = head.type() == FrameType.ENTRY && index != 0 ? find(head.group()) : -1;
        if (at < 0 || index == lasts[at] + 1) {
            return Step.NEXT;
        }
        return index <= lasts[at] ? Step.SEEN : Step.GAP;
    }

    /// The last index of `group`; 0 when there was none.
    long last(int group) {
        int at = find(group);
        return at < 0 ? 0 : lasts[at];
    }

    /// Records the index of an accepted frame.
    void follow(FrameHead head) {
        switch (head.type()) {
            case ENTRY -> {
                if (head.index() != 0) {
                    last(head.group(), head.index());
                }
            }
            case TRUNCATION -> last(head.group(), head.index());
            case EXTENT, CHUNK, MAP, MARK -> {}
        }
    }

    private void last(int group, long index) {
        int at = find(group);
        if (at < 0) {
            if (count == groups.length) {
                groups = Arrays.copyOf(groups, 2 * count);
                lasts = Arrays.copyOf(lasts, 2 * count);
            }
            at = count++;
            groups[at] = group;
        }
        lasts[at] = index;
    }

    /// Makes this order equal to `other`.
    void copyFrom(IndexOrder other) {
        if (groups.length < other.count) {
            groups = new int[other.groups.length];
            lasts = new long[other.groups.length];
        }
        System.arraycopy(other.groups, 0, groups, 0, other.count);
        System.arraycopy(other.lasts, 0, lasts, 0, other.count);
        count = other.count;
    }

    private int find(int group) {
        for (int i = 0; i < count; i++) {
            if (groups[i] == group) {
                return i;
            }
        }
        return -1;
    }
}
