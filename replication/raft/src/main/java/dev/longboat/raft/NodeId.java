package dev.longboat.raft;

import dev.longboat.disk.Randomness;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says which node is meant. The number is drawn at random when the node's directory is made, so a
/// machine whose disk was wiped is another node. Immutable.
///
/// The id of a *front* is even, and all others are odd. A front is a learner that never gets a
/// vote, and for which no other node keeps anything. So it may be removed and added again at any
/// time.
///
/// @param number never 0
public record NodeId(long number) implements Comparable<NodeId> {
    public NodeId {
        if (number == 0) {
            throw new IllegalArgumentException("no node has the id 0");
        }
    }

    /// Returns the id for a new node that may get a vote.
    static NodeId draw(Randomness randomness) {
        return new NodeId(randomness.nextLong() | 1);
    }

    static NodeId drawFront(Randomness randomness) {
        return new NodeId((randomness.nextLong() | 2) & ~1L);
    }

    public boolean isFront() {
        return (number & 1) == 0;
    }

    /// Reads what [#toString()] has written.
    ///
    /// @throws IllegalArgumentException when the text is not an id
    public static NodeId parse(String text) {
        return new NodeId(HexFormat.fromHexDigitsToLong(text));
    }

    /// Reads what [#listed] has written.
    public static List<NodeId> parseList(String text) {
        return text.equals("-")
                ? List.of()
                : Stream.of(text.split(",", -1)).map(NodeId::parse).toList();
    }

    /// Returns ids with commas between them, or a dash for none.
    public static String listed(List<NodeId> ids) {
        return ids.isEmpty() ? "-" : ids.stream().map(NodeId::toString).collect(Collectors.joining(","));
    }

    @Override
    public int compareTo(NodeId other) {
        return Long.compareUnsigned(number, other.number);
    }

    /// Returns sixteen hexadecimal digits.
    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(number);
    }
}
