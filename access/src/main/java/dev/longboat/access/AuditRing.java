package dev.longboat.access;

import dev.longboat.api.Commit;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Caller;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// The newest events of a kind, in numbered slots of the store. Event number n lies in slot n
/// modulo [#EVENTS_MAX], where it replaces an older one. An event that is damaged is left out, and
/// the others can still be read. Safe for concurrent use.
final class AuditRing {
    static final int EVENTS_MAX = 10_000;

    private final Store store;
    private final String kind;
    private final Caller caller = Caller.accounted();
    private final AtomicLong last;

    AuditRing(Store store, String kind) {
        this.store = store;
        this.kind = kind;
        try (Snapshot snapshot = store.snapshot()) {
            this.last = new AtomicLong(last(snapshot));
        }
    }

    /// An event with its number.
    private record Slot(long number, AuditEvent event) {
        static Slot of(KeyValue found) {
            Fields fields = Fields.decode(found.value().text());
            AuditEvent event = new AuditEvent(
                    found.version().revision(),
                    fields.number("time"),
                    fields.text("user"),
                    fields.text("address"),
                    fields.text("what"),
                    fields.text("detail"));
            return new Slot(fields.number("number"), event);
        }
    }

    private Key key(long number) {
        return AccessKeys.event(kind, Math.floorMod(number, EVENTS_MAX));
    }

    /// Returns the event in the slot for a number; empty if the slot is unused or damaged.
    private Optional<Slot> slot(Snapshot snapshot, long number) {
        try {
            return snapshot.get(key(number)).map(Slot::of);
        } catch (CorruptionException _) {
            return Optional.empty();
        }
    }

    /// Returns the highest number of all events that can be read.
    private long last(Snapshot snapshot) {
        return Found.of(snapshot, AccessKeys.events(kind), Slot::of).all().stream()
                .mapToLong(Slot::number)
                .max()
                .orElse(0);
    }

    /// Adds an event. Never blocks.
    CompletableFuture<Commit> add(Fields event) {
        long number = last.incrementAndGet();
        // Slots are reused, so their old versions must go. A transaction may change a key only
        // once, so each event trims the slot of the previous one.
        return store.commitAsync(
                Transaction.of(
                        new Operation.Trim(KeyRange.only(key(number - 1)), 1),
                        new Operation.Put(
                                key(number),
                                NewValue.of(event.with("number", number).encode()))),
                caller);
    }

    /// Returns events, newest first. May block on disk.
    ///
    /// @param before only events with a lower id are returned
    List<AuditEvent> read(Snapshot snapshot, long before, int limit) {
        List<AuditEvent> events = new ArrayList<>();
        long newest = last.get();
        for (long number = newest; number > Math.max(0, newest - EVENTS_MAX) && events.size() < limit; number--) {
            long wanted = number;
            slot(snapshot, number)
                    .filter(found -> found.number() == wanted && found.event().id() < before)
                    .ifPresent(found -> events.add(found.event()));
        }
        return events;
    }
}
