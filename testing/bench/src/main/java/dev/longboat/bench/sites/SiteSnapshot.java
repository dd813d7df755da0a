package dev.longboat.bench.sites;

import com.google.protobuf.ByteString;
import dev.longboat.proto.v1.Conflict;
import dev.longboat.proto.v1.ConflictsRequest;
import dev.longboat.proto.v1.ConflictsResponse;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.KeyVersion;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.ReadView;
import dev.longboat.proto.v1.SitesGrpc;
import io.grpc.Channel;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// What a site shows of some keys, without what is each site's own, such as revisions. Sites that
/// are in step have equal snapshots. Immutable.
///
/// @param views     for each ordinal, what a range up to it sees; for [#NEWEST], the newest
/// @param conflicts the rivals of each conflict, with the winner first
/// @param kept      the puts that are in the history of a key, or rivals in a conflict
public record SiteSnapshot(Map<Long, Set<Put>> views, Set<List<Put>> conflicts, Set<Put> kept) {
    static final long NEWEST = Long.MAX_VALUE;

    /// The most that one answer lists.
    private static final int PAGE = 1000;

    private static final int CALL_SECONDS_MAX = 30;

    /// A version of a key, as every site tells it. Immutable.
    public record Put(String key, long ordinal, String value) {
        public static Put of(KeyVersion version, ByteString value) {
            return new Put(version.getKey().toStringUtf8(), version.getOrdinal(), value.toStringUtf8());
        }

        @Override
        public String toString() {
            return key + " = " + value + " (ordinal " + ordinal + ")";
        }
    }

    /// Reads a site.
    ///
    /// @param keys all keys with the prefix that anybody has tried to write
    public static SiteSnapshot of(Channel site, String prefix, Collection<String> keys) {
        Set<List<Put>> conflicts = new HashSet<>();
        Set<Put> kept = new HashSet<>();
        for (String key : keys) {
            conflicts.addAll(conflicts(site, key));
            kept.addAll(history(site, key));
        }
        conflicts.forEach(kept::addAll);
        Map<Long, Set<Put>> views = new HashMap<>();
        views.put(NEWEST, newest(site, prefix));
        LongStream.rangeClosed(1, kept.stream().mapToLong(Put::ordinal).max().orElse(0))
                .forEach(n ->
                        views.put(n, range(site, prefix, ReadView.newBuilder().setOrdinalMax(n))));
        return new SiteSnapshot(views, conflicts, kept);
    }

    /// Reads only the newest versions, which takes one call and not thousands.
    static Set<Put> newest(Channel site, String prefix) {
        return range(site, prefix, ReadView.newBuilder());
    }

    private static Set<Put> range(Channel site, String prefix, ReadView.Builder view) {
        Set<Put> puts = new HashSet<>();
        store(site)
                .range(RangeRequest.newBuilder()
                        .setPrefix(ByteString.copyFromUtf8(prefix))
                        .setView(view)
                        .build())
                .forEachRemaining(chunk ->
                        chunk.getPairsList().forEach(pair -> puts.add(Put.of(pair.getVersion(), pair.getValue()))));
        return puts;
    }

    private static List<Put> history(Channel site, String key) {
        HistoryRequest request = HistoryRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setLimit(PAGE)
                .build();
        var history = store(site).history(request);
        checkWhole(history.getMore(), key);
        return history.getEventsList().stream()
                .filter(event -> !event.getDeleted())
                .map(event -> Put.of(event.getVersion(), event.getValue()))
                .toList();
    }

    private static List<List<Put>> conflicts(Channel site, String key) {
        ConflictsResponse listed = SitesGrpc.newBlockingStub(site)
                .withDeadlineAfter(CALL_SECONDS_MAX, TimeUnit.SECONDS)
                .conflicts(ConflictsRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setLimit(PAGE)
                        .build());
        checkWhole(listed.getMore(), key);
        return listed.getConflictsList().stream().map(it -> rivals(key, it)).toList();
    }

    private static List<Put> rivals(String key, Conflict conflict) {
        return conflict.getRivalsList().stream()
                .map(rival ->
                        new Put(key, conflict.getOrdinal(), rival.getValue().toStringUtf8()))
                .toList();
    }

    private static void checkWhole(boolean hasMore, String key) {
        if (hasMore) {
            throw new IllegalStateException(key + " has more versions than one answer lists; write fewer");
        }
    }

    static LongboatGrpc.LongboatBlockingStub store(Channel site) {
        return LongboatGrpc.newBlockingStub(site).withDeadlineAfter(CALL_SECONDS_MAX, TimeUnit.SECONDS);
    }

    /// Returns whether a read up to the ordinal of a put, or of the newest version, sees it.
    boolean shows(Put put) {
        return Stream.of(put.ordinal(), NEWEST)
                .anyMatch(bound -> views.getOrDefault(bound, Set.of()).contains(put));
    }

    /// Names something that this snapshot has and another one lacks; empty if there is nothing.
    Optional<String> beyond(SiteSnapshot other) {
        Set<String> theirs = other.facts().collect(Collectors.toSet());
        return facts().filter(fact -> !theirs.contains(fact)).sorted().findFirst();
    }

    private Stream<String> facts() {
        Stream<String> seen = views.entrySet().stream()
                .flatMap(view -> view.getValue().stream()
                        .map(put -> put + (view.getKey() == NEWEST ? " as the newest" : " up to " + view.getKey())));
        Stream<String> rivalries = conflicts.stream().map(rivals -> "the conflict " + rivals);
        return Stream.concat(seen, Stream.concat(rivalries, kept.stream().map(put -> put + " in its past")));
    }
}
