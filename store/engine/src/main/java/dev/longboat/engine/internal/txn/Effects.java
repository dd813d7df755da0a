package dev.longboat.engine.internal.txn;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.rows.Author;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.StoredKeys;
import java.util.ArrayList;
import java.util.List;

/// The effects of one transaction: first those on keys, in their order, then those on leases. Their
/// size is added up as they come, so that a transaction which is too large for an entry or for its
/// queue is stopped at once. Confined to the store-journal thread.
final class Effects {
    private final List<Effect> onKeys = new ArrayList<>();
    private final List<Effect> onLeases = new ArrayList<>();
    private List<Effect> prelude = List.of();
    private final TransactionBudget budget;
    private final long bytesMax;
    private long bytes;

    /// @param headBytes the bytes that the transaction takes besides its effects
    /// @param bytesMax the most bytes that the transaction may take in an entry
    Effects(long headBytes, long bytesMax, TransactionBudget budget) {
        this.budget = budget;
        this.bytes = headBytes;
        this.bytesMax = bytesMax;
    }

    /// Adds an effect.
    ///
    /// @throws InvalidRequestException when the effects are too large for one entry
    void add(Effect effect) {
        count(EntryCodec.bytesMax(effect));
        (StoredKeys.isOwn(effect.storedKey()) ? onLeases : onKeys).add(effect);
    }

    /// Adds an effect to the transaction that comes just before this one; see [Evaluation].
    void addToPrelude(Effect effect) {
        count(EntryCodec.bytesMax(effect) + (prelude.isEmpty() ? EntryCodec.headBytesMax(Author.NOBODY) : 0));
        prelude = prelude.isEmpty() ? new ArrayList<>() : prelude;
        prelude.add(effect);
    }

    List<Effect> prelude() {
        return prelude;
    }

    private void count(long more) {
        bytes += more;
        if (bytes > bytesMax) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_LARGE,
                    "the transaction changes more than fits one entry of the journal, " + bytesMax
                            + " bytes; change fewer keys at once, or let a Sweep go through them");
        }
        budget.write(more);
    }

    /// The most bytes that the transaction may take in an entry.
    long bytesMax() {
        return bytesMax;
    }

    /// Whether more effects fit into the entry.
    boolean haveRoomFor(List<Effect> more) {
        return bytes + more.stream().mapToLong(EntryCodec::bytesMax).sum() <= bytesMax;
    }

    /// Returns how many effects on keys there are. This is also the place of the next one.
    int countOnKeys() {
        return onKeys.size();
    }

    /// Returns what the changed keys of programs have in common.
    NoteRow.Keys keys() {
        NoteRow.Keys keys = NoteRow.Keys.NONE;
        for (Effect effect : onKeys) {
            keys = keys.with(effect.storedKey());
        }
        return keys;
    }

    boolean isEmpty() {
        return onKeys.isEmpty() && onLeases.isEmpty();
    }

    /// Returns the most bytes that the effects can take in an entry.
    long bytes() {
        return bytes;
    }

    List<Effect> all() {
        if (onLeases.isEmpty()) {
            return onKeys;
        }
        List<Effect> all = new ArrayList<>(onKeys);
        all.addAll(onLeases);
        return all;
    }
}
