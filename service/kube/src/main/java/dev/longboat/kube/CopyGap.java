package dev.longboat.kube;

import dev.longboat.etcdproto.internal.copy.StandIns;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A time of which a live copy lacks etcd's changes, and has only their net result. Immutable.
///
/// Each gap is a key, `.longboat/import/gap/NUMBER[:PREFIX]`. It is created as `open since=MILLIS`
/// before the copy is made equal to etcd again, and put as `closed since=MILLIS` when that is done.
/// If the line ends with `repair=REVISION`, the writes after that revision are not etcd's at all.
///
/// @param prefix that of the copied keys
/// @param after the last revision before the net result
/// @param until the last revision of the net result; [Long#MAX_VALUE] while it is being written
/// @param from when the copy was last known to be current
/// @param to when it was complete again, or began to catch up if it is not yet
/// @param isRepair whether its writes only correct what a restore or a salvage did to the copy
public record CopyGap(String prefix, long after, long until, Instant from, Instant to, boolean isRepair) {
    /// The folder of all gaps.
    public static final String FOLDER = ".longboat/import/gap/";

    private static final Pattern LINE =
            Pattern.compile("(open|closed) since=(\\d{1,15})(?: repair=(\\d{1,18}))?( .*)?");

    /// Returns the gaps that concern these keys, oldest first; none if they may not be read.
    public static List<CopyGap> of(Storage storage) {
        return new Outages(storage)
                .folder(FOLDER).stream()
                        .flatMap(stored -> decode(stored).stream())
                        .filter(gap -> gap.concerns(storage.prefix()))
                        .sorted(Comparator.comparingLong(CopyGap::after))
                        .toList();
    }

    /// Returns the gap in a key of the [#FOLDER].
    public static Optional<CopyGap> decode(StoredKey stored) {
        Matcher line = LINE.matcher(stored.text());
        if (!line.matches()) {
            return Optional.empty();
        }
        String key = stored.key().toStringUtf8();
        int colon = key.indexOf(':');
        return Optional.of(new CopyGap(
                colon < 0 ? "" : key.substring(colon + 1),
                line.group(3) == null ? stored.createRevision() : Long.parseLong(line.group(3)),
                line.group(1).equals("open") ? Long.MAX_VALUE : stored.revision(),
                Instant.ofEpochSecond(Long.parseLong(line.group(2)) / 1000),
                Instant.ofEpochSecond(Math.ceilDiv(stored.stampMs(), 1000)),
                line.group(3) != null));
    }

    /// Returns its revisions.
    public StandIns.Gap revisions() {
        return new StandIns.Gap(after, until, isRepair);
    }

    /// Whether some keys of a folder are among the copied ones.
    public boolean concerns(String folder) {
        return folder.startsWith(prefix) || prefix.startsWith(folder);
    }

    /// Whether a change is part of the net result. Its key may have had versions just before it
    /// that the copy never saw.
    public boolean contains(long revision) {
        return after < revision && revision <= until;
    }

    /// Whether changes are missing among those after one revision and up to another.
    public boolean overlaps(long afterRevision, long untilRevision) {
        return afterRevision < until && after < untilRevision;
    }
}
