package dev.longboat.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// A set of revisions, written as `7` or `7-9,12`. Immutable.
///
/// @param spans in ascending order; they do not overlap, and there is at least one
public record Revisions(List<Span> spans) {
    private static final Pattern SPAN = Pattern.compile("r?(\\d{1,18})(?:-r?(\\d{1,18}))?");

    private static final Comparator<Span> BY_FIRST = Comparator.comparingLong(Span::first);

    /// The revisions from `first` to `last`, both included.
    public record Span(long first, long last) {
        @Override
        public String toString() {
            return first == last ? Long.toString(first) : first + "-" + last;
        }
    }

    /// Checks the order of the spans.
    public Revisions {
        spans = List.copyOf(spans);
        if (spans.isEmpty()) {
            throw InvalidRequestException.outOfRange("no revision is named");
        }
        long previous = 0;
        for (Span span : spans) {
            if (span.first() <= previous || span.last() < span.first()) {
                throw InvalidRequestException.outOfRange(
                        "revisions begin at 1 and must be in ascending order, but here is " + span);
            }
            previous = span.last();
        }
    }

    /// Returns these revisions, which may be in any order.
    public static Revisions of(long... revisions) {
        return new Revisions(LongStream.of(revisions)
                .sorted()
                .distinct()
                .mapToObj(each -> new Span(each, each))
                .toList());
    }

    /// Returns the revisions from `first` to `last`, both included.
    public static Revisions between(long first, long last) {
        return new Revisions(List.of(new Span(first, last)));
    }

    /// Reads a text such as `7-9,12`. A revision may be written `r7`.
    public static Revisions parse(String text) {
        List<Span> spans = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            Matcher span = SPAN.matcher(part.strip());
            if (!span.matches()) {
                throw InvalidRequestException.outOfRange("revisions are written as 7 or 7-9,12");
            }
            long first = Long.parseLong(span.group(1));
            spans.add(new Span(first, span.group(2) == null ? first : Long.parseLong(span.group(2))));
        }
        return new Revisions(spans);
    }

    /// The oldest of the revisions.
    public long first() {
        return spans.getFirst().first();
    }

    /// The newest of the revisions.
    public long last() {
        return spans.getLast().last();
    }

    /// Returns the span that has a revision; empty if it is not in the set.
    public Optional<Span> spanOf(long revision) {
        int index = indexUpTo(revision);
        return index >= 0 && revision <= spans.get(index).last() ? Optional.of(spans.get(index)) : Optional.empty();
    }

    /// Returns the newest of the revisions that is not above this one; 0 if there is none.
    public long lastUpTo(long revision) {
        int index = indexUpTo(revision);
        return index < 0 ? 0 : Math.min(revision, spans.get(index).last());
    }

    private int indexUpTo(long revision) {
        int found = Collections.binarySearch(spans, new Span(revision, revision), BY_FIRST);
        return found >= 0 ? found : -found - 2;
    }

    @Override
    public String toString() {
        return spans.stream().map(Span::toString).collect(Collectors.joining(","));
    }
}
