package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.Piece;
import dev.longboat.disk.Clock;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;

/// Decides whether this node sends a backup that is due. Nodes have different files, so the writer
/// of the last backup goes on, whoever leads. The leader takes over when nothing arrives from that
/// node. If both send, the first to publish wins. Confined to one thread.
final class SenderChoice {
    /// How long nothing may arrive from a sender that does not answer. A restart takes less.
    private static final Duration ABSENT_TIMEOUT = Duration.ofSeconds(10);

    /// The same for one that answers, but may be cut off from the place.
    private static final Duration SILENT_TIMEOUT = Duration.ofSeconds(90);

    private final BackupOrigin origin;
    private final ObjectStore place;
    private final Clock clock;

    /// The number of the backup that this node has taken over.
    private long claimed;

    /// The number of the backup that it waits for, and how many of its pieces have arrived.
    private long awaited;

    private int arrived;
    private long progressNanos;

    SenderChoice(BackupOrigin origin, ObjectStore place, Clock clock) {
        this.origin = origin;
        this.place = place;
        this.clock = clock;
    }

    /// Whether this node is the one that continues a backup of its line.
    boolean continues(IndexHeader last) {
        return last.provenance().isPresent() ? last.writer().equals(origin.name()) : origin.isLeading();
    }

    /// Whether this node is to send the backup of a number, which is due.
    boolean sends(Optional<IndexHeader> last, long number) throws IOException {
        if (claimed == number || last.filter(this::continues).isPresent()) {
            return true;
        }
        if (!origin.isLeading()) {
            return false;
        }
        if (last.isEmpty() && (!origin.store().core().isReplica() || piecesOf(number) == 0)) {
            claimed = number;
        } else if (hasStalled(last, number)) {
            BackupLog.LOGGER.log(
                    Level.WARNING,
                    origin.name() + " takes over the backups"
                            + last.map(it -> " from " + it.writer()).orElse("") + ", and sends its own files");
            claimed = number;
        }
        return claimed == number;
    }

    private boolean hasStalled(Optional<IndexHeader> last, long number) throws IOException {
        int count = awaited == number ? piecesOf(number) : 0;
        if (awaited != number || count != arrived) {
            awaited = number;
            arrived = count;
            progressNanos = clock.monotonicNanos();
        }
        long waited = clock.monotonicNanos() - progressNanos;
        return waited >= SILENT_TIMEOUT.toNanos()
                || (waited >= ABSENT_TIMEOUT.toNanos()
                        && last.filter(it -> origin.reaches(it.writer())).isEmpty());
    }

    private int piecesOf(long number) throws IOException {
        return place.listAfter(Piece.FOLDER, BackupIndex.digits(number))
                .headMap(BackupIndex.digits(number + 1))
                .size();
    }

    /// Begins to wait anew after a failure, which may have held up the sender too.
    void forgetWait() {
        awaited = 0;
    }
}
