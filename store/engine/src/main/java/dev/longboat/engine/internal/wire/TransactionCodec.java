package dev.longboat.engine.internal.wire;

import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.commit.TransactionSize;
import dev.longboat.engine.internal.lsm.CompressedValue;
import dev.longboat.engine.internal.lsm.UploadedValue;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Packs a transaction for the leader, and unpacks it there. `docs/formats/node.md` has the bytes.
/// Immutable; holds no state.
public final class TransactionCodec {
    /// The most heap that a transaction may take, so that it can be packed and unpacked quickly.
    private static final long HEAP_BYTES_MAX = 64L << 20;

    private enum Test {
        NUMERIC,
        CONTENT,
        WRITTEN_BY
    }

    private enum Step {
        PUT,
        DELETE,
        PURGE,
        ERASE,
        TRIM,
        TRIM_BEFORE,
        GRANT,
        REVOKE,
        GET,
        RANGE,
        COUNT,
        NESTED,
        MERGE,
        INCREMENT
    }

    private enum Form {
        BYTES,
        COMPRESSED,
        UPLOADED
    }

    private TransactionCodec() {}

    /// Returns why a transaction cannot travel; empty when it can. This must be checked before
    /// it is packed, because such a transaction would not reach the leader to be refused there.
    public static Optional<StoreException> refusal(Transaction transaction) {
        TransactionSize size = TransactionSize.of(transaction);
        if (size.depth() > Transaction.DEPTH_MAX) {
            return Optional.of(new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_DEEP,
                    "transactions are nested deeper than " + Transaction.DEPTH_MAX));
        }
        if (size.heapBytes() > HEAP_BYTES_MAX) {
            return Optional.of(new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_LARGE,
                    "the transaction takes " + size.heapBytes() + " bytes, and one in a cluster may take "
                            + HEAP_BYTES_MAX));
        }
        return Optional.empty();
    }

    /// Returns why a leader of release 1.5.0 could not read a transaction; empty when it can.
    public static Optional<StoreException> refusalOfEarlierRelease(Transaction transaction) {
        return operations(transaction).anyMatch(Operation.Increment.class::isInstance)
                ? Optional.of(new InvalidRequestException(
                        InvalidRequestException.Reason.CONFLICT,
                        "a transaction can have an increment once every node runs release 2.0.0; until then, read"
                                + " the key and put the sum under a condition"))
                : Optional.empty();
    }

    /// Returns the operations of both sides of a transaction, and of those that it nests.
    public static Stream<Operation> operations(Transaction transaction) {
        return Stream.concat(transaction.then().stream(), transaction.otherwise().stream())
                .flatMap(each -> each instanceof Operation.Nested(var nested) ? operations(nested) : Stream.of(each));
    }

    /// Packs a transaction. Its rights can be long, so they go along only if they may matter.
    public static void pack(Transaction transaction, Packer target) {
        packSteps(transaction, target);
        target.put(transaction.keepsPrevious()).put(transaction.author());
        pack(
                operations(transaction).anyMatch(TransactionCodec::usesLease)
                        ? transaction.leaseRights()
                        : LeaseRights.NONE,
                target);
    }

    private static boolean usesLease(Operation operation) {
        return operation instanceof Operation.Revoke
                || operation instanceof Operation.Increment
                || (operation instanceof Operation.Put put && put.lease() != 0);
    }

    /// Reads a transaction.
    ///
    /// @param uploads the large values that have gone ahead of the transaction, by their ids
    public static Transaction unpack(Unpacker source, Map<Long, UploadedValue> uploads) {
        Transaction steps = steps(source, uploads);
        return new Transaction(
                steps.conditions(),
                steps.then(),
                steps.otherwise(),
                source.flag(),
                source.text(),
                rights(source),
                Note.NONE);
    }

    private static void packSteps(Transaction transaction, Packer target) {
        target.put(transaction.conditions(), condition -> pack(condition, target));
        target.put(transaction.then(), operation -> pack(operation, target));
        target.put(transaction.otherwise(), operation -> pack(operation, target));
    }

    private static Transaction steps(Unpacker source, Map<Long, UploadedValue> uploads) {
        return new Transaction(
                source.list(() -> condition(source)),
                source.list(() -> operation(source, uploads)),
                source.list(() -> operation(source, uploads)));
    }

    private static void pack(Condition condition, Packer target) {
        pack(condition.keys(), target);
        switch (condition) {
            case Condition.Numeric(var _, var field, var is, long operand) ->
                target.put(Test.NUMERIC).put(field).put(is).put(operand);
            case Condition.Content(var _, var is, byte[] operand) ->
                target.put(Test.CONTENT).put(is).put(operand);
            case Condition.WrittenBy(var _, var is, String operand) ->
                target.put(Test.WRITTEN_BY).put(is).put(operand);
        }
    }

    private static Condition condition(Unpacker source) {
        KeyRange keys = range(source);
        return switch (source.oneOf(Test.values())) {
            case NUMERIC ->
                new Condition.Numeric(keys, source.oneOf(Condition.Field.values()), relation(source), source.u64());
            case CONTENT -> new Condition.Content(keys, relation(source), source.bytes());
            case WRITTEN_BY -> new Condition.WrittenBy(keys, relation(source), source.text());
        };
    }

    private static Condition.Is relation(Unpacker source) {
        return source.oneOf(Condition.Is.values());
    }

    private static void pack(Operation operation, Packer target) {
        switch (operation) {
            case Operation.Put put ->
                pack(put.value(), target.put(Step.PUT).put(put.key().stored()))
                        .put(put.lease())
                        .put(put.ttlMillis());
            case Operation.Merge(var update, var value, long afterOrdinal) ->
                pack(value, pack(update, target.put(Step.MERGE))).put(afterOrdinal);
            case Operation.Delete(var keys) -> pack(keys, target.put(Step.DELETE));
            case Operation.Purge(var keys) -> pack(keys, target.put(Step.PURGE));
            case Operation.Erase(var key, long revision) ->
                target.put(Step.ERASE).put(key.stored()).put(revision);
            case Operation.Trim(var keys, int keep) ->
                pack(keys, target.put(Step.TRIM)).put(keep);
            case Operation.TrimBefore(var keys, long revision) ->
                pack(keys, target.put(Step.TRIM_BEFORE)).put(revision);
            case Operation.Grant(long lease, long ttlMillis) ->
                target.put(Step.GRANT).put(lease).put(ttlMillis);
            case Operation.Revoke(long lease, int keysMax, long grantedBy) ->
                target.put(Step.REVOKE).put(lease).put(keysMax).put(grantedBy);
            case Operation.Increment(var key, long delta) ->
                target.put(Step.INCREMENT).put(key.stored()).put(delta);
            case Operation.Get(var key) -> target.put(Step.GET).put(key.stored());
            case Operation.Range(var keys, var order, int limit) ->
                pack(keys, target.put(Step.RANGE)).put(order).put(limit);
            case Operation.Count(var keys) -> pack(keys, target.put(Step.COUNT));
            case Operation.Nested(var nested) -> packSteps(nested, target.put(Step.NESTED));
        }
    }

    private static Operation operation(Unpacker source, Map<Long, UploadedValue> uploads) {
        return switch (source.oneOf(Step.values())) {
            case PUT ->
                new Operation.Put(Key.ofStored(source.bytes()), value(source, uploads), source.u64(), source.u64());
            case MERGE -> new Operation.Merge(update(source), value(source, uploads), source.u64());
            case DELETE -> new Operation.Delete(range(source));
            case PURGE -> new Operation.Purge(range(source));
            case ERASE -> new Operation.Erase(Key.ofStored(source.bytes()), source.u64());
            case TRIM -> new Operation.Trim(range(source), source.u32());
            case TRIM_BEFORE -> new Operation.TrimBefore(range(source), source.u64());
            case GRANT -> new Operation.Grant(source.u64(), source.u64());
            case REVOKE -> new Operation.Revoke(source.u64(), source.u32(), source.u64());
            case INCREMENT -> new Operation.Increment(Key.ofStored(source.bytes()), source.u64());
            case GET -> new Operation.Get(Key.ofStored(source.bytes()));
            case RANGE -> new Operation.Range(range(source), source.oneOf(Order.values()), source.u32());
            case COUNT -> new Operation.Count(range(source));
            case NESTED -> new Operation.Nested(steps(source, uploads));
        };
    }

    private static Packer pack(Update update, Packer target) {
        Rank rank = update.rank();
        target.put(update.key().stored()).put(update.kind());
        target.put(rank.ordinal()).put(rank.stampMs()).put(rank.site()).put(rank.epoch());
        target.put(update.author()).put(update.lease().isPresent());
        update.lease().ifPresent(grant -> target.put(grant.lease()).put(grant.ttlMillis()));
        return target;
    }

    private static Update update(Unpacker source) {
        return new Update(
                Key.ofStored(source.bytes()),
                source.oneOf(Update.Kind.values()),
                new Rank(source.u64(), source.u64(), source.text(), source.u64()),
                source.text(),
                source.flag() ? Optional.of(new Operation.Grant(source.u64(), source.u64())) : Optional.empty());
    }

    private static Packer pack(NewValue value, Packer target) {
        return switch (value) {
            case NewValue.Bytes(byte[] bytes) -> target.put(Form.BYTES).put(bytes);
            case CompressedValue(int compression, int length, byte[] bytes) ->
                target.put(Form.COMPRESSED).put(compression).put(length).put(bytes);
            case UploadedValue uploaded ->
                target.put(Form.UPLOADED).put(uploaded.stored().upload()).put(uploaded.size());
            default -> throw new IllegalArgumentException("no store has made the value " + value);
        };
    }

    private static NewValue value(Unpacker source, Map<Long, UploadedValue> uploads) {
        return switch (source.oneOf(Form.values())) {
            case BYTES -> NewValue.of(source.bytes());
            case COMPRESSED -> new CompressedValue(source.u32(), source.u32(), source.bytes());
            case UPLOADED -> uploaded(source.u64(), source.u64(), uploads);
        };
    }

    private static NewValue uploaded(long id, long length, Map<Long, UploadedValue> uploads) {
        return Optional.ofNullable(uploads.get(id))
                .filter(value -> value.size() == length)
                .orElseThrow(() -> new InvalidRequestException(
                        InvalidRequestException.Reason.UPLOAD_CLOSED,
                        "the value has not reached the leader whole: upload it again"));
    }

    public static Packer pack(KeyRange keys, Packer target) {
        return target.put(keys.storedFrom()).put(keys.storedTo());
    }

    public static KeyRange range(Unpacker source) {
        return KeyRange.ofStored(source.bytes(), source.bytes());
    }

    public static void pack(LeaseRights rights, Packer target) {
        target.put(rights.usesAll()).put(rights.holder()).put(rights.since());
        target.put(rights.deletable(), keys -> pack(keys, target));
    }

    public static LeaseRights rights(Unpacker source) {
        return new LeaseRights(source.flag(), source.text(), source.u64(), source.list(() -> range(source)));
    }
}
