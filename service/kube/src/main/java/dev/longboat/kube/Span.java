package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The changes that an undo takes back. Immutable.
///
/// @param until the last revision that belongs to it
/// @param isBurst whether only the [Burst] counts that begins with its first revision
public record Span(Reach start, long until, boolean isBurst, Selection selection, Edits edits) {
    /// Which edits are reverted.
    public enum Edits {
        NONE,
        /// All but those of Secrets that are not named.
        USUAL,
        ALL
    }

    private static final Pattern BURST = Pattern.compile("([1-9]\\d{0,17})(?:-(\\d{1,18}))?");

    /// Returns the span of a [Burst#id].
    public static Span ofBurst(Storage storage, String id, Selection selection, Edits edits, Instant now) {
        Matcher burst = BURST.matcher(id);
        if (!burst.matches()) {
            throw new KubeException(Reason.NO_BURST.of(id));
        }
        long first = Long.parseLong(burst.group(1));
        long last = burst.group(2) == null ? first : Long.parseLong(burst.group(2));
        if (last < first || last > storage.revision()) {
            throw new KubeException(Reason.NO_BURST.of(id));
        }
        Reach start = Reach.toRevision(storage, first - 1, now);
        if (start.limit().isPresent()) {
            throw new KubeException(start.limit().get());
        }
        return new Span(start, last, true, selection, edits);
    }

    String burstId() {
        return new Burst(start.after() + 1, until, List.of()).id();
    }

    /// Returns the command that takes back all of it, without the selection.
    String command() {
        return Notice.COMMAND + "undo " + (isBurst ? "--burst " + burstId() : revisions());
    }

    /// Returns the command that brings back all that was deleted meanwhile, by whomever.
    String commandForDeletions() {
        return Notice.COMMAND + "undo " + revisions() + " --deleted-only";
    }

    /// Returns the options that name its revisions.
    public String revisions() {
        return "--after-rev " + start.after() + " --until-rev " + until;
    }
}
