package dev.longboat.mesh;

import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateFeed;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Where the updates come from that a site sends. Confined to the thread `mesh`.
sealed interface UpdateSource extends AutoCloseable {
    /// Returns the next updates, which may be none although more will come.
    ///
    /// @param omitted is given the sites whose updates are left out
    List<Held> next(Map<String, Watermark> omitted);

    /// Says how many sources are in use now, with this one, so that they can share memory.
    default void oneOf(int count) {}

    /// The revision whose watermark the receiver has when it has merged all that has been returned.
    long through();

    /// Whether the last call of [#next] has returned all that there was.
    boolean isDrained();

    /// Whether it keeps files whose room the store needs.
    default boolean isInTheWay() {
        return false;
    }

    @Override
    default void close() {}

    /// The updates after a revision, in the order in which this site got them.
    final class Following implements UpdateSource {
        private static final int KEYS_AT_ONCE = 256;

        private final UpdateFeed feed;
        private final Omission omission;
        private UpdateFeed.Batch last;

        /// Decides whether updates may be left out that a responder has sent here after a revision.
        @FunctionalInterface
        interface Omission {
            /// Returns the responder's watermark that a receiver then needs; empty if they must be
            /// sent.
            Optional<Watermark> of(String responder, long after);
        }

        Following(SiteStore site, long after, Outflow outflow, Omission omission) {
            this.feed = site.follow(after);
            feed.narrowTo(outflow.keys()::contains);
            this.omission = omission;
            this.last = new UpdateFeed.Batch(List.of(), after, Long.MAX_VALUE);
        }

        @Override
        public List<Held> next(Map<String, Watermark> omitted) {
            last = feed.next(KEYS_AT_ONCE, responder -> {
                Optional<Watermark> needed = omission.of(responder, through());
                needed.ifPresent(watermark -> omitted.put(responder, watermark));
                return needed.isPresent();
            });
            return last.updates();
        }

        @Override
        public void oneOf(int count) {
            feed.oneOf(count);
        }

        @Override
        public long through() {
            return last.through();
        }

        @Override
        public boolean isDrained() {
            return last.through() == last.newest();
        }
    }

    /// All updates of the ranges whose digests differ from the receiver's, key by key.
    final class Differing implements UpdateSource {
        private final SiteStore site;
        private final Deque<RangeDigest> digests;
        private final Outflow outflow;
        private final long begun;
        private Optional<Outflow.Scan> scan = Optional.empty();

        Differing(SiteStore site, Outflow outflow, List<RangeDigest> digests) {
            this.outflow = outflow;
            this.site = site;
            this.digests = new ArrayDeque<>(digests);
            this.begun = site.store().revision();
        }

        @Override
        public List<Held> next(Map<String, Watermark> omitted) {
            while (!isDrained()) {
                if (scan.isEmpty()) {
                    RangeDigest theirs = digests.removeFirst();
                    scan = theirs.isTrueOf(site, outflow) ? scan : Optional.of(outflow.scan(site, theirs.keys()));
                }
                Optional<Held> next = scan.flatMap(Outflow.Scan::next);
                if (next.isPresent()) {
                    return List.of(next.get());
                }
                close();
            }
            return List.of();
        }

        @Override
        public long through() {
            return isDrained() ? begun : 0;
        }

        @Override
        public boolean isDrained() {
            return scan.isEmpty() && digests.isEmpty();
        }

        @Override
        public boolean isInTheWay() {
            return scan.filter(Outflow.Scan::isInTheWay).isPresent();
        }

        @Override
        public void close() {
            scan.ifPresent(Outflow.Scan::close);
            scan = Optional.empty();
        }
    }
}
