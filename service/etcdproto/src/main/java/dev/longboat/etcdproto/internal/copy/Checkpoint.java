package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How far a live copy has come. It is a key of the server, and is put by every transaction that
/// changes the copy, so the two never disagree. Its value is one line, with the fields in this
/// order. Immutable.
///
/// ```text
/// stage=following revision=812 events=0 cluster=cdf818194e3a8c32 checked=1767225600417 version=420
/// ```
///
/// @param revision etcd's revision up to which all is copied, or last was; 0 before the first copy
/// @param events   how many events of the next revision are copied, if it takes several
///     transactions
/// @param cluster  the id of etcd's cluster
/// @param checked  the server's revision up to which nobody else has changed the copy
/// @param version  the version of this very key, which shows if an undo or a revert has put it
public record Checkpoint(Stage stage, long revision, long events, long cluster, long checked, long version) {
    private static final Pattern LINE = Pattern.compile("stage=(copying|following|finished) revision=(\\d{1,18})"
            + " events=(\\d{1,18}) cluster=([0-9a-f]{1,16}) checked=(\\d{1,18}) version=(\\d{1,18})");

    public enum Stage {
        /// The keys are of no one revision, so all must be compared.
        COPYING,
        /// The keys are those of the revision, and have no leases.
        FOLLOWING,
        /// The keys belong to the server's clients.
        FINISHED
    }

    public static ByteString key(Sides sides) {
        return sides.stateKey("checkpoint");
    }

    /// Returns the checkpoint in a key; empty if no import has put that version.
    public static Optional<Checkpoint> decode(StoredKey stored) {
        return parse(stored.text()).filter(it -> it.version == stored.version());
    }

    static Optional<Checkpoint> parse(String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            return Optional.empty();
        }
        return Optional.of(new Checkpoint(
                Stage.valueOf(line.group(1).toUpperCase(Locale.ROOT)),
                Long.parseLong(line.group(2)),
                Long.parseLong(line.group(3)),
                Long.parseUnsignedLong(line.group(4), 16),
                Long.parseLong(line.group(5)),
                Long.parseLong(line.group(6))));
    }

    String encode() {
        return "stage=" + stage.name().toLowerCase(Locale.ROOT) + " revision=" + revision + " events=" + events
                + " cluster=" + Long.toHexString(cluster) + " checked=" + checked + " version=" + version;
    }

    public boolean isFinished() {
        return stage == Stage.FINISHED;
    }

    /// Keeps a repeated import from overwriting a store that has taken etcd's place.
    public void requireUnfinished(Sides sides) {
        if (isFinished()) {
            throw EtcdException.refused(Sentence.of(
                    "this import is finished, and the server may be in use; to overwrite its keys,"
                            + " delete '%s' and give --replace",
                    key(sides)));
        }
    }

    Checkpoint at(Stage stage, long revision, long events) {
        return new Checkpoint(stage, revision, events, cluster, checked, version);
    }

    /// Returns what the next version of the key holds.
    Checkpoint next(long checked) {
        return new Checkpoint(stage, revision, events, cluster, checked, version + 1);
    }

    /// Returns etcd's newest revision, after making sure that this is a checkpoint of that etcd.
    public long requireSource(Sides sides) {
        long newest = sides.etcdRevision();
        long reached = events == 0 ? revision : revision + 1;
        if (sides.running().cluster() != cluster) {
            throw EtcdException.refused(Sentence.of(
                    "the server has a copy of another etcd; check the address, or give --replace to copy this one"));
        } else if (newest < reached) {
            throw new EtcdException.Diverged(Sentence.of(
                    "etcd has gone back from revision %d to %d, as after a restore; --replace makes the copy go back too",
                    reached, newest));
        }
        return newest;
    }
}
