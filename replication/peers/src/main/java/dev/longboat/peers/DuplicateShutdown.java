package dev.longboat.peers;

import dev.longboat.disk.Disk;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.util.Optional;

/// Ends this node when it has been turned away as a [duplicate][DuplicateGuard], and keeps it from
/// starting again. It would otherwise take the member's place at that member's next restart,
/// without what the member has confirmed since. Safe for concurrent use.
final class DuplicateShutdown {
    /// The file that holds the reason.
    static final String NAME = "DUPLICATE";

    private static final int BYTES_MAX = 128 << 10;

    private final Disk disk;
    private volatile Optional<String> reason = Optional.empty();

    DuplicateShutdown(Disk disk) {
        this.disk = disk;
    }

    /// @throws EntranceException when an earlier start from this directory was turned away
    static void checkDirectory(Disk disk) throws IOException {
        if (disk.exists(NAME)) {
            String reason = SealedText.bodyOf(SealedText.read(disk, NAME, BYTES_MAX))
                    .orElse("It is a copy of another node's directory.");
            throw refusal("this directory was refused at an earlier start: " + reason.strip());
        }
    }

    /// Notes why another node has turned this one away, in a sentence.
    void note(String sentence) {
        reason = Optional.of(sentence);
    }

    /// Why this node has been turned away; empty if it has not.
    Optional<String> reason() {
        return reason;
    }

    /// @throws EntranceException when this node has been turned away. The directory then says so
    void check() throws EntranceException {
        Optional<String> known = reason;
        if (known.isEmpty()) {
            return;
        }
        EntranceException refusal = refusal(known.get());
        try {
            SealedText.write(disk, NAME, SealedText.of(known.get() + "\n"));
            disk.syncDirectory("");
        } catch (IOException e) {
            refusal.addSuppressed(e);
        }
        throw refusal;
    }

    private static EntranceException refusal(String reason) {
        return new EntranceException(reason + " This copy cannot be a node: use an empty directory, and for a new node"
                + " the command from lbclient cluster add. To move a node, stop it before you copy its directory."
                + " If this is the original, keep its directory: docs/cluster.md says when the file " + NAME
                + " in it may be removed");
    }
}
