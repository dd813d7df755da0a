package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.Lines;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Who holds the [OwnerLease] of a destination, for tools that only look. It may have died.
/// Immutable.
///
/// @param renewal the number of its lease
/// @param address tells people where it runs
public record DestinationOwner(long renewal, String name, String address) {
    /// How long an owner must be silent to count as dead.
    public static final Duration SILENCE = OwnerLease.LIFE;

    /// Returns the owner; empty if there has been none, or the last one has stopped.
    public static Optional<DestinationOwner> of(ObjectStore place) throws IOException {
        for (List<Long> numbers = OwnerLease.numbers(place); !numbers.isEmpty() && numbers.getLast() > 0; ) {
            Optional<OwnerLease.State> lease = OwnerLease.read(place, numbers.getLast());
            if (lease.isPresent()) {
                return lease.filter(it -> !it.isFree())
                        .map(it -> new DestinationOwner(it.number(), it.owner(), it.address()));
            }
            List<Long> later = OwnerLease.numbers(place);
            if (later.equals(numbers)) {
                throw new IOException("the lease in " + place + " is listed, but cannot be read");
            }
            numbers = later;
        }
        return Optional.empty();
    }

    /// Returns the newest backup of this owner, which tells the line that it writes.
    public Optional<IndexHeader> newestIn(Lines lines) {
        return lines.ends().stream()
                .filter(end -> end.series().equals(name) || end.series().startsWith(name + Lineage.FORK))
                .max(Comparator.comparingLong(IndexHeader::number));
    }

    /// Watches the lease until this owner renews or loses it, or has been silent for [#SILENCE].
    ///
    /// @param pause waits between two looks
    public boolean isRunning(ObjectStore place, Clock clock, Runnable pause) throws IOException {
        for (long begun = clock.monotonicNanos(); clock.monotonicNanos() - begun < SILENCE.toNanos(); ) {
            pause.run();
            Optional<DestinationOwner> now = of(place);
            if (!now.equals(Optional.of(this))) {
                return now.filter(it -> it.name().equals(name)).isPresent();
            }
        }
        return false;
    }
}
