package dev.longboat.backup.internal;

/// Says that a backup no longer has the keys of a moment, which an earlier one may have. It is the
/// cause of the exception that callers get. Immutable.
public final class MomentLostException extends Exception {
    private static final long serialVersionUID = 1L;

    private final long revision;

    /// @param revision that of the moment; 0 if the backup cannot tell even that
    public MomentLostException(long revision) {
        super("the moment has revision " + (revision == 0 ? "unknown" : revision));
        this.revision = revision;
    }

    public long revision() {
        return revision;
    }
}
