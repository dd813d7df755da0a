package dev.longboat.etcd;

import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Field;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.internal.ValueContent;
import dev.longboat.calls.RefusedException;
import dev.longboat.etcdproto.Compare;
import dev.longboat.grpc.method.SharedBytes;
import dev.longboat.proto.v1.ErrorReason;

/// Translates etcd's compares into the engine's conditions, and evaluates these outside the engine.
/// Holds no state.
final class Compares {
    private Compares() {}

    /// Returns the condition. Unlike the compare, it holds for every range without keys.
    static Condition condition(Compare compare) {
        KeyRange keys = KeyRanges.of(compare.getKey(), compare.getRangeEnd());
        Is is = switch (compare.getResult()) {
            case EQUAL -> Is.EQUAL;
            case GREATER -> Is.GREATER;
            case LESS -> Is.LESS;
            case NOT_EQUAL -> Is.NOT_EQUAL;
            case UNRECOGNIZED -> throw unknown("result " + compare.getResultValue());
        };
        return switch (compare.getTarget()) {
            case VERSION -> new Condition.Numeric(keys, Field.VERSION, is, compare.getVersion());
            case CREATE -> new Condition.Numeric(keys, Field.CREATE_REVISION, is, compare.getCreateRevision());
            case MOD -> new Condition.Numeric(keys, Field.REVISION, is, compare.getModRevision());
            case LEASE -> new Condition.Numeric(keys, Field.LEASE, is, compare.getLease());
            case VALUE -> new Condition.Content(keys, is, SharedBytes.of(compare.getValue()));
            case UNRECOGNIZED -> throw unknown("target " + compare.getTargetValue());
        };
    }

    private static RefusedException unknown(String what) {
        return new RefusedException(ErrorReason.CONDITION_INVALID, "a compare has the unknown " + what);
    }

    /// Whether etcd finds that a condition holds where there is no key. It compares zeros then, and
    /// there is no value to compare.
    static boolean holdsWithoutKeys(Condition condition) {
        return condition instanceof Condition.Numeric number && number.is().holds(Long.compare(0, number.operand()));
    }

    /// Whether a condition that was made here holds for one key. May wait for the disk.
    static boolean holds(Condition condition, KeyValue pair) {
        return switch (condition) {
            case Condition.Numeric number ->
                number.is().holds(Long.compare(number.field().of(pair.version()), number.operand()));
            case Condition.Content content -> content.is().holds(ValueContent.compare(pair.value(), content.operand()));
            case Condition.WrittenBy _ -> throw new IllegalArgumentException("etcd knows no authors");
        };
    }

    /// Returns a condition that holds while what another one compares of a key stays the same, if
    /// the key exists.
    static Condition unchanged(Condition condition, KeyVersion version) {
        Field field = condition instanceof Condition.Numeric number ? number.field() : Field.REVISION;
        return new Condition.Numeric(KeyRange.only(version.key()), field, Is.EQUAL, field.of(version));
    }

    /// Returns a condition that holds while a range has no keys. No key has version 0.
    static Condition hasNoKeys(KeyRange range) {
        return new Condition.Numeric(range, Field.VERSION, Is.EQUAL, 0);
    }
}
