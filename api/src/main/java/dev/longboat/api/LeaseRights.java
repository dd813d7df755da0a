package dev.longboat.api;

/// What a [Transaction] may do to leases. Whose a lease is, and which keys it holds, is certain
/// only when the transaction has its turn. So the store asks then, while all writers wait: both
/// methods must answer at once, from memory. Immutable.
public interface LeaseRights {
    /// Allows everything.
    LeaseRights ALL = new LeaseRights() {
        @Override
        public boolean mayUse(Lease lease) {
            return true;
        }

        @Override
        public boolean mayDelete(Key key) {
            return true;
        }
    };

    /// Whether the transaction may put keys on a lease, and revoke it. If not, it is refused as if
    /// there were no such lease.
    boolean mayUse(Lease lease);

    /// Whether a revocation may delete a key. If not, it stops there, and the lease goes on.
    boolean mayDelete(Key key);
}
