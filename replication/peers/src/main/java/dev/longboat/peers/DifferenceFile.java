package dev.longboat.peers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Disk;
import dev.longboat.disk.SealedText;
import dev.longboat.proto.peers.HashOutcome;
import dev.longboat.proto.v1.NodeDifference;
import dev.longboat.raft.Node;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file `DIFFERS`, by which a node remembers that a comparison has found its data to differ.
/// Safe for concurrent use; only those who change it wait for the disk.
///
/// ```
/// Longboat difference
/// format 1
/// revision 1207
/// outvoted true
/// differs from n1 and n2 at revision 1207
/// crc32c (eight hexadecimal digits)
/// ```
final class DifferenceFile {
    static final String NAME = "DIFFERS";

    private static final System.Logger LOGGER = System.getLogger(DifferenceFile.class.getName());
    private static final int BYTES_MAX = 4096;
    private static final String TITLE = "Longboat difference\nformat 1\n";
    private static final Pattern FIELDS = Pattern.compile(TITLE + "revision (\\d+)\noutvoted (true|false)\n(.+)\n");

    /// What counts if the file is there, but damaged. Any comparison settles it.
    private static final NodeDifference UNREADABLE = NodeDifference.newBuilder()
            .setDescription("has differed from other nodes")
            .build();

    private final Disk disk;
    private volatile Optional<NodeDifference> difference;

    @GuardedBy("this")
    private Optional<Node> node = Optional.empty();

    DifferenceFile(Disk disk) {
        this.disk = disk;
        this.difference = read(disk);
    }

    private static Optional<NodeDifference> read(Disk disk) {
        try {
            return disk.exists(NAME) ? Optional.of(decode(SealedText.read(disk, NAME, BYTES_MAX))) : Optional.empty();
        } catch (IOException _) {
            return Optional.of(UNREADABLE);
        }
    }

    private static NodeDifference decode(byte[] bytes) {
        return SealedText.bodyOf(bytes)
                .map(FIELDS::matcher)
                .filter(Matcher::matches)
                .map(fields -> NodeDifference.newBuilder()
                        .setRevision(Long.parseLong(fields.group(1)))
                        .setOutvoted(Boolean.parseBoolean(fields.group(2)))
                        .setDescription(fields.group(3))
                        .build())
                .orElse(UNREADABLE);
    }

    Optional<NodeDifference> difference() {
        return difference;
    }

    /// Tells a node whether it is outvoted, now and whenever that changes.
    synchronized void reportTo(Node opened) {
        node = Optional.of(opened);
        opened.noteDiffers(isOutvoted());
    }

    private boolean isOutvoted() {
        return difference.filter(NodeDifference::getOutvoted).isPresent();
    }

    /// Takes in the outcome of a comparison.
    synchronized void note(HashOutcome outcome) throws IOException {
        if (difference.filter(known -> outlasts(known, outcome)).isPresent()) {
            return;
        }
        NodeDifference found = outcome.getDifference();
        boolean isNews = !difference.equals(Optional.of(found));
        difference = Optional.of(found).filter(_ -> outcome.hasDifference());
        node.ifPresent(open -> open.noteDiffers(isOutvoted()));
        if (outcome.hasDifference()) {
            if (isNews) {
                LOGGER.log(System.Logger.Level.ERROR, "this node " + found.getDescription());
            }
            String body = TITLE + "revision " + found.getRevision() + "\noutvoted " + found.getOutvoted() + "\n"
                    + found.getDescription() + "\n";
            SealedText.write(disk, NAME, SealedText.of(body));
            disk.syncDirectory("");
        } else if (disk.exists(NAME)) {
            disk.delete(NAME);
            disk.syncDirectory("");
        }
    }

    /// A wrong version can still be read after its key was overwritten, so only its own revision
    /// settles a difference. And a comparison without a majority does not revoke the word of one.
    private static boolean outlasts(NodeDifference known, HashOutcome outcome) {
        long revision = known.getRevision();
        boolean isAddressed = revision == 0
                || revision == outcome.getRevision()
                || outcome.getForgottenList().contains(revision);
        return !isAddressed
                || (known.getOutvoted()
                        && outcome.hasDifference()
                        && !outcome.getDifference().getOutvoted());
    }
}
