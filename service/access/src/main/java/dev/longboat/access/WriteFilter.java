package dev.longboat.access;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Lets a server refuse writes for a reason of its own, whoever makes them and by whichever API.
/// Every [GuardedStore] of an [Access] asks it after it has checked the rights. Safe for concurrent
/// use.
public final class WriteFilter {
    /// Decides about writes. Safe for concurrent use.
    public interface Rule {
        /// Returns why a transaction is refused; empty if it may be committed.
        Optional<String> refusal(Transaction transaction);

        /// The same for a request that may put or delete any of these keys.
        Optional<String> refusal(KeyRange keys);
    }

    private volatile @Nullable Rule rule;

    WriteFilter() {}

    /// Applies a rule to all writes from now on.
    public void set(Rule rule) {
        this.rule = rule;
    }

    /// Whether a request would be refused that may put or delete any of these keys.
    public boolean refuses(KeyRange keys) {
        Rule known = rule;
        return known != null && known.refusal(keys).isPresent();
    }

    /// Returns a transaction, unless it is refused.
    Transaction passed(Transaction transaction) {
        Rule known = rule;
        if (known != null) {
            known.refusal(transaction).ifPresent(WriteFilter::refuse);
        }
        return transaction;
    }

    void check(Operation operation) {
        var _ = passed(Transaction.of(operation));
    }

    void check(KeyRange keys) {
        Rule known = rule;
        if (known != null) {
            known.refusal(keys).ifPresent(WriteFilter::refuse);
        }
    }

    private static void refuse(String why) {
        throw new DeniedException(why);
    }
}
