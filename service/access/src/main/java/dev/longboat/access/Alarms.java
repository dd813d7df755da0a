package dev.longboat.access;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import java.util.List;

/// The alarms that administrators have raised, by name. They are kept and replicated like users,
/// and an API decides what they forbid. Safe for concurrent use.
public final class Alarms {
    private final Access access;
    private final Store store;
    private final Register register;

    Alarms(Access access, Store store, Register register) {
        this.access = access;
        this.store = store;
        this.register = register;
    }

    /// Returns those that this node knows. Never blocks.
    public List<String> raised() {
        return register.alarms();
    }

    /// Raises an alarm, and waits until that is durable.
    public void raise(Principal by, String name) {
        var _ = change(by, "raised ", name, new Operation.Put(AccessKeys.alarm(name), NewValue.of(new byte[0])));
    }

    /// Ends an alarm, and returns whether it was raised.
    public boolean disarm(Principal by, String name) {
        return change(by, "disarmed ", name, new Operation.Delete(KeyRange.only(AccessKeys.alarm(name))));
    }

    private boolean change(Principal by, String verb, String name, Operation change) {
        access.requireAdmin(by, "change alarms");
        Access.checkName("raised alarm", name);
        Commit commit = store.commit(Transaction.of(change).by(by.name()));
        return access.noted(
                by, "settings", verb + "the alarm " + name, new Committed<>(commit.changed(), commit.storeRevision()));
    }
}
