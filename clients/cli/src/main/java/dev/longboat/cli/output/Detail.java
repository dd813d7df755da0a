package dev.longboat.cli.output;

/// How much a list says about each version, besides its key, its numbers and its value.
public enum Detail {
    /// Nothing more.
    PLAIN,
    /// When it was written, and by whom.
    LONG,
    /// Also for whom, and why.
    NOTED
}
