package dev.longboat.bench.hostile.honest;

import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Watches what the [PairChecker]s write. It must be told everything in order and nothing twice,
/// and in the end know what the store holds. Confined to one thread at a time.
public final class WatchChecker implements HonestActor {
    /// The start of all keys of all checkers.
    public static final String PREFIX = "honest/";

    private static final ClientOptions OPTIONS =
            ClientOptions.DEFAULTS.deadline(Duration.ofSeconds(5)).idleDeadline(Duration.ofSeconds(6));
    private static final long CATCH_UP_NANOS_MAX = Duration.ofSeconds(20).toNanos();

    private final BooleanSupplier ended;
    private final Complaints complaints;
    private final LongboatClient client;
    private final Map<String, Long> revisions = new TreeMap<>();
    private Optional<Watch> watch = Optional.empty();
    private long told;

    /// @param ended returns whether the server has ended; called when a call has failed
    WatchChecker(String endpoint, BooleanSupplier ended, Complaints complaints) {
        this.ended = ended;
        this.complaints = complaints;
        this.client = LongboatClient.connectBriefly(endpoint, OPTIONS);
    }

    @Override
    public void act() {
        try {
            follow(watch.orElseGet(this::begin));
        } catch (LongboatException e) {
            watch.ifPresent(Watch::close);
            watch = Optional.empty();
            // A watch that reads too slowly has to begin anew, because the past may be trimmed.
            // In a store that keeps few versions, so has one that is overtaken.
            boolean mayEnd = e.reason().equals("REVISION_TRIMMED")
                    || e.reason().equals("VERSION_FORGOTTEN")
                    || ended.getAsBoolean();
            complaints.expectAnswer(mayEnd, "a watch that is read goes on", e);
        }
    }

    private Watch begin() {
        revisions.clear();
        told = client.stat().revision();
        revisions.putAll(held(View.at(told)));
        Watch begun = client.watch(WatchQuery.prefix(PREFIX).withoutValues().from(told + 1));
        watch = Optional.of(begun);
        return begun;
    }

    private Map<String, Long> held(View view) {
        Map<String, Long> held = new TreeMap<>();
        try (RangeCursor pairs =
                client.range(RangeQuery.prefix(PREFIX).withoutValues().in(view))) {
            pairs.forEachRemaining(
                    pair -> held.put(pair.key().text(), pair.version().revision()));
        }
        return held;
    }

    private void follow(Watch following) {
        if (following.hasNext()) {
            WatchBatch batch = following.next();
            batch.events().forEach(this::enter);
            told = Math.max(told, batch.revision());
        }
    }

    private void enter(WatchEvent event) {
        String key = event.key().text();
        long last = revisions.getOrDefault(key, 0L);
        complaints.expect(
                event.revision() > told && event.revision() > last,
                "a watch tells each change once, in order",
                () -> "revision " + event.revision() + " of " + key + " after " + Math.max(told, last));
        switch (event) {
            case WatchEvent.Put put -> revisions.put(key, put.revision());
            case WatchEvent.Deleted _ -> revisions.remove(key);
        }
    }

    @Override
    public void verify() {
        long newest = client.stat().revision();
        long end = System.nanoTime() + CATCH_UP_NANOS_MAX;
        while (told < newest && System.nanoTime() < end) {
            act();
        }
        long reached = told;
        complaints.expectInTime(reached >= newest, "a watch comes to the end", () -> "at " + reached + " of " + newest);
        if (reached >= newest) {
            Map<String, Long> held = held(View.NEWEST);
            complaints.expect(
                    held.equals(revisions),
                    "who follows a watch ends with what the store holds",
                    () -> revisions.size() + " keys instead of " + held.size() + ", or other versions");
        }
    }

    @Override
    public void close() {
        watch.ifPresent(Watch::close);
        client.close();
    }
}
