package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A time in which a live copy did not keep up with etcd. It has etcd's changes of that time, but
/// has dated them too late. Immutable.
///
/// Each outage is a key, `.longboat/import/outage/AFTER[:PREFIX]`, with one line. The last two
/// fields are missing until the copy has caught up.
///
/// ```text
/// from=1767225600417 after=1767225000812 until=1767225000840 to=1767225660093
/// ```
///
/// @param prefix that of the copied keys
/// @param fromMs when etcd was last seen to have none of these changes
/// @param after the last revision before them
/// @param until the last of them; [#OPEN] while the copy catches up
/// @param toMs when the copy had caught up, or began to if it has not yet
public record Outage(ByteString prefix, long fromMs, long after, long until, long toMs) {
    /// The folder of all outages.
    public static final String FOLDER = ".longboat/import/outage/";

    public static final long OPEN = Long.MAX_VALUE;

    private static final Pattern LINE =
            Pattern.compile("from=(\\d{1,15}) after=(\\d{1,18})(?: until=(\\d{1,18}) to=(\\d{1,15}))?( .*)?");

    /// Returns the outage in a key of the [#FOLDER].
    public static Optional<Outage> decode(StoredKey stored) {
        Matcher line = LINE.matcher(stored.text());
        if (!line.matches()) {
            return Optional.empty();
        }
        int name = FOLDER.length() + line.group(2).length() + 1;
        boolean isOpen = line.group(3) == null;
        return Optional.of(new Outage(
                stored.key().substring(Math.min(name, stored.key().size())),
                Long.parseLong(line.group(1)),
                Long.parseLong(line.group(2)),
                isOpen ? OPEN : Long.parseLong(line.group(3)),
                isOpen ? stored.stampMs() : Long.parseLong(line.group(4))));
    }

    /// Returns all outages in which a time lies, as one.
    ///
    /// @param revision the store's at that time
    public static Optional<Outage> at(List<Outage> all, Instant time, long revision) {
        return all.stream()
                .filter(it -> time.isAfter(Instant.ofEpochMilli(it.fromMs)) && it.overlaps(revision, OPEN))
                .reduce((one, other) -> new Outage(
                        one.prefix,
                        Math.min(one.fromMs, other.fromMs),
                        Math.min(one.after, other.after),
                        Math.max(one.until, other.until),
                        Math.max(one.toMs, other.toMs)));
    }

    /// Whether some of the changes after one revision and up to another are dated too late.
    public boolean overlaps(long afterRevision, long untilRevision) {
        return Math.max(after, afterRevision) < Math.min(until, untilRevision);
    }

    /// Whether some keys of a folder are among the copied ones.
    public boolean concerns(ByteString folder) {
        return folder.startsWith(prefix) || prefix.startsWith(folder);
    }

    /// Returns the second in which it began.
    public Instant from() {
        return Instant.ofEpochSecond(fromMs / 1000);
    }

    /// Returns the second by which it had ended.
    public Instant to() {
        return Instant.ofEpochSecond(Math.ceilDiv(toMs, 1000));
    }

    ByteString key() {
        return Sides.stateKey("outage/" + after, prefix);
    }

    CopyStore.Write write() {
        return CopyStore.Write.put(
                key(), "from=" + fromMs + " after=" + after + (until == OPEN ? "" : " until=" + until + " to=" + toMs));
    }
}
