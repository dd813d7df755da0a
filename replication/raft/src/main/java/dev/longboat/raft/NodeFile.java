package dev.longboat.raft;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file `NODE`: who a node is, and what it has promised. Immutable.
///
/// ```
/// Longboat node
/// format 1
/// node 0a1b2c3d4e5f6071
/// cluster 01020304-0506-4708-8910-111213141516 0a1b2c3d4e5f6071,8192a3b4c5d6e7f8
/// store 2
/// term 3
/// vote 8192a3b4c5d6e7f8
/// crc32c (eight hexadecimal digits)
/// ```
///
/// While the node is set back, the format is 2, and a line such as `owes 3 17` follows the vote. A
/// build that would not keep the node from voting then refuses the directory. For the same reason,
/// the format is 3 while the node is marked, and the last line before the checksum is `damaged`.
///
/// @param cluster empty until the node is first opened
/// @param store the number of the directory with its store; 0 until then
/// @param vote for whom it has voted in this term
/// @param owed present while the node is set back: the entry that a snapshot must reach
/// @param isMarked whether damage may have cost it entries that it had confirmed
record NodeFile(
        NodeId node,
        Optional<Cluster> cluster,
        int store,
        int term,
        Optional<NodeId> vote,
        Optional<EntryId> owed,
        boolean isMarked) {
    static final String NAME = NodeLayout.NODE;
    static final int BYTES_MAX = NodeLayout.NODE_BYTES_MAX;

    private static final String TITLE = "Longboat node\nformat ";
    private static final Pattern FIELDS = Pattern.compile(
            TITLE + "[123]\nnode (\\w+)\ncluster (?:-|(\\S+) (\\S+))\nstore (\\d+)\nterm (\\d+)\nvote (\\S+)\n"
                    + "(?:owes (\\d+) (\\d+)\n)?(damaged\n)?");

    /// The file of a node that is not set back.
    NodeFile(NodeId node, Optional<Cluster> cluster, int store, int term, Optional<NodeId> vote) {
        this(node, cluster, store, term, vote, Optional.empty(), false);
    }

    NodeFile owing(Optional<EntryId> entry, boolean marked) {
        return new NodeFile(node, cluster, store, term, vote, entry, marked);
    }

    byte[] encode() {
        String body = TITLE + (isMarked ? 3 : owed.isEmpty() ? 1 : 2) + "\nnode " + node + "\ncluster "
                + cluster.map(known -> known.id() + " " + NodeId.listed(known.founders()))
                        .orElse("-") + "\nstore " + store + "\nterm " + term + "\nvote "
                + NodeId.listed(vote.stream().toList()) + "\n"
                + owed.map(id -> "owes " + id.term() + " " + id.index() + "\n").orElse("")
                + (isMarked ? "damaged\n" : "");
        return SealedText.of(body);
    }

    static NodeFile read(Disk disk) throws IOException {
        return decode(SealedText.read(disk, NAME, BYTES_MAX));
    }

    static NodeFile decode(byte[] bytes) throws IOException {
        String body = SealedText.bodyOf(bytes)
                .orElseThrow(() ->
                        new DamagedFileException(NAME, 0, "its checksum is wrong, so the node's vote is unknown"));
        Matcher fields = FIELDS.matcher(body);
        if (!fields.matches()) {
            throw new ForeignFormatException(NAME + " has a format that this build does not read");
        }
        return new NodeFile(
                NodeId.parse(fields.group(1)),
                Optional.ofNullable(fields.group(2))
                        .map(id -> new Cluster(UUID.fromString(id), NodeId.parseList(fields.group(3)))),
                Integer.parseInt(fields.group(4)),
                Integer.parseInt(fields.group(5)),
                NodeId.parseList(fields.group(6)).stream().findFirst(),
                Optional.ofNullable(fields.group(7))
                        .map(term -> new EntryId(Integer.parseInt(term), Long.parseLong(fields.group(8)))),
                fields.group(9) != null);
    }
}
