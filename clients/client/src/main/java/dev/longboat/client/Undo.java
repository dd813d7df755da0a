package dev.longboat.client;

/// A request to take back what some revisions did. Each key that they wrote becomes what it was
/// before the first of these writes, unless another revision has changed it since. Immutable.
///
/// ```java
/// Undo.of(Revisions.between(41, 44)).within(KeyRange.prefix("config/"))
/// ```
///
/// @param revisions the revisions to take back
/// @param keys other keys are neither changed nor counted
public record Undo(Revisions revisions, KeyRange keys) {
    /// Returns the request to take back these revisions for all keys.
    public static Undo of(Revisions revisions) {
        return new Undo(revisions, KeyRange.prefix(""));
    }

    /// Returns this request for the keys of a range only.
    public Undo within(KeyRange range) {
        return new Undo(revisions, range);
    }

    /// Returns what remains of this request after a batch, from its [UndoBatch#next] on.
    public Undo from(Key next) {
        return within(new KeyRange.Between(next, KeyBounds.to(keys)));
    }
}
