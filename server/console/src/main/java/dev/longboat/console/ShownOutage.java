package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Order;
import dev.longboat.etcdproto.internal.copy.Outage;
import java.util.List;
import java.util.Optional;

/// An [Outage] as the page gets it. Immutable.
///
/// @param until empty while the copy catches up
record ShownOutage(String prefix, long after, Optional<Long> until, long fromMs, long toMs) {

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
        return LiveCopies.records(whole, Outage.FOLDER, Order.ASCENDING, Integer.MAX_VALUE).stream()
                .flatMap(stored -> Outage.decode(stored).stream())
                .toList();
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
