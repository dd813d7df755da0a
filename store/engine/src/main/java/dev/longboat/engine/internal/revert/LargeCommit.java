package dev.longboat.engine.internal.revert;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.engine.internal.txn.Reversal;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Deletes and puts that are committed as a draft, because they are too much for a transaction.
/// Immutable.
///
/// @param read keys that must not have changed after the revision `seen`
public record LargeCommit(List<Operation> writes, List<KeyRange> read, long seen) {
    /// A draft has no place for new values but its rows, which every scan of their keys reads.
    private static final int VALUE_BYTES_MAX = 64 << 10;

    public LargeCommit {
        writes = List.copyOf(writes);
        read = List.copyOf(read);
        if (seen < 1) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE, "there is no revision " + seen);
        }
        List<KeyRange> sorted = writes.stream()
                .map(LargeCommit::keys)
                .filter(keys -> !keys.isEmpty())
                .sorted(Comparator.comparing(KeyRange::storedFrom, Arrays::compareUnsigned))
                .toList();
        for (int i = 1; i < sorted.size(); i++) {
            if (Arrays.compareUnsigned(
                            sorted.get(i).storedFrom(), sorted.get(i - 1).storedTo())
                    < 0) {
                throw refusal("its deletes and puts must not overlap");
            }
        }
    }

    private static KeyRange keys(Operation write) {
        KeyRange keys = switch (write) {
            case Operation.Delete delete -> delete.keys();
            case Operation.Put put
            when put.ttlMillis() == 0
                    && put.value() instanceof NewValue.Bytes(byte[] bytes)
                    && bytes.length <= VALUE_BYTES_MAX -> KeyRange.only(put.key());
            default -> throw refusal("it may only delete, and put values of at most " + VALUE_BYTES_MAX + " bytes");
        };
        if (write instanceof Operation.Put && !StoredKeys.isData(keys.storedFrom())) {
            throw refusal("it may only put the keys of programs");
        }
        return keys;
    }

    /// Returns the refusal of a large commit that breaks a rule.
    private static InvalidRequestException refusal(String rule) {
        return new InvalidRequestException(
                InvalidRequestException.Reason.TRANSACTION_TOO_LARGE, "the transaction is so large that " + rule);
    }

    RevertAttempt.Plan plan() {
        List<KeyRange> watched = Stream.concat(read.stream(), writes.stream().map(LargeCommit::keys))
                .filter(keys -> !keys.isEmpty())
                .toList();
        return RevertAttempt.Plan.whole(watched, seen, this::workOut);
    }

    private void workOut(Reversal draft) throws IOException {
        for (KeyRange keys : read) {
            draft.requireUnchanged(keys, seen);
        }
        for (Operation write : writes) {
            if (write instanceof Operation.Put put) {
                draft.putInline(put.key(), ((NewValue.Bytes) put.value()).bytes(), put.lease());
            } else {
                draft.deleteAll(keys(write));
            }
        }
    }
}
