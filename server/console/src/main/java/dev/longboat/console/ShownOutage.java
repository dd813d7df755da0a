package dev.longboat.console;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.etcdproto.internal.copy.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An [Outage] as the page gets it. Immutable.
///
/// @param until empty while the copy catches up
record ShownOutage(String prefix, long after, Optional<Long> until, long fromMs, long toMs) {
    private static final int LINE_BYTES_MAX = 1000;

    /// Returns the outage in which the time of the parameter `at` lies. May block on disk.
    ///
    /// @param whole the store, with the right to read everything
    static Optional<ShownOutage> of(Question question, GuardedStore whole) {
        List<Outage> all = question.isAtTime() ? all(whole) : List.of();
        return all.isEmpty()
                ? Optional.empty()
                : Outage.at(all, question.time(), question.at()).map(ShownOutage::of);
    }

    private static List<Outage> all(GuardedStore whole) {
        List<Outage> all = new ArrayList<>();
        try (GuardedSnapshot now = whole.snapshot();
                KeyCursor keys = now.range(KeyRange.prefix(Outage.FOLDER), Order.ASCENDING)) {
            while (keys.next()) {
                if (keys.current().value().size() <= LINE_BYTES_MAX) {
                    Outage.decode(LiveCopies.stored(keys.current())).ifPresent(all::add);
                }
            }
        }
        return all;
    }

    private static ShownOutage of(Outage it) {
        return new ShownOutage(
                it.prefix().toStringUtf8(),
                it.after(),
                Optional.of(it.until()).filter(until -> until != Outage.OPEN),
                it.from().toEpochMilli(),
                it.to().toEpochMilli());
    }
}
