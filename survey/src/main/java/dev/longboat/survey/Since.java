package dev.longboat.survey;

/// What has become of a key since a moment in the past. Immutable.
public enum Since {
    /// It exists now, and did not then.
    CREATED,
    /// It has another value now.
    CHANGED,
    /// It existed then, and does not now.
    DELETED
}
