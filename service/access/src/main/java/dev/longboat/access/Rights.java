package dev.longboat.access;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What somebody may do: the sum of their grants. Grants whose ranges touch count as one, so a
/// range may be covered by several of them together. Immutable.
public final class Rights {
    /// Allows everything, to everybody's keys and to what is known about users.
    public static final Rights ALL = new Rights(Map.of(), true, Optional.empty());

    /// Allows nothing.
    public static final Rights NONE = new Rights(Map.of(), false, Optional.empty());

    /// Where the live copy of an etcd records its gaps and outages, as times and revisions. They
    /// qualify every read of the past, so whoever may read some key may read them.
    private static final Ranges GAPS =
            Ranges.of(List.of(KeyRange.prefix(".longboat/import/gap/"), KeyRange.prefix(".longboat/import/outage/")));

    /// The ranges in which each right holds, in their order. No two of them touch.
    private final Map<Right, Ranges> ranges;

    private final boolean all;

    /// These rights and those that only write; empty when there are none of the latter.
    private final Optional<Rights> withWriteOnly;

    private Rights(Map<Right, Ranges> ranges, boolean all, Optional<Rights> withWriteOnly) {
        this.ranges = ranges;
        this.all = all;
        this.withWriteOnly = withWriteOnly;
    }

    /// Returns the sum of these grants.
    public static Rights of(Collection<Grant> grants) {
        return of(grants, List.of());
    }

    /// Returns the sum of these grants.
    ///
    /// @param writeOnly keys that may be written and not read. They count only in [#withWriteOnly]
    static Rights of(Collection<Grant> grants, List<KeyRange> writeOnly) {
        Map<Right, Ranges> ranges = new EnumMap<>(Right.class);
        for (Right right : Right.values()) {
            Stream<Grant> including =
                    grants.stream().filter(grant -> grant.right().includes(right));
            ranges.put(right, Ranges.of(including.map(Grant::keys).toList()));
        }
        Rights plain = new Rights(ranges, false, Optional.empty());
        if (writeOnly.isEmpty()) {
            return plain;
        }
        List<KeyRange> writable = new ArrayList<>(plain.allowedParts(Right.WRITE, KeyRange.all()));
        writable.addAll(writeOnly);
        Map<Right, Ranges> wider = new EnumMap<>(ranges);
        wider.put(Right.WRITE, Ranges.of(writable));
        return new Rights(ranges, false, Optional.of(new Rights(wider, false, Optional.empty())));
    }

    /// Returns these rights with those that only write, so that `WRITE` no longer includes `READ`;
    /// empty when that adds nothing.
    Optional<Rights> withWriteOnly() {
        return withWriteOnly;
    }

    /// Whether the right holds on every key of a range. On a range without keys, any right will do.
    public boolean allow(Right right, KeyRange keys) {
        if (all) {
            return true;
        }
        return keys.isEmpty()
                ? allowSomewhere(Right.READ)
                : ranges(right).contain(keys) || (readsGaps(right) && GAPS.contain(keys));
    }

    /// Whether the right holds on a key.
    public boolean allow(Right right, Key key) {
        return all || ranges(right).contain(key) || (readsGaps(right) && GAPS.contain(key));
    }

    private boolean readsGaps(Right right) {
        return right == Right.READ && !ranges(right).isEmpty();
    }

    /// Returns the parts of a range on which the right holds, in order. No two of them touch.
    List<KeyRange> allowedParts(Right right, KeyRange keys) {
        if (keys.isEmpty()) {
            return List.of();
        }
        return all ? List.of(keys) : ranges(right).partsOf(keys);
    }

    /// Whether the right holds on some key. `READ` stands for any right, even one that only writes.
    public boolean allowSomewhere(Right right) {
        return all || !ranges(right).isEmpty() || (right == Right.READ && writesSomewhere());
    }

    private boolean writesSomewhere() {
        return withWriteOnly.isPresent() || !ranges(Right.WRITE).isEmpty();
    }

    /// Whether these rights allow everything that other ones allow.
    public boolean include(Rights other) {
        return all
                || (!other.all
                        && Arrays.stream(Right.values())
                                .allMatch(right -> ranges(right).contain(other.ranges(right))));
    }

    private Ranges ranges(Right right) {
        return ranges.getOrDefault(right, Ranges.EMPTY);
    }

    /// Whether the right holds on all keys of programs.
    public boolean allowOnAll(Right right) {
        return allow(right, KeyRange.all());
    }

    /// Ranges of keys that do not touch each other, as the places in a store where they begin and
    /// end. Immutable.
    private record Ranges(byte[][] from, byte[][] to) {
        static final Ranges EMPTY = new Ranges(new byte[0][], new byte[0][]);

        static Ranges of(List<KeyRange> given) {
            List<KeyRange> sorted = new ArrayList<>(given);
            sorted.removeIf(KeyRange::isEmpty);
            sorted.sort((one, other) -> Arrays.compareUnsigned(one.storedFrom(), other.storedFrom()));
            List<byte[]> from = new ArrayList<>();
            List<byte[]> to = new ArrayList<>();
            for (KeyRange next : sorted) {
                if (!to.isEmpty() && Arrays.compareUnsigned(next.storedFrom(), to.getLast()) <= 0) {
                    if (Arrays.compareUnsigned(next.storedTo(), to.getLast()) > 0) {
                        to.set(to.size() - 1, next.storedTo());
                    }
                } else {
                    from.add(next.storedFrom());
                    to.add(next.storedTo());
                }
            }
            return new Ranges(from.toArray(byte[][]::new), to.toArray(byte[][]::new));
        }

        boolean isEmpty() {
            return from.length == 0;
        }

        /// Whether one of the ranges has every key of another one.
        boolean contain(KeyRange keys) {
            return contain(keys.storedFrom(), keys.storedTo());
        }

        /// Whether these ranges have every key of other ones.
        boolean contain(Ranges other) {
            return IntStream.range(0, other.from.length).allMatch(i -> contain(other.from[i], other.to[i]));
        }

        private boolean contain(byte[] first, byte[] end) {
            int place = lastFrom(first);
            return place >= 0 && Arrays.compareUnsigned(end, to[place]) <= 0;
        }

        boolean contain(Key key) {
            int place = lastFrom(key.stored());
            return place >= 0 && Arrays.compareUnsigned(key.stored(), to[place]) < 0;
        }

        /// Returns what these ranges have of another one, in order.
        List<KeyRange> partsOf(KeyRange keys) {
            return IntStream.range(0, from.length)
                    .filter(i -> Arrays.compareUnsigned(from[i], keys.storedTo()) < 0
                            && Arrays.compareUnsigned(keys.storedFrom(), to[i]) < 0)
                    .mapToObj(i -> partOf(keys, i))
                    .toList();
        }

        private KeyRange partOf(KeyRange keys, int place) {
            KeyRange rest = keys.startingAt(withoutKeyspace(from[place]));
            return Arrays.compareUnsigned(keys.storedTo(), to[place]) <= 0
                    ? rest
                    : KeyRange.between(rest.first(), withoutKeyspace(to[place]));
        }

        private static byte[] withoutKeyspace(byte[] stored) {
            return Arrays.copyOfRange(stored, 1, stored.length);
        }

        /// Returns the number of the last range that does not begin after a place; -1 for none.
        private int lastFrom(byte[] place) {
            int at = Arrays.binarySearch(from, place, Arrays::compareUnsigned);
            return at >= 0 ? at : -at - 2;
        }
    }
}
