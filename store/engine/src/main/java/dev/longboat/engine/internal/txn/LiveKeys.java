package dev.longboat.engine.internal.txn;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.read.SteppingCursor;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Walks the existing keys of a range in order, as a transaction sees them: the applied keys,
/// overlaid with what is in flight, and then with what the transaction itself has done. None of the
/// three may change meanwhile. Confined to the store-journal thread.
final class LiveKeys implements AutoCloseable {
    private final SteppingCursor applied;
    private final Order order;
    private final TransactionBudget budget;
    private final Layer flying;
    private final Layer own;

    /// False once the applied cursor has reached its end.
    private boolean isAppliedLeft = true;

    /// Whether the applied cursor must move before the next key is chosen.
    private boolean isAppliedPassed = true;

    /// The current key, if it comes from an overlay and not from the applied cursor.
    private Optional<KeyValue> laid = Optional.empty();

    /// @param applied the applied keys of the range, in the same order
    /// @param own what the transaction itself has done, which overlays `flying`
    /// @param budget counts the keys that are passed
    LiveKeys(
            SteppingCursor applied,
            KeyRange range,
            Order order,
            NavigableMap<Key, KeyState> flying,
            NavigableMap<Key, KeyState> own,
            TransactionBudget budget) {
        this.applied = applied;
        this.order = order;
        this.budget = budget;
        this.flying = new Layer(range, order, flying);
        this.own = new Layer(range, order, own);
    }

    /// The keys of the range in one of the two overlays. Confined to its owner.
    private static final class Layer {
        private final Iterator<Map.Entry<Key, KeyState>> rest;
        private @Nullable Key head;
        private KeyState state = KeyState.NEVER_SEEN;

        Layer(KeyRange range, Order order, NavigableMap<Key, KeyState> states) {
            NavigableMap<Key, KeyState> within = within(range, states);
            this.rest = (order == Order.ASCENDING ? within : within.descendingMap())
                    .entrySet()
                    .iterator();
            pass();
        }

        void passOver(Key key) {
            if (head != null && head.equals(key)) {
                pass();
            }
        }

        private void pass() {
            Map.Entry<Key, KeyState> next = rest.hasNext() ? rest.next() : null;
            head = next == null ? null : next.getKey();
            state = next == null ? KeyState.NEVER_SEEN : next.getValue();
        }
    }

    /// Returns the part of these states that belongs to the keys of a range.
    static NavigableMap<Key, KeyState> within(KeyRange range, NavigableMap<Key, KeyState> states) {
        if (states.isEmpty() || range.isEmpty()) {
            return Collections.emptyNavigableMap();
        }
        return states.subMap(Key.ofStored(range.storedFrom()), true, Key.ofStored(range.storedTo()), false);
    }

    /// Moves to the next key.
    ///
    /// @return false when no key is left
    boolean next() {
        while (true) {
            if (isAppliedPassed) {
                isAppliedLeft = isAppliedLeft && applied.next();
                isAppliedPassed = false;
                if (isAppliedLeft) {
                    budget.meet(applied.key().size());
                }
            }
            Layer upper = upper();
            Key over = upper.head;
            int place = place(over);
            isAppliedPassed = isAppliedLeft && place <= 0;
            if (over == null || place < 0) {
                laid = Optional.empty();
                return isAppliedLeft;
            }
            budget.step();
            laid = upper.state.live();
            own.passOver(over);
            flying.passOver(over);
            if (laid.isPresent()) {
                return true;
            }
        }
    }

    /// Returns whether a key is left, or may be: damage is refused only to a caller who asks for
    /// what is in it. Nothing but [#close] may follow.
    boolean mayHaveMore() {
        try {
            return next();
        } catch (CorruptionException _) {
            return true;
        }
    }

    /// Returns the overlay whose key comes next, or the transaction's own one when both have this
    /// key.
    private Layer upper() {
        if (own.head == null || flying.head == null) {
            return own.head == null ? flying : own;
        }
        return inOrder(own.head, flying.head) <= 0 ? own : flying;
    }

    /// Returns a negative number when the next key is an applied one, a positive number when it
    /// comes from an overlay, and 0 when both have it.
    private int place(@Nullable Key over) {
        if (over == null) {
            return -1;
        }
        return isAppliedLeft ? inOrder(applied.key(), over) : 1;
    }

    private int inOrder(Key one, Key other) {
        return order == Order.ASCENDING ? one.compareTo(other) : other.compareTo(one);
    }

    KeyValue current() {
        return laid.orElseGet(applied::current);
    }

    @Override
    public void close() {
        applied.close();
    }
}
