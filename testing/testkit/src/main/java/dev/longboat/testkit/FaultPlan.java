package dev.longboat.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// The planned failures of a disk, and how many calls each has counted. Guarded by its disk's lock.
final class FaultPlan {
    private record Counted(Fault fault, AtomicLong calls) {}

    private final List<Counted> planned = new ArrayList<>();

    void add(Fault fault) {
        planned.add(new Counted(fault, new AtomicLong()));
    }

    void clear() {
        planned.clear();
    }

    /// Counts a call.
    ///
    /// @return the effect that the call is to have, if any
    Optional<FaultEffect> next(CallKind kind, String name) {
        Optional<FaultEffect> first = Optional.empty();
        for (Counted each : planned) {
            Fault fault = each.fault();
            if (fault.kind() == kind && name.startsWith(fault.prefix())) {
                long calls = each.calls().incrementAndGet();
                if (first.isEmpty() && (calls == fault.nth() || (calls > fault.nth() && fault.lasting()))) {
                    first = Optional.of(fault.effect());
                }
            }
        }
        return first;
    }
}
