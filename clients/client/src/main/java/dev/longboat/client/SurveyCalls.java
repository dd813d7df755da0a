package dev.longboat.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.Tally;
import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.api.internal.Utf8;
import dev.longboat.proto.internal.AdviceGrpc;
import dev.longboat.proto.v1.FoldersRequest;
import dev.longboat.proto.v1.FoldersResponse;
import dev.longboat.proto.v1.LargeChangesRequest;
import dev.longboat.proto.v1.LargeChangesResponse;
import dev.longboat.proto.v1.ListHorizonsResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.TimelineRequest;
import dev.longboat.proto.v1.TimelineResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The calls that look at many keys at once: what is in a folder, how much has changed, and when.
/// They leave out what the caller may not read. Safe for concurrent use.
///
/// ```java
/// LargeChange last = client.survey().largeChanges(1).getFirst();
/// client.undo(last.revision());
/// ```
@SuppressWarnings("exports") // The hidden members name internal types.
public final class SurveyCalls {
    private final CallDriver calls;

    SurveyCalls(CallDriver calls) {
        this.calls = calls;
    }

    /// Returns how much has changed, in equal parts of a time.
    ///
    /// @param keys  which keys to look at; an empty prefix selects the whole store
    /// @param from  the beginning of the time
    /// @param to    its end, which does not belong to it
    /// @param parts into how many parts the time is divided, 1 to 1,000
    /// @hidden
    public Activity activity(KeyRange keys, Instant from, Instant to, int parts) {
        TimelineRequest.Builder request = TimelineRequest.newBuilder()
                .setFromMs(from.toEpochMilli())
                .setToMs(to.toEpochMilli())
                .setParts(parts);
        WireEncoder.select(keys, request::setPrefix, request::setRange);
        TimelineResponse wire = calls.read(LongboatGrpc.getTimelineMethod(), request.build());
        return new Activity(
                WireDecoder.each(wire.getPartsList(), part -> new Activity.Part(part.getPuts(), part.getDeletes())),
                WireDecoder.each(wire.getLargeList(), SurveyCalls::change),
                !wire.getEstimated());
    }

    /// Returns the newest revisions that changed many keys, newest first.
    ///
    /// @param limit the most changes to return, up to 1,000; 0 means 100
    /// @hidden
    public List<LargeChange> largeChanges(int limit) {
        var request = LargeChangesRequest.newBuilder().setLimit(limit).build();
        LargeChangesResponse wire = calls.read(LongboatGrpc.getLargeChangesMethod(), request);
        return WireDecoder.each(wire.getChangesList(), SurveyCalls::change);
    }

    private static LargeChange change(dev.longboat.proto.v1.LargeChange wire) {
        return new LargeChange(
                wire.getRevision(),
                wire.getStampMs(),
                wire.getAuthor(),
                KeyRange.prefix(wire.getPrefix().toByteArray()),
                wire.getPuts(),
                wire.getDeletes());
    }

    /// Returns one page of what is directly in a folder. [FolderQuery] shows how to read all pages.
    public FolderPage folder(FolderQuery query) {
        if (query.revision() == 0) {
            calls.refuseInTransaction("a look at a folder as it is now");
        }
        FoldersRequest request = FoldersRequest.newBuilder()
                .setPrefix(WireEncoder.key(query.prefix()))
                .setRevision(query.revision())
                .setFrom(WireEncoder.key(query.from()))
                .setLimit(query.limit())
                .setDeleted(query.withDeleted())
                .addAllSkipPrefixes(WireEncoder.keys(query.leftOut()))
                .build();
        FoldersResponse wire = calls.read(LongboatGrpc.getFoldersMethod(), request);
        return new FolderPage(
                wire.getRevision(),
                tally(wire.getHolds()),
                WireDecoder.each(wire.getEntriesList(), this::entry),
                WireDecoder.optionalKey(wire.getNext()));
    }

    private FolderEntry entry(dev.longboat.proto.v1.FolderEntry wire) {
        return switch (wire.getKindCase()) {
            case FOLDER -> {
                var folder = wire.getFolder();
                yield new FolderEntry.Folder(
                        WireDecoder.key(folder.getPrefix()), tally(folder.getHolds()), folder.getDiffers());
            }
            case KEY ->
                new FolderEntry.Leaf(
                        HistoryCalls.event(calls, wire.getKey()),
                        WireDecoder.named(wire.getSince(), FolderEntry.Since.values(), "what has become of a key"));
            case KIND_NOT_SET -> throw WireDecoder.notUnderstood("an entry of a folder");
        };
    }

    private static Tally tally(dev.longboat.proto.v1.Tally wire) {
        return new Tally(wire.getKeys(), wire.getValueBytes(), !wire.getEstimated());
    }

    /// Returns the prefixes whose history is shorter than that of the store.
    public List<PrefixHorizon> prefixHorizons() {
        return WireDecoder.each(LogCalls.horizons(calls).getHorizonsList(), SurveyCalls::horizon);
    }

    private static PrefixHorizon horizon(ListHorizonsResponse.Entry wire) {
        return new PrefixHorizon(
                WireDecoder.key(wire.getPrefix()),
                Optional.of(Duration.ofMillis(wire.getAgeMs())).filter(Duration::isPositive),
                wire.getOldestRevision());
    }

    /// A rule for a prefix that waits for a Compact of etcd. Immutable.
    ///
    /// @param compactedRevision that of the last Compact; 0 if there has been none
    /// @param until when the rule goes on without one
    public record WaitingRule(Key prefix, long compactedRevision, Instant until) {}

