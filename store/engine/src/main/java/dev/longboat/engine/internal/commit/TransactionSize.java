package dev.longboat.engine.internal.commit;

import dev.longboat.api.Condition;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.lsm.CompressedValue;
import dev.longboat.engine.internal.lsm.UploadedValue;
import java.util.List;

/// Measures how large the values of a transaction are and how much heap it takes, in one pass over
/// it. Immutable once it has been made.
public final class TransactionSize {
    /// The heap that every transaction takes on its way: futures, lists, the proposal and the
    /// answer.
    private static final int TRANSACTION_BYTES = 512;

    /// The heap that an operation or a condition takes besides its bytes, while it waits and while
    /// it is evaluated.
    private static final int STEP_BYTES = 256;

    /// The bytes of keys in a step that are too few to be counted in a `Caller.Purse`.
    private static final int SHORT_KEY_BYTES = 256;

    private int depth;
    private int longestValue;
    private long longKeyBytes;
    private long valueBytes;
    private long heapBytes = TRANSACTION_BYTES;

    private TransactionSize() {}

    public static TransactionSize of(Transaction transaction) {
        TransactionSize size = new TransactionSize();
        size.add(transaction, 1);
        size.heapBytes += (long) Character.BYTES * transaction.note().message().length();
        return size;
    }

    /// Returns the number of levels to which the transaction is nested, on either side.
    public int depth() {
        return depth;
    }

    /// Returns the length of the longest uncompressed value on either side of the transaction.
    /// Uploaded values do not count.
    int longestValue() {
        return longestValue;
    }

    /// Returns how many bytes all values take, on both sides of the transaction. Uploaded values do
    /// not count.
    long valueBytes() {
        return valueBytes;
    }

    /// Returns how many bytes the keys and the ends of ranges take beyond what short ones do.
    long longKeyBytes() {
        return longKeyBytes;
    }

    /// Returns about how much heap the transaction takes until it is answered.
    public long heapBytes() {
        return heapBytes;
    }

    private void add(Transaction transaction, int level) {
        depth = Math.max(depth, level);
        for (Condition condition : transaction.conditions()) {
            step(condition.keys().heapBytes());
            heapBytes += switch (condition) {
                case Condition.Numeric _ -> 0;
                case Condition.Content content -> content.operand().length;
                case Condition.WrittenBy author ->
                    (long) Character.BYTES * author.operand().length();
            };
        }
        add(transaction.then(), level);
        add(transaction.otherwise(), level);
    }

    private void add(List<Operation> operations, int level) {
        for (Operation operation : operations) {
            switch (operation) {
                case Operation.Write put -> {
                    step(put.key().size());
                    add(put.value());
                }
                case Operation.Delete delete -> step(delete.keys().heapBytes());
                case Operation.Purge purge -> step(purge.keys().heapBytes());
                case Operation.Erase erase -> step(erase.key().size());
                case Operation.Trim trim -> step(trim.keys().heapBytes());
                case Operation.TrimBefore trim -> step(trim.keys().heapBytes());
                case Operation.Increment increment -> step(increment.key().size());
                case Operation.Get read -> step(read.key().size());
                case Operation.Range read -> step(read.keys().heapBytes());
                case Operation.Count count -> step(count.keys().heapBytes());
                case Operation.Grant _, Operation.Revoke _ -> step(0);
                case Operation.Nested nested -> add(nested.transaction(), level + 1);
            }
        }
    }

    private void step(long bytes) {
        heapBytes += STEP_BYTES + bytes;
        longKeyBytes += Math.max(0, bytes - SHORT_KEY_BYTES);
    }

    private void add(NewValue value) {
        if (value instanceof NewValue.Bytes(byte[] atHand)) {
            longestValue = Math.max(longestValue, atHand.length);
        } else if (!(value instanceof CompressedValue || value instanceof UploadedValue)) {
            throw new IllegalArgumentException("a value must come from NewValue.of or from an upload: " + value);
        }
        valueBytes += value.heapBytes();
        heapBytes += value.heapBytes();
    }
}
