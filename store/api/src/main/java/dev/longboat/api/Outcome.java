package dev.longboat.api;

/// What became of a call that failed. Immutable.
public enum Outcome {
    /// It changed nothing and never will, so it may be made again. This holds for every read.
    NOT_APPLIED,
    /// The write took effect, and only its result is missing.
    APPLIED,
    /// The write may have taken effect, or may still do so.
    UNKNOWN
}
