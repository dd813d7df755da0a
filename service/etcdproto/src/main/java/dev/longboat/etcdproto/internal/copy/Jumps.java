package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds out whether the store of a copy was restored or salvaged. Its revision has then jumped,
/// and its keys may differ from what its checkpoint says. Safe for concurrent use.
///
/// No call lists the jumps, but servers of every release refuse to read a skipped revision. A jump
/// dwarfs the revisions around it, so a few probes meet it.
///
/// From the first jump on, the state has a key `jump`. It says `repairing` during a [JumpRepair],
/// and then `repaired REVISION`: all jumps up to that revision are dealt with.
///
/// @param prefix that of the copy
public record Jumps(CopyStore store, ByteString prefix) {
    static final String KEY = "jump";
    static final String REPAIRING = "repairing";
    static final String REPAIRED = "repaired ";

    private static final Pattern LINE = Pattern.compile(REPAIRED + "(\\d{1,18})");
    private static final int PROBES = 8;

    /// Trimmed revisions cannot be probed, so this many of them are taken for a jump.
    private static final long TRIMMED_MIN = 1_000_000_000;

    static Jumps of(Sides sides) {
        return new Jumps(sides.server(), sides.prefix());
    }

    /// Whether the copy has not been compared with etcd since a jump.
    public boolean needRepair(CopyStatus status) {
        Optional<StoredKey> last = status.stored().or(status::lock);
        if (last.isEmpty() || status.isAt(Checkpoint.Stage.FINISHED)) {
            return false;
        }
        long since = last.get().createRevision();
        if (status.jump().isPresent()) {
            Matcher line = LINE.matcher(status.jump().get().text());
            if (!line.matches()) {
                return true;
            }
            since = Math.max(since, Long.parseLong(line.group(1)));
        }
        long written = last.get().revision();
        boolean isPutBack = status.stored().isPresent() && status.checkpoint().isEmpty();
        return lieBetween(written, newest())
                || lieBetween(since, written)
                || (isPutBack && beforeRewind(last.get()).isPresent());
    }

    /// Returns the checkpoint that a restore as of an earlier time has replaced by this version.
    Optional<StoredKey> beforeRewind(StoredKey putBack) {
        if (putBack.revision() <= firstReadable(1)) {
            return Optional.empty();
        }
        return store.get(putBack.key(), putBack.revision() - 1)
                .filter(before -> lieBetween(before.revision(), putBack.revision()))
                .flatMap(before -> Checkpoint.decode(before).isPresent() ? Optional.of(before) : beforeRewind(before));
    }

    /// Whether the store has jumped after one revision and up to another.
    boolean lieBetween(long after, long until) {
        if (until - after < 2) {
            return false;
        }
        long from = Math.clamp(firstReadable(1), after, until);
        long step = Math.ceilDiv(until - from, PROBES);
        for (long revision = from + 1; revision < until; revision += step) {
            long readable = firstReadable(revision);
            if (readable > revision && readable > firstReadable(1)) { // A trim may have overtaken it.
                return true;
            }
        }
        return from - after >= TRIMMED_MIN;
    }

    long newest() {
        return firstReadable(0);
    }

    private long firstReadable(long revision) {
        return store.firstReadable(Sides.stateKey(KEY, prefix), revision);
    }
}
