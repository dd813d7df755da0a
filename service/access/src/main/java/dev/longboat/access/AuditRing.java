package dev.longboat.access;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.shared.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// The newest events of a kind, in numbered slots of the store. Event number n lies in slot n
/// modulo [#EVENTS_MAX], where it replaces an older one. An event that is damaged is left out, and
/// the others can still be read. All nodes of a cluster write into the same ring. Safe for
/// concurrent use.
final class AuditRing {
    static final int EVENTS_MAX = 10_000;

    private final Store store;
    private final String kind;
    private final Caller caller = Caller.accounted();

    /// The highest number that was given out here or found in the store.
    private final AtomicLong last = new AtomicLong();

    /// The revision at which all slots were looked at. No event up to it has a number above `last`.
    private final AtomicLong seen = new AtomicLong();

    AuditRing(Store store, String kind) {
        this.store = store;
        this.kind = kind;
        try (Snapshot snapshot = store.localSnapshot(View.NEWEST)) {
            look(snapshot);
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

    /// Learns the numbers of the events that have been stored since the last look.
    private void look(Snapshot snapshot) {
        long since = seen.get();
        Function<KeyValue, Long> number =
                pair -> pair.version().revision() > since ? Slot.of(pair).number() : 0;
        Found.of(snapshot, AccessKeys.events(kind), number).all().forEach(it -> last.accumulateAndGet(it, Math::max));
        seen.accumulateAndGet(snapshot.revision(), Math::max);
    }

    /// Adds an event. If its slot has been written since the last look, another node has taken the
    /// number, or this one has gone round. The event then gets another number. Never blocks.
    ///
    /// @param along what is committed together with it
    CompletableFuture<Commit> add(Fields event, Operation... along) {
        long since = seen.get();
        long number = last.incrementAndGet();
        // Slots are reused, so their old versions must go. A transaction may change a key only
        // once, so each event trims the slot of the previous one.
        Transaction adding = Transaction.when(Condition.on(key(number)).revision(Condition.Is.LESS, since + 1))
                .then(
                        new Operation.Trim(KeyRange.only(key(number - 1)), 1),
                        new Operation.Put(
                                key(number),
                                NewValue.of(event.with("number", number).encode())))
                .then(along);
        return store.core()
                .commitAsync(adding, caller)
                .thenCompose(commit ->
                        commit.succeeded() ? CompletableFuture.completedFuture(commit) : addLater(event, along));
    }

    private CompletableFuture<Commit> addLater(Fields event, Operation... along) {
        return CompletableFuture.runAsync(this::look, AuditDriver::execute).thenCompose(_ -> add(event, along));
    }

    private void look() {
        try (Snapshot snapshot = store.snapshot()) {
            look(snapshot);
        }
    }

    /// Returns events, newest first. May block on disk.
    ///
    /// @param before only events with a lower id are returned
    List<AuditEvent> read(Snapshot snapshot, long before, int limit) {
        look(snapshot);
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
