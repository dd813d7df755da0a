package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.RangeSet;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The keys that a site does not share, and since when. What it removes of them is removed only
/// there. Immutable.
///
/// ```
/// for each range: since u64 · length u32 · stored from · length u32 · stored to   (big-endian)
/// ```
///
/// @param readOnly the shared keys of which no other site accepts this one's writes
public record UnsharedKeys(List<Span> spans, RangeSet readOnly) {
    public static final UnsharedKeys NONE = new UnsharedKeys(List.of(), RangeSet.NONE);

    /// Stands for the revision of a stored range of read-only keys.
    private static final long READ_ONLY = Long.MAX_VALUE - 1;

    /// Stands for the revision of keys that this site offers, and no other takes. It still keeps
    /// them up to date, so its deletes are no clean-up, and stale copies must not undo them.
    private static final long NOT_TAKEN = Long.MAX_VALUE;

    /// Keys that have not been shared after a revision.
    public record Span(KeyRange keys, long since) {}

    /// Decodes the version of [SiteKeys#UNSHARED]. Without one, all keys are shared.
    public static UnsharedKeys of(Optional<KeyValue> stored) {
        ByteBuffer source = ByteBuffer.wrap(stored.map(it -> it.value().bytes()).orElse(new byte[0]));
        List<Span> spans = new ArrayList<>();
        while (source.hasRemaining()) {
            long since = source.getLong();
            spans.add(new Span(KeyRange.ofStored(bound(source), bound(source)), since));
        }
        List<KeyRange> readOnly = spans.stream()
                .filter(span -> span.since() == READ_ONLY)
                .map(Span::keys)
                .toList();
        spans.removeIf(span -> span.since() == READ_ONLY);
        return new UnsharedKeys(spans, new RangeSet(readOnly));
    }

    private static byte[] bound(ByteBuffer source) {
        byte[] bound = new byte[source.getInt()];
        source.get(bound);
        return bound;
    }

    public byte[] encode() {
        ByteArrayOutputStream target = new ByteArrayOutputStream();
        List<Span> all = new ArrayList<>(spans);
        readOnly.ranges().forEach(keys -> all.add(new Span(keys, READ_ONLY)));
        for (Span span : all) {
            target.writeBytes(SiteKeys.u64(span.since()));
            for (byte[] bound : List.of(span.keys().storedFrom(), span.keys().storedTo())) {
                target.writeBytes(
                        ByteBuffer.allocate(Integer.BYTES).putInt(bound.length).array());
                target.writeBytes(bound);
            }
        }
        return target.toByteArray();
    }

    /// Returns the keys that this site does not offer.
    public RangeSet withdrawn() {
        return new RangeSet(spans.stream()
                .filter(span -> span.since() != NOT_TAKEN)
                .map(Span::keys)
                .toList());
    }

    public boolean contains(Key key) {
        return spans.stream().anyMatch(span -> span.keys().contains(key));
    }

    /// Whether even a delete of a key stays local.
    public boolean isWithdrawn(Key key) {
        return containedAt(key, Long.MAX_VALUE);
    }

    private boolean containedAt(Key key, long revision) {
        return spans.stream()
                .anyMatch(span -> span.since() < revision && span.keys().contains(key));
    }

    /// Whether a row is a delete that this site has made since it ceased to share the key.
    public boolean isLocalDelete(Held row) {
        return !row.isPut() && isLocal(row);
    }

    /// Whether this site has made a row since it ceased to share the key.
    public boolean isLocal(Held row) {
        return row.lender().isEmpty() && containedAt(row.update().key(), row.revision());
    }

    /// Returns the unshared keys after the shares have changed at a revision.
    public UnsharedKeys sharing(RangeSet shared, RangeSet taken, RangeSet writable, long revision) {
        List<Span> next = new ArrayList<>();
        for (Span span : spans) {
            RangeSet.of(span.keys())
                    .intersection(withdrawn())
                    .minus(shared)
                    .ranges()
                    .forEach(left -> next.add(new Span(left, span.since())));
        }
        RangeSet.ALL.minus(shared).minus(withdrawn()).ranges().forEach(added -> next.add(new Span(added, revision)));
        shared.minus(taken).ranges().forEach(keys -> next.add(new Span(keys, NOT_TAKEN)));
        return new UnsharedKeys(next, shared.intersection(taken).minus(writable));
    }
}
