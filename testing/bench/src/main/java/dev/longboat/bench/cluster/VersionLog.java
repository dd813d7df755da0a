package dev.longboat.bench.cluster;

import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/// Every version of the laboratory's keys, in the order in which a watch reports them. Confined to
/// one thread at a time.
public final class VersionLog {
    /// The start of all keys.
    public static final String PREFIX = "lab/";

    private final List<Version> versions = new ArrayList<>();
    private long told;

    /// Returns what a store holds up to a revision.
    public static VersionLog of(LongboatClient client, long revision) {
        VersionLog versionLog = new VersionLog();
        versionLog.follow(client, () -> revision);
        return versionLog;
    }

    /// Watches a store from where this has come, until a revision is reached. After a failure, it
    /// may be called again.
    ///
    /// @param last returns that revision, which may become lower meanwhile
    void follow(LongboatClient client, LongSupplier last) {
        try (Watch watch = client.watch(WatchQuery.prefix(PREFIX).from(told + 1))) {
            while (told < last.getAsLong() && watch.hasNext()) {
                WatchBatch batch = watch.next();
                versions.addAll(batch.events().stream()
                        .map(event -> version(event, client))
                        .toList());
                told = batch.revision();
            }
        }
        versions.removeIf(version -> version.revision() > last.getAsLong());
    }

    private static Version version(WatchEvent event, LongboatClient client) {
        return switch (event) {
            case WatchEvent.Put put -> Version.of(put.now(), client);
            case WatchEvent.Deleted deleted -> new Version(deleted.key().text(), deleted.revision(), Version.NO_WRITE);
        };
    }

    public List<Version> versions() {
        return List.copyOf(versions);
    }

    /// Returns whether a range at a revision shows the newest of these versions, and nothing else.
    boolean isShownBy(LongboatClient client, long revision) {
        Map<String, Version> newest = new HashMap<>();
        versions.forEach(version -> newest.put(version.key(), version));
        Map<String, Version> shown = new HashMap<>();
        try (RangeCursor pairs = client.range(RangeQuery.prefix(PREFIX).in(View.at(revision)))) {
            pairs.forEachRemaining(pair -> shown.put(pair.key().text(), Version.of(pair, client)));
        }
        return shown.equals(newest);
    }

    /// Checks that another log has the same versions in the same order.
    ///
    /// @param whose says where the other one comes from
    public void expectSame(VersionLog other, String whose, Tally tally) {
        tally.compared(versions.equals(other.versions), () -> {
            int same = Arrays.mismatch(versions.toArray(), other.versions.toArray());
            return whose + " has " + other.at(same) + " in place of " + at(same);
        });
    }

    private String at(int index) {
        return index < versions.size() ? versions.get(index).toString() : "nothing more";
    }
}
