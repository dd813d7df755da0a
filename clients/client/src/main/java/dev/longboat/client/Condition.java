package dev.longboat.client;

/// A comparison that must hold before a transaction runs its `then` operations. A key that does not
/// exist has 0 as version, ordinal and revisions, and no comparison with its value or its author
/// holds. Immutable.
///
/// ```java
/// Condition.on("config").version(Is.EQUAL, 3)
/// ```
///
/// @param key     the key whose newest version is compared
/// @param is      the relation that must hold between the key's number or value and the operand
/// @param operand what the key is compared with
public record Condition(Key key, Is is, Operand operand) {
    /// The relation between what the key has and the operand.
    public enum Is {
        /// The key's number or value equals the operand.
        EQUAL,
        /// The key's number or value differs from the operand.
        NOT_EQUAL,
        /// The key's number or value is less than the operand.
        LESS,
        /// The key's number or value is greater than the operand.
        GREATER
    }

    /// The property of the key that is compared, with the number or value that it is compared with.
    public sealed interface Operand {}

    /// Compares whether the key exists. Only `EQUAL` and `NOT_EQUAL` are allowed.
    public record Exists(boolean exists) implements Operand {}

    /// Compares the version: the number of puts since the key was created.
    public record Version(long version) implements Operand {}

    /// Compares the revision at which the key was created.
    public record CreateRevision(long revision) implements Operand {}

    /// Compares the revision of the key's newest version.
    public record Revision(long revision) implements Operand {}

    /// Compares the ordinal: the number of puts since the key was first seen.
    public record Ordinal(long ordinal) implements Operand {}

    /// Compares the id of the lease to which the key belongs, or 0 if there is none.
    public record Lease(long lease) implements Operand {}

    /// Compares the value, as unsigned bytes.
    public record ValueIs(Value value) implements Operand {}

    /// Compares the author of the newest version.
    public record WrittenBy(String author) implements Operand {}

    /// Starts a condition on a key. The methods of [Subject] complete it.
    public static Subject on(Key key) {
        return new Subject(key);
    }

    /// Starts a condition on a key. The methods of [Subject] complete it.
    public static Subject on(String key) {
        return new Subject(Key.of(key));
    }

    /// A key for which a condition is being built.
    ///
    /// @param key the key that will be compared
    public record Subject(Key key) {
        /// Requires that the key exists.
        public Condition exists() {
            return new Condition(key, Is.EQUAL, new Exists(true));
        }

        /// Requires that the key does not exist.
        public Condition isAbsent() {
            return new Condition(key, Is.EQUAL, new Exists(false));
        }

        /// Compares the number of puts since the key was created with `version`.
        public Condition version(Is is, long version) {
            return new Condition(key, is, new Version(version));
        }

        /// Compares the revision at which the key was created with `revision`.
        public Condition createRevision(Is is, long revision) {
            return new Condition(key, is, new CreateRevision(revision));
        }

        /// Compares the revision of the key's newest version with `revision`. Use
        /// `revision(Is.EQUAL, seen)` to require that the key has not changed since it was read.
        public Condition revision(Is is, long revision) {
            return new Condition(key, is, new Revision(revision));
        }

        /// Compares the number of puts since the key was first seen with `ordinal`.
        public Condition ordinal(Is is, long ordinal) {
            return new Condition(key, is, new Ordinal(ordinal));
        }

        /// Compares the id of the key's lease with `lease`. A key without a lease has 0.
        public Condition lease(Is is, long lease) {
            return new Condition(key, is, new Lease(lease));
        }

        /// Compares the value with a text in UTF-8, as unsigned bytes.
        public Condition text(Is is, String text) {
            return value(is, Value.of(text));
        }

        /// Compares the author of the newest version with `name`. It is empty if nobody is
        /// known.
        public Condition author(Is is, String name) {
            return new Condition(key, is, new WrittenBy(name));
        }

        /// Compares the key's value with `value`, as unsigned bytes.
        public Condition value(Is is, Value value) {
            return new Condition(key, is, new ValueIs(value));
        }
    }
}
