package dev.longboat.engine.internal.lsm;

import dev.longboat.api.internal.LargeChange;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.StoredKeys;
import java.util.Arrays;

/// Counts what the transactions of an entry do to the keys of programs. Each one that changes many
/// keys gets a row among the [LargeChanges]. Only the entry and the totals before it decide about
/// all this (E2). Confined to the thread that applies the entry.
public final class ChangeTally {
    private final Memtable memtable;
    private final long commitTime;
    private long keys;
    private long puts;
    private long deletes;

    /// When the transaction in progress changed its first key.
    private Moment first = Moment.NEVER;

    /// The puts and deletes before this transaction.
    private long putsBefore;

    private long deletesBefore;

    /// The stored form of that first key.
    private byte[] firstKey = {};

    /// How many bytes of it all keys of the transaction have in common.
    private int commonBytes;

    /// @param before the totals before the entry
    public ChangeTally(Memtable memtable, Totals before, EntryCodec.Head entry) {
        this.memtable = memtable;
        this.commitTime = entry.commitTime();
        this.keys = before.keys();
        this.puts = before.puts();
        this.deletes = before.deletes();
        this.putsBefore = puts;
        this.deletesBefore = deletes;
    }

    /// Counts the next effect of the entry.
    public void add(Effect effect) {
        keys += effect.keysDelta();
        Change change = effect.change();
        byte[] storedKey = effect.storedKey();
        boolean isPut = change instanceof Change.Put;
        if (!StoredKeys.isData(storedKey) || (!isPut && effect.keysDelta() >= 0)) {
            return; // A trim, for example, forgets versions, and the key remains as it is.
        }
        if (change.at().revision() != first.revision()) {
            endTransaction();
            first = change.at();
            firstKey = storedKey;
            commonBytes = storedKey.length;
        }
        puts += isPut ? 1 : 0;
        deletes += isPut ? 0 : 1;
        int differs = Arrays.mismatch(firstKey, 0, commonBytes, storedKey, 0, Math.min(commonBytes, storedKey.length));
        commonBytes = differs < 0 ? commonBytes : differs;
    }

    private void endTransaction() {
        long put = puts - putsBefore;
        long deleted = deletes - deletesBefore;
        if (put + deleted >= LargeChange.KEYS_MIN) {
            Moment at = new Moment(first.revision(), 0, 0, commitTime, 0, 0).by(first.author());
            LargeChanges.add(memtable, at, put, deleted, Arrays.copyOfRange(firstKey, 1, commonBytes));
        }
        putsBefore = puts;
        deletesBefore = deletes;
    }

    /// Ends the last transaction, and returns the totals after the entry.
    public Totals end() {
        endTransaction();
        return new Totals(commitTime, keys, puts, deletes);
    }
}
