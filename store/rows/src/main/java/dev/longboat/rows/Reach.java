package dev.longboat.rows;

import dev.longboat.api.KeyRange;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.RevisionException;
import java.util.List;

/// Says how far back reads can look along a key. What lies beyond is gone, whether or not a merge
/// has already left it out, so an answer never depends on how far the merges have come. Immutable.
///
/// These rules apply to the changes of a key that no removal has taken away:
/// - Everything older than the newest change at or below the horizon is gone.
/// - If only `versionsMax` versions are kept, a change is gone when its ordinal is at least this
///   far below the key's last one, and so is everything older than a delete. The newest of these
///   changes is never gone: an erase may have made it the newest when more versions were kept.
/// - A key of programs that does not exist, and whose last change is below `droppedBelow`, counts
///   as never seen. If it is put again, its clocks begin anew. Its older rows are then those of an
///   *earlier life*, and stay hidden behind the delete or removal that has ended it.
///
/// Under some prefixes these limits are higher. So the changes of a key are judged by the reach
/// [#of] that key.
///
/// @param horizon the oldest revision that can be read; 0 when nothing was trimmed
/// @param versionsMax how many versions of a key are kept, from 1
/// @param droppedBelow not above the horizon; 0 when no deleted key is dropped
/// @param prefixes those with limits of their own; the highest ones that cover a key count
/// @param lastTrim no key of programs was trimmed after this revision. This hides nothing: it only
///     spares later reads the search for trims
public record Reach(long horizon, int versionsMax, long droppedBelow, List<PrefixTrim> prefixes, long lastTrim) {
    public static final Reach UNLIMITED = new Reach(0, Integer.MAX_VALUE);

    /// Makes a reach that is the same for all keys.
    public Reach(long horizon, int versionsMax, long droppedBelow) {
        this(horizon, versionsMax, droppedBelow, List.of(), 0);
    }

    /// Makes the reach of a store that drops no deleted key.
    public Reach(long horizon, int versionsMax) {
        this(horizon, versionsMax, 0);
    }

    /// Returns the reach along one key.
    public Reach of(byte[] storedKey) {
        Reach found = this;
        for (int i = 0; i < prefixes.size(); i++) {
            PrefixTrim each = prefixes.get(i);
            if (each.covers(storedKey)) {
                found = new Reach(
                        Math.max(found.horizon, each.horizon()),
                        versionsMax,
                        Math.max(found.droppedBelow, each.droppedBelow()));
            }
        }
        return found;
    }

    /// Returns the oldest revision at which all keys can be read.
    public long horizonMax() {
        long highest = horizon;
        for (int i = 0; i < prefixes.size(); i++) {
            highest = Math.max(highest, prefixes.get(i).horizon());
        }
        return highest;
    }

    /// Checks that no horizon in a range lies above a revision. A check of each key would not do,
    /// because dropped keys leave no trace.
    ///
    /// @throws RevisionException with the store's horizon, or else the highest one of a prefix
    public void checkKept(KeyRange keys, long revision) {
        if (revision < horizon) {
            throw RevisionException.trimmed(revision, horizon);
        }
        PrefixTrim highest = null;
        for (int i = 0; i < prefixes.size(); i++) {
            PrefixTrim each = prefixes.get(i);
            if (each.horizon() > (highest == null ? revision : highest.horizon())
                    && each.keys().overlaps(keys)) {
                highest = each;
            }
        }
        if (highest != null) {
            throw RevisionException.trimmed(revision, highest.horizon(), highest.prefix());
        }
    }

    /// Returns the prefixes as programs see them.
    public PrefixHorizons prefixHorizons() {
        return new PrefixHorizons(prefixes.stream()
                .filter(each -> each.seconds() > 0 || each.horizon() > horizon)
                .map(each -> new PrefixHorizon(
                        each.prefix(),
                        each.rule().map(RetentionRule::age),
                        Math.max(1, of(each.prefix().stored()).horizon)))
                .toList());
    }

    /// Whether a key counts as never seen if it does not exist after its change at this moment.
    public boolean drops(byte[] storedKey, Moment last) {
        return last.revision() < of(storedKey).droppedBelow && StoredKeys.isData(storedKey);
    }

    /// Whether only some versions of a key are kept.
    public boolean limitsVersions() {
        return versionsMax < Integer.MAX_VALUE;
    }

    /// Whether a change is gone because its ordinal is too low.
    ///
    /// @param at the moment of a change that is not the newest one left
    /// @param last the ordinal of the key's newest change
    public boolean isBeyond(Moment at, long last) {
        return limitsVersions() && at.ordinal() <= last - versionsMax;
    }

    /// Whether this change hides everything older than it.
    public boolean endsAt(Change change) {
        return change.at().revision() <= horizon || (limitsVersions() && change instanceof Change.Delete);
    }

    /// Whether merges may leave out a change because it is a delete with nothing left to hide. A
    /// delete at the horizon itself stays, because a read at the horizon sees it.
    ///
    /// @param change a change that is not the newest of its key
    public boolean leavesOut(Change change) {
        return change instanceof Change.Delete && endsAt(change) && change.at().revision() != horizon;
    }

    /// Returns this reach with `revision` as the horizon, unless the horizon is already higher.
    public Reach trimmedTo(long revision) {
        return new Reach(Math.max(horizon, revision), versionsMax, droppedBelow, prefixes, lastTrim);
    }

    public Reach withPrefixes(List<PrefixTrim> others) {
        return new Reach(horizon, versionsMax, droppedBelow, others, lastTrim);
    }

    public Reach withLastTrim(long revision) {
        return new Reach(horizon, versionsMax, droppedBelow, prefixes, revision);
    }

    /// Returns this reach with the prefixes of a trim state, and the deleted keys that it drops.
    public Reach dropping(TrimState trimState) {
        return new Reach(horizon, versionsMax, trimState.droppedBelow(horizon), trimState.prefixes(), lastTrim);
    }
}
