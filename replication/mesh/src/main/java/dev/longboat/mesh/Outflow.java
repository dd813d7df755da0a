package dev.longboat.mesh;

import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateScan;
import dev.longboat.rows.RangeSet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// Says which updates go to another site, in pushes, pages and digests alike (ME6). Immutable.
record Outflow(RangeSet keys) {
    static Outflow toAll(Share share) {
        return new Outflow(new RangeSet(share.ranges()));
    }

    static Outflow under(Agreement agreement, Share share) {
        RangeSet readable = agreement.ours().grants().map(SiteGrants::read).orElse(RangeSet.ALL);
        return new Outflow(readable.intersection(new RangeSet(share.ranges())));
    }

    boolean sends(Update update) {
        return keys.contains(update.key());
    }

    /// Opens a scan of the updates of a range that both sites should hold.
    Scan scan(SiteStore site, KeyRange range) {
        return new Scan(site, keys.intersection(RangeSet.of(range)));
    }

    /// An [UpdateScan] of several ranges. Confined to one thread. Lifetime: must be closed.
    static final class Scan implements AutoCloseable {
        private final SiteStore site;
        private final Deque<KeyRange> ranges;
        private Optional<UpdateScan> open = Optional.empty();

        private Scan(SiteStore site, RangeSet keys) {
            this.site = site;
            this.ranges = new ArrayDeque<>(keys.ranges());
        }

        Optional<Held> next() {
            while (open.isPresent() || !ranges.isEmpty()) {
                open = open.or(() -> Optional.of(site.scan(ranges.removeFirst())));
                Optional<Held> next = open.flatMap(UpdateScan::next);
                if (next.isPresent()) {
                    return next;
                }
                close();
            }
            return Optional.empty();
        }

        boolean isInTheWay() {
            return open.filter(UpdateScan::isInTheWay).isPresent();
        }

        @Override
        public void close() {
            open.ifPresent(UpdateScan::close);
            open = Optional.empty();
        }
    }
}