    /// Returns the rules for prefixes that wait for a Compact of etcd.
    public List<WaitingRule> waitingRules() {
        BytesValue wire = calls.read(AdviceGrpc.getWaitingRulesMethod(), BytesValue.getDefaultInstance());
        ByteBuffer bytes = wire.getValue().asReadOnlyByteBuffer();
        List<WaitingRule> rules = new ArrayList<>();
        while (bytes.hasRemaining()) {
            long compactedRevision = bytes.getLong();
            Instant until = Instant.ofEpochMilli(bytes.getLong());
            Key prefix = Key.of(ByteString.copyFrom(bytes, bytes.getInt()).toByteArray());
            rules.add(new WaitingRule(prefix, compactedRevision, until));
        }
        return List.copyOf(rules);
    }

    /// Returns the prefixes because of which a read of some keys at a revision is refused. A range,
    /// a revert, an undo and a folder query can each leave them out by `without`.
    public List<PrefixHorizon> forgottenAt(KeyRange keys, long revision) {
        return prefixHorizons().stream()
                .filter(it -> revision != 0 && revision < it.oldestRevision() && keys.overlaps(it.keys()))
                .toList();
    }

    /// Selects one page of what is directly in a folder. Immutable.
    ///
    /// ```java
    /// FolderQuery query = FolderQuery.of("config/").at(revision);
    /// FolderPage page = client.survey().folder(query);
    /// while (page.next().isPresent()) {
    ///     page = client.survey().folder(query.from(page.next().get()));
    /// }
    /// ```
    ///
    /// @param prefix      the folder, with the slash at the end; empty for the whole store
    /// @param revision    the revision at which the store is read; 0 means the newest
    /// @param from        where the page begins; empty for the first page
    /// @param limit       the most entries in the page, up to 1,000; 0 means 1,000
    /// @param withDeleted whether keys that were deleted are listed, too
    /// @param leftOut     prefixes that are left out if the revision is below their horizon
    public record FolderQuery(
            Optional<Key> prefix,
            long revision,
            Optional<Key> from,
            int limit,
            boolean withDeleted,
            List<Key> leftOut) {
        /// Checks that no number is negative.
        public FolderQuery {
            if (revision < 0 || limit < 0) {
                throw new IllegalArgumentException("never negative: revision " + revision + ", limit " + limit);
            }
            leftOut = List.copyOf(leftOut);
        }

        /// Selects the first page of a folder as it is now, or of the whole store for no bytes.
        public static FolderQuery of(byte[] prefix) {
            Optional<Key> folder = prefix.length == 0 ? Optional.empty() : Optional.of(Key.of(prefix));
            return new FolderQuery(folder, 0, Optional.empty(), 0, false, List.of());
        }

        /// Like [#of(String)], for a prefix that is not text.
        public static FolderQuery of(Key prefix) {
            return of(prefix.bytes());
        }

        /// Selects the first page of a folder as it is now, or of the whole store for no text.
        public static FolderQuery of(String prefix) {
            return of(Utf8.encode(prefix));
        }

        /// Returns this query for the folder as it was at a revision.
        public FolderQuery at(long other) {
            return new FolderQuery(prefix, other, from, limit, withDeleted, leftOut);
        }

        /// Returns the query for the page that begins here, as [FolderPage#next] says.
        public FolderQuery from(Key next) {
            return new FolderQuery(prefix, revision, Optional.of(next), limit, withDeleted, leftOut);
        }

        /// Returns this query with another limit on the number of entries in a page.
        public FolderQuery limit(int entries) {
            return new FolderQuery(prefix, revision, from, entries, withDeleted, leftOut);
        }

        /// Returns this query, which also lists keys that were deleted, and folders of such keys.
        public FolderQuery includingDeleted() {
            return new FolderQuery(prefix, revision, from, limit, true, leftOut);
        }

        /// Returns this query without prefixes that have forgotten its revision.
        public FolderQuery without(List<Key> prefixes) {
            List<Key> all = Stream.concat(leftOut.stream(), prefixes.stream()).toList();
            return new FolderQuery(prefix, revision, from, limit, withDeleted, all);
        }
    }

    /// One page of what is directly in a folder, in the order of the keys. Immutable.
    ///
    /// @param revision the revision at which the store was read
    /// @param holds    what the folder holds altogether
    /// @param entries  what is directly in it
    /// @param next     where the next page begins; empty if this was the last page
    public record FolderPage(long revision, Tally holds, List<FolderEntry> entries, Optional<Key> next) {
        /// Copies the list.
        public FolderPage {
            entries = List.copyOf(entries);
        }
    }

    /// Something directly in a folder. A folder is all keys that start with the same bytes, up to a
    /// slash. Immutable.
    public sealed interface FolderEntry {
        /// A folder in the folder.
        ///
        /// @param prefix  the bytes with which its keys start, with the slash at the end
        /// @param holds   what is in it at the revision that was read
        /// @param differs how many of its keys are different now, including those that did not
        ///     exist then; 0 if the newest revision was read. The count ends at 10, or earlier if
        ///     that is far to seek
        record Folder(Key prefix, Tally holds, long differs) implements FolderEntry {}

        /// A key.
        ///
        /// @param event its version at the revision that was read, without the value, or the delete
        ///     that ended it
        /// @param since what has become of it since
        record Leaf(KeyEvent event, Since since) implements FolderEntry {}

        /// What has become of a key since the revision that was read.
        enum Since {
            /// It is the same now.
            SAME,
            /// It exists now, and did not then.
            CREATED,
            /// It has another value now.
            CHANGED,
            /// It existed then, and does not now.
            DELETED
        }
    }
}
