package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.verbs.etcd.connection.EtcdException;
import dev.longboat.client.Key;
import dev.longboat.client.KeyValue;
import dev.longboat.client.Value;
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
record Checkpoint(Stage stage, long revision, long events, long cluster, long checked, long version) {
    private static final Pattern LINE = Pattern.compile("stage=(copying|following|finished) revision=(\\d{1,18})"
            + " events=(\\d{1,18}) cluster=([0-9a-f]{1,16}) checked=(\\d{1,18}) version=(\\d{1,18})");

    enum Stage {
        /// The keys are of no one revision, so all must be compared.
        COPYING,
        /// The keys are those of the revision, and have no leases.
        FOLLOWING,
        /// The keys belong to the server's clients.
        FINISHED
    }

    static Key key(Sides sides) {
        return sides.stateKey("checkpoint");
    }

    /// Returns the checkpoint in a key; empty if no import has put that version.
    static Optional<Checkpoint> decode(KeyValue stored) {
        Matcher line = LINE.matcher(
                !stored.valueOmitted() && stored.value().isText()
                        ? stored.value().text()
                        : "");
        if (!line.matches() || Long.parseLong(line.group(6)) != stored.version().version()) {
            return Optional.empty();
        }
        return Optional.of(new Checkpoint(
                Stage.valueOf(line.group(1).toUpperCase(Locale.ROOT)),
                Long.parseLong(line.group(2)),
                Long.parseLong(line.group(3)),
                Long.parseUnsignedLong(line.group(4), 16),
                Long.parseLong(line.group(5)),
                stored.version().version()));
    }

    Value encode() {
        return Value.of("stage=" + stage.name().toLowerCase(Locale.ROOT) + " revision=" + revision + " events=" + events
                + " cluster=" + Long.toHexString(cluster) + " checked=" + checked + " version=" + version);
    }

    boolean isFinished() {
        return stage == Stage.FINISHED;
    }

    /// Keeps a repeated import from overwriting a store that has taken etcd's place.
    void requireUnfinished(Sides sides) {
        if (isFinished()) {
            throw EtcdException.refused(Phrase.of(
                    "this import is finished, and the server may be in use; to overwrite its keys,"
                            + " delete '%s' and give --replace",
                    ShownText.of(key(sides))));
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
    long requireSource(Sides sides) {
        long newest = sides.etcdRevision();
        if (sides.running().cluster() != cluster) {
            throw EtcdException.refused(Phrase.of(
                    "the server has a copy of another etcd; check the address, or give --replace to copy this one"));
        } else if (newest < revision) {
            throw EtcdException.refused(Phrase.of(
                    "etcd has gone back from revision %d to %d, as after a restore; --replace makes the copy go back too",
                    revision, newest));
        }
        return newest;
    }
}
