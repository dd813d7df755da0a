package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;

/// The keys that a live copy takes from etcd: those with a prefix, but for the state of imports.
/// Immutable.
public record CopiedKeys(ByteString prefix) {
    /// The keys from one and before another. Immutable.
    ///
    /// @param to empty if there is no end
    public record Interval(ByteString from, ByteString to) {
        public static final Interval ALL = new Interval(ByteString.EMPTY, ByteString.EMPTY);

        public static Interval ofPrefix(ByteString prefix) {
            ByteString end = EtcdSource.range(prefix).getRangeEnd();
            return new Interval(prefix, end.equals(EtcdSource.ZERO_BYTE) ? ByteString.EMPTY : end);
        }

        /// Returns the rest after one of its keys.
        public Interval after(ByteString key) {
            return new Interval(key.concat(EtcdSource.ZERO_BYTE), to);
        }

        boolean contains(ByteString key) {
            return !isBefore(key, from) && (to.isEmpty() || isBefore(key, to));
        }

        boolean overlaps(Interval other) {
            return intersection(other).hasKeys();
        }

        private Interval intersection(Interval other) {
            return new Interval(
                    isBefore(from, other.from) ? other.from : from,
                    to.isEmpty() || (!other.to.isEmpty() && isBefore(other.to, to)) ? other.to : to);
        }

        private boolean hasKeys() {
            return to.isEmpty() || isBefore(from, to);
        }

        private static boolean isBefore(ByteString one, ByteString other) {
            return ByteString.unsignedLexicographicalComparator().compare(one, other) < 0;
        }
    }

    /// Returns the parts of an interval that are copied, in their order.
    public List<Interval> within(Interval asked) {
        Interval state = Interval.ofPrefix(Sides.STATE);
        return Stream.of(new Interval(ByteString.EMPTY, state.from()), new Interval(state.to(), ByteString.EMPTY))
                .map(asked.intersection(Interval.ofPrefix(prefix))::intersection)
                .filter(Interval::hasKeys)
                .toList();
    }

    /// Whether all keys of an interval have the prefix.
    public boolean spans(Interval asked) {
        return asked.intersection(Interval.ofPrefix(prefix)).equals(asked);
    }

    /// Returns the key of the [Checkpoint].
    public ByteString checkpoint() {
        return Sides.stateKey("checkpoint", prefix);
    }

    /// Returns the key of the [ImportLock].
    public ByteString lock() {
        return Sides.stateKey("lock", prefix);
    }
}
