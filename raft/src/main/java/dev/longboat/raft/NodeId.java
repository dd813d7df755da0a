package dev.longboat.raft;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says which node is meant. The number is drawn at random when the node's directory is made, so a
/// machine whose disk was wiped is another node. Immutable.
///
/// @param number never 0
public record NodeId(long number) implements Comparable<NodeId> {
    public NodeId {
        if (number == 0) {
            throw new IllegalArgumentException("no node has the id 0");
        }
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
