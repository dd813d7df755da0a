package dev.longboat.engine.internal.txn;

import dev.longboat.api.CorruptionException;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.lsm.ValueCheck;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.Change;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.util.Optional;

/// Checks and compares the values that a [Reversal] looks at. An old value comes back only if it
/// can be read, because it may take the place of one that is whole. So it is read from the disk
/// once, unless it is in its row. [KnownValues] lets the next attempt do without that. Confined to
/// one thread.
final class OldValues {
    private final ValueReader values;
    private final ValueCheck check;
    private final KnownValues known;

    OldValues(ValueReader values, KnownValues known) {
        this.values = values;
        this.known = known;
        this.check = new ValueCheck(
                (pointer, target) -> {
                    Cancellation.check();
                    values.readFromDisk(pointer, target);
                },
                _ -> true);
        known.beginAttempt();
    }

    boolean isReadable(byte[] storedKey, Change.Put version) throws IOException {
        Stored value = version.value();
        return value instanceof Stored.Inline
                || isReadable(value)
                || (values.awaitRepair(storedKey, version.at().revision(), value, _ -> true) && isReadable(value));
    }

    private boolean isReadable(Stored value) throws IOException {
        if (known.whole().answer(value).isPresent()) {
            return true;
        }
        return UnreadableException.succeeds(() -> {
            check.check(value);
            known.whole().add(value, true);
        });
    }

    /// Whether a key has the value that is to come back. This seldom needs to read them.
    ///
    /// @param isAsBefore whether the old version is certainly that of the attempt before
    boolean isWanted(byte[] storedKey, Change.Put live, Change.Put old, boolean isAsBefore) throws IOException {
        if (!StoredValue.mayBeSame(live.value(), old.value())) {
            return false;
        }
        Optional<Boolean> answer = known.same().answer(live.value());
        if (answer.isPresent() && isAsBefore) {
            return answer.get();
        }
        boolean isSame = isSame(storedKey, live, old);
        known.same().add(live.value(), isSame);
        return isSame;
    }

    /// Whether two versions of a key have the same value. One that is damaged counts as another.
    boolean isSame(byte[] storedKey, Change.Put one, Change.Put other) throws IOException {
        try {
            return StoredValue.haveSameBytes(value(storedKey, one), value(storedKey, other));
        } catch (CorruptionException _) {
            return false;
        }
    }

    private StoredValue value(byte[] storedKey, Change.Put version) {
        return new StoredValue(version.value(), values, storedKey, version.at().revision());
    }
}
