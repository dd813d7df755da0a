package dev.longboat.cli.run;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireRevision;

import dev.longboat.api.Revisions;
import dev.longboat.api.Revisions.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The revisions that a verb has made so far, in ascending order and written as `7` or `7-9,12`.
/// Unlike [Revisions], there may be none. Confined to the main thread.
public final class RevisionRanges {
    /// A revision may be written `r33`, as the console does.
    private static final Pattern RANGE = Pattern.compile("r?([+-]?\\d{1,18})(?:-r?(\\d{1,18}))?");

    private final List<Span> ranges = new ArrayList<>();

    /// Returns the revisions that a text names, or refuses it in the user's language.
    ///
    /// @param place the parameter with the text
    public static Revisions parse(String place, String text) {
        List<Span> spans = new ArrayList<>();
        long previous = 0;
        for (String part : text.split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            refuseIf(!range.matches(), "%s: '%s' is not a whole number", place, part);
            long first = Long.parseLong(range.group(1));
            long last = range.group(2) == null ? first : Long.parseLong(range.group(2));
            requireRevision(place, first);
            refuseIf(
                    first <= previous || last < first,
                    "%s: write the revisions in ascending order, such as 7-9,12",
                    place);
            spans.add(new Span(first, last));
            previous = last;
        }
        return new Revisions(spans);
    }

    /// Adds a revision that is above all others.
    public void add(long revision) {
        boolean follows = !ranges.isEmpty() && ranges.getLast().last() + 1 == revision;
        ranges.add(new Span(follows ? ranges.removeLast().first() : revision, revision));
    }

    public long count() {
        return ranges.stream()
                .mapToLong(range -> range.last() - range.first() + 1)
                .sum();
    }

    /// Returns the newest revision. There must be one.
    public long last() {
        return ranges.getLast().last();
    }

    @Override
    public String toString() {
        return ranges.stream().map(Span::toString).collect(Collectors.joining(","));
    }
}
