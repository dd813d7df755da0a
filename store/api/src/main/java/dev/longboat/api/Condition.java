package dev.longboat.api;

import dev.longboat.api.internal.Utf8;
import java.util.Objects;

/// A condition that must hold for the `then` side of a transaction to be taken. A condition on a
/// range must hold for every key in it, so it holds for a range without keys. But a range of one
/// key ([KeyRange#only]) is compared even when the key does not exist. Immutable.
public sealed interface Condition {
    /// Returns the keys that the condition looks at.
    KeyRange keys();

    /// Compares a field of a key's newest version with a number. For a key that does not exist, the
    /// field counts as 0. Every key that exists has a version of at least 1.
    record Numeric(KeyRange keys, Field field, Is is, long operand) implements Condition {
        public Numeric {
            Objects.requireNonNull(keys, "keys");
            Objects.requireNonNull(field, "field");
            Objects.requireNonNull(is, "relation");
        }
    }

    /// Compares the newest value of a key with these bytes, as unsigned bytes. A key that does not
    /// exist has no value, and no comparison with it holds.
    record Content(KeyRange keys, Is is, byte[] operand) implements Condition {
        public Content {
            Objects.requireNonNull(keys, "keys");
            Objects.requireNonNull(is, "relation");
            Objects.requireNonNull(operand, "operand");
        }
    }

    /// Compares the author of the newest version of a key with this name, by Unicode. A key
    /// that does not exist has no author, and no such comparison holds for it.
    record WrittenBy(KeyRange keys, Is is, String operand) implements Condition {
        public WrittenBy {
            Objects.requireNonNull(keys, "keys");
            Objects.requireNonNull(is, "relation");
            Objects.requireNonNull(operand, "operand");
        }
    }

    /// Starts a condition on one key.
    ///
    /// ```java
    /// Condition.on(key).version(Is.EQUAL, 3)
    /// ```
    static Subject on(Key key) {
        return new Subject(key);
    }

    /// Starts a condition on the key that has this text in UTF-8.
    static Subject on(String key) {
        return on(Key.of(key));
    }

    /// The key of a condition that is not complete yet. Immutable.
    record Subject(Key key) {
        public Subject {
            Objects.requireNonNull(key, "key");
        }

        /// Requires that the key exists.
        public Condition exists() {
            return version(Is.GREATER, 0);
        }

        /// Requires that the key does not exist.
        public Condition isAbsent() {
            return version(Is.EQUAL, 0);
        }

        /// Compares the number of puts since the key was created.
        public Condition version(Is is, long version) {
            return number(Field.VERSION, is, version);
        }

        /// Compares the revision at which the key was created.
        public Condition createRevision(Is is, long revision) {
            return number(Field.CREATE_REVISION, is, revision);
        }

        /// Compares the revision that wrote the newest version. To require that a key has not
        /// changed since it was seen, use `revision(EQUAL, seen)`.
        public Condition revision(Is is, long revision) {
            return number(Field.REVISION, is, revision);
        }

        /// Compares the number of puts since the key was first seen.
        public Condition ordinal(Is is, long ordinal) {
            return number(Field.ORDINAL, is, ordinal);
        }

        /// Compares the lease that the key belongs to.
        public Condition lease(Is is, long lease) {
            return number(Field.LEASE, is, lease);
        }

        /// Compares the value, as unsigned bytes.
        public Condition value(Is is, byte[] value) {
            return new Content(KeyRange.only(key), is, value);
        }

        /// Compares the value, as unsigned bytes.
        public Condition value(Is is, Value value) {
            return value(is, value.bytes());
        }

        /// Compares the value with a text in UTF-8, as unsigned bytes.
        public Condition text(Is is, String text) {
            return value(is, Utf8.encode(text));
        }

        /// Compares the author of the newest version; it is empty if nobody is known.
        public Condition author(Is is, String name) {
            return new WrittenBy(KeyRange.only(key), is, name);
        }

        private Condition number(Field field, Is is, long operand) {
            return new Numeric(KeyRange.only(key), field, is, operand);
        }
    }

    /// The fields of [KeyVersion] that a [Numeric] condition can compare.
    enum Field {
        CREATE_REVISION,
        REVISION,
        VERSION,
        ORDINAL,
        STAMP,
        LEASE;

        /// Returns this field of a version.
        ///
        /// @hidden
        public long of(KeyVersion version) {
            return switch (this) {
                case CREATE_REVISION -> version.createRevision();
                case REVISION -> version.revision();
                case VERSION -> version.version();
                case ORDINAL -> version.ordinal();
                case STAMP -> version.stampMs();
                case LEASE -> version.lease();
            };
        }
    }

    /// The relation that a field or value must have to the operand.
    enum Is {
        EQUAL,
        NOT_EQUAL,
        GREATER,
        LESS;

        /// Whether the relation holds.
        ///
        /// @param order the sign of (found − operand)
        public boolean holds(int order) {
            return switch (this) {
                case EQUAL -> order == 0;
                case NOT_EQUAL -> order != 0;
                case GREATER -> order > 0;
                case LESS -> order < 0;
            };
        }
    }
}
