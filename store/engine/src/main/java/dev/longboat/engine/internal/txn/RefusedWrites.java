package dev.longboat.engine.internal.txn;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.engine.internal.read.LastWrites;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// What a confined site does with its writes of keys that it may only read. They stay here, because
/// its grants may yet be widened. But they must not outrank what the hub writes later, so such a
/// put takes no new ordinal: it is a rival of the version that it covers. A purge of the key undoes
/// them. Confined to the store-journal thread.
record RefusedWrites(Evaluation evaluation, ProposalView view) {
    /// Rivals are read together, and a limit of versions counts them as one.
    private static final int RIVALS_MAX = 100;

    /// Returns the ordinal of a put of a read-only key, and notes the conflict.
    ///
    /// @throws InvalidRequestException when the key has too many such puts
    long ordinalOfPut(Key key, Moment last) throws IOException {
        long ordinal = Math.max(1, last.ordinal());
        Key contested = new SiteKeys(key).contested(ordinal);
        if (view.state(contested)
                .live()
                .filter(it -> it.version().version() >= RIVALS_MAX)
                .isPresent()) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "this site may only read " + key + ", and already keeps " + RIVALS_MAX
                            + " refused puts of it; purge the key here, or grant --write at the hub",
                    Optional.of(key));
        }
        var _ = evaluation.put(new Operation.Put(contested, SiteEvaluation.NOTHING));
        return ordinal;
    }

    /// Whether a key is read-only, and has a write or a purge of this site that still shows.
    boolean existOf(Key key) throws IOException {
        if (!view.isReadOnly(key)) {
            return false;
        }
        SiteKeyHistory history = view.history();
        String site = SiteKeyHistory.Epoch.of(history.newest(SiteKeys.SELF).orElseThrow())
                .site();
        return history.topRow(key, View.NEWEST)
                        .filter(top -> top.rank().site().equals(site))
                        .isPresent()
                || history.floor(key).filter(floor -> floor.site().equals(site)).isPresent()
                || new LastWrites(history).stored(key, site).isPresent();
    }

    /// Forgets all that this site knows of a key, and asks for it again. Other sites are told
    /// nothing.
    void undo(Key key) throws IOException {
        SiteKeys keys = new SiteKeys(key);
        List<KeyRange> notes = List.of(
                KeyRange.only(keys.floor()),
                keys.contested(0, Long.MAX_VALUE),
                keys.beside(),
                keys.registers(SiteKeys.Register.SETTLED),
                keys.registers(SiteKeys.Register.KEPT),
                keys.registers(SiteKeys.Register.KEPT_VALUE));
        for (KeyRange range : notes) {
            if (evaluation.mustWait(range)) {
                return;
            }
            try (ScanCursor own = view.history().keys(range, Order.ASCENDING)) {
                while (own.next()) {
                    evaluation.purge(own.key());
                }
            }
        }
        evaluation.purge(key);
        var _ = evaluation.put(new Operation.Put(keys.dropped(), SiteEvaluation.NOTHING));
        if (!evaluation.changed().containsKey(SiteKeys.REFETCH)) {
            var _ = evaluation.put(new Operation.Put(SiteKeys.REFETCH, SiteEvaluation.NOTHING));
        }
    }
}
