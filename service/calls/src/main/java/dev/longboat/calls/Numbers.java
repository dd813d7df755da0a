package dev.longboat.calls;

import dev.longboat.proto.v1.ErrorReason;

/// Checks the numbers that callers send, so that the code behind can rely on them. Immutable.
public final class Numbers {
    private Numbers() {}

    /// Returns the value of a field.
    ///
    /// @throws RefusedException when it is negative
    public static long notNegative(String field, long value) {
        if (value < 0) {
            throw outOfRange(field, value, field + " is " + value + ", it must not be negative");
        }
        return value;
    }

    /// Returns the refusal of the value of a field.
    public static RefusedException outOfRange(String field, long value, String message) {
        return new RefusedException(ErrorReason.NUMBER_OUT_OF_RANGE, message, "field", field, "value", value);
    }

    /// Returns how many things an answer may list.
    ///
    /// @param limit the field `limit` of the request
    /// @param usual how many it is when the field is 0
    /// @throws RefusedException when the field is negative
    public static int limit(int limit, int usual, int max) {
        return notNegative("limit", limit) == 0 ? usual : Math.min(limit, max);
    }
}
