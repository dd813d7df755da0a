package dev.longboat.journal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A range of a segment that is read at once and holds one or more of the wanted values. The gaps
/// between them are small, and the whole range is not too long. Immutable.
///
/// @param segment the id of the segment
/// @param generation the generation of the segment
/// @param offset where the range begins
/// @param length the length of the range, including the gaps
/// @param members the places of the values' pointers in the list that was asked for
record GatheredRead(int segment, int generation, int offset, int length, List<Integer> members) {
    /// The largest gap that is read and thrown away, instead of beginning another read.
    private static final int GAP_BYTES_MAX = 8 << 10;

    /// A longer buffer would leave the processor's cache before its values are copied out.
    private static final int BYTES_MAX = 256 << 10;

    GatheredRead {
        members = List.copyOf(members);
    }

    /// Returns the fewest reads that cover all pointers.
    static List<GatheredRead> plan(List<Pointer> pointers) {
        List<Integer> places = new ArrayList<>(pointers.size());
        for (int i = 0; i < pointers.size(); i++) {
            places.add(i);
        }
        places.sort(Comparator.comparing(place -> pointers.get(place).position()));
        List<GatheredRead> reads = new ArrayList<>();
        List<Integer> members = new ArrayList<>();
        int end = 0;
        for (int place : places) {
            Pointer pointer = pointers.get(place);
            if (!members.isEmpty() && !isNear(pointers.get(members.getFirst()), end, pointer)) {
                reads.add(of(pointers.get(members.getFirst()), end, members));
                members.clear();
                end = 0;
            }
            members.add(place);
            end = Math.max(end, pointer.offset() + pointer.length());
        }
        if (!members.isEmpty()) {
            reads.add(of(pointers.get(members.getFirst()), end, members));
        }
        return reads;
    }

    private static boolean isNear(Pointer first, int end, Pointer next) {
        return next.segment() == first.segment()
                && next.generation() == first.generation()
                && next.offset() - end <= GAP_BYTES_MAX
                && next.offset() + next.length() - first.offset() <= BYTES_MAX;
    }

    private static GatheredRead of(Pointer first, int end, List<Integer> members) {
        return new GatheredRead(first.segment(), first.generation(), first.offset(), end - first.offset(), members);
    }
}
