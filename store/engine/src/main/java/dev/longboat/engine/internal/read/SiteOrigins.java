package dev.longboat.engine.internal.read;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.engine.internal.lsm.Provenance;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.SiteKeyHistory.Epoch;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the site and the epoch of older rows: what the site has recorded, and what it has learnt
/// from other sites after a salvage. Confined to one thread. Lifetime: borrows the history.
public final class SiteOrigins {
    private final SiteKeyHistory history;
    private final ValueReader values;

    /// Null until it is needed.
    private @Nullable Boolean hasLearnt;

    SiteOrigins(SiteKeyHistory history, ValueReader values) {
        this.values = values;
        this.history = history;
    }

    /// Whether the name of a row's author is lost, which alone says from where the row has come.
    public boolean hasLostAuthor(Moment at) {
        return at.author() != 0 && values.author(at).startsWith("unknown author ");
    }

    /// Returns what has been learnt in place of the lost name of a row's author.
    public Optional<Provenance> learnt(Moment at) throws IOException {
        return hasLostAuthor(at)
                ? history.newest(SiteKeys.learntAuthor(at.author()))
                        .flatMap(name -> Provenance.parse(name.value().text()))
                : Optional.empty();
    }

    /// Returns the epoch of a revision. A learnt one lasts until another is known to have begun.
    Epoch epochAt(String site, long revision) throws IOException {
        Epoch recorded = recordedAt(site, revision);
        if (hasLearnt == null) {
            hasLearnt = history.newest(SiteKeys.DISOWNED).isPresent() && history.hasRows(SiteKeys.LEARNT_EPOCHS);
        }
        if (!hasLearnt) {
            return recorded;
        }
        KeyRange since = KeyRange.ofStored(
                SiteKeys.learntEpoch(revision).stored(),
                SiteKeys.learntEpoch(recorded.revision()).stored());
        try (ScanCursor learnt = history.keys(since, Order.ASCENDING)) {
            if (!learnt.next()) {
                return recorded;
            }
            long number = ByteBuffer.wrap(learnt.current().value().bytes()).getLong();
            return new Epoch(site, number, recorded.revision());
        }
    }

    private Epoch recordedAt(String site, long revision) throws IOException {
        KeyRange earlier = KeyRange.ofStored(SiteKeys.epoch(revision).stored(), SiteKeys.EPOCHS.storedTo());
        try (ScanCursor epochs = history.keys(earlier, Order.ASCENDING)) {
            while (epochs.next()) {
                if (epochs.current().version().revision() < revision) {
                    return Epoch.of(epochs.current());
                }
            }
        }
        return new Epoch(site, 0, 0);
    }
}
