package dev.longboat.peers;

import dev.longboat.disk.Disk;
import dev.longboat.disk.SealedText;
import dev.longboat.proto.peers.HashOutcome;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file `DIFFERS`, by which a node remembers that a comparison has found its data to differ.
/// Safe for concurrent use; only those who change it wait for the disk.
///
/// ```
/// revision 1207
/// from 0a1b2c3d4e5f6071,8192a3b4c5d6e7f9
/// has other data than n1 and n2 at revision 1207
/// crc32c (eight hexadecimal digits)
/// ```
final class DifferenceFile {
    static final String NAME = "DIFFERS";

    private static final System.Logger LOGGER = System.getLogger(DifferenceFile.class.getName());
    private static final int BYTES_MAX = 4096;
    private static final Pattern FIELDS = Pattern.compile("revision (\\d+)\nfrom (\\S+)\n(.+)\n");

    /// What counts if the file is there, but damaged.
    private static final HashOutcome UNREADABLE = HashOutcome.newBuilder()
            .setDifference("had other data than other nodes (run lbclient cluster compare)")
            .build();

    private final Disk disk;
    private volatile HashOutcome last;

    DifferenceFile(Disk disk) {
        this.disk = disk;
        this.last = read(disk);
    }

    private static HashOutcome read(Disk disk) {
        try {
            if (!disk.exists(NAME)) {
                return HashOutcome.getDefaultInstance();
            }
            return SealedText.bodyOf(SealedText.read(disk, NAME, BYTES_MAX))
                    .map(FIELDS::matcher)
                    .filter(Matcher::matches)
                    .map(fields -> HashOutcome.newBuilder()
                            .setRevision(Long.parseLong(fields.group(1)))
                            .addAllOthers(NodeId.parseList(fields.group(2)).stream()
                                    .map(NodeId::number)
                                    .toList())
                            .setDifference(fields.group(3))
                            .build())
                    .orElse(UNREADABLE);
        } catch (IOException _) {
            return UNREADABLE;
        }
    }

    /// Returns the difference as a clause that follows this node's name. It is empty if there is
    /// none, or if all nodes with the other data have been replaced.
    String difference(KnownPeers knownPeers) {
        HashOutcome known = last;
        return known.getOthersCount() > 0 && others(known).stream().noneMatch(knownPeers::isMember)
                ? ""
                : known.getDifference();
    }

    /// Takes in the outcome of a comparison, unless one of a later revision is known.
    synchronized void note(HashOutcome outcome) throws IOException {
        if (outcome.getRevision() < last.getRevision()) {
            return;
        }
        boolean isNews = !outcome.equals(last);
        last = outcome;
        if (!outcome.getDifference().isEmpty()) {
            if (isNews) {
                LOGGER.log(System.Logger.Level.ERROR, "this node " + outcome.getDifference());
            }
            String body = "revision " + outcome.getRevision() + "\nfrom " + NodeId.listed(others(outcome)) + "\n"
                    + outcome.getDifference() + "\n";
            SealedText.write(disk, NAME, SealedText.of(body));
            disk.syncDirectory("");
        } else if (disk.exists(NAME)) {
            disk.delete(NAME);
            disk.syncDirectory("");
        }
    }

    private static List<NodeId> others(HashOutcome outcome) {
        return outcome.getOthersList().stream().map(NodeId::new).toList();
    }
}
