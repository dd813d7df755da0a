package dev.longboat.api.internal;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lease;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// What a `Transaction` may do to leases. Whose a lease is, and which keys it holds, is certain
/// only when the transaction has its turn, so the store checks these rights then. Immutable.
///
/// @param usesAll whether it may use the leases of everybody
/// @param holder the author whose leases it may use; empty for nobody's
/// @param since the revision from which on leases of this author count
/// @param deletable the keys that a revocation may delete, as ranges in order that do not overlap
public record LeaseRights(boolean usesAll, String holder, long since, List<KeyRange> deletable) {
    /// Marks [#sharedByKeys] at the end of `deletable`. It has no keys, so a leader of an earlier
    /// release allows nothing more for it.
    private static final KeyRange SHARING =
            KeyRange.ofStored(new byte[] {Keyspace.SITES.id()}, new byte[] {Keyspace.SITES.id()});

    /// Allows everything.
    public static final LeaseRights ALL = new LeaseRights(
            true,
            "",
            0,
            Stream.of(Keyspace.values())
                    .map(space -> KeyRange.prefix(space, ""))
                    .toList());

    /// Allows nothing.
    public static final LeaseRights NONE = new LeaseRights(false, "", 0, List.of());

    public LeaseRights {
        deletable = List.copyOf(deletable);
    }

    /// Whether the transaction may put keys on a lease, and revoke it. If not, it is refused as if
    /// there were no such lease.
    public boolean mayUse(Lease lease) {
        return usesAll || (!holder.isEmpty() && lease.author().equals(holder) && lease.revision() >= since);
    }

    /// Returns rights by which a transaction may also use the lease of somebody else, if that holds
    /// keys and all of them are deletable.
    public LeaseRights sharedByKeys() {
        return usesAll || isSharedByKeys()
                ? this
                : new LeaseRights(
                        false,
                        holder,
                        since,
                        Stream.concat(deletable.stream(), Stream.of(SHARING)).toList());
    }

    /// Whether these rights come from [#sharedByKeys].
    public boolean isSharedByKeys() {
        return !deletable.isEmpty() && deletable.getLast().equals(SHARING);
    }

    /// Whether a revocation may delete a key. If not, it stops there, and the lease goes on.
    public boolean mayDelete(Key key) {
        int place = Collections.binarySearch(
                isSharedByKeys() ? deletable.subList(0, deletable.size() - 1) : deletable,
                KeyRange.only(key),
                Comparator.comparing(KeyRange::storedFrom, Arrays::compareUnsigned));
        int last = place >= 0 ? place : -place - 2;
        return last >= 0 && deletable.get(last).contains(key);
    }
}
